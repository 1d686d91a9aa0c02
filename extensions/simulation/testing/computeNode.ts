import { onTestFinished } from 'vitest';
import type { Order } from '../../../adapters/adapter.ts';
import { createMemoryStore } from '../../../adapters/objects/memoryStore.ts';
import { startObjectEndpoint } from '../../server/s3/endpoint.ts';
import { s3Bucket } from '../backends/computeNodes/bucket.ts';
import { LakeService } from '../backends/computeNodes/lakeService.ts';
import { storeRows } from '../backends/computeNodes/load.ts';
import { PublicationQueue } from '../backends/computeNodes/publicationQueue.ts';
import { Worker } from '../backends/computeNodes/worker.ts';
import { bucketOn } from '../sharedData/stepped/protocols.ts';
import { VirtualClock } from '../stepping/virtualClock.ts';
import { callGrpc, type GrpcHandler, grpcServer } from '../wire/grpc.ts';
import * as Lake from '../wire/messages/lake.ts';
import * as Star from '../wire/messages/starManager.ts';
import { tcp } from '../wire/network.ts';

const HOST = '127.0.0.1';
const keys = { accessKey: 'access', secretKey: 'secret' };

/** The two tablets of the only partition that the star manager knows. */
export const [ONE, OTHER] = [1, 2];

/** It is committed at 100 s times its id. */
export function transaction(id: number, more: Partial<Lake.Transaction> = {}): Lake.Transaction {
  return { id, commitSeconds: 100 * id, globalId: 2n ** 60n + BigInt(id), ...more };
}

/** A compute node with a store and a star manager, for one test. Its tablets are empty. */
export async function computeNode(isBundled = false, store: 'memory' | 's3' = 'memory') {
  const { worker, ...parts } = await startedWorker(store === 's3' ? s3Bucket : inMemory());
  const orders: Order[] = [];
  const service = new LakeService(worker, { ...parts.listeners, onOrder: (order) => orders.push(order) });
  const ask = async (method: string, body: Buffer) => (await service.answer(method, body)) ?? Buffer.of();
  const [one, other] = [await worker.tablet(ONE), await worker.tablet(OTHER)];
  for (const tablet of isBundled ? [one] : [one, other]) await tablet.create(isBundled);
  const own = (id: number) => transaction(id, { hasCombinedLog: isBundled });
  const write = (by: Lake.Transaction) =>
    storeRows(worker, by, new Map([ONE, OTHER].map((id) => [id, [`row ${by.id} of ${id}`]])));
  /** As a frontend asks for it, but for what is changed. */
  const publish = async (
    id: number,
    newVersion: number,
    changed: Partial<Lake.LakePublishRequest> = {},
    isSplit = isBundled,
  ) => {
    const usual = { tabletIds: [ONE, OTHER], baseVersion: newVersion - 1, newVersion, transactions: [own(id)] };
    const request = { ...usual, isAggregated: isBundled, ...changed };
    const requests = request.tabletIds.map((tabletId) => ({ ...request, tabletIds: [tabletId] }));
    const answer = isSplit
      ? ask('aggregate_publish_version', Lake.aggregateRequest.encode({ requests }))
      : ask('publish_version', Lake.publishRequest.encode(request));
    return Lake.publishResponse.decode(await answer);
  };
  const load = (id: number, version: number) => write(own(id)).then(() => publish(id, version));
  /** The names of the objects of a kind, without their leading zeros. */
  const stored = async (kind: 'meta' | 'log' | 'data') =>
    (await one.folder.names(`${kind}/`)).map((name) => name.slice(kind.length + 1).replace(/0{15}/g, ''));
  return { ...parts, service, orders, one, other, own, ask, write, publish, load, stored };
}

function inMemory(): typeof s3Bucket {
  const bucket = bucketOn(createMemoryStore());
  return () => bucket;
}

async function startedWorker(bucket: typeof s3Bucket) {
  const [notOffered, clock] = [[] as string[], new VirtualClock()];
  const listeners = { log: () => undefined, onNotOffered: (what: string) => notOffered.push(what) };
  const publications = new PublicationQueue(clock);
  const protocols = { serve: grpcServer, call: callGrpc, bucket, publications };
  const worker = new Worker(HOST, { ...listeners, network: tcp, protocols });
  const port = await serving((method, request) => worker.answer(method, request));
  const call = (method: string, request: Buffer) =>
    callGrpc(tcp.connect({ host: HOST, port }, HOST), method, request, 60_000);
  const leader = `${HOST}:${await starManager()}`;
  await call(Star.starMethods.heartbeat, Star.starHeartbeat.encode({ leader, serviceId: '1' }));
  return { worker, listeners, notOffered, clock, publications, call };
}

async function starManager(): Promise<number> {
  const endpoint = await startObjectEndpoint({ ...keys, buckets: ['lake'] });
  onTestFinished(endpoint.close);
  const s3 = { bucket: 'lake', region: 'us-east-1', endpoint: endpoint.url, credential: { keys } };
  const place = { store: { s3 }, path: 's3://lake/id/db1/2/3' };
  return serving((_, request) => {
    const isKnown = [ONE, OTHER].includes(Star.shardRequest.decode(request).shardId);
    return Star.shardResponse.encode(isKnown ? { shard: { place } } : { status: { code: 2, message: 'not exist' } });
  });
}

async function serving(handle: GrpcHandler): Promise<number> {
  const end = new AbortController();
  onTestFinished(() => end.abort());
  return tcp.listen({ host: HOST, port: 0 }, grpcServer(handle), end.signal);
}
