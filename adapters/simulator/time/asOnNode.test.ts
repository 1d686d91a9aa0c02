import { AsyncLocalStorage } from 'node:async_hooks';
import { Readable, Transform, Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { setInterval as every, scheduler, setTimeout as sleep, setImmediate as turn } from 'node:timers/promises';
import { promisify } from 'node:util';
import { createGunzip, createGzip } from 'node:zlib';
import * as fc from 'fast-check';
import { test } from 'vitest';
import { expectAsOnNode, type Log } from '../testing/differential.ts';

const soon = ['tick', 'microtask', 'promise'] as const;
const immediates = ['immediate', 'promisedImmediate', 'yield'] as const;
const timeouts = ['timeout', 'interval', 'sleep', 'promisified', 'wait', 'every', 'signal'] as const;
const fates = ['kept', 'cleared', 'clearedByNumber', 'disposed', 'refreshed', 'revived', 'unreferenced'] as const;

/** Something that is set, what is done to it right afterwards, and what its callback sets in turn. */
interface Step {
  readonly kind: (typeof soon | typeof immediates | typeof timeouts)[number];
  readonly delay: number | undefined;
  readonly fate: (typeof fates)[number];
  readonly inner: readonly Step[];
}

const DEPTH = 3;
const LONGEST_MS = 2;

function steps(depth: number): fc.Arbitrary<readonly Step[]> {
  if (depth === 0) return fc.constant([]);
  const step = fc.record({
    kind: fc.constantFrom(...soon, ...immediates, ...timeouts),
    delay: fc.constantFrom(undefined, 0, 1, 1.5, LONGEST_MS),
    fate: fc.oneof(fc.constant('kept'), fc.constantFrom(...fates)),
    inner: steps(depth - 1),
  });
  return fc.array(step, { maxLength: 5 });
}

const storage = new AsyncLocalStorage<string>();

/**
 * Node.js guarantees the order of all that runs before the event loop goes on, which is one `task` here. Of what a task sets, it
 * guarantees the order of the immediates, and that of the timers with the same delay.
 */
function play(program: readonly Step[], path: string, task: string, log: Log): void {
  for (const [index, step] of program.entries()) {
    const name = `${path}.${index}`;
    const isSoon = soon.some((kind) => kind === step.kind);
    const isImmediate = immediates.some((kind) => kind === step.kind);
    const queue = isImmediate ? 'immediates' : `timers of ${Math.max(1, Math.trunc(step.delay ?? 1))} ms`;
    const callback = (...args: unknown[]): void => {
      log(isSoon ? task : `${queue} of ${task}`, [name, storage.getStore(), ...args]);
      play(step.inner, name, isSoon ? task : name, log);
    };
    storage.run(name, () => set(step, callback, (value) => log(`result of ${name}`, value)));
  }
  log(task, `${path} has returned`);
}

function set(
  { kind, delay, fate }: Step,
  callback: (...args: unknown[]) => void,
  tell: (value: unknown) => void,
): void {
  const stop = new AbortController();
  const options = { signal: stop.signal, ref: fate !== 'unreferenced' };
  if (fate === 'disposed') stop.abort('before');
  if (kind === 'tick') process.nextTick(callback, 'argument');
  if (kind === 'microtask') queueMicrotask(callback);
  if (kind === 'promise') void Promise.resolve().then(callback);
  if (kind === 'immediate') treatImmediate(setImmediate(callback, 'argument'), fate, tell);
  if (kind === 'promisedImmediate') turn('value', options).then(callback, tell);
  if (kind === 'yield') void scheduler.yield().then(callback);
  if (kind === 'timeout') treatTimeout(setTimeout(callback, delay, 'argument'), fate, tell);
  if (kind === 'sleep') sleep(delay, 'value', options).then(callback, tell);
  if (kind === 'promisified') void promisify(setTimeout)(delay).then(callback);
  if (kind === 'wait') scheduler.wait(delay ?? 1, options).then(callback, tell);
  if (kind === 'every') {
    const ticks = every(delay, 'value', options);
    ticks
      .next()
      .then(callback, tell)
      .finally(() => ticks.return?.());
  }
  if (kind === 'signal') sleep(60_000, 0, { signal: AbortSignal.timeout(LONGEST_MS) }).catch(tell);
  if (kind === 'interval') treatTimeout(setInterval(twice(callback, tell), delay), fate, tell);
  if (fate === 'cleared') stop.abort();
}

function twice(callback: () => void, tell: (value: unknown) => void): (this: NodeJS.Timeout) => void {
  let count = 0;
  return function () {
    count += 1;
    tell(count);
    if (count === 1) callback();
    else clearInterval(this);
  };
}

function treatImmediate(immediate: NodeJS.Immediate, fate: Step['fate'], tell: (value: unknown) => void): void {
  if (fate === 'cleared') clearImmediate(immediate);
  if (fate === 'disposed') immediate[Symbol.dispose]();
  if (fate === 'unreferenced') immediate.unref();
  tell([immediate.hasRef(), immediate.constructor.name]);
}

function treatTimeout(timer: NodeJS.Timeout, fate: Step['fate'], tell: (value: unknown) => void): void {
  if (fate === 'cleared' || fate === 'revived') timer.close();
  if (fate === 'clearedByNumber') clearTimeout(Number(timer));
  if (fate === 'disposed') timer[Symbol.dispose]();
  if (fate === 'refreshed' || fate === 'revived') timer.refresh();
  if (fate === 'unreferenced') timer.unref();
  tell([timer.hasRef(), timer.constructor.name]);
}

test('generated programs of timers, ticks and aborts go as on Node.js', async () => {
  await expectAsOnNode(
    steps(DEPTH),
    async (program, log) => {
      await turn();
      play(program, 'main', 'main', log);
      // However late a real timer is, it fires before a longer one that was set after it.
      for (let round = 0; round <= DEPTH + 1; round += 1) {
        await sleep(LONGEST_MS + 1);
        await turn();
      }
    },
    { runs: 15 },
  );
});

test('wrong arguments get the errors of Node.js', async () => {
  const functions = { setTimeout, setInterval, setImmediate, clearTimeout, clearImmediate, sleep, turn };
  const wrong = fc.constantFrom<unknown[]>(undefined, null, 'text', true, {}, { signal: 1 }, { ref: 1 });
  const calls = fc.array(fc.tuple(fc.constantFrom(...Object.entries(functions)), fc.array(wrong, { maxLength: 3 })));
  await expectAsOnNode(
    calls,
    async (program, log) => {
      for (const [[name, call], args] of program)
        log(name, await Promise.try(() => Reflect.apply(call, undefined, args)).catch((error: unknown) => error));
    },
    { runs: 20 },
  );
});

const pauses = { none: async () => undefined, turn: () => turn(), sleep: () => sleep(1) };

const pipes = fc.record({
  chunks: fc.array(fc.string({ minLength: 1 }), { maxLength: 5 }),
  pause: fc.constantFrom('none', 'turn', 'sleep'),
  highWaterMark: fc.constantFrom(1, 1024),
  detour: fc.constantFrom('none', 'gzip', 'gunzipOnly', 'web'),
  end: fc.constantFrom('whole', 'error', 'abort'),
});

test('generated pipelines of streams go as on Node.js', async () => {
  await expectAsOnNode(
    pipes,
    async ({ chunks, pause, highWaterMark, detour, end }, log) => {
      const stop = new AbortController();
      async function* produce(): AsyncGenerator<Buffer> {
        for (const chunk of ['first', ...chunks]) yield await pauses[pause]().then(() => Buffer.from(chunk));
        if (detour === 'gunzipOnly') return;
        if (end === 'error') throw new Error('the source has failed');
        if (end === 'abort') stop.abort();
      }
      const source = Readable.from(produce(), { highWaterMark });
      let received = '';
      const sink = new Writable({
        highWaterMark,
        write: (chunk, _, done) => {
          received += chunk;
          pauses[pause]().then(() => done());
        },
      });
      for (const event of ['finish', 'error', 'close']) sink.on(event, () => log('sink', event));
      const closed = new Promise((resolve) => sink.on('close', resolve));
      const detours = {
        none: () => [],
        gzip: () => [createGzip(), createGunzip()],
        gunzipOnly: () => [createGunzip()],
        web: () => [Transform.fromWeb(new TransformStream())],
      };
      const piped = pipeline([source, ...detours[detour](), sink], { signal: stop.signal });
      log(
        'result',
        await piped.then(
          () => received,
          (error: unknown) => error,
        ),
      );
      await closed;
    },
    { runs: 25 },
  );
});
