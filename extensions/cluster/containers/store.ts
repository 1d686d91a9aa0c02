import { setTimeout as wait } from 'node:timers/promises';
import type { S3StoreOptions } from '../../../adapters/objects/s3/options.ts';
import { createS3Store } from '../../../adapters/objects/s3/store.ts';

const INTERVAL_MS = 200;

/**
 * Creates the bucket of a store that is starting.
 * @throws ObjectStoreError with the last failure when it does not work within the limit
 */
export async function createBucket(options: S3StoreOptions, limitMs: number): Promise<void> {
  const endMs = performance.now() + limitMs;
  const store = await createS3Store(options);
  try {
    for (;;) {
      try {
        return await store.createBucket();
      } catch (error) {
        if (performance.now() > endMs) throw error;
      }
      await wait(INTERVAL_MS);
    }
  } finally {
    store.close();
  }
}
