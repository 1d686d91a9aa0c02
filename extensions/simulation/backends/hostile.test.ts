import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { conversationWith } from '../testing/conversation.ts';
import { settled } from '../testing/memoryNetwork.ts';
import { Replay } from '../testing/replay.ts';
import { MOST_BYTES } from '../wire/fields.ts';
import type { Address } from '../wire/network.ts';

const conversation = conversationWith('main');
const sent = conversation.happenings.flatMap((each) =>
  'bytes' in each ? [{ ...each, bytes: Buffer.from(each.bytes, 'base64') }] : [],
);
const named = (name: string) => sent.find(({ bytes }) => bytes.includes(name)) ?? expect.unreachable();
/** Heartbeats are most of a conversation. */
const messages = fc.oneof(
  ...['heartbeat', 'submit_tasks', 'get_tablets_info', 'exec_', 'fetch_data'].map((name) =>
    fc.constantFrom(...sent.filter(({ bytes }) => bytes.includes(name))),
  ),
);

let replay: Replay;
beforeAll(async () => {
  replay = await Replay.of(conversation);
});
afterAll(() => replay.backends.keepOnly([]));

/** An error that the backends do not catch fails the test, as it would end their process. */
async function send(to: Address, ...parts: readonly Uint8Array[]) {
  const { connection, written } = replay.network.reach(to) ?? expect.unreachable();
  for (const part of parts) {
    connection.push(part);
    await settled();
  }
  return { answers: written.length, error: connection.errored?.message };
}

async function expectAlive(): Promise<void> {
  const heartbeat = named('heartbeat');
  expect(await send(heartbeat, heartbeat.bytes)).toEqual({ answers: 1, error: undefined });
}

test('random bytes get no answer, and leave the backends alive', { tags: 'long' }, async () => {
  await fc.assert(
    fc.asyncProperty(messages, fc.uint8Array({ minLength: 1, size: 'medium' }), async (to, bytes) => {
      expect((await send(to, bytes)).answers).toBe(0);
    }),
  );
  await expectAlive();
});

test('messages with some bytes changed leave the backends alive', { tags: 'long' }, async () => {
  const changes = fc.array(fc.tuple(fc.nat(), fc.nat(255)), { minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.asyncProperty(messages, changes, async (message, changed) => {
      const bytes = Buffer.from(message.bytes);
      for (const [at, byte] of changed) bytes[at % bytes.length] = byte;
      await send(message, bytes);
    }),
    { numRuns: 300 },
  );
  await expectAlive();
});

test('a message that is cut anywhere is answered when its rest has come, and not before', {
  tags: 'long',
}, async () => {
  const whole = fc.constantFrom(...['heartbeat', 'submit_tasks', 'get_tablets_info', 'exec_'].map(named));
  await fc.assert(
    fc.asyncProperty(whole, fc.nat(), async ({ bytes, ...to }, place) => {
      const cut = 1 + (place % (bytes.length - 1));
      expect(await send(to, bytes.subarray(0, cut))).toEqual({ answers: 0, error: undefined });
      expect(await send(to, bytes.subarray(0, cut), bytes.subarray(cut))).toEqual({ answers: 1, error: undefined });
    }),
    { numRuns: 50 },
  );
});

const call = (name: string, ...body: readonly number[]): Buffer =>
  Buffer.concat([Buffer.of(0x80, 1, 0, 1, 0, 0, 0, name.length), Buffer.from(name), Buffer.of(0, 0, 0, 1, ...body)]);

test.each([
  ['a list of two billion tasks', call('submit_tasks', 15, 0, 1, 12, 0x7f, 0xff, 0xff, 0xff), /out of bounds/],
  [
    'structs in structs without end',
    call('submit_tasks', ...Array(100).fill([12, 0, 9]).flat()),
    /nested more than 64/,
  ],
  ['a task without its type', call('submit_tasks', 15, 0, 1, 12, 0, 0, 0, 1, 0, 0), /the field type is missing/],
  ['a request for a page', Buffer.from('GET / HTTP/1.1\r\n\r\n'), /not Thrift/],
  [
    'a message without end',
    Buffer.concat([call('x'), Buffer.alloc(MOST_BYTES + 2, Buffer.of(2, 0, 9, 1))]),
    /has over/,
  ],
])('%s ends the connection', async (_, bytes, why) => {
  expect(await send(named('submit_tasks'), bytes)).toEqual({ answers: 0, error: expect.stringMatching(why) });
});

test('a method that the backends do not know is refused and named, and the connection stays', async () => {
  expect(await send(named('submit_tasks'), call('open_scanner', 0))).toEqual({ answers: 1, error: undefined });
  expect(replay.notOffered).toContain('the method open_scanner');
});
