import { once } from 'node:events';
import type { Duplex } from 'node:stream';
import type { ObjectStore } from '../../../../adapters/objects/store.ts';
import type { Bucket, CleanUp } from '../../backends/computeNodes/bucket.ts';
import type { Protocols } from '../../backends/computeNodes/worker.ts';
import { Refusal } from '../../backends/refusal.ts';
import { opensStore } from './store.ts';

type Handler = (head: string, body: Buffer) => Buffer | undefined | Promise<Buffer>;

/** Serves requests of one line and a body, which the virtual network delivers whole. Without an answer the connection ends. */
export function headedServer(handle: Handler): (connection: Duplex) => void {
  const answer = async (request: Buffer, end = request.indexOf('\n')) =>
    handle(request.toString('utf8', 0, end), request.subarray(end + 1));
  return (connection) =>
    connection.on('data', (request: Buffer) =>
      answer(request).then(
        (reply) => (reply === undefined ? connection.destroy() : connection.write(reply)),
        () => connection.destroy(),
      ),
    );
}

/** Those of compute nodes on the virtual network: the messages of gRPC as `Grpc.java` frames them, and a store in memory. */
export function virtualProtocols(
  objects: ObjectStore,
  cleanUps: Map<string, CleanUp>,
  more: Pick<Protocols, 'publications' | 'onMiss'>,
): Protocols {
  return {
    ...more,
    serve: headedServer,
    call: async (connection, method, request) => {
      connection.write(Buffer.concat([Buffer.from(`${method}\n`), request]));
      return Buffer.concat(await once(connection, 'data'));
    },
    bucket: (access) => {
      if (!opensStore(access)) throw new Refusal('the volume has a wrong address or wrong keys');
      return bucketOn(objects, cleanUps);
    },
  };
}

/**
 * A bucket that is reached without a network.
 * @param cleanUps gets the clean-up that has first deleted each key
 */
export function bucketOn(objects: ObjectStore, cleanUps = new Map<string, CleanUp>()): Bucket {
  return {
    get: (key) => objects.get(key).then((bytes) => bytes && Buffer.from(bytes).toString()),
    put: (key, text) => objects.put(key, Buffer.from(text)),
    delete: (key, by) => {
      if (by !== undefined && !cleanUps.has(key)) cleanUps.set(key, by);
      return objects.delete([key]);
    },
    keys: async (prefix) => (await objects.list(prefix)).map(({ key }) => key),
  };
}
