/** What the client says of commands that do not keep to the protocol. They are streams here, on a simulated clock. */
import { PassThrough, Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { expect, test } from 'vitest';
import { inFakeTime } from '../testing/fakeTime.ts';
import { CommandClient } from './commands.ts';

/** A command, as the output that it makes of its input. */
type Program = (input: AsyncIterable<Buffer>) => AsyncIterable<Buffer | string>;

const never = new Promise<never>(() => {});

function clientOf(program: Program): CommandClient {
  const launch = () => {
    const input = new PassThrough();
    const output = Readable.from(program(input), { objectMode: false });
    const ended = finished(output).catch(() => {});
    return { input, output, ended: ended.then(() => undefined) };
  };
  return new CommandClient({ write: 'writer', read: 'reader' }, launch, 1000);
}

test('a writer that buffers is told to flush', async () => {
  const client = clientOf(async function* (input) {
    const all = [];
    for await (const lines of input) all.push(lines);
    yield* all;
  });
  await expect(inFakeTime(() => client.send('w1'))).rejects.toThrow('printed w1 only after its input was closed');
});

test('a writer that never ends is named', async () => {
  const client = clientOf(async function* (input) {
    yield* input;
    await never;
  });
  const writing = inFakeTime(() => client.send('w1').then(() => client.endWriter()));
  await expect(writing).rejects.toThrow('`write` did not end within 1 s');
});

test('a writer whose line never ends is named at once', async () => {
  const client = clientOf(async function* () {
    yield 'x'.repeat(2_000_000);
    await never;
  });
  await expect(inFakeTime(() => client.send('w1'))).rejects.toThrow(/`write` printed "x+.*" in place of the id w1/);
});

/** Sends two lines of one id to a writer that then prints these answers and ends. Gives the outcome of each. */
async function outcomesOf(...answers: readonly string[]): Promise<readonly string[]> {
  const client = clientOf(async function* () {
    yield* answers;
  });
  const outcomes = await Promise.allSettled([client.send('k1', 'a'), client.send('k1', 'b')]);
  return outcomes.map(({ status }) => status);
}

test.each([
  ['both are acknowledged', ['k1\n', 'k1\n'], 'fulfilled'],
  ['only one is answered', ['k1\n'], 'rejected'],
  ['the first answer is a failure', ['k1 failed\n', 'k1\n'], 'rejected'],
  ['the second answer is a failure', ['k1\n', 'k1 failed\n'], 'rejected'],
])('two lines of one id have one outcome if %s', async (_, answers, outcome) => {
  expect(await outcomesOf(...answers)).toEqual([outcome, outcome]);
});

test('a byte order mark is no part of an id', async () => {
  const client = clientOf(async function* () {
    yield '\uFEFFw1\r\nw2\r\n';
  });
  expect([...(await client.list()).keys()]).toEqual(['w1', 'w2']);
});

test('a reader that never ends is named', { tags: 'long' }, async () => {
  const lines = Buffer.alloc(30e6, 'w1\n');
  const client = clientOf(async function* () {
    for (;;) yield lines;
  });
  await expect(client.list()).rejects.toThrow('the command `read` printed more than 500 MB');
});
