import type { BucketAccess } from '../../../adapters/objects/signedRequest.ts';
import { doubleQuoted, quoted, quotedText } from '../../../adapters/starrocks/statements/quoting.ts';
import type { VolumeProperty } from '../../../model/restore/file/file.ts';

/** The volume that a frontend makes from its `fe.conf`. */
export const BUILTIN_VOLUME = 'builtin_storage_volume';

/** How a volume reaches a store. */
export function volumeProperties({
  region,
  endpoint,
  accessKey,
  secretKey,
}: Pick<BucketAccess, 'region' | 'endpoint' | 'accessKey' | 'secretKey'>): readonly VolumeProperty[] {
  const values = { region, endpoint, access_key: accessKey, secret_key: secretKey };
  return Object.entries(values).map(([key, value]) => ({ key: `aws.s3.${key}`, value }));
}

/** The items of `fe.conf` for shared data, with the built-in volume at this location. */
export function sharedDataSettings(
  location: string,
  properties: readonly VolumeProperty[],
): ReadonlyMap<string, string> {
  return new Map([
    ['run_mode', 'shared_data'],
    ['enable_load_volume_from_conf', 'true'],
    ['aws_s3_path', location.replace('s3://', '')],
    ...properties.map(({ key, value }) => [key.replaceAll('.', '_'), value] as const),
  ]);
}

/** The statement that makes a volume. */
export function volumeStatement(name: string, location: string, properties: readonly VolumeProperty[]): string {
  const pairs = properties.map(({ key, value }) => `${doubleQuoted(key)} = ${doubleQuoted(value)}`);
  return `CREATE STORAGE VOLUME ${quoted(name)} TYPE = S3 LOCATIONS = (${quotedText(location)}) PROPERTIES (${pairs.join(', ')})`;
}
