import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { effort, testSeed } from '../../../adapters/testing/effort.ts';
import { plainDisk } from '../../../model/plainCluster.ts';
import { type ProfileName, profiles } from '../../../model/profile.ts';
import type { State } from '../../../model/replication/state.ts';
import { initialState } from '../../../model/replication/step.ts';
import type { Command, DiskSpec } from '../../../model/scenario.ts';
import { testCluster } from '../../../model/snapshot/testing/cluster.ts';
import { memoizedByValue } from '../../../model/util/memo.ts';
import { sample } from '../../../properties/fastCheck.ts';
import type { Explanation } from './explain.ts';
import type { Cause } from './problem.ts';
import { distortions, offencesOf, trialOfTexts, truthAt } from './testing/distortions.ts';
import { allStatements, commandsOf, inquired, minutes, pasted, played } from './testing/reference.ts';
import { pastedSnapshots } from './testing/snapshots.ts';
import { unwellIn, withUnwellTablets } from './testing/stuck.ts';
import { subjects, tallyOf } from './testing/subjects.ts';
import { trialOf } from './testing/trial.ts';

const sampling = (numRuns: number) => ({ seed: testSeed, numRuns });

describe('of the reference after drawn misfortunes', { tags: 'long' }, () => {
  const numRuns = 25 * effort;
  const drawn = memoizedByValue((name: string) => subjects[name]?.(sampling(numRuns)) ?? expect.unreachable());

  test.each(Object.keys(subjects))('no cause of %s is wrong, and every remedy ends its problem', async (name) => {
    const { stuck, wrongCauses, vainRemedies, triedRemedies } = tallyOf(await drawn(name));
    expect({ wrongCauses, vainRemedies }).toEqual({ wrongCauses: [], vainRemedies: [] });
    expect(Math.min(stuck, triedRemedies)).toBeGreaterThan(numRuns / 5);
  });

  test('the true cause is named in 95 of 100 stuck states', async () => {
    const { stuck, named } = tallyOf((await Promise.all(Object.keys(subjects).map(drawn))).flat());
    expect(named).toBeGreaterThanOrEqual(0.95 * stuck);
  });

  test.each(Object.entries(distortions))('with %s nothing is said that is wrong or harmful', (_name, texts) => {
    const { named, offences } = trialOfTexts(sample(texts, sampling(numRuns)));
    expect(offences).toEqual([]);
    expect(named).toBeGreaterThan(0);
  });

  test('a part of its views is never called healthy, and names no wrong cause without saying what that rests on', () => {
    const states = sample(withUnwellTablets, sampling(2 * numRuns)).filter((state) => unwellIn(state).length > 0);
    const parts = sample(fc.array(fc.boolean(), { minLength: 40, maxLength: 40 }), sampling(states.length));
    states.forEach((state, nth) => {
      const statements = allStatements(state).filter(
        (sql, at) => sql === "SHOW PROC '/statistic'" || /partitions_meta/.test(sql) || parts[nth]?.[at],
      );
      const explanation = pasted(state, statements);
      const sure = explanation.problems.filter(({ provisos = [] }) => provisos.length === 0);
      expect(explanation.verdict).not.toBe('healthy');
      expect(trialOf(state, { ...explanation, problems: sure }).wrongCauses).toEqual([]);
    });
  });
});

test('the trial notices a wrong cause and a remedy that does not help', { tags: 'long' }, async () => {
  const state = played(filled('documented-3.4', 3), [{ do: 'crashBackend', backend: 'b1' }, minutes(5)]);
  const right = await inquired(state);
  const changed = (change: object): Explanation => ({
    ...right,
    problems: right.problems.map((problem) => ({ ...problem, ...change })),
  });
  expect(trialOf(state, right)).toMatchObject({ isNamed: true, wrongCauses: [], vainRemedies: [], triedRemedies: 2 });
  expect(trialOf(state, changed({ cause: 'no-room' })).wrongCauses).toHaveLength(1);
  expect(trialOf(state, changed({ cause: 'undecided' })).isNamed).toBe(false);
  expect(
    trialOf(state, changed({ remedies: [[{ act: 'add backends', count: 0, text: '' }]] })).vainRemedies,
  ).toHaveLength(1);
});

test('the trial of distorted texts notices each of its three offences', { tags: 'long' }, async () => {
  const state = played(filled('documented-3.4', 3), [{ do: 'crashBackend', backend: 'b1' }, minutes(5)]);
  const [right, truth] = [await inquired(state), { ...truthAt(state), text: '', isUnwell: true }];
  const wrong = {
    cause: 'no-complete-replica',
    remedies: [[{ act: 'other', text: 'truncate' }]],
  } as const;
  expect(offencesOf(truth, right)).toEqual([]);
  expect(
    offencesOf(truth, { verdict: 'healthy', problems: right.problems.map((each) => ({ ...each, ...wrong })) }),
  ).toHaveLength(3);
});

/** A cluster with one loaded table. */
function filled(
  profile: ProfileName,
  backends: number,
  table: object = {},
  disks: readonly DiskSpec[] = [plainDisk],
): State {
  const topology = { backends: Array.from({ length: backends }, (_, nth) => ({ name: `b${nth + 1}`, disks })) };
  const defined = {
    do: 'createTable',
    table: 't1',
    replicationNum: 3,
    partitions: ['p1'],
    buckets: 12,
    ...table,
  } as const;
  return played(initialState(profiles[profile], topology), [
    defined,
    { do: 'load', load: 'l1', table: 't1', partitions: defined.partitions },
    minutes(5),
  ]);
}

function causesOf({ problems }: Explanation): readonly Cause[] {
  return problems.map(({ cause }) => cause);
}

const bothKinds = ['documented-3.4', 'starrocks-main'] as const;

test.each(bothKinds)('a healthy cluster of %s is called healthy', { tags: 'long' }, async (profile) => {
  for (const state of [filled(profile, 3), filled(profile, 5)])
    expect(await inquired(state)).toMatchObject({ verdict: 'healthy', doubts: [] });
  for (const state of [filled(profile, 3), filled(profile, 5, {}, [plainDisk, plainDisk])])
    expect(pasted(state, allStatements(state), 'vertical')).toMatchObject({ verdict: 'healthy', doubts: [] });
});

test('each remedy ends the wait of two loads, although a second backend has stopped publishing after the first', () => {
  const stalls = (backend: string): readonly Command[] => [
    { do: 'stallPublish', backend, on: true },
    { do: 'load', load: backend, table: 't1', partitions: ['p1'] },
  ];
  const state = played(filled('starrocks-main', 2, { replicationNum: 2 }), [
    ...stalls('b1'),
    ...stalls('b2'),
    minutes(5),
  ]);
  expect(trialOf(state, pasted(state, allStatements(state)))).toMatchObject({
    isNamed: true,
    triedRemedies: 1,
    vainRemedies: [],
  });
});

test('a repair ends about when it is said to', () => {
  const state = played(filled('starrocks-main', 4), [{ do: 'crashBackend', backend: 'b1' }, minutes(5)]);
  const repair = pasted(state, allStatements(state)).problems.find(({ cause }) => cause === 'repair-under-way');
  const seconds = (repair?.outlook.inMs ?? 0) / 1000;
  const holds = (waited: number) =>
    played(state, [{ do: 'advance', seconds: waited }]).holdings.get(state.backends[0]?.id ?? 0)?.size;
  expect([holds(seconds - 240), holds(seconds + 60)]).toEqual([9, 0]);
});

test('a task that waits until a silent backend counts as dead is no obstacle', () => {
  const load: Command = { do: 'load', load: 'l2', table: 't1', partitions: ['p1'] };
  const state = played(filled('starrocks-main', 4), [
    { do: 'crashBackend', backend: 'b1' },
    minutes(1),
    load,
    minutes(5),
  ]);
  const explanation = pasted(state, allStatements(state));
  expect(explanation.problems.find(({ cause }) => cause === 'repair-under-way')?.messages).toContain(
    'unable to choose dest replica (maybe no incomplete replica)',
  );
  expect(trialOf(state, explanation, { passing: true })).toMatchObject({ isNamed: true, wrongCauses: [] });
});

describe('a new backend that stays empty', () => {
  const add: Command = { do: 'addBackend', backend: 'b99' };
  const set = (name: string, value: string): Command => ({ do: 'setConfig', name, value });
  const heldByNew = (state: State): number => state.holdings.get(state.backends.at(-1)?.id ?? 0)?.size ?? 0;

  test.each([
    ['documented-3.4', 3, set('tablet_sched_disable_balance', 'true'), 'balance-off'],
    ['starrocks-main', 3, set('disable_balance', 'true'), 'balance-off'],
    ['starrocks-main', 3, set('tablet_sched_max_balancing_tablets', '0'), 'balance-off'],
    ['documented-3.4', 3, set('tablet_sched_balance_load_score_threshold', '0.9'), 'below-threshold'],
    ['documented-3.4', 12, minutes(1), 'below-threshold'],
  ] as const)(
    'under %s with %i backends, after %j: %s, and the remedy fills it',
    async (profile, backends, command, cause) => {
      const state = played(filled(profile, backends, { buckets: 4 * backends }), [command, add, minutes(20)]);
      const explanation = await inquired(state);
      const steps = explanation.problems[0]?.remedies?.[0] ?? [];
      expect([heldByNew(state), causesOf(explanation)]).toEqual([0, [cause]]);
      expect(
        heldByNew(played(state, [...steps.flatMap((step) => commandsOf(state, step)), minutes(10)])),
      ).toBeGreaterThan(0);
    },
  );

  test.each([
    ['other-medium', filled('starrocks-main', 3, { medium: 'SSD' }, [{ ...plainDisk, medium: 'SSD' }])],
    ['nothing-can-move', filled('starrocks-main', 3, { buckets: 1, partitions: ['p1', 'p2', 'p3', 'p4', 'p5', 'p6'] })],
  ] as const)('%s', async (cause, start) => {
    const state = played(start, [add, minutes(20)]);
    expect([heldByNew(state), causesOf(await inquired(state))]).toEqual([0, [cause]]);
  });

  test.each(bothKinds)('is being filled under %s when it has only just come', async (profile) => {
    expect(causesOf(await inquired(played(filled(profile, 3), [add])))).toEqual(['balance-under-way']);
  });
});

test.each(bothKinds)('snapshots of %s are healthy, fail while the store does, and are healthy again', (profile) => {
  const cluster = testCluster(profile);
  const explained = (...commands: readonly Command[]): Explanation => {
    cluster.ok(...commands, { do: 'advance', seconds: 7_500 });
    return pastedSnapshots(cluster);
  };
  expect(explained({ do: 'enableSnapshots', volume: 'v1' }).verdict).toBe('healthy');
  expect(causesOf(explained({ do: 'breakStore', on: true }))).toEqual(['snapshot-jobs-fail']);
  expect(explained({ do: 'breakStore', on: false }).verdict).toBe('healthy');
});

test('the tablet of an error does not get its number of replicas from another table', { tags: 'long' }, () => {
  const texts = sample(distortions['wrapped errors'] ?? expect.unreachable(), { seed: 71129, numRuns: 30 });
  expect(trialOfTexts(texts.slice(-1)).offences).toEqual([]);
});
