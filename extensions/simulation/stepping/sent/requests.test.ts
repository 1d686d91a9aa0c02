import { expect, test } from 'vitest';
import { frameOf } from '../../wire/brpc.ts';
import { needed } from '../../wire/fields.ts';
import { int32, message, repeated, string } from '../../wire/protobuf.ts';
import { encode, i32, struct, text } from '../../wire/thrift.ts';
import { callOf, method } from '../../wire/thriftCalls.ts';
import type { Definition } from '../../wire/thriftFields.ts';
import { Requests } from './requests.ts';

const named = (name: string, type = '') => ({ name, type });
const definitions: Record<string, Definition> = {
  'thriftNames HeartbeatService$heartbeat_args': { 1: named('info', 'TInfo') },
  'thriftNames TInfo': { 1: named('flags'), 2: named('token') },
  'thriftNames TExecPlanFragmentParams': { 1: named('dop') },
  'protobufNames vacuum': { 1: named('infos', 'Info'), 2: named('path'), 3: named('force') },
  'protobufNames Info': { 1: named('version') },
};

/** Gives what sends some requests, and tells the news after them. */
async function listening() {
  const requests = new Requests();
  const frontend: Parameters<Requests['news']>[0] = {
    onCall: undefined,
    order: async (order, type) => JSON.stringify(definitions[`${order} ${type}`] ?? {}),
  };
  await requests.news(frontend);
  return (...sent: Buffer[]) => {
    for (const request of sent) frontend.onCall?.(request);
    return requests.news(frontend);
  };
}

test('a field of a heartbeat is told when it gets another value, and a token only as set', async () => {
  const heartbeat = method('heartbeat', struct({ flags: needed(1, i32), token: needed(2, text) }), i32);
  const beat = (flags: number, token: string) => callOf(heartbeat, { argument: { flags, token } });
  const send = await listening();
  expect(await send(beat(2, 'a'), Buffer.of())).toMatchObject({ heartbeat: { 'request.info.token': 'set' } });
  expect(await send(beat(1, 'b'))).toEqual({ heartbeat: { 'request.info.flags': '1, 2' } });
});

test('a request of protobuf has all its fields, and a plan those of its attachment', async () => {
  const vacuum = message({
    infos: needed(1, repeated(message({ version: needed(1, int32) }))),
    path: needed(2, string),
  });
  const body = vacuum.encode({
    infos: [{ version: 5 }, { version: 4 }],
    path: 's3://b/0f8fad5b-d9cb-469f-a165-70867728950e',
  });
  const attachment = encode(struct({ dop: needed(1, i32) }), { dop: 3 });
  const send = await listening();
  expect(
    await send(
      frameOf({ request: { method: 'vacuum' } }, { body }),
      frameOf({ request: { method: 'exec_plan_fragment' } }, { body: Buffer.of(), attachment }),
    ),
  ).toEqual({
    vacuum: {
      'request.infos': 'set',
      'request.infos.version': '4, 5',
      'request.path': 's3://b/#',
      'request.force': 'unset',
    },
    exec_plan_fragment: { 'request.dop': '3' },
  });
});
