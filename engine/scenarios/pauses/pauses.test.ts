import { expect, test } from 'vitest';
import { type Incident, storedCapabilities } from '../../../adapters/adapter.ts';
import { createTable, load, markBad, wait } from '../../../model/commands/script.ts';
import { testScenario } from '../../testing/index.ts';
import { chanceOf, seeded } from '../seeded.ts';
import { CycleAttempts } from './attempts.ts';
import { aimedAtCycle } from './cycles.ts';

const target = { capabilities: new Set(storedCapabilities) };
const commands = [createTable(), markBad('b1'), load('l1'), wait(7_000), load('l2')];
const scenario = testScenario(commands);
const inDaemon = { point: { method: 'Report.handle', lock: 'database', holding: 'Index.lock' }, step: 4 };
const inStatement = { point: { method: 'Index.add', lock: 'Index.lock', holding: 'database' }, step: 2 };
const cycle: Incident = { check: 'cycle', kind: 'cycle', message: '', aims: [inDaemon, inStatement] };
const seeds = Array.from({ length: 60 }, (_, seed) => seed);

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
      const attempts = cycles.after(scenario, [cycle], chanceOf(seed));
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
