import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../adapters/testing/cleanup.ts';
import { useServer } from '../adapters/testing/servers.ts';
import { readFixture } from '../fixtures/read.ts';
import { plainCluster } from '../model/plainCluster.ts';
import type { Command, Scenario } from '../model/scenario.ts';
import { exits } from './exits.ts';
import { builtProgram } from './testing/builtProgram.ts';
import { tabletproof } from './testing/judging.ts';

const { server, client } = useServer('starrocks-3.4', { clock: 'real', topology: plainCluster(4) });
const folder = tempFolder();
const env = { XDG_STATE_HOME: folder };
const target = () => ['--target', `mysql://root@${server.host}:${server.port}/`, '--allow-destructive'];
const hint = join(import.meta.dirname, '../examples/found/CK-6-hint-lasts-seconds.json');

test("a bug of the release fails by the file's profile, which is named", async () => {
  const { code, out } = await tabletproof(['replay', hint, ...target()], env);

  expect([code, out]).toEqual([exits.violates, expect.stringContaining('checked against documented-3.4')]);
});

test.for<[number, string]>([
  [3, 'it is written for 3 backends with 3 disks, and the target has 4 backends with 4 disks'],
  [4, 'its situation did not arise: CK-6 had nothing to check'],
])('a fixture for %i backends that shows nothing does not pass: %s', async ([backends, reason]) => {
  const [fixture, path] = [readFixture(hint), join(folder, 'changed.json')];
  const commands = fixture.scenario.commands.slice(0, 1);
  const scenario: Scenario = { ...fixture.scenario, topology: plainCluster(backends), commands, choices: [] };
  writeFileSync(path, JSON.stringify({ ...fixture, scenario }));
  const { code, out } = await tabletproof(['replay', path, ...target()], env);

  expect([code, out]).toEqual([2, expect.stringContaining(reason)]);
});

test.for([['doctor'], ['replay', hint]])(
  'an interrupt of %s puts the cluster back',
  { timeout: 120_000 },
  async (words) => {
    const kit = spawn(process.execPath, [builtProgram, ...words, ...target(), '--tune'], { env, stdio: 'ignore' });
    const left = async () => (await client.column('SHOW DATABASES')).filter((name) => name?.startsWith('tabletproof_'));
    await expect
      .poll(async () => (await left()).join(), { timeout: 60_000, interval: 20 })
      .toContain('tabletproof_undo_');
    kit.kill('SIGINT');
    await once(kit, 'exit');

    expect([kit.exitCode, await left()]).toEqual([exits.interrupted, []]);
  },
);

test.for<[string, readonly Command[]]>([
  ['depends on which backends hold', [{ do: 'readReplica', table: 't1', partition: 'p1', bucket: 0, backend: 'b1' }]],
  ['not able to changeSchema', [alter('changeSchema'), { do: 'dropTable', table: 't1' }]],
  ['holds dropWithoutForce, which is not done', [alter('changeSchema'), alter('dropWithoutForce')]],
])('a finding of the simulation that cannot be judged or undone there: %s', async ([reason, rest]) => {
  const [fixture, path] = [readFixture(hint), join(folder, 'found.json')];
  const commands = [{ do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1 }, ...rest];
  const scenario = { ...fixture.scenario, topology: plainCluster(4), commands, choices: [] };
  writeFileSync(
    path,
    JSON.stringify({ ...fixture, properties: ['DDL-1'], story: 'refused, found on frontend:fe', scenario }),
  );
  const { code, out } = await tabletproof(['replay', path, ...target()], env);

  expect([code, out]).toEqual([2, expect.stringContaining(reason)]);
});

function alter(action: 'changeSchema' | 'dropWithoutForce'): Command {
  return { do: 'unmodelled', action, table: 't1' };
}
