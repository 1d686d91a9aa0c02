import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { join } from 'node:path';
import { queryObjects } from 'node:v8';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { World } from '../../../../adapters/simulator/world.ts';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';
import { Processes, retry } from '../../index.ts';
import openRaft from '../../testing/raft/driver.ts';
import { checkSystem, type SystemOptions } from '../checkSystem.ts';

afterEach(() => void vi.unstubAllEnvs());

const folder = tempFolder();
let written = 0;

interface Code {
  readonly atStart?: string;
  readonly atWrite?: string;
}

/** A sound store of one node. Its driver is a closure, so it is simulated in the thread of the test. */
function storeRunning({ atStart = '', atWrite = '' }: Code) {
  written += 1;
  const server = join(folder, `server${written}.mjs`);
  writeFileSync(
    server,
    `import fs from 'node:fs';
    import { createServer } from 'node:http';
    import net from 'node:net';
    ${atStart};
    const folder = fs.openSync('.');
    createServer(({ url }, response) => {
      const id = url.slice(1);
      if (id) { ${atWrite}; fs.mkdirSync(id); }
      fs.fsyncSync(folder);
      response.end(JSON.stringify(id ? 'ok' : fs.readdirSync('.')));
    }).listen(8000, '127.0.0.1');`,
  );
  return async () => {
    const processes = new Processes();
    const start = async (node: string) => processes.start(node, process.execPath, [server]);
    const ask = async (id = '') => JSON.parse(await (await fetch(`http://127.0.0.1:8000/${id}`)).text());
    await start('a');
    await retry(() => ask());
    const { stop, close } = processes;
    return { nodes: ['a'], settleMs: 2000, write: ask, read: () => ask(), start, stop, close };
  };
}

const briefly: SystemOptions = { simulate: true, scenarios: ['crash-all'], runs: 0, shrinkExecutions: 0 };

async function expectSound(code: Code): Promise<void> {
  const { findings, interrupted, properties } = await checkSystem(storeRunning(code), briefly);
  expect([findings, interrupted]).toEqual([[], undefined]);
  expect(properties).toContainEqual(expect.objectContaining({ id: 'DU-1', verdict: 'pass' }));
}

describe('an endless loop leaves no verdict, and the thread goes on', () => {
  test.each<[string, Code]>([
    ['at the start', { atStart: 'for (;;);' }],
    ['in a timer', { atStart: 'setTimeout(() => { for (;;); }, 50)' }],
    ['in the handler of a request', { atWrite: 'for (;;);' }],
    ['after a file operation', { atWrite: "fs.stat('.', () => { for (;;); })" }],
    ['of promises', { atWrite: '(async () => { for (;;) await null; })()' }],
    ['of ticks', { atWrite: '(function again() { process.nextTick(again); })()' }],
    ['in a listener for the exit', { atStart: "process.on('exit', () => { for (;;); })", atWrite: 'process.exit()' }],
  ])('%s', async (_, code) => {
    vi.stubEnv('TABLETPROOF_ANSWER_TIMEOUT_MS', '1000');
    const { verdict, findings, interrupted } = await checkSystem(storeRunning(code), briefly);
    expect([verdict, findings]).toEqual(['unknown', []]);
    expect(interrupted?.message).toContain('endless loop');
    expect(new Date().getFullYear()).toBeGreaterThan(2024);
    vi.unstubAllEnvs();
    await expectSound({});
  });
});

describe('a patch of a builtin stays with one start of one program', () => {
  const members = () => [Date.now, JSON.parse, Socket.prototype.write, Error.stackTraceLimit, 'last' in []];

  test.each([
    ['a permanent member', "Object.defineProperty(Array.prototype, 'last', { get() { return this.at(-1); } })"],
    ['a wrapper', 'if (Date.now() < 1e6) throw new Error(); Date.now = () => 1; Error.stackTraceLimit = 3'],
    ['what the driver relies on', 'JSON.parse = () => []'],
    [
      'a class of a module',
      'const { prototype } = net.Socket; if (prototype.mine) throw new Error(); prototype.mine = 1',
    ],
    ['a namespace of a module', 'if (fs.promises.mine) throw new Error(); fs.promises.mine = 1'],
    ['a symbol of its own', 'Function.prototype[Symbol()] = 1'],
  ])('%s', async (_, atStart) => {
    await expectSound({});
    const before = members();
    await expectSound({ atStart });
    expect(members()).toEqual(before);
  });

  test('and lasts for as long as that runs', () =>
    expectSound({ atStart: 'BigInt.prototype.toJSON = () => 1', atWrite: 'JSON.stringify(1n)' }));

  test('freezing one is refused', async () => {
    const { interrupted } = await checkSystem(storeRunning({ atStart: 'Object.freeze(Array.prototype)' }), briefly);
    expect(interrupted?.message).toContain('Object.freeze on a builtin cannot be simulated');
    expect(Object.isFrozen(Array.prototype)).toBe(false);
  });
});

test('a driver that exits leaves no verdict, even if it catches that', async () => {
  const exiting = async () => {
    await Promise.try(() => process.exit(0)).catch(() => undefined);
    return storeRunning({})();
  };
  const { verdict, interrupted } = await checkSystem(exiting, briefly);
  expect([verdict, interrupted?.message]).toEqual(['unknown', expect.stringContaining('called process.exit(0)')]);
});

test("a driver's signal reaches simulated programs, and no real process", async () => {
  const signalling = async () => {
    // Should signals be real, this ends the test before one is sent.
    expect(() => process.kill(process.pid, 0)).toThrow('ESRCH');
    const child = new Processes().launch('other', 'node', ['-e', 'setInterval(() => {}, 1000)']);
    process.kill(Number(child.pid), 'SIGHUP');
    expect(await once(child, 'exit')).toEqual([null, 'SIGHUP']);
    return storeRunning({})();
  };
  expect((await checkSystem(signalling, briefly)).interrupted).toBeUndefined();
});

test("a driver's listeners on the process end with its world", async () => {
  const before = process.listenerCount('exit');
  await checkSystem(() => process.once('exit', () => undefined) && storeRunning({})(), briefly);
  expect(process.listenerCount('exit')).toBe(before);
});

describe("vitest's fake timers", () => {
  beforeEach(() => void vi.useFakeTimers({ now: 5 }));
  afterEach(() => void vi.useRealTimers());

  test('pause for a simulation in this thread', async () => {
    await expectSound({ atStart: 'await new Promise((resolve) => setTimeout(resolve, 1))' });
    expect(Date.now()).toBe(5);
  });

  test('pause for one in another thread', async () => {
    const replayTarget = `system:${join(import.meta.dirname, '../../testing/raft/driver.ts')}`;
    const { properties } = await checkSystem(openRaft, { ...briefly, replayTarget, jobs: 1 });
    expect(properties).toContainEqual(expect.objectContaining({ id: 'DU-1', verdict: 'pass' }));
    expect(Date.now()).toBe(5);
  });
});

/** Each of these is known to the whole thread, or to native code. */
const LASTING = `const builtin = process.getBuiltinModule;
  setInterval(() => {}, 500);
  AbortSignal.timeout(1e8).onabort = () => {};
  fs.createWriteStream('/tmp/log').write('x');
  fs.watch('.', () => {});
  globalThis.file = await fs.promises.open('.');
  builtin('zlib').createGzip().on('data', () => {}).write('x');
  navigator.locks.request('x', () => new Promise(() => {}));
  new MessageChannel().port1.onmessage = () => {};
  new BroadcastChannel('x').onmessage = () => {};
  builtin('http2').createServer().listen(1234);
  builtin('http2').connect('http://localhost:1234').on('error', () => {});
  builtin('dgram').createSocket('udp4', () => {}).bind(1234);
  builtin('diagnostics_channel').subscribe('http.server.request.start', () => process);
  builtin('async_hooks').createHook({ init: () => process }).enable();
  builtin('perf_hooks').monitorEventLoopDelay().enable();
  new PerformanceObserver(() => {}).observe({ entryTypes: ['gc', 'mark'] });
  Array.prototype.mine = () => process`;

test('ended worlds are collected, whatever their programs have left open', async () => {
  const worlds = () => queryObjects(World, { format: 'count' });
  const before = worlds();
  await expectSound({ atStart: LASTING });
  // The real timer that forgets the `Date` header of HTTP knows the world in which it was set.
  await expect.poll(worlds, { interval: 1000, timeout: 60_000 }).toBeLessThanOrEqual(before);
});

test('a program does not hear the diagnostics of another process', () =>
  expectSound({
    atStart:
      "process.getBuiltinModule('diagnostics_channel').subscribe('undici:request:create', () => fs.mkdirSync('heard'))",
  }));
