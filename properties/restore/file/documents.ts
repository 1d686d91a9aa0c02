import * as fc from 'fast-check';
import type { Written } from './edits.ts';
import { templateKeys } from './template.ts';

/** Where the file lies; no drawn host is this one. */
export const leaderHost = 'leader.example.com';

/** Part of every value of a property that could be a secret: no message may repeat it. */
export const secret = 'hush-hush';

const names = fc.stringMatching(/^[a-z][a-z0-9_]{0,11}$/);
const hosts = fc.oneof(
  names.map((name) => `${name.replaceAll('_', '-')}x.example.com`),
  fc.tuple(fc.nat(255), fc.nat(255), fc.integer({ min: 1, max: 254 })).map((bytes) => `10.${bytes.join('.')}`),
);
const ports = fc.oneof(fc.integer({ min: 1, max: 65_535 }), fc.constantFrom(1, 9010, 9050, 65_535));
const types = fc.constantFrom('follower', 'observer');

/** A snapshot, or all of them, below a UUID that may have digits after it: it is opaque (snapshots.md#names-and-ids). */
const snapshots = fc
  .tuple(fc.uuid(), fc.option(fc.nat(99_999)), fc.option(fc.integer({ min: 1e12, max: 1e13 - 1 })))
  .map(([id, digits, createdMs]) => {
    const folder = `${id}${digits ?? ''}/meta`;
    return createdMs === null ? folder : `${folder}/image/automated_cluster_snapshot_${createdMs}`;
  });

const comments = fc.constantFrom(
  '',
  'my volume',
  'moved: see',
  "it's #1",
  'スナップ',
  '2024',
  'true',
  '"quoted"',
  '- dash',
);
const keys = fc.constantFrom('aws.s3.region', 'aws.s3.access_key', 'aws.s3.secret_key', 'username', 'password');
const endings = fc.constantFrom('', ' tail', ': tail', ' #tail', '#', "'", '"', '\\', '/+==', ' ', ', ]', '用户');

/** An S3 store or a file system, with folders. */
const locations = fc
  .tuple(fc.boolean(), fc.stringMatching(/^[a-z][a-z0-9-]{2,11}$/), fc.array(names, { maxLength: 3 }), fc.boolean())
  .map(([isS3, bucket, folders, hasSlash]) => ({
    type: isS3 ? ('S3' as const) : ('HDFS' as const),
    location: [isS3 ? `s3://${bucket}` : `hdfs://${bucket}:9000`, ...folders, ...(hasSlash ? [''] : [])].join('/'),
  }));

const secrets = endings.map((ending) => `${secret}${ending}`);

/** A reader may know which values these can have. */
const fixedValues: Readonly<Record<string, string>> = {
  'aws.s3.region': 'eu-west-1',
  'aws.s3.endpoint': 'https://s3.example.com',
  'hadoop.security.authentication': 'simple',
};

/** A volume as the template has it. */
const templateVolumes = fc.tuple(names, locations, comments, secrets).map(([name, place, comment, value]) => ({
  name,
  ...place,
  comment,
  properties: templateKeys[place.type].map((key) => ({ key, value: fixedValues[key] ?? value })),
}));

/** Lists in which each entry has a name of its own. */
function lists<T extends object>(
  item: fc.Arbitrary<T>,
  least: number,
  nameOf: (item: T) => string,
): fc.Arbitrary<readonly T[]> {
  return fc.uniqueArray(item, { minLength: least, maxLength: Math.max(least, 3), selector: nameOf });
}

/**
 * Documents whose meaning is plain (restore.md#keys-of-the-file and its extra rules; YM-1).
 *
 * @param isFull each section there, with at least two entries, and each volume as in the template; otherwise any
 * section may be absent, empty or filled, which are three different things.
 */
export function documents(isFull: boolean): fc.Arbitrary<Written> {
  const least = isFull ? 2 : 0;
  const frontend = fc.record(
    { host: hosts, edit_log_port: ports, type: types },
    { requiredKeys: ['host', 'edit_log_port'] },
  );
  const property = fc.record({ key: keys, value: secrets });
  const details = fc.record(
    { comment: comments, properties: lists(property, 0, ({ key }) => key) },
    { requiredKeys: ['properties'] },
  );
  const anyVolumes = fc.tuple(names, locations, details).map(([name, place, rest]) => ({ name, ...place, ...rest }));
  const volume: fc.Arbitrary<{ readonly name: string; readonly location: string }> = isFull
    ? templateVolumes
    : anyVolumes;
  const sections = fc.record({
    cluster_snapshot: fc.tuple(fc.nat(), snapshots, isFull ? fc.constant('') : fc.constantFrom('', '/', '//')),
    frontends: lists(frontend, least, ({ host }) => host),
    compute_nodes: lists(fc.record({ host: hosts, heartbeat_service_port: ports }), least, ({ host }) => host),
    storage_volumes: lists(volume, least, ({ name }) => name),
  });
  const absent = isFull
    ? fc.constant<string[]>([])
    : fc.subarray(['cluster_snapshot', 'frontends', 'compute_nodes', 'storage_volumes']);
  return fc.tuple(sections, absent).map(([{ cluster_snapshot: source, ...others }, left]) => {
    const [chosen, snapshot, slashes] = source;
    const named = others.storage_volumes[chosen % others.storage_volumes.length];
    const kept = Object.entries(others).filter(([name]) => !left.includes(name));
    if (named === undefined || left.includes('cluster_snapshot') || left.includes('storage_volumes'))
      return Object.fromEntries(kept);
    const path = `${named.location.replace(/\/$/, '')}/${snapshot}${slashes}`;
    return {
      cluster_snapshot: { cluster_snapshot_path: path, storage_volume_name: named.name },
      ...Object.fromEntries(kept),
    };
  });
}
