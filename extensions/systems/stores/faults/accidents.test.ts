/** What runs and reports make of a second process on one folder, and of a node that comes back empty at once. */
import { describe, expect, test } from 'vitest';
import { sample } from '../../../../properties/fastCheck.ts';
import { validated } from '../../drivers/validate.ts';
import type { SystemResult } from '../../runner/checkSystem.ts';
import { SystemScenarios } from '../../scenarios/arbitrary.ts';
import { type ClusterFlaw, type Freedom, memoryCluster, pause } from '../../testing/memoryCluster.ts';
import { check } from '../../testing/verdicts.ts';
import { kindOf } from '../crashPoints/check.ts';
import type { Search } from '../crashPoints/observations.ts';
import type { Meeting } from '../driver/library.ts';
import type { Store } from '../driver/store.ts';

const violations = ({ findings }: SystemResult) =>
  findings.flatMap(({ status, failure }) => (status === 'violation' ? failure : []));

const rowOf = ({ totals }: SystemResult, id: string) =>
  totals?.incidents?.find((each) => each.id === id)?.costs.map(({ text }) => text);

/** A library in memory that loses its newest id at each of these accidents. */
function library(losesAt: 'nothing' | 'a second process' | 'any kill', more: Partial<Store> = {}): Store {
  const ids: string[] = [];
  let isUp = true;
  const ifUp = () => pause(100).then(() => (isUp ? undefined : Promise.reject(new Error('stopped'))));
  return {
    nodes: ['store'],
    settleMs: 5000,
    write: (id) => ifUp().then(() => (ids.push(id) ? 'ok' : 'unknown')),
    read: () => ifUp().then(() => [...ids]),
    async stop() {
      isUp = false;
      if (losesAt === 'any kill') ids.pop();
    },
    async start() {
      isUp = true;
    },
    async runSecondProcess({ isKilled }: Meeting) {
      await pause(500);
      if (losesAt === 'a second process' || (losesAt === 'any kill' && isKilled)) ids.pop();
      return 'it was refused';
    },
    close: async () => {},
    ...more,
  };
}

describe('a second process', { tags: 'long' }, () => {
  const onlyThose = { scenarios: ['second-process-closed', 'second-process-killed'], runs: 0 };

  test('that costs a write is named as the cause, with both ways out', async () => {
    const result = await check(() => library('a second process'), { runs: 0, bail: true });
    expect(violations(result)).toMatchObject([
      {
        property: 'DU-1',
        message: expect.stringMatching(/^after two processes had the folder open, /),
        advice: expect.stringMatching(/^lock the folder.*notPromised: \{ second-process: REASON \}/),
      },
    ]);
  });

  test('that leaves its lock behind is not answered with the advice to lock', async () => {
    const store = library('nothing', { addProof: async () => {} });
    let isLocked = false;
    const runSecondProcess = async ({ isKilled }: Meeting) => {
      isLocked ||= isKilled;
      return 'it was refused';
    };
    const write: Store['write'] = (id) => (isLocked ? Promise.reject(new Error('ELOCKED')) : store.write(id));
    const options = { scenarios: ['second-process-killed'], runs: 0, bail: true, shrinkExecutions: 0 };
    expect(violations(await check(() => ({ ...store, runSecondProcess, write }), options))).toMatchObject([
      { property: 'WQ-12', advice: expect.stringMatching(/a lock that ends with its process.*raise settleSeconds/) },
    ]);
  });

  test('is not blamed for what any kill takes', async () => {
    const [violation] = violations(await check(() => library('any kill'), onlyThose));
    expect(violation?.property).toBe('DU-1');
    expect(violation?.message).not.toContain('two processes');
  });

  test('may lose by its kill what the budget of a crash allows', async () => {
    const result = await check(() => library('any kill', { budget: { crash: { lostMs: 1000 } } }), onlyThose);
    expect(result).toMatchObject({ verdict: 'conforms', findings: [] });
  });

  test('works beside the first for longer than the budget, which could otherwise hide a missing lock', async () => {
    const meetings: Meeting[] = [];
    const runSecondProcess = async (meeting: Meeting) => `meeting ${meetings.push(meeting)}`;
    await check(() => library('nothing', { budget: { crash: { lostMs: 3000 } }, runSecondProcess }), onlyThose);
    expect(meetings.filter(({ leastMs = 0 }) => leastMs > 3000)).toMatchObject([{ second: 'writer', isKilled: false }]);
  });

  test('is not started where one process is all that is promised, also not at random', async () => {
    const notPromised = { 'second-process': 'the manual allows one process' };
    expect((await check(() => library('a second process', { notPromised }), { runs: 3 })).verdict).toBe('conforms');
  });
});

describe('a leader that comes back empty at once', () => {
  const play = (...traits: (ClusterFlaw | Freedom)[]) =>
    check(() => memoryCluster(...traits), { scenarios: ['empty-disk-at-once'], runs: 0 });

  test('must not spread its empty disk', async () => {
    const result = await play('empty leader stays in office');
    expect(violations(result)).toMatchObject([
      { property: 'DU-1', kind: 'empty disk copied', advice: expect.stringContaining('as a follower') },
    ]);
    expect(rowOf(result, 'leader/empty-disk')?.[0]).toMatch(/^at least \d/);
  });

  test('does not hide behind what a failover loses', async () => {
    const open = () => memoryCluster('empty leader stays in office', 'replicates later');
    const options = { scenarios: ['crash-leader', 'empty-disk-at-once'], shrinkExecutions: 0 };
    const kinds = violations(await check(open, options)).map(({ kind }) => kind);
    expect(kinds).toEqual(expect.arrayContaining(['acknowledged write lost', 'empty disk copied']));
  });

  test('is not excused by a budget that is longer than the store is old', async () => {
    const open = () => ({ ...memoryCluster('empty leader stays in office'), budget: { lostMs: 60_000 } });
    const result = await check(open, { scenarios: ['empty-disk-at-once'] });
    expect(violations(result)).toMatchObject([{ property: 'DU-1', message: expect.not.stringContaining('budget') }]);
  });

  test.each<Freedom[]>([['five nodes'], ['quorum of all'], ['slow start']])(
    'costs a sound cluster nothing: %s',
    async (...freedoms) => {
      const result = await play(...freedoms);
      expect(result).toMatchObject({ verdict: 'conforms', findings: [] });
      expect(rowOf(result, 'leader/empty-disk')?.[0]).toBe('none');
    },
  );

  test('is replaced after the failover if the driver cannot do that sooner', async () => {
    expect(await play('replaces only followers')).toMatchObject({ verdict: 'conforms', findings: [] });
  });

  test('breaks DU-1 if it is fixed and the followers copy it', async () => {
    const result = await play('fixed leader', 'followers copy an empty leader');
    expect(violations(result)).toMatchObject([
      { property: 'DU-1', kind: 'empty disk copied', advice: expect.stringContaining('notPromised') },
    ]);
    expect(rowOf(result, 'leader/empty-disk')?.[0]).toBe('everything: the followers copied the empty leader');
  });

  test.each<[Freedom[], RegExp]>([
    [[], /^none: still on b, c/],
    [['replaces only followers'], /^unknown: /],
  ])('breaks no promise if it is fixed and the other copies stay (%s)', async (freedoms, lost) => {
    const result = await play('fixed leader', ...freedoms);
    expect(result).toMatchObject({ verdict: 'conforms', findings: [] });
    expect(rowOf(result, 'leader/empty-disk')?.[0]).toMatch(lost);
  });
});

test('a compaction that loses old data at a kill is another finding than the loss of the newest writes', () => {
  const kindIn = (search: Search, ...items: string[]) => {
    const state = { search, form: 'any', acknowledged: 3, isKill: true, hasLostPage: false, hasFailedCall: false };
    return kindOf({ ...state, outcome: { is: 'lost', items } }, 'lost');
  };
  expect(kindIn('compaction', 'w3')).toBe(kindIn('writes', 'w3'));
  expect(kindIn('compaction', 'w1', 'w2', 'w3')).not.toBe(kindIn('writes', 'w3'));
});

/** Drawing a scenario calls no method. */
const withCrashPoints = (): Store => ({ ...memoryCluster(), crashPoints: () => Promise.reject(new Error('unused')) });

test.each<[object, () => Store]>([
  [{ do: 'second-process' }, () => library('nothing')],
  [{ do: 'empty-disk' }, () => memoryCluster()],
  [{ do: 'empty-fixed-leader' }, () => memoryCluster('fixed leader')],
  [{ do: 'crash-points', during: 'catch-up' }, withCrashPoints],
  [{ do: 'crash-points', during: 'snapshot' }, withCrashPoints],
])('the random scenarios of a default run have the step %j', async (step, open) => {
  const store = open();
  const drawn = sample(new SystemScenarios(validated(store).kind, store), { seed: 1, numRuns: 50 });
  await store.close();
  expect(drawn.flatMap(({ steps }) => steps)).toContainEqual(expect.objectContaining(step));
});
