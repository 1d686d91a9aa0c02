import { expect, test } from 'vitest';
import { profiles } from '../../model/profile.ts';
import { designedAs, flawOfDesign } from './design.ts';

const profile = profiles['documented-3.4'];

test.each([
  [{ kept: 3 }, 'has the unknown key kept; there are: writeQuorums, reads, keep, slots, groups'],
  [{ keep: 0 }, 'has keep = 0; expected a whole number from 1 to 64'],
  [{ keep: '3' }, 'has keep = "3"; expected a whole number from 1 to 64'],
  [{ writeQuorums: [] }, "has writeQuorums = []; expected a list of one or more of 'ONE', 'MAJORITY' and 'ALL'"],
  [{ reads: 'majority' }, `has reads = "majority"; expected 'any' or 'quorum'`],
  [{ groups: 'one', writeQuorums: ['ONE', 'ALL'] }, expect.stringContaining('a single group has one write quorum')],
])('the design %j is refused with its cause', (design, flaw) => {
  expect(flawOfDesign(design)).toEqual(flaw);
});

test('declaring the defaults is no departure', () => {
  expect(designedAs(profile, { writeQuorums: ['ALL', 'ONE', 'MAJORITY'], keep: 1, reads: 'any' })).toBe(profile);
});

test('a single group has the quorum MAJORITY unless it names another', () => {
  expect(designedAs(profile, { groups: 'one' }).design).toEqual({ writeQuorums: ['MAJORITY'], groups: 'one' });
});

test('what a system declares replaces the design that it was given', () => {
  expect(designedAs(designedAs(profile, { keep: 3 }), {})).toEqual(profile);
});
