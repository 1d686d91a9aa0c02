import { expect, onTestFinished, test } from 'vitest';
import type { Order } from '../../adapter.ts';
import { startObjectEndpoint } from '../../objects/endpoint/endpoint.ts';
import { sendSigned } from '../../objects/signedRequest.ts';
import * as Lake from '../messages/lake.ts';
import * as Star from '../messages/starManager.ts';
import { callGrpc, type GrpcHandler, grpcServer } from '../wire/grpc.ts';
import { tcp } from '../wire/network.ts';
import { LakeService } from './lakeService.ts';
import { Worker } from './worker.ts';

const HOST = '127.0.0.1';
const TABLET = 10_008;
const keys = { accessKey: 'access', secretKey: 'secret' };

async function serving(handle: GrpcHandler): Promise<number> {
  const end = new AbortController();
  onTestFinished(() => end.abort());
  return tcp.listen({ host: HOST, port: 0 }, grpcServer(handle), end.signal);
}

/** A compute node with one empty tablet, a store, and a star manager that knows only that tablet. */
async function node() {
  const endpoint = await startObjectEndpoint({ ...keys, buckets: ['lake'] });
  onTestFinished(endpoint.close);
  const s3 = { bucket: 'lake', region: 'us-east-1', endpoint: endpoint.url };
  const place = { store: { s3: { ...s3, credential: { keys } } }, path: 's3://lake/id/db1/2/3' };
  const manager = await serving((_, request) => {
    const isKnown = Star.shardRequest.decode(request).shardId === TABLET;
    return Star.shardResponse.encode(isKnown ? { shard: { place } } : { status: { code: 2, message: 'not exist' } });
  });
  const notOffered: string[] = [];
  const surroundings = { network: tcp, log: () => undefined, onNotOffered: (what: string) => notOffered.push(what) };
  const worker = new Worker(HOST, surroundings);
  const port = await serving((method, request) => worker.answer(method, request));
  const call = (method: string, request: Buffer) =>
    callGrpc(tcp.connect({ host: HOST, port }, HOST), method, request, 60_000);
  await call(Star.starMethods.heartbeat, Star.starHeartbeat.encode({ leader: `${HOST}:${manager}`, serviceId: '1' }));
  const tablet = await worker.tablet(TABLET);
  await tablet.create();
  const orders: Order[] = [];
  const service = new LakeService(worker, { ...surroundings, onOrder: (order) => orders.push(order) });
  const ask = async (method: string, body: Buffer) => (await service.answer(method, body)) ?? Buffer.of();
  const publish = async (id: number, newVersion: number, tabletIds = [TABLET]) => {
    const request = {
      tabletIds,
      baseVersion: newVersion - 1,
      newVersion,
      transactions: [{ id, commitSeconds: 100 * id }],
    };
    return Lake.publishResponse.decode(await ask('publish_version', Lake.publishRequest.encode(request)));
  };
  const access = { ...s3, ...keys, style: 'path', timeoutMs: 60_000 } as const;
  const stored = async () => {
    const { body } = await sendSigned(access, { method: 'GET', key: '', query: [['list-type', '2']] });
    return [...body.toString().matchAll(/<Key>(.*?)<\/Key>/g)].map(([, key = '']) => key);
  };
  const load = async (id: number, version: number) => {
    await tablet.write(id, [`row ${id}`]);
    return publish(id, version);
  };
  return { service, orders, tablet, access, notOffered, call, ask, publish, load, stored };
}

test('a load is read from the store at its version, and not at the one before', async () => {
  const { tablet, load, publish } = await node();

  expect([await load(1, 2), await load(2, 3), await publish(2, 3)]).toEqual(Array(3).fill({ status: { code: 0 } }));
  expect(await Promise.all([1, 2, 3].map((version) => tablet.rowsAt(version)))).toEqual([
    [],
    ['row 1'],
    ['row 1', 'row 2'],
  ]);
});

test('a version of which an object is gone cannot be read', async () => {
  const { tablet, load, stored, access } = await node();
  await load(1, 2);
  const key = (await stored()).find((each) => each.endsWith('.dat')) ?? '';

  await sendSigned(access, { method: 'DELETE', key });

  await expect(tablet.rowsAt(2)).rejects.toThrow(`Not found: ${key}`);
});

test('nothing is published without its log, or for a tablet that the star manager does not know', async () => {
  const { publish, notOffered } = await node();

  expect(await publish(1, 2)).toMatchObject({ failed: [TABLET], status: { message: expect.stringMatching(/\.log$/) } });
  expect(await publish(1, 2, [7])).toMatchObject({
    failed: [7],
    status: { message: 'failed to get shard 7: not exist' },
  });
  expect(notOffered).toEqual([]);
});

test('after a restore a version is made anew, although the former cluster has left one', async () => {
  const { tablet, load } = await node();
  await load(1, 2);
  await load(2, 2);

  expect(await tablet.rowsAt(2)).toEqual(['row 2']);
});

test.each([
  [200, 2, ['row 1']],
  [201, 3, undefined],
])(
  'a vacuum with grace until %i s, of a version from 200 s, reaches version %i',
  async (graceSeconds, version, old) => {
    const { tablet, load, ask, orders } = await node();
    await load(1, 2);
    await load(2, 3);

    const request = Lake.vacuumRequest.encode({ minRetainVersion: 3, graceSeconds, tablets: [{ tabletId: TABLET }] });

    expect(Lake.vacuumResponse.decode(await ask('vacuum', request))).toMatchObject({ status: { code: 0 }, version });
    expect(await tablet.rowsAt(2).catch(() => undefined)).toEqual(old);
    expect(orders).toEqual([{ verb: 'vacuum below version 3', terms: { GraceTimestamp: graceSeconds } }]);
    expect(await tablet.rowsAt(3)).toEqual(['row 1', 'row 2']);
  },
);

test.each([
  ['abort_txn', Lake.abortRequest.encode({ tabletIds: [TABLET], transactions: [{ id: 1 }] }), 1],
  ['delete_txn_log', Lake.deleteLogsRequest.encode({ tabletIds: [TABLET], transactions: [{ id: 1 }] }), 2],
  ['drop_table', Lake.dropTableRequest.encode({ tabletId: TABLET, path: 's3://lake/id/db1/2/3' }), 0],
  ['drop_table', Lake.dropTableRequest.encode({ tabletId: TABLET, path: 's3://lake/id/db1/2/33' }), 3],
  // A frontend packs its lists of numbers.
  ['delete_tablet', Buffer.from('0a02984e', 'hex'), 0],
])('%s removes what it names, and no more (%#)', async (method, body, left) => {
  const { tablet, ask, stored } = await node();
  await tablet.write(1, ['row']);

  await ask(method, body);

  expect(await stored()).toHaveLength(left);
});

test('a request to drop the cache is answered, and removes nothing', async () => {
  const { service, stored } = await node();
  const before = await stored();

  expect(await service.answer('drop_tablet_cache', Buffer.of())).toEqual(Buffer.of());
  expect(await stored()).toEqual(before);
});

test('a worker takes shards, and tells of a method that it does not know', async () => {
  const { call, notOffered } = await node();

  expect(Star.workerResponse.decode(await call(Star.starMethods.addShard, Buffer.of()))).toEqual({ status: {} });
  await expect(call('/staros.Starlet/WriteCache', Buffer.of())).rejects.toThrow();
  expect(notOffered).toEqual(['the method /staros.Starlet/WriteCache']);
});
