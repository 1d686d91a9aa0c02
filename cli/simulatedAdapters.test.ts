import { randomBytes, randomUUID } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import http2 from 'node:http2';
import { connect, createServer } from 'node:net';
import { nextTick } from 'node:process';
import { setInterval as every, scheduler, setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type PlainSystem, plainAdapter } from '../adapters/module/plainSystem.ts';
import { withUserCode } from '../adapters/module/userCode.ts';
import { currentProcess } from '../adapters/simulator/process.ts';
import { executeScenario, runCampaign } from '../engine/index.ts';
import { testScenario } from '../engine/testing/index.ts';
import { basics, refused, Store } from '../examples/subjects/quorum.ts';
import { createTable, load } from '../model/commands/script.ts';
import { profiles } from '../model/profile.ts';
import { propertiesOf } from '../properties/catalog.ts';

const profile = profiles['documented-3.4'];
const properties = propertiesOf(['quorum']);

/** What a store does before each write. With false it refuses the write. */
type Hop = () => unknown;

function adapterOf(open: PlainSystem['open']) {
  return withUserCode(plainAdapter({ name: 'mine', capabilities: basics, fakeTimers: true, open }, profile));
}

/** @param prepare runs in `open`. */
function storeWith(prepare: () => Hop | Promise<Hop>) {
  return adapterOf(async (topology) => {
    const [store, hop] = [new Store(topology), await prepare()];
    return {
      apply: async (command) =>
        command.do === 'load' && (await hop()) === false ? refused('timed out') : store.apply(command),
      observe: () => store.observe(),
    };
  });
}

/** What two writes come to, in each of two scenarios. */
async function resultsOf(prepare: () => Hop | Promise<Hop>): Promise<readonly string[]> {
  const adapter = storeWith(prepare);
  const scenario = testScenario([createTable(), load('l1'), load('l2')]);
  const run = async (): Promise<string> => {
    const { failures, interrupted } = await executeScenario(adapter, scenario, properties, profile);
    return failures[0]?.message ?? interrupted?.message ?? 'fine';
  };
  return [await run(), await run()];
}

async function inTime(work: Promise<unknown>): Promise<boolean> {
  const { promise: late, resolve } = Promise.withResolvers<boolean>();
  using _ = setTimeout(resolve, 30_000, false);
  return await Promise.race([work.then(() => true), late]);
}

async function below(layers: number, work: () => Promise<unknown>): Promise<unknown> {
  return layers === 0 ? work() : await below(layers - 1, work);
}

const fail = (): never => {
  throw new Error('a bug');
};

let copiedSetTimeout: typeof setTimeout | undefined;

const soundHops: Record<string, Hop> = {
  'a tick below ten calls': () => inTime(below(10, () => new Promise((resolve) => process.nextTick(resolve)))),
  'an imported tick without a timeout': () => below(10, () => new Promise((resolve) => nextTick(resolve))),
  'an aborted sleep': () =>
    sleep(1000, true, { signal: AbortSignal.timeout(3) }).catch(
      ({ name, code }) => name === 'AbortError' && code === 'ABORT_ERR',
    ),
  'a promisified timer': () => inTime(promisify(setTimeout)(2)),
  'a timer that is closed and then refreshed': () => setTimeout(fail, 5).close().refresh() && sleep(10),
  'an interval that is driven by hand': async () => {
    const ticks = every(2);
    await ticks.next();
    await ticks.return?.();
  },
  'the uptime': async () => {
    const before = process.uptime();
    await sleep(200);
    return process.uptime() - before > 0.15;
  },
  'a copy of setTimeout from an earlier scenario': () => {
    copiedSetTimeout ??= setTimeout;
    return new Promise((resolve) => copiedSetTimeout?.(resolve, 2));
  },
};

test.each(Object.entries(soundHops))('sound code passes with %s', async (_, hop) => {
  expect(await resultsOf(() => hop)).toEqual(['fine', 'fine']);
});

const soundSetUps: Record<string, () => Hop | Promise<Hop>> = {
  'a loop of scheduler.wait': () => {
    const flushes = new EventEmitter();
    const flush = async (): Promise<void> => {
      for (;;) flushes.emit('flushed', await scheduler.wait(5));
    };
    void flush();
    return () => inTime(once(flushes, 'flushed'));
  },
  'a kept socket': async () => {
    await once(createServer((peer) => peer.pipe(peer)).listen(7000, '127.0.0.1'), 'listening');
    const socket = connect(7000, '127.0.0.1');
    return () => inTime(Promise.all([once(socket, 'data'), socket.write('ping')]));
  },
};

test.each(Object.entries(soundSetUps))('sound code passes with %s from its opening', async (_, prepare) => {
  expect(await resultsOf(prepare)).toEqual(['fine', 'fine']);
});

const brokenHops: readonly (readonly [string, Hop, string])[] = [
  [
    'a rejection that is awaited too late',
    async () => {
      const second = sleep(2).then(fail);
      await sleep(10);
      await second.catch(() => undefined);
    },
    'an unhandled rejection: Error: a bug',
  ],
  ['a timer that throws', () => setTimeout(fail, 1) && sleep(5), 'an uncaught exception: Error: a bug'],
  ['a tick that throws', () => nextTick(fail), 'an uncaught exception: Error: a bug'],
  ['a wrong argument of a builtin', () => randomBytes(-1), 'threw RangeError'],
  [
    'an abort that is taken for a timeout',
    () =>
      sleep(1000, 0, { signal: AbortSignal.timeout(3) }).catch(
        (error) => error.name === 'TimeoutError' || Promise.reject(error),
      ),
    'threw AbortError',
  ],
];

test('an endless loop in the handler of a socket is found, and the process goes on', { tags: 'long' }, async () => {
  vi.stubEnv('TABLETPROOF_ANSWER_TIMEOUT_MS', '1000');
  onTestFinished(() => void vi.unstubAllEnvs());
  const hop = () => {
    createServer(() => {
      for (;;);
    }).listen(7000, '127.0.0.1');
    return once(connect(7000, '127.0.0.1'), 'data');
  };
  expect(await resultsOf(() => hop)).toEqual(Array(2).fill(expect.stringContaining('never answered')));

  // A real connection that is accepted afterwards must not run in the process that was ended.
  const { promise: caller, resolve } = Promise.withResolvers<unknown>();
  await using server = createServer((socket) => socket.on('data', () => resolve(currentProcess())));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  connect(Object(server.address()).port, '127.0.0.1').end('hello');
  expect((await caller) === undefined).toBe(true);
});

test("beside vitest's fake timers, sound code is not blamed", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const results = await resultsOf(() => () => new Promise((resolve) => setTimeout(resolve, 2)));
  expect(results).toEqual(Array(2).fill(expect.stringContaining('call useRealTimers()')));
});

test.each(brokenHops)('%s is found', async (_, hop, words) => {
  expect(await resultsOf(() => hop)).toEqual([expect.stringContaining(words), expect.stringContaining(words)]);
});

test('a tick that throws leaves the native callbacks of the real process alone', async () => {
  await resultsOf(() => () => nextTick(fail));
  // HTTP/2 sends its trailers from such a callback.
  const server = http2.createServer((_, response) => {
    response.addTrailers({ last: 'yes' });
    response.end('whole');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const session = http2.connect(`http://127.0.0.1:${Object(server.address()).port}`);
  onTestFinished(() => {
    session.destroy();
    server.close();
  });
  expect(await session.request().end().setEncoding('utf8').toArray()).toEqual(['whole']);
});

function campaignOn(adapter: ReturnType<typeof adapterOf>) {
  const size = { seed: 1, runs: 10, length: 20, shrinkExecutions: 30, timeLimitMs: undefined, bail: true };
  return runCampaign({ adapter, profile, suites: ['quorum'], properties, ...size });
}

test.each([true, false])(
  'a coin that is tossed at the opening falls on the side %s too',
  { tags: 'long' },
  async (side) => {
    const { counterexamples } = await campaignOn(
      storeWith(() => {
        const isFlawed = Math.random() < 0.5 === side;
        return () => !isFlawed;
      }),
    );
    expect(counterexamples.map(({ property }) => property)).toContain('WQ-12');
  },
);

test('a bug that depends on random ids fails each time that its scenario is replayed', { tags: 'long' }, async () => {
  const adapter = storeWith(() => () => !randomUUID().startsWith('0'));
  const { counterexamples } = await campaignOn(adapter);
  const { evidence, property } = counterexamples[0] ?? fail();
  for (let nth = 0; nth < 5; nth += 1) {
    const scenario = evidence.form === 'scenario' ? evidence.scenario : fail();
    expect((await executeScenario(adapter, scenario, properties, profile)).failures).toContainEqual(
      expect.objectContaining({ property }),
    );
  }
});

test('a failure that does not come again gives no finding, but the first difference', { tags: 'long' }, async () => {
  let writes = 0;
  const result = await campaignOn(storeWith(() => () => ++writes !== 1));
  expect(result).toMatchObject({ verdict: 'unknown', counterexamples: [] });
  expect(result.interrupted?.message).toMatch(
    /not deterministic: WQ-12 .* command \d \(load\) got .*refused.* and then .*loaded/,
  );
});
