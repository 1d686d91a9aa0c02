/** The scenarios that run only on request, and the choice of them. */
import { expect, test } from 'vitest';
import { validated } from '../drivers/validate.ts';
import { planFor, type Selection } from '../runner/plan.ts';
import { choose, type ScenarioTrial } from '../testing/generated/choice.ts';
import type { Design } from '../testing/generated/design.ts';
import { soundStore } from '../testing/generated/soundStore.ts';
import { needlessWithDiskFaults, needlessWithoutDiskFaults } from './onRequest.ts';

const ID = 'crash-follower-thrice-idle';

function planOf(change: Partial<Design>, selection: Selection = {}, wasPlanned?: (each: { id: string }) => boolean) {
  const store = soundStore({
    layout: 'failover',
    size: 3,
    repair: 'at once',
    hasLocalRead: true,
    hasKeys: false,
    hasValues: false,
    withoutQuorum: 'fails',
    client: 'in turn',
    callMs: 100,
    recoveryMs: 10,
    ...change,
  });
  void store.close();
  const { goals, onRequest, notSelected } = planFor(validated(store).kind, store, selection, wasPlanned);
  const idsOf = (some: typeof goals) => some.flatMap(({ cases }) => cases.map(({ id = '' }) => id));
  return { played: idsOf(goals), onRequest: idsOf(onRequest), notSelected };
}

test.for([
  [false, needlessWithDiskFaults],
  [true, needlessWithoutDiskFaults],
] as const)('each listed id is a scenario that is left out (without faults of disks: %s)', ([lacks, names]) => {
  const layouts = ['failover', 'leaderless', 'sharded'] as const;
  const plans = layouts.map((layout) => planOf({ layout, lacksDiskFaults: lacks }));
  expect(plans.flatMap(({ onRequest }) => onRequest)).toEqual(expect.arrayContaining([...names]));
  expect(plans.flatMap(({ played }) => played).filter((name) => names.includes(name))).toEqual([]);
  expect(plans.flatMap(({ notSelected }) => notSelected)).toEqual([]);
});

test('such a scenario runs when it is named, and a stored run that has planned it is judged by it', () => {
  expect(planOf({}, { scenarios: [ID] }).played).toEqual([ID]);
  expect(planOf({}, { scenarios: ['Crash of a follower, i'] }).played).toEqual([ID]);
  expect(planOf({}, {}, ({ id }) => id === ID).played).toContain(ID);
});

test('the choice prefers the quicker of two scenarios, and keeps a slow one that alone catches a flaw', () => {
  const ms = { quick: 1, twin: 2, slow: 50 };
  const caughtBy = (...names: readonly string[]): readonly ScenarioTrial[] =>
    Object.entries(ms).map(([name, each]) => ({ name, ms: each, catches: names.includes(name) }));
  expect(choose([caughtBy('quick', 'twin'), caughtBy('quick', 'twin', 'slow'), caughtBy('slow'), caughtBy()])).toEqual([
    { name: 'quick', flaws: 2 },
    { name: 'slow', flaws: 1 },
  ]);
});
