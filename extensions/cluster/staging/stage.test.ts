import { expect, test } from 'vitest';
import type { SyncAdapter } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { mutantNamed } from '../../../adapters/mutants/catalog.ts';
import { createTable, load, replicate, wait } from '../../../model/commands/script.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { allProperties } from '../../../properties/catalog.ts';
import { rehearse } from './rehearsal.ts';
import { stage, stageUnrehearsed } from './stage.ts';

const profile = profiles['documented-3.4'];
const judging = { profile, properties: allProperties.filter(({ id }) => id === 'DDL-1') };
const sound = memoryAdapter(profile);
const faulty = memoryAdapter(profile, mutantNamed('only-replica-dropped-without-force'));

const scenarioDropping = (backend: string): Scenario => ({
  ...{ profile: profile.name, suite: 'replication', topology: plainCluster(3), choices: [] },
  commands: [
    createTable({ replicationNum: 2 }),
    load('l1'),
    replicate('t1', 1),
    wait(3_600_000),
    { do: 'dropBackendWithoutForce', backend },
  ],
});

/** The scenario that drops the backend with the last replica. */
async function rehearsed() {
  for (const scenario of ['b1', 'b2', 'b3'].map(scenarioDropping)) {
    const rehearsal = await rehearse(faulty, scenario, judging, ([first]) => first);
    if (rehearsal.failure !== undefined) return { scenario, rehearsal };
  }
  return expect.fail('the mutant does not show');
}

/** The same system, whose tablets lie on other backends. */
function rotated(adapter: SyncAdapter): SyncAdapter {
  return {
    ...adapter,
    open: ({ backends }) => adapter.open({ backends: [...backends.slice(1), ...backends.slice(0, 1)] }),
  };
}

/** The same system, which carries out other commands than it is given. */
function mishearing(adapter: SyncAdapter, heard: (command: Command) => Command): SyncAdapter {
  const open: SyncAdapter['open'] = (topology) => {
    const session = adapter.open(topology);
    return { observe: () => session.observe(), apply: (command, choices) => session.apply(heard(command), choices) };
  };
  return { ...adapter, open };
}

test('a bug is reproduced where tablets lie elsewhere, as soon as its situation is there', async () => {
  const { scenario, rehearsal } = await rehearsed();
  const { result, failures, run } = await stage(rotated(faulty), scenario, judging, rehearsal);

  expect([result, failures.map(({ index }) => index)]).toEqual(['reproduced', [4]]);
  expect(run?.steps.at(-1)?.command).not.toEqual(scenario.commands.at(-1));
  expect(run?.steps.at(-1)?.after.nowMs).toBeLessThan(600_000);
  expect(run?.remedies.map(({ command }) => command.do)).toContain('addBackend');
});

test('a system without the bug comes into the situation, and does not reproduce it', { tags: 'long' }, async () => {
  const { scenario, rehearsal } = await rehearsed();

  expect(await stage(rotated(sound), scenario, judging, rehearsal)).toMatchObject({
    result: 'not reproduced',
    isDisputed: true,
    run: { harm: { level: 'healed' } },
  });
});

test('a situation that does not arise is told, and is no pass', { tags: 'long' }, async () => {
  const { scenario, rehearsal } = await rehearsed();
  const keeping = mishearing(faulty, (command) =>
    command.do === 'alterReplicationNum' ? replicate('t1', 2) : command,
  );
  const { result, reason } = await stage(keeping, scenario, { profile, properties: [] }, rehearsal);

  expect(result).toBe('cannot be staged');
  expect(reason).toMatch(
    /^command 4 \(advance\): .* and the cluster "t1.p1\[0\] at version 2: b\d version 2, b\d version 2"/,
  );
});

test('acknowledged rows that no query returns are lost, without any property', async () => {
  const scenario = { ...scenarioDropping('b1'), commands: [createTable(), load('l1')] };
  const losing = mishearing(sound, (command) =>
    command.do === 'load' && command.load === 'l1' ? load('other') : command,
  );
  const staged = (adapter: SyncAdapter) => stageUnrehearsed(adapter, scenario, { profile, properties: [] });

  expect(await staged(sound)).toMatchObject({ failures: [] });
  expect(await staged(losing)).toMatchObject({
    reason: 'CP-1: a query of t1 lacks the rows of l1',
    run: { harm: { level: 'lost for good' } },
  });
});

test('a replica that lacks rows fails, also where queries read another one', async () => {
  const commands = [createTable(), createTable({ table: 't2' }), load('l1')];
  const hollow = mishearing(sound, (command) =>
    command.do === 'readReplica' && command.backend === 'b3' ? { ...command, table: 't2' } : command,
  );
  const { reason } = await stageUnrehearsed(
    hollow,
    { ...scenarioDropping('b1'), commands },
    { profile, properties: [] },
  );

  expect(reason).toMatch(/on b3 is shown as OK, but has other rows of l1 than a query/);
});
