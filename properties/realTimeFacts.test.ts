import { expect, test } from 'vitest';
import { memoryAdapter } from '../adapters/memory.ts';
import { mutantNamed } from '../adapters/mutants/catalog.ts';
import { plainCluster, plainDisk } from '../model/plainCluster.ts';
import { type Profile, profiles } from '../model/profile.ts';
import type { Command } from '../model/scenario.ts';
import { properties } from './catalog.ts';
import { newJudge } from './judging/index.ts';

/** As `--tune` leaves a frontend, whose scenarios last less than a minute. */
const tuned: Profile = {
  ...profiles['documented-3.4'],
  checkerIntervalMs: 1_000,
  heartbeatIntervalMs: 1_000,
  repairDelayMs: 1_000,
  backendDownToleranceMs: 12_000,
};

/** What a property says of a system that is looked at as a running one is. */
function kindsIn(id: string, commands: readonly Command[], fault = ''): readonly string[] {
  const session = memoryAdapter({ ...tuned, statisticsIntervalMs: 2_000 }, mutantNamed(fault)).open(plainCluster(3));
  const judge = newJudge(
    properties.filter((each) => each.id === id),
    tuned,
  );
  let before = session.observe();
  for (const command of commands) {
    const outcome = session.apply(command, []);
    const after = session.observe();
    if (command.do === 'advance') judge.pass(before, after);
    else judge.feed(command, outcome, before, after);
    before = after;
  }
  expect(judge.exercised[0]).toBeGreaterThan(0);
  return judge.failures.map(({ kind }) => kind);
}

const seconds = (count: number): Command[] => Array.from({ length: count }, () => ({ do: 'advance', seconds: 1 }));
const load = (label: string): Command => ({ do: 'load', load: label, table: 't1', partitions: ['p1'] });
const table: Command = { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1 };

test('a replica that stays behind during an outage shows within half a minute', () => {
  const commands: readonly Command[] = [
    table,
    { do: 'addBackend', backend: 'b4' },
    { do: 'fillDisk', backend: 'b4', disk: 0, usedBytes: plainDisk.totalBytes },
    { do: 'alterWriteQuorum', table: 't1', writeQuorum: 'ONE' },
    { do: 'crashBackend', backend: 'b3' },
    ...seconds(15),
    { do: 'failWrites', backend: 'b1', on: true },
    load('l1'),
    { do: 'failWrites', backend: 'b1', on: false },
    ...seconds(30),
  ];
  expect(kindsIn('SC-31', commands)).toEqual([]);
  expect(kindsIn('SC-31', commands, 'lagging-replica-waits-for-dead-backend')).toEqual([
    'lagging replica not repaired',
  ]);
});

test('statistics that leave other files out show as soon as they have been renewed a few times', () => {
  const commands: readonly Command[] = [
    table,
    { do: 'fillDisk', backend: 'b1', disk: 0, usedBytes: plainDisk.totalBytes / 2 },
    ...['l1', 'l2', 'l3', 'l4', 'l5'].flatMap((label) => [load(label), ...seconds(3)]),
  ];
  expect(kindsIn('LB-23', commands)).toEqual([]);
  expect(kindsIn('LB-23', commands, 'other-files-not-counted')).toEqual(['room that is not there']);
});
