import { expect, test } from 'vitest';
import { type Incident, type Method, storedCapabilities } from '../../../adapters/adapter.ts';
import { createTable, load, markBad, wait } from '../../../model/commands/script.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { seeded } from '../seeded.ts';
import { aimedAtPoint } from './aiming.ts';
import { CycleAttempts } from './attempts.ts';
import { aimedAtCycle } from './cycles.ts';
import { drawnAim } from './points.ts';

const target = { capabilities: new Set(storedCapabilities) };
const commands = [createTable(), markBad('b1'), load('l1'), wait(7_000), load('l2')];
const scenario: Scenario = {
  profile: 'documented-3.4',
  suite: 'replication',
  topology: plainCluster(3),
  commands,
  choices: commands.map(() => []),
};
const inDaemon = { point: { method: 'Report.handle', lock: 'database', holding: 'Index.lock' }, step: 4 };
const inStatement = { point: { method: 'Index.add', lock: 'Index.lock', holding: 'database' }, step: 2 };
const cycle: Incident = { check: 'cycle', kind: 'cycle', message: '', aims: [inDaemon, inStatement] };
const seeds = Array.from({ length: 60 }, (_, seed) => seed);

test('a pause takes the place of the wait that has reached its point, after the same commands', () => {
  const aimed = aimedAtPoint(scenario, inDaemon, target, seeded(1)).commands;
  expect(aimed.slice(0, 4)).toMatchObject([...commands.slice(0, 3), { do: 'pause', ...inDaemon.point, wait: 7 }]);
  expect(aimed[4]?.do).not.toBe('advance');
});

test('what follows a pause keeps to what the target can do', () => {
  const lesser = { capabilities: new Set(storedCapabilities.filter((each) => each !== 'unmodelled')) };
  const kindsFor = (able: typeof target) =>
    seeds.flatMap((seed) => aimedAtPoint(scenario, inDaemon, able, seeded(seed)).commands.map((each) => each.do));
  expect(kindsFor(target)).toContain('unmodelled');
  expect(kindsFor(lesser)).not.toContain('unmodelled');
});

test('either thread of a cycle is held, while the command of the other is repeated or put off', () => {
  const attempts = seeds.map((seed) =>
    aimedAtCycle(scenario, cycle, seed, target, seeded(seed))
      .commands.map((each) => (each.do === 'pause' ? each.method : each.do))
      .join(' '),
  );
  for (const start of [
    'createTable setReplicaStatus load Report.handle setReplicaStatus',
    'createTable load Report.handle setReplicaStatus',
    'createTable load Index.add setReplicaStatus advance',
    'createTable Index.add setReplicaStatus advance',
  ])
    expect(attempts).toContainEqual(expect.stringContaining(start));
});

test('a cycle gets a few attempts, then one now and then, and none once it has hung', () => {
  const countsWhen = (shown: readonly Incident[]): number[] => {
    const cycles = new CycleAttempts(target, 1 / 2);
    return [1, 2, 3].map((seed) => {
      const attempts = cycles.after(scenario, [cycle], seeded(seed));
      let count = 0;
      while (!attempts.next(shown).done) count += 1;
      return count;
    });
  };
  const deadlockIn = (method: string): Incident => ({
    check: 'deadlock',
    kind: '',
    message: '',
    facts: { [method]: 'waits' },
  });
  expect(countsWhen([deadlockIn('Other.work')])).toEqual([6, 0, 1]);
  expect(countsWhen([deadlockIn('Index.add')])).toEqual([1, 0, 0]);
});

test('only lines that have run are aimed at, and mostly those before an edit', () => {
  const lines = seeds.map((probe) => ({
    number: probe,
    digest: 0,
    targets: [],
    probe,
    branches: [],
    call: `${probe}`,
  }));
  const method: Method = { file: '', name: 'Mover.lambda$pick', digest: 0, lines };
  const changed = [{ method, lines: lines.slice(30, 31) }];
  const hits = new Map(seeds.slice(0, 40).map((probe) => [probe, 4]));
  const aims = seeds.map((seed) => drawnAim(scenario, hits, changed, seeded(seed)));
  const places = aims.map((aim) => Number(aim?.point.before));
  expect(aims[0]).toMatchObject({ point: { method: 'Mover.pick' }, step: 4 });
  expect(Math.max(...places)).toBeLessThan(40);
  expect(places.filter((place) => place > 20 && place <= 30).length).toBeGreaterThan(40);
  expect(drawnAim(scenario, new Map(), changed, seeded(1))).toBeUndefined();
});
