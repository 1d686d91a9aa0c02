import { crc32 } from 'node:zlib';
import type { BucketAccess } from '../../../../adapters/objects/signedRequest.ts';
import type { ObjectStore } from '../../../../adapters/objects/store.ts';
import { createLocations } from '../../../../adapters/starrocks/sharedData/locations.ts';
import { usualSpec } from '../abilities.ts';
import { sharedDataSettings, volumeProperties } from '../volumes.ts';

/** What the volumes of a stepped frontend say of their store. It is in memory, and nobody connects to this endpoint. */
export const storeAccess = {
  bucket: 'tabletproof',
  region: 'us-east-1',
  endpoint: 'http://127.0.0.1:1',
  accessKey: 'simulated',
  secretKey: 'simulated-secret',
} as const;

/** The same as the properties of a volume. */
export const properties = volumeProperties(storeAccess);

/** Each scenario has a store of its own, so all use the same names. */
export const locations = createLocations(storeAccess.bucket, 'scenario');

/** Where the built-in volume lies. The frontend reads that when it first starts. */
export const BUILTIN_LOCATION = usualSpec.volumes[0]?.location ?? '';

/** The lines of `fe.conf` that lead to the store. */
export const storeConfiguration: readonly string[] = [
  ...sharedDataSettings(locations.real(BUILTIN_LOCATION), properties),
].map((setting) => setting.join(' = '));

const checked = ['bucket', 'endpoint', 'accessKey', 'secretKey'] as const satisfies (keyof BucketAccess)[];

/** Whether a client would reach the store with these. */
export function opensStore(access: Readonly<Record<(typeof checked)[number], string | undefined>>): boolean {
  return checked.every((name) => access[name] === storeAccess[name]);
}

/** Puts what looks like the snapshot of another cluster into the location of the built-in volume. */
export async function addNeighbour(objects: ObjectStore): Promise<void> {
  const folder = `${BUILTIN_LOCATION.replace('s3://', locations.prefix)}/neighbour/meta/image/automated_cluster_snapshot_1700000000000`;
  const content = Buffer.from('of the neighbour\n');
  for (const path of ['ROLE', 'VERSION', 'starmgr/image.1', 'v2/image.1'])
    await objects.put(`${folder}/${path}`, content);
  await objects.put(`${folder}/v2/checksum.1`, Buffer.from(String(crc32(content))));
}
