/** What new faults and checks can rely on. */
import { expect, test } from 'vitest';
import type { FaultEvent, Untimed } from '../history/events.ts';
import { replicated } from '../stores/kind.ts';
import { Outages } from '../stores/state/outages.ts';
import { canReachQuorum, outlook } from '../stores/state/quorum.ts';
import { memoryCluster } from '../testing/memoryCluster.ts';
import { checkingFor, headerOf } from './header.ts';

const driver = memoryCluster('fixed leader');

function checkingAfter(...faults: readonly Omit<FaultEvent, 'type' | 'text'>[]) {
  const header = headerOf(replicated, driver, { checked: ['DU-1'], settleMs: 1000 });
  const checking = checkingFor(header);
  checking.take({ atMs: 0, ...header });
  for (const fault of faults) checking.take({ atMs: 0, type: 'fault', text: 'hit', ...fault });
  return checking;
}

test('a violation of a property that no check declares is an error, and one that was left out is dropped', () => {
  const checking = checkingAfter();
  const violation = { kind: 'new', message: 'a new check has fired' };
  expect(() => checking.fail({ ...violation, property: 'XY-1' })).toThrow('XY-1, which no check declares');
  expect(() => checking.suspect({ ...violation, property: 'XY-1' })).toThrow('XY-1');
  checking.fail({ ...violation, property: 'WQ-3' });
  expect(checking.violations).toEqual([]);
});

test.each(['does not start', 'takes no write'])('a note that the store %s hides no confirmed violation', (kind) => {
  const checking = checkingAfter();
  const violation = { property: 'DU-1', kind: 'does not start', message: 'after a write' };
  checking.suspect({ ...violation, isConfirmed: true });
  checking.fail({ ...violation, kind, message: 'before any write', isNote: true });
  const violations = checking.take({ atMs: 0, type: 'ended' })?.violations ?? [];
  expect(violations.filter(({ isNote }) => !isNote)).toMatchObject([violation]);
});

test('a fault does not end another one that has the same effect on the same node', () => {
  const on = { nodes: ['b'], effect: 'unreliable' } as const;
  const outages = checkingAfter(
    { ...on, fault: 'disk-full', edge: 'begins', cannotStart: true },
    { ...on, fault: 'clock-jump', edge: 'begins' },
    { ...on, fault: 'clock-jump', edge: 'ends' },
  ).view(Outages);
  expect(outages.all).toMatchObject([{ fault: 'disk-full', node: 'b' }]);
});

test('delayed links are not taken for cut ones, and do not end a partition', () => {
  const links = [...'bc'].flatMap((node) => [
    ['a', node],
    [node, 'a'],
  ]);
  const slow = { fault: 'slow-links', nodes: ['a'], links, linkEffect: 'delayed' } as const;
  const delayed = checkingAfter({ ...slow, edge: 'begins' }).view(Outages);
  expect([canReachQuorum(driver, delayed), outlook(driver, delayed)]).toEqual([true, 'may']);
  const cut = checkingAfter(
    { fault: 'partition', edge: 'begins', nodes: ['a'], links },
    { ...slow, edge: 'begins' },
    { ...slow, edge: 'ends' },
  ).view(Outages);
  expect(canReachQuorum(driver, cut)).toBe(false);
});

test('a read counts as answered although an older read is answered after it', () => {
  const header = headerOf(replicated, driver, { checked: ['RD-1'], settleMs: 1000 });
  const failureAfter = (...answered: readonly number[]) => {
    const checking = checkingFor(header);
    const events: readonly Untimed[] = [
      header,
      { type: 'fault', fault: 'crash', edge: 'begins', nodes: ['b'], text: 'crashed', effect: 'stopped' },
      { type: 'call', method: 'read' },
      { type: 'call', method: 'read' },
      ...answered.map((call) => ({ type: 'answer', call, added: [], removed: [] }) as const),
      { type: 'waited', for: 'read', since: 3, ms: 20, isLate: false },
    ];
    for (const event of events) checking.take({ atMs: 0, ...event });
    return checking.failure?.property;
  };
  expect(failureAfter(4, 3)).toBeUndefined();
  expect(failureAfter(3)).toBe('RD-1');
});
