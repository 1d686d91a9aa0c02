/** Flaws that need a fault of the machines, keys, or a rare moment. `replicated.test.ts` has those of the protocol. */
import { describe, expect, test } from 'vitest';
import { isWhole } from '../../../adapters/testing/effort.ts';
import { checkSystem, type SystemResult } from '../runner/checkSystem.ts';
import type { OpenSystem } from '../scenarios/driver.ts';
import { inFakeTime } from '../testing/fakeTime.ts';
import { type ClusterFlaw, type Freedom, memoryCluster, pause } from '../testing/memoryCluster.ts';
import { type Misses, withKeys } from '../testing/memoryKeys.ts';
import { check, complaints } from '../testing/verdicts.ts';
import type { Replicated } from './driver/store.ts';
import { onlySimulated } from './faults/fault.ts';
import { faults } from './faults/index.ts';

const violations = ({ findings }: SystemResult) => findings.filter(({ status }) => status === 'violation');
const found = (result: SystemResult) => violations(result).map(({ failure }) => `${failure.property} ${failure.kind}`);
const LOST = 'DU-1 acknowledged write lost';

describe('faults of the machines', () => {
  const mutants: readonly [ClusterFlaw, fault: string, finding: string, ...Freedom[]][] = [
    ['never syncs', 'power', LOST],
    ['counts nodes that are cut off', 'partition', 'WQ-3 too few copies', 'fixed leader'],
    ['ignores a full disk', 'disk-full', LOST],
    ['copies a damaged node', 'corruption', LOST],
    ['empty leader stays in office', 'empty-disk', 'DU-1 empty disk copied'],
    ['shutdown drops the log', 'rolling-restart', LOST],
  ];

  test.each(mutants)('"%s" shows under %s, and only there', { tags: 'long' }, async (flaw, fault, finding, ...more) => {
    const open = () => memoryCluster(flaw, 'machine faults', ...more);
    const options = { properties: finding.split(' ', 1), bail: true };
    const result = await inFakeTime(() => checkSystem(open, { ...options, nemesis: fault }));
    expect(found(result)).toEqual([finding]);
    expect(violations(result)[0]?.scenario.steps.length).toBeLessThanOrEqual(6);
    expect((await check(open, { ...options, nemesis: 'none' })).verdict).toBe('conforms');
  });

  test('each has a mutant', () => {
    expect(mutants.map(([, fault]) => fault).sort()).toEqual(
      // Those need real files, containers or a simulation. Their mutants are in `crashPoints/`, `faults/`,
      // `../commands/` and `../testing/raft/`.
      faults
        .filter((fault) => fault.appliesTo !== onlySimulated.appliesTo)
        .flatMap(({ name, title }) =>
          title && !['crash-points', 'second-process', 'first-start', 'recreate'].includes(name) ? name : [],
        )
        .sort(),
    );
  });

  test.each<Freedom[]>([[], ['fixed leader'], ['five nodes']])(
    'a sound cluster with keys survives all (case %#)',
    { tags: 'long' },
    async (...freedoms) => {
      const promises = { monotonicReads: !freedoms[0], concurrentKeyWrites: true };
      const open = () => ({ ...withKeys(memoryCluster('machine faults', ...freedoms)), ...promises });
      expect(complaints(await check(open, { runs: isWhole ? 20 : 2 }))).toEqual([]);
    },
  );

  test('one that is never proven gives unknown', { tags: 'long' }, async () => {
    const result = await check(() => ({ ...memoryCluster(), cutPower: async () => {} }), { properties: ['DU-1'] });
    expect(complaints(result)).toEqual([expect.stringContaining('not shown: the fault power took effect')]);
  });
});

test.each<[string, string, Misses]>([
  ['a follower skips deletions', 'SC-24 replica keeps a deleted key', (node, value) => node === 'b' && !value],
  [
    'a follower skips overwrites',
    'SC-24 replica lost writes',
    (node, value, isKnown) => node === 'b' && isKnown && !!value,
  ],
])('%s', { tags: 'long' }, async (_, finding, misses) => {
  const open = (): Replicated => {
    const sound = memoryCluster('fixed leader');
    let hasCrashed = false;
    const stop = (node: string) => {
      hasCrashed = true;
      return sound.stop(node);
    };
    return withKeys({ ...sound, stop }, (...entry) => hasCrashed && misses(...entry));
  };
  expect(found(await check(open, { properties: ['SC-24'], bail: true }))).toEqual([finding]);
});

/** What has happened to one of the systems that a run opens. */
interface Past {
  readonly system: number;
  crashes: number;
  allCrashed: boolean;
  crashesAtCompaction: number;
}

/** A sound cluster whose members are changed by what it has been through. */
function scarred(change: (sound: Replicated, past: Past) => Partial<Replicated>): OpenSystem {
  let systems = 0;
  return () => {
    const [sound, down] = [memoryCluster(), new Set<string>()];
    const past = { system: ++systems, crashes: 0, allCrashed: false, crashesAtCompaction: Number.POSITIVE_INFINITY };
    const watched: Partial<Replicated> = {
      async stop(node) {
        await sound.stop(node);
        past.crashes += 1;
        past.allCrashed ||= down.add(node).size === sound.nodes.length;
      },
      start: (node) => sound.start(node).then(() => down.delete(node)),
      replace: async (node) => sound.replace?.(node).then(() => down.delete(node)),
      async compact() {
        past.crashesAtCompaction = Math.min(past.crashesAtCompaction, past.crashes);
        await sound.compact?.();
      },
    };
    return { ...sound, ...watched, ...change(sound, past) };
  };
}

function reading(sound: Replicated, edit: (ids: readonly string[]) => readonly string[]): Partial<Replicated> {
  return { read: () => sound.read().then(edit), readNode: async (node) => edit((await sound.readNode?.(node)) ?? []) };
}

const losing = (sound: Replicated, isLost: () => boolean) => reading(sound, (ids) => ids.slice(Number(isLost())));

const rareFlaws: readonly [string, finding: string, Parameters<typeof scarred>[0]][] = [
  [
    'a loss at the first crash after a compaction',
    LOST,
    (sound, past) => losing(sound, () => past.crashes > past.crashesAtCompaction),
  ],
  [
    'a loss on the first system only, behind stale reads',
    LOST,
    (sound, past) => ({ staleReads: true, ...losing(sound, () => past.system === 1 && past.allCrashed) }),
  ],
  [
    'a loss that shows only while a stall is confirmed',
    LOST,
    (sound, past) => ({
      write: (id) => (past.system === 1 && past.allCrashed ? pause(100).then(() => 'unknown') : sound.write(id)),
      ...losing(sound, () => past.system > 1 && past.system < 5 && past.allCrashed),
    }),
  ],
  ['a loss at the eighth crash', LOST, (sound, past) => losing(sound, () => past.crashes >= 8)],
  [
    'an id that is invented after a crash',
    'WQ-6 invented data',
    (sound, past) => reading(sound, (ids) => (past.crashes > 0 ? [...ids, 'garbage'] : ids)),
  ],
  [
    'reads that fail for good after a crash',
    'DU-1 nothing can be read',
    (sound, past) => ({ read: () => (past.allCrashed ? Promise.reject(new Error('corrupt')) : sound.read()) }),
  ],
];

test.each(rareFlaws)('%s is a violation', { tags: 'long' }, async (_, finding, change) => {
  for (let seed = 1; seed <= (isWhole ? 10 : 1); seed += 1)
    expect(found(await check(scarred(change), { seed, runs: 5, shrinkExecutions: 0 }))).toContain(finding);
});
