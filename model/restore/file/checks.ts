import type { Flaw } from '../../util/flaw.ts';
import { liesUnder, parseSnapshotPath, type RestoreFile, type RestoreVolume, type VolumeType } from './file.ts';
import { type RestoreFileRules, referenceRestoreFileRules } from './rules.ts';
import { tell } from './telling.ts';

/**
 * What no schema can say of a file whose form is right: names that refer to something, and what must be there once
 * (S13 to S16; interpretation 29; restore.md#keys-of-the-file).
 *
 * @param file what was read.
 * @param leaderHost where the file lies, when that is known; it must not be among the frontends.
 * @param rules the decisions; the reference's unless a fault is planted.
 */
export function restoreFileFlaws(
  file: RestoreFile,
  leaderHost?: string,
  rules: RestoreFileRules = referenceRestoreFileRules,
): readonly Flaw[] {
  const { frontends = [], computeNodes = [], storageVolumes = [] } = file;
  const hostOf = ({ host }: { readonly host: string }) => host;
  return [
    ...unlistedVolume(file, rules),
    ...frontends.flatMap(({ host }, nth) => {
      if (leaderHost === undefined || !rules.isLeader(host, leaderHost)) return [];
      const found = `${tell(host)} is the leader, which is part of the cluster anyway`;
      return [{ pointer: `/frontends/${nth}/host`, found, expected: 'only the other FEs; remove this item' }];
    }),
    ...repeated(frontends.map(hostOf), '/frontends', 'host', rules.isSameHost),
    ...repeated(computeNodes.map(hostOf), '/compute_nodes', 'host', rules.isSameHost),
    ...repeated(
      storageVolumes.map(({ name }) => name),
      '/storage_volumes',
      'name',
      rules.isSameVolume,
    ),
    ...storageVolumes.flatMap(wrongLocation),
    ...storageVolumes.flatMap(({ properties }, nth) => {
      const keys = properties.map(({ key }) => key);
      return repeated(keys, `/storage_volumes/${nth}/properties`, 'key', (left, right) => left === right);
    }),
  ];
}

/**
 * What is allowed, but seldom meant: a snapshot that does not lie in the folder of the volume that is named with it. The
 * documents ask for no such thing and real systems do not look at it (restore.md#keys-of-the-file), yet whoever copied
 * the files to a new location and changed only one of the two places has that mistake.
 */
export function restoreFileWarnings({ clusterSnapshot, storageVolumes = [] }: RestoreFile): readonly Flaw[] {
  const volume = storageVolumes.find(({ name }) => name === clusterSnapshot?.storageVolumeName);
  const path = clusterSnapshot === undefined ? undefined : parseSnapshotPath(clusterSnapshot.path);
  if (volume === undefined || path === undefined || liesUnder(path, volume.location)) return [];
  const found = `the snapshot does not lie in the location of the volume ${tell(volume.name)}`;
  const expected = 'that location followed by /SERVICE_ID/meta, unless the files are meant to come from elsewhere';
  return [{ pointer: '/cluster_snapshot/cluster_snapshot_path', found, expected }];
}

function unlistedVolume(
  { clusterSnapshot, storageVolumes = [] }: RestoreFile,
  rules: RestoreFileRules,
): readonly Flaw[] {
  const listed = storageVolumes.map(({ name }) => name);
  const wanted = clusterSnapshot?.storageVolumeName;
  if (wanted === undefined || rules.volumeNamed(wanted, listed) !== undefined) return [];
  const found = `the storage volume ${tell(wanted)} is not listed in storage_volumes`;
  const names = listed.slice(0, 5).map(tell).join(', ');
  const expected =
    names === '' ? 'a section storage_volumes with that volume' : `exactly the name of one that is: ${names}`;
  return [{ pointer: '/cluster_snapshot/storage_volume_name', found, expected }];
}

/** Those that are the same as an earlier one. Buckets by lower case keep long lists from being compared pair by pair. */
function repeated(
  names: readonly string[],
  list: string,
  key: string,
  isSame: (left: string, right: string) => boolean,
): readonly Flaw[] {
  const seen = new Map<string, number[]>();
  return names.flatMap((name, nth) => {
    const alike = seen.get(name.toLowerCase()) ?? [];
    const first = alike.find((other) => isSame(names[other] ?? '', name));
    if (first === undefined) seen.set(name.toLowerCase(), [...alike, nth]);
    if (first === undefined) return [];
    const found = `the ${key} ${tell(name)} is listed twice, first as item ${first + 1}`;
    return [
      { pointer: `${list}/${nth}/${key}`, found, expected: `each ${key} once; remove or correct one of the two` },
    ];
  });
}

const ownSchemes: Readonly<Record<Exclude<VolumeType, 'HDFS'>, string>> = {
  S3: 's3',
  AZBLOB: 'azblob',
  ADLS2: 'adls2',
  GS: 'gs',
};

/** HDFS volumes may lie in any file system of Hadoop, but not in a store that has a type of its own. */
function wrongLocation({ type, location }: RestoreVolume, nth: number): readonly Flaw[] {
  const pointer = `/storage_volumes/${nth}/location`;
  const [, scheme] = /^([a-z][a-z0-9+.-]*):\/\/\/*[^/\r\n][^\r\n]*$/.exec(location) ?? [];
  const own = type === 'HDFS' ? undefined : ownSchemes[type];
  if (scheme === undefined) {
    const example = own === undefined ? 'hdfs://host:9000/folder' : `${own}://bucket/folder`;
    return [
      { pointer, found: 'the location is no URI of a folder', expected: `a folder as URI, for example ${example}` },
    ];
  }
  if (own === undefined ? !Object.values(ownSchemes).includes(scheme) : scheme === own) return [];
  const found = `the location begins with ${tell(scheme)}, which does not fit the type ${type}`;
  const schemes = own === undefined ? 'hdfs:// or another scheme of Hadoop' : `${own}://`;
  return [{ pointer, found, expected: `${schemes}, or another type` }];
}
