// Procedures of a compose file. These tests need the images `base` and `valkey` of tools/compose/standIns.sh, and run
// only on an engine of tools/compose/withEngine.sh, which sets the variable below.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { checkComposeFiles } from '../../../cli/systems/checkCompose.ts';
import { Scope } from '../../host/processes/scope.ts';
import type { Store } from '../stores/driver/store.ts';
import { clusterIn } from './file/cluster.ts';
import { readComposeFiles } from './file/read.ts';
import { runbooksOf } from './file/runbooks.ts';
import { composeSystem } from './index.ts';

const soon = { timeout: 120_000, interval: 200 };

const pair = `
services:
  one: { image: 'valkey/valkey:9', command: valkey-server --appendonly yes --repl-diskless-sync-delay 0, volumes: [/data] }
  two: { image: 'valkey/valkey:9', command: valkey-server --replicaof one 6379, volumes: [/data] }
x-tabletproof:
  client: redis
  nodes: [one, two]
  diskGigabytes: 1
  procedures:
    work:
      steps:`;

/** The path of a compose file whose procedure has these steps, from line 12 on. It may apply `next.yaml`. */
function withSteps(steps: readonly string[], next = '', file = pair): string {
  const folder = tempFolder();
  writeFileSync(join(folder, 'compose.yaml'), [file, ...steps].join('\n        - '));
  writeFileSync(join(folder, 'next.yaml'), next);
  return join(folder, 'compose.yaml');
}

const docker = (...args: string[]): string => execFileSync('docker', args, { encoding: 'utf8', stdio: 'pipe' }).trim();
const containerOf = (service: string) => docker('ps', '-aq', '-f', `label=com.docker.compose.service=${service}`);

describe.runIf(process.env.TABLETPROOF_TEST_ENGINE === '1')('a procedure', () => {
  const scope = new Scope();
  afterAll(() => scope.close());

  test.each([
    ['{ run: ls }', '', /compose.yaml:12:\d+: run without a service/],
    ['{ service: one, run: ls, until: ls }', '', 'a step with run and until'],
    ['{ service: onr, run: ls }', '', /onr is no service that runs then.*did you mean one/],
    ['apply: later.yaml', '', 'later.yaml does not exist'],
    ['apply: next.yaml', 'services: { one: { image: "valkey/valkey:9" } }', 'next.yaml changes no service'],
    ['apply: next.yaml', 'services: { one: { privileged: true } }', /next.yaml:1:\d+: one: privileged/],
    ['apply: next.yaml', 'services: { job: { image: x, volumes: ["/proc:/host"] } }', "belongs to the host's system"],
    ['apply: next.yaml', 'services: { one: { hostname: other } }', 'one changes its hostname'],
    [
      `{ service: one, until: 'r=$(id); test "$r" != master' }`,
      '',
      /compose.yaml:12:\d+: Compose empties \$r .*\$\$r/s,
    ],
    ['{ service: one, run: [chmod, 0755, /data] }', '', /compose.yaml:12:\d+: YAML reads .* number/],
  ])('is refused for %s %s', async (step, next, message) => {
    await expect(checkComposeFiles(withSteps([step], next))).rejects.toThrow(message);
  });

  test('keeps the first containers of a service that it scales', async () => {
    const path = withSteps(
      ['apply: next.yaml'],
      'services: { two: { scale: 1 } }',
      pair.replace('two: {', '$& scale: 2,'),
    );
    const more = withSteps(['apply: next.yaml'], 'services: { two: { scale: 2 } }');
    const stepsOf = async (file: string) => {
      const { procedures } = await runbooksOf(clusterIn(await readComposeFiles(file)));
      return procedures.get('work')?.steps.map(({ step }) => step.text);
    };
    expect(await stepsOf(path)).toEqual(['apply next.yaml: remove two-2']);
    expect(await stepsOf(more)).toEqual(['apply next.yaml: add two-2']);
  });

  test('keeps in a recreated node what Compose keeps, and no more', async () => {
    const file = pair.replace('volumes: [/data]', 'volumes: [/kept]').replace('  client:', '  data: /data\n$&');
    const next = 'services: { one: { environment: { NEW: 1 } }, two: { environment: { NEW: 1 } } }';
    const own = new Scope();
    onTestFinished(() => own.close());
    const driver = await own.run(composeSystem<Store>(withSteps(['apply: next.yaml'], next, file)));
    const inNode = (node: string, script: string) => docker('exec', '-u', '0', containerOf(node), 'sh', '-c', script);
    inNode('one', ': >/data/mark; : >/kept/mark');
    inNode('two', ': >/data/mark');

    expect(await driver.runStep?.('work', 0)).toContain('lost /data, which no named volume held');
    await driver.runStep?.('work', 1);
    const marksOf = (node: string) => inNode(node, 'ls /*/mark 2>/dev/null || :');
    expect([marksOf('one'), marksOf('two')]).toEqual(['/kept/mark', '/data/mark']);
  });

  test('adds, recreates and removes nodes, moves the leader, and has its command killed', async () => {
    const steps = [
      'apply: next.yaml',
      '{ service: one, run: valkey-cli failover | grep OK }',
      '{ service: one, until: valkey-cli role | grep -q slave }',
      "{ service: one, run: 'sleep 1000 | sleep 1000' }",
    ];
    const next = `services:
  one: { command: valkey-server --appendonly yes --repl-diskless-sync-delay 0 --maxclients 777 }
  two: { scale: 0 }
  three: { image: 'valkey/valkey:9', command: valkey-server --replicaof one 6379, volumes: [/data], ports: ['6379:6379'] }`;
    const driver = await scope.run(composeSystem<Store>(withSteps(steps, next)));
    const take = async (nth: number) => driver.runStep?.('work', nth);
    expect(driver.procedures?.work?.steps.slice(0, 3)).toMatchObject([
      { adds: ['three'], place: expect.stringMatching(/compose.yaml:12$/) },
      { restarts: ['one'] },
      { removes: ['two'] },
    ]);
    expect([await driver.write('w1'), containerOf('three')]).toEqual(['ok', '']);

    for (const nth of [0, 1, 2]) await take(nth);
    expect(docker('exec', containerOf('one'), 'valkey-cli', 'config', 'get', 'maxclients')).toContain('777');
    expect([containerOf('two'), docker('port', containerOf('three'))]).toEqual(['', '']);
    await expect.poll(async () => driver.readNode?.('three'), soon).toEqual(['w1']);

    await expect.poll(async () => driver.write('w2'), soon).toBe('ok');
    await expect.poll(() => take(3), soon).toBeUndefined();
    await expect.poll(() => take(4), soon).toBe(true);
    await expect.poll(() => driver.write('w3'), soon).toBe('ok');
    expect(await driver.readNode?.('three')).toContain('w3');

    const hanging = expect(take(5)).rejects.toThrow('exit code 137');
    await expect.poll(() => docker('top', containerOf('one')).match(/sleep 1000$/gm)?.length, soon).toBe(3);
    await driver.killStep?.();
    await hanging;
    await expect.poll(() => docker('top', containerOf('one')), soon).not.toContain('sleep');
  });
});
