import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { redisProgram, startRedis } from '../fleet/testing/redisServer.ts';
import { replayOn } from '../replayOn.ts';
import { tabletproof, unwrapped } from '../testing/judging.ts';

afterEach(() => void vi.unstubAllEnvs());

const folder = tempFolder();
const raft = `system:${join(import.meta.dirname, '../../extensions/systems/testing/raft/driver.ts')}`;

async function simulate(target: string, name: string, ...more: readonly string[]) {
  const out = join(folder, name);
  const said = unwrapped(await tabletproof(['certify', '--target', target, '--simulate', '--out', out, ...more]));
  const findings = join(out, 'counterexamples');
  const names = existsSync(findings) ? readdirSync(findings) : [];
  return { ...said, fixtures: names.map((each) => join(findings, each, 'fixture.json')) };
}

/** A sound store of one node, whose server runs this code before each write. */
function storeRunning(name: string, code: string): string {
  const server = join(folder, `${name}.mjs`);
  writeFileSync(
    server,
    `import { execSync } from 'node:child_process';
    import { fsyncSync, mkdirSync, openSync, readdirSync } from 'node:fs';
    import { createServer } from 'node:http';
    const folder = openSync('.');
    createServer(({ url }, response) => {
      const id = url.slice(1);
      if (id) { ${code}; mkdirSync(id); }
      fsyncSync(folder);
      response.end(JSON.stringify(id ? 'ok' : readdirSync('.')));
    }).listen(8000, '127.0.0.1');`,
  );
  const driver = `import { Processes } from 'tabletproof/systems';
    export default async function open() {
      const processes = new Processes();
      const start = async (node) => processes.start(node, process.execPath, [${JSON.stringify(server)}]);
      const ask = async (id = '') => (await fetch('http://127.0.0.1:8000/' + id)).json();
      await start('a');
      const { stop, freeze, close } = processes;
      return { nodes: ['a'], settleMs: 2000, write: ask, read: ask, start, stop, freeze, close };
    }`;
  writeFileSync(join(folder, `${name}Driver.mjs`), driver);
  return `system:${join(folder, `${name}Driver.mjs`)}`;
}

test('a finding is shrunk to a few steps, and its fixture fails alike until the flaw is mended', async () => {
  vi.stubEnv('FLAW', 'followers do not sync');
  const { code, out, fixtures } = await simulate(raft, 'found', '--scenario', 'power-followers-return');
  const [fixture = ''] = fixtures;
  const { seed, steps } = JSON.parse(readFileSync(fixture, 'utf8')).scenario;
  expect([code, typeof seed]).toEqual([1, 'number']);
  expect(steps.length).toBeLessThanOrEqual(4);
  expect(out).toContain(`--target ${raft} --simulate`);

  const replayed = await tabletproof([
    'replay',
    fixture,
    fixture,
    fixture,
    '--target',
    raft,
    '--simulate',
    '--format',
    'json',
  ]);
  const [first, ...others] = JSON.parse(replayed.out).fixtures;
  expect([first.verdict, others]).toEqual(['fail', [first, first]]);
  // A promoted test names no flag.
  expect((await replayOn(fixture, raft)).failures).toMatchObject(first.failures);

  vi.stubEnv('FLAW', undefined);
  expect((await tabletproof(['replay', fixture, '--target', raft, '--simulate'])).code).toBe(0);
});

test('an old loss at the first crash does not hide the deletion of all data at the second', async () => {
  const store = (name: string, left: string) => {
    const driver = `export default async function open() {
      let [ids, crashes, isUp] = [[], 0, true];
      const answer = async (result) => {
        await new Promise((go) => setTimeout(go, 20));
        if (!isUp) throw new Error('down');
        return result();
      };
      return {
        nodes: ['a'], settleMs: 1000, close: async () => {},
        write: (id) => answer(() => (ids.push(id), 'ok')),
        read: () => answer(() => [...ids]),
        start: async () => void (isUp = true),
        async stop() { if (isUp) { crashes += 1; ids = ${left}; } isUp = false; },
      };
    }`;
    writeFileSync(join(folder, `${name}.mjs`), driver);
    return `system:${join(folder, `${name}.mjs`)}`;
  };
  const old = ['--baseline', store('tail', 'ids.slice(0, -1)'), '--property', 'DU-1', '--runs', '1', '--jobs', '1'];
  const deleting = store('deleting', 'crashes > 1 ? [] : ids.slice(0, -1)');
  expect((await simulate(deleting, 'deleting', ...old)).code).toBe(1);
  expect((await simulate(store('same', 'ids.slice(0, -1)'), 'same', ...old)).code).toBe(0);
});

test.each([
  ['child', "execSync('true')", /cannot be simulated. Leave out --simulate/],
  ['loop', 'for (;;)', /endless loop/],
])('a program with a %s leaves no verdict and no finding', async (name, program, reason) => {
  const { code, out, fixtures } = await simulate(storeRunning(name, program), name, '--jobs', '1');
  expect([code, fixtures]).toEqual([2, []]);
  expect(out).toMatch(reason);
});

test('what cannot be simulated, and a fault that must be, are refused with advice', async () => {
  const told = async (...words: string[]) =>
    (await tabletproof(['certify', '--out', join(folder, 'no'), ...words])).err;
  expect(await told('--simulate')).toContain('leave out --simulate');
  expect(await told('--simulate', '--target', 'system:compose.yaml')).toContain('Leave out --simulate');
  expect(await told('--nemesis', 'delay', '--target', raft)).toContain('add --simulate');
});

describe('a run on several machines', () => {
  const target = storeRunning('idle', '');
  const runsIn = (name: string): number => JSON.parse(readFileSync(join(folder, name, 'report.json'), 'utf8')).runs;

  test('is divided into shards', async () => {
    for (const nth of [1, 2])
      await simulate(target, `shards/${nth}`, '--nemesis', 'none', '--runs', '6', '--shard', `${nth}/2`, '--jobs', '1');
    const { code, out } = await tabletproof(['merge', join(folder, 'shards'), '--out', join(folder, 'merged')]);
    expect([code, runsIn('merged')], out).toEqual([0, 6]);
  });

  test.skipIf(redisProgram === undefined)('is taken from a queue (needs redis-server)', async () => {
    const server = await startRedis('a-secret-of-the-test');
    onTestFinished(async () => void (await server.stop()));
    const campaign = (...words: string[]) => tabletproof(['campaign', ...words], { TABLETPROOF_REDIS_URL: server.url });
    const dying = storeRunning('dying', "if (id === 'w9') throw new Error('BUG')");
    expect((await campaign('submit', '--target', dying, '--runs', '6')).err).toContain('only with --simulate');
    expect((await campaign('submit', '--target', dying, '--runs', '6', '--shrink', '3', '--simulate')).code).toBe(0);
    expect((await campaign('work')).err).toContain('pass --target');
    expect((await campaign('work', '--target', dying)).out).toContain('this worker made 6 runs');
    expect((await campaign('status')).out).toContain('finished, 6 of 6 runs');
    const { code, out } = await campaign('report', '--out', join(folder, 'queued'));
    expect([code, runsIn('queued')], out).toEqual([1, 6]);
    const [finding = ''] = readdirSync(join(folder, 'queued/counterexamples'));
    expect(readdirSync(join(folder, 'queued/counterexamples', finding))).toContain('history.jsonl');
  });
});
