import type { RestoreFile } from '../../../model/restore/file/file.ts';
import { at, itemsOf, mappingOf, type Written } from './edits.ts';

/** The sections of a file by their names in `RestoreFile`; values are unknown, because a target answers them. */
export type Sections = Readonly<Partial<Record<keyof RestoreFile, unknown>>>;

/** What a target said of a file, as far as it can be understood. */
export type Said =
  | { readonly kind: 'accepted'; readonly sections: Sections }
  | { readonly kind: 'refused' }
  | { readonly kind: 'nonsense'; readonly why: string };

/** Reads the answer to `readRestoreFile`, which is untrusted. */
export function saidIn(answer: unknown): Said {
  const { accepted, file, reason } = mappingOf(answer);
  if (accepted === true && typeof file === 'object' && file !== null && !Array.isArray(file)) {
    return { kind: 'accepted', sections: mappingOf(file) };
  }
  if (accepted === false && typeof reason === 'string' && reason !== '') return { kind: 'refused' };
  const why =
    accepted === false
      ? 'it is refused without a reason'
      : 'the answer says neither what the file means nor that it is refused';
  return { kind: 'nonsense', why };
}

/** What a good document says, told independently of any reader (S13 to S16). */
export function sectionsOf({ cluster_snapshot, frontends, compute_nodes, storage_volumes }: Written): Sections {
  const source = mappingOf(cluster_snapshot);
  return {
    clusterSnapshot: cluster_snapshot && {
      path: source.cluster_snapshot_path,
      storageVolumeName: source.storage_volume_name,
    },
    frontends: eachOf(frontends, ({ host, edit_log_port: editLogPort, type }) => ({
      host,
      editLogPort,
      type: type ?? 'follower',
    })),
    computeNodes: eachOf(compute_nodes, ({ host, heartbeat_service_port: heartbeatServicePort }) => ({
      host,
      heartbeatServicePort,
    })),
    storageVolumes: storage_volumes,
  };
}

function eachOf(list: unknown, read: (item: Written) => object): unknown {
  return Array.isArray(list) ? list.map((item) => read(mappingOf(item))) : list;
}

/** How the sections of a file differ in what they do, or undefined. */
export function difference(said: Sections, expected: Sections): string | undefined {
  const names = ['clusterSnapshot', 'frontends', 'computeNodes', 'storageVolumes'] as const;
  const differing = names.find((name) => effectOf(name, said) !== effectOf(name, expected));
  return differing && `${differing} is ${effectOf(differing, said)}, expected ${effectOf(differing, expected)}`;
}

/**
 * A section as text that is the same when sections do the same. Leeway: slashes of the path, upper and lower case of types, the
 * order of a volume's properties, an absent comment against an empty one, and no list against an empty one where both mean the
 * same, which they do not for compute nodes (restore.md#nodes-and-volumes, restore.md#what-the-kit-demands).
 */
export function effectOf(name: keyof RestoreFile, sections: Sections): string {
  const section = sections[name] ?? undefined;
  switch (name) {
    case 'clusterSnapshot':
      return section === undefined
        ? 'absent'
        : JSON.stringify([plainUri(String(at(section, ['path']))), at(section, ['storageVolumeName'])]);
    case 'frontends':
      return listText(section ?? [], ({ host, editLogPort, type }) => [host, editLogPort, lower(type)]);
    case 'computeNodes':
      return section === undefined
        ? 'absent'
        : listText(section, ({ host, heartbeatServicePort }) => [host, heartbeatServicePort]);
    case 'storageVolumes':
      return listText(section ?? [], ({ name: volume, type, location, comment, properties }) => {
        const settings = itemsOf(properties).map((item) => JSON.stringify([at(item, ['key']), at(item, ['value'])]));
        return [volume, lower(type), location, comment ?? '', settings.sort()];
      });
    default:
      return name satisfies never;
  }
}

function listText(section: unknown, of: (item: Written) => unknown): string {
  return Array.isArray(section) ? JSON.stringify(section.map((item) => of(mappingOf(item)))) : 'no list';
}

function lower(type: unknown): string {
  return String(type).toLowerCase();
}

/** A URI without superfluous slashes, which do not matter (restore.md#what-the-kit-demands). */
function plainUri(uri: string): string {
  return uri.replace(/\/+$/, '').replace(/(?<!:)\/\/+/g, '/');
}
