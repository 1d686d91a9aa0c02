import { AsyncLocalStorage } from 'node:async_hooks';
import { execFile, spawn } from 'node:child_process';
import { generateKeyPairSync, pbkdf2, pbkdf2Sync, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { close } from 'node:fs';
import { open, readFile, stat } from 'node:fs/promises';
import { promisify } from 'node:util';
import { MessageChannel, Worker } from 'node:worker_threads';
import { createGzip, gzip, gzipSync, zstdCompress } from 'node:zlib';
import { describe, expect, onTestFinished, test } from 'vitest';
import { NoAnswer } from '../../adapter.ts';
import { realSetImmediate, realSetTimeout } from '../../realTime.ts';
import { Runner } from './runner.ts';

type Work = readonly [name: string, work: () => Promise<unknown>];

declare const WebAssembly: { instantiate(bytes: Uint8Array): Promise<unknown> };

const file = new URL(import.meta.url);
const detached = AsyncLocalStorage.snapshot();
const earlyPbkdf2 = promisify(pbkdf2);
const bytes = new Uint8Array(9);
const emptyWasm = Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0);
const { transform } = await import('rolldown/utils');

const requests: readonly Work[] = [
  ['reads a real file', () => readFile(file)],
  ['asks for the size of one', () => stat(file)],
  ['opens and closes one', async () => (await open(file)).close()],
  ['does so outside its own context', async () => await detached(async () => (await open(file)).close())],
  ['computes a digest', () => crypto.subtle.digest('SHA-256', bytes)],
  ['generates a key', () => crypto.subtle.generateKey({ name: 'AES-GCM', length: 128 }, true, ['encrypt'])],
  ['derives one', () => promisify(pbkdf2)('a', 'b', 1000, 8, 'sha256')],
  ['derives one by a copy of the function', () => earlyPbkdf2('a', 'b', 1000, 8, 'sha256')],
  ['draws random bytes', () => promisify(randomBytes)(8)],
  ['compresses with gzip', () => promisify(gzip)(randomBytes(100_000))],
  ['compresses with zstd', () => promisify(zstdCompress)(bytes)],
  ['compresses a web stream', () => compressed(new Blob([bytes]).stream())],
  ['compiles WebAssembly', () => WebAssembly.instantiate(emptyWasm)],
  ['calls a native addon', () => transform('one.ts', 'const one: number = 1;')],
  ['uses a copy of setImmediate', () => new Promise((resolve) => realSetImmediate(resolve))],
];

const waits: readonly Work[] = [
  ['runs a program', () => promisify(execFile)('true')],
  ['runs a thread', () => once(new Worker('', { eval: true }), 'exit')],
];

function compressed(stream: ReadableStream): Promise<ArrayBuffer> {
  return new Response(stream.pipeThrough(new CompressionStream('gzip'))).arrayBuffer();
}

function answerOf<T>(runner: Runner, call: () => T | Promise<T>): Promise<T> {
  return runner.within(() => runner.answerOf(call));
}

/** How much simulated time the work takes beside a timer that would let it race ahead. */
function msOf(work: () => Promise<unknown>, runner = new Runner()): Promise<number> {
  return answerOf(runner, async () => {
    setInterval(() => undefined, 1);
    await work();
    return performance.now();
  });
}

describe('the clock stands still', () => {
  test.each([...requests, ...waits])('while a call %s', async (_, work) => {
    expect(await msOf(work)).toBe(0);
  });

  test.each(requests)('while a timer of the system %s', async (_, work) => {
    const runner = new Runner();
    const endsMs: number[] = [];
    await runner.within(async () => {
      runner.call(() => setInterval(() => work().then(() => endsMs.push(performance.now())), 1000));
      await runner.passUntil(2000);
    });
    expect(endsMs).toEqual([1000, 2000]);
  });

  test('for work that a call has begun, but does not await', async () => {
    const runner = new Runner();
    let firedMs: number | undefined;
    const later = () => setTimeout(() => (firedMs = performance.now()), 500);
    await answerOf(runner, () => void readFile(file).then(later));
    await runner.within(() => runner.passUntil(1000));
    expect(firedMs).toBe(500);
  });

  test('for a stream that an earlier call has opened', async () => {
    const runner = new Runner();
    const stream = await answerOf(runner, () => createGzip().resume());
    expect(await msOf(() => new Promise((resolve) => stream.write(bytes, resolve)), runner)).toBe(0);
  });

  test('for a file, although a real timer of other code ends meanwhile', async () => {
    let hasFired = false;
    setTimeout(() => (hasFired = true), 1);
    const reading = async () => {
      while (!hasFired) await readFile(file);
      await readFile(file);
    };
    expect(await msOf(reading)).toBe(0);
  });
});

describe('the clock goes on', () => {
  const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

  test('after work that was done synchronously', async () => {
    const work = () => {
      gzipSync(bytes);
      pbkdf2Sync('a', 'b', 1, 8, 'sha256');
      generateKeyPairSync('ed25519');
      return sleep(7);
    };
    expect(await msOf(work)).toBe(7);
  });

  test.each([
    ['file', () => readFile(new URL('missing', file))],
    ['request', () => promisify(close)(-1)],
    ['digest', () => crypto.subtle.digest('unknown', bytes)],
    ['stream', () => new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).text()],
  ])('after a %s that has failed', async (_, work: () => Promise<unknown>) => {
    expect(await msOf(() => work().catch(() => sleep(7)))).toBe(7);
  });

  test('although other code sets a real timer while a call reads a file', async () => {
    const { promise: isSet, resolve } = Promise.withResolvers();
    setImmediate(() => {
      const timer = realSetTimeout(() => undefined, 60_000);
      resolve(timer);
    });
    onTestFinished(async () => clearTimeout(Number(await isSet)));
    expect(await msOf(() => readFile(file).then(() => sleep(7)))).toBe(7);
  });
});

describe('a timeout does not outrun the reply', () => {
  const inTime = async (reply: Promise<unknown>) => {
    const late = new Promise((resolve) => setTimeout(resolve, 30_000, 'late'));
    return Promise.race([reply.then(() => 'in time'), late]);
  };

  test('of a port in the same thread', async () => {
    const runner = new Runner();
    const { port1, port2 } = await answerOf(runner, () => new MessageChannel());
    onTestFinished(() => port1.close());
    port2.on('message', (message) => port2.postMessage(message));
    const ask = () => inTime(Promise.all([once(port1, 'message'), port1.postMessage(1)]));
    expect(await answerOf(runner, ask)).toBe('in time');
  });

  test('of a thread that is older than the call', { tags: 'long' }, async () => {
    const echo =
      "const { parentPort } = process.getBuiltinModule('node:worker_threads'); parentPort.on('message', (m) => parentPort.postMessage(m))";
    const pool = new Worker(echo, { eval: true });
    onTestFinished(async () => void (await pool.terminate()));
    await once(pool, 'online');
    const ask = () => inTime(Promise.all([once(pool, 'message'), pool.postMessage(1)]));
    expect(await answerOf(new Runner(), ask)).toBe('in time');
  });

  test('of a program that is older than the call', { tags: 'long' }, async () => {
    const echo = spawn('cat');
    onTestFinished(() => void echo.kill());
    const ask = () => inTime(Promise.all([once(echo.stdout, 'data'), echo.stdin.write('ping')]));
    expect(await answerOf(new Runner(), ask)).toBe('in time');
  });
});

describe('a call that seems to hang', { tags: 'long' }, () => {
  test('is no finding if it waits for real work that the kit cannot see', async () => {
    const asked = answerOf(new Runner(), () => detached(() => new Promise((resolve) => setTimeout(resolve, 200))));
    await expect(asked).rejects.toMatchObject({ fault: 'unable', message: expect.stringContaining('stand-in') });
  });

  test('is one if nothing wakes it in real time either', async () => {
    const never = () => readFile(file).then(() => new Promise(() => undefined));
    await expect(answerOf(new Runner(), never)).rejects.toThrow(NoAnswer);
  });
});
