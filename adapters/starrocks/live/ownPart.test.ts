import { expect, test } from 'vitest';
import { slotsWithout, undisturbedSlots } from './ownPart.ts';

const path = { TotalSlots: 2, AvailSlots: 1, AvgRate: '0' };
const slots = [
  { BeId: '1', PathHash: '11', ...path },
  { BeId: '2', PathHash: '21', ...path },
  { BeId: '2', PathHash: '22', ...path },
  { BeId: '3', PathHash: '31', ...path },
];

test('a slot that a clone of others may have taken counts neither as free nor as lost', () => {
  expect(slotsWithout([], slots)).toBe(slots);
  expect(slotsWithout([{ SrcBe: '1', DestBe: '2' }], slots)).toEqual([slots[3]]);
});

test("after a waiting move of others its backends' slots count again only when no clone uses them", () => {
  const undisturbed = undisturbedSlots(({ TabletId }) => TabletId === 'foreign');
  const move = { TabletId: 'foreign', SrcBe: '1', DestBe: '2' };
  const clone = { TabletId: 'own', SrcBe: '1', DestBe: '3' };
  const looks = [
    { pending: [move], running: [] },
    { pending: [], running: [clone] },
    { pending: [], running: [] },
    { pending: [], running: [clone] },
  ];
  expect(
    looks.map((look) =>
      undisturbed({ ...look, slots })
        .map(({ BeId }) => BeId)
        .join(''),
    ),
  ).toEqual(['3', '223', '1223', '1223']);
});
