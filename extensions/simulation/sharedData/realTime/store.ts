import { randomBytes } from 'node:crypto';
import { TargetError } from '../../../../adapters/adapter.ts';
import type { S3StoreOptions } from '../../../../adapters/objects/s3/options.ts';
import { createS3Store } from '../../../../adapters/objects/s3/store.ts';
import { type ObjectStore, ObjectStoreError } from '../../../../adapters/objects/store.ts';
import { startObjectEndpoint } from '../../../server/s3/endpoint.ts';

/** The store of a cluster as the kit reaches it, past all faults. */
export interface Store {
  readonly access: S3StoreOptions;
  readonly objects: ObjectStore;
  close(): Promise<void>;
}

const own = { bucket: 'tabletproof', region: 'us-east-1', style: 'path', timeoutMs: 60_000, attempts: 2 } as const;

/**
 * Opens the user's store, or else starts one in memory.
 * @throws TargetError `unable` when the options cannot work
 */
export async function openStore(named: S3StoreOptions | undefined): Promise<Store> {
  if (named !== undefined) return storeAt(named, async () => undefined);
  const keys = { accessKey: randomBytes(10).toString('hex'), secretKey: randomBytes(20).toString('hex') };
  const endpoint = await startObjectEndpoint({ ...keys, buckets: [own.bucket] });
  return storeAt({ ...own, ...keys, endpoint: endpoint.url }, endpoint.close);
}

async function storeAt(access: S3StoreOptions, end: () => Promise<void>): Promise<Store> {
  const objects = await createS3Store(access).catch((error: unknown) => {
    throw error instanceof RangeError ? new TargetError('unable', `the store: ${error.message}`) : error;
  });
  const close = (): Promise<void> => {
    objects.close();
    return end();
  };
  return { access, objects, close };
}

/**
 * Does something with the store.
 * @throws TargetError `unable` when the store fails
 */
export async function withStore<T>({ objects }: Store, act: (objects: ObjectStore) => Promise<T>): Promise<T> {
  return act(objects).catch((error: unknown) => {
    throw error instanceof ObjectStoreError ? new TargetError('unable', error.message, error) : error;
  });
}
