import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import * as fc from 'fast-check';
import { unstagedBy } from '../cli/staging/confirm.ts';
import { adapterOn } from '../extensions/cluster/local/adapter.ts';
import { startCluster } from '../extensions/cluster/local/cluster.ts';
import { stageUnrehearsed } from '../extensions/cluster/staging/stage.ts';
import { changeLeader, crash, createTable, fault, heal, load, replicate, wait } from '../model/commands/script.ts';
import { plainCluster } from '../model/plainCluster.ts';
import { profiles } from '../model/profile.ts';
import type { Command } from '../model/scenario.ts';
import { sample } from '../properties/fastCheck.ts';

/*
 * Plays random partitions and elections on a real cluster with three frontends. Each scenario is saved for `replay` before it runs.
 * Run: node tools/searchPartitions.ts FOLDER SEED SCENARIOS
 */

const topology = plainCluster(4);
const backends = topology.backends.map(({ name }) => name);
const ELECTION_MS = 40_000;
const EPISODES = 3;

const cutOff = (...nodes: readonly string[]): Command => ({ do: 'unmodelled', action: 'cutOff', nodes });

/** What is under way when the network fails, and what follows while it has failed. */
function activities(label: string, [one = '', other = '']: readonly string[]): readonly (readonly Command[])[][] {
  const begin: Command = { do: 'beginLoad', load: label, table: 't1', partitions: ['p1'] };
  const [prepare, commit] = [
    { do: 'prepareLoad', load: label },
    { do: 'commitLoad', load: label },
  ] as const;
  return [
    [[begin], [commit]],
    [[begin, prepare], [commit]],
    [[fault('stallPublish', one), fault('stallPublish', other), load(label)], [fault('stallPublish', one, false)]],
    [[crash(one), load(label), { do: 'restartBackend', backend: one }], []],
    [[fault('stallClones', one), replicate('t1', 4), wait(3_000)], [replicate('t1', 3)]],
    [[replicate('t1', 2), wait(2_000)], [replicate('t1', 3)]],
    [[{ do: 'unmodelled', action: 'changeSchema', table: 't2' }], []],
  ];
}

function partitions([one = '', other = '', ...rest]: readonly string[]): readonly (readonly Command[])[] {
  return [
    [cutOff(one, other)],
    [cutOff(one, other, ...rest)],
    [cutOff(one, ...rest), cutOff(other, ...rest)],
    [cutOff('leader', one)],
    [cutOff('leader', one, other)],
    [cutOff('leader', 'follower1', one)],
    [cutOff('leader', 'follower1', 'follower2'), wait(ELECTION_MS)],
    [cutOff(one, other), changeLeader],
  ];
}

function episode(nth: number): fc.Arbitrary<readonly Command[]> {
  const order = fc.shuffledSubarray(backends, { minLength: backends.length });
  const activity = order.chain((each) => fc.constantFrom(...activities(`a${nth}`, each)));
  const partition = order.chain((each) => fc.constantFrom(...partitions(each)));
  return fc
    .tuple(activity, partition, fc.integer({ min: 1_000, max: 15_000 }))
    .map(([[before = [], after = []], cuts, ms]) => [
      ...[...before, ...cuts, load(`b${nth}`), ...after, wait(ms)],
      ...[load(`c${nth}`, 't2'), heal, wait(5_000), load(`d${nth}`)],
    ]);
}

const [folder, seed = '1', count = '10'] = process.argv.slice(2);
if (folder === undefined) throw new Error('usage: searchPartitions.ts FOLDER [SEED] [SCENARIOS]');
const opening = ['t1', 't2'].flatMap((table) => [createTable({ table, buckets: 4 }), load(`first_${table}`, table)]);
const episodes = fc.tuple(...Array.from({ length: EPISODES }, (_, nth) => episode(nth + 1)));
const drawn = sample(episodes, { seed: Number(seed), numRuns: Number(count), unbiased: true });
const profile = profiles['documented-3.4'];
const logFiles = [resolve(`partitions-${seed}-fe.log`), resolve(`partitions-${seed}-be.log`)] as const;
for (const file of logFiles) writeFileSync(file, '');
const cluster = await startCluster({ folder, logFiles, frontends: 3, topology, timings: 'simulated', cloneMs: 3_000 });
const without = ['failWrites', 'loseReplica', 'compact'] as const;
const adapter = await adapterOn(cluster, { profile, without, outages: ['kill'], isSingleUse: true });
try {
  for (const [nth, each] of drawn.entries()) {
    const scenario = {
      profile: profile.name,
      suite: 'replication',
      topology,
      commands: [...opening, ...each.flat()],
      choices: [],
    } as const;
    const file = `partitions-${seed}-${nth + 1}.json`;
    writeFileSync(file, JSON.stringify(scenario));
    const { result, reason, failures } = await stageUnrehearsed(adapter, scenario, { properties: [], profile }).catch(
      unstagedBy,
    );
    process.stdout.write(`${file}: ${result}: ${reason}\n`);
    if (failures.length > 0) process.exitCode = 1;
  }
} finally {
  await adapter.close();
}
