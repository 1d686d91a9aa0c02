import { at, itemsOf, mappingOf, type Path, type Written, withValue } from './edits.ts';

/** A way to break a full document. */
export interface Flaw {
  readonly name: string;
  /** The property that demands that it is refused (restore.md#what-the-kit-demands); none when only the reference does. */
  readonly property: string | undefined;
  /** Whether the published schema sees it: it knows nothing of names that refer to each other. */
  readonly isOfForm: boolean;
  /** @param nth which item is broken, wherever there are several. */
  plant(full: Written, nth: number): { readonly document: Written; readonly path: Path };
}

/** What stands at a place instead of what was there; undefined when it is left out. */
type Change = (old: unknown) => unknown;

const anything = { property: undefined, isOfForm: true };
const demandedBy = (property: string) => ({ property, isOfForm: true });
const reference = { property: undefined, isOfForm: false };

/** A flaw for each wrong value, or change that makes one, at a place; `*` is one of several items. */
function wrong(place: string, kind: Pick<Flaw, 'property' | 'isOfForm'>, values: readonly unknown[]): readonly Flaw[] {
  return values.map((value, variant) => ({
    ...kind,
    name: `${place} ${typeof value === 'function' ? `changed (${variant})` : (JSON.stringify(value) ?? 'missing')}`,
    plant: (full, nth) => {
      const path = pathIn(full, place, nth);
      const change: Change = typeof value === 'function' ? (old) => value(old) : () => value;
      return { document: withValue(full, path, change(at(full, path))), path };
    },
  }));
}

function pathIn(full: Written, place: string, nth: number): Path {
  const path: (string | number)[] = [];
  for (const step of place.split('/').filter((name) => name !== '')) {
    path.push(step === '*' ? nth % itemsOf(at(full, path)).length : step);
  }
  return path;
}

const text =
  (change: (old: string) => string): Change =>
  (old) =>
    change(String(old));
const renamed =
  (from: string, to: string): Change =>
  (old) => {
    const { [from]: value, ...others } = mappingOf(old);
    return { ...others, [to]: value };
  };
/** The first entry once more, behind all others. */
const repeated: Change = (old) => [...itemsOf(old), itemsOf(old)[0]];

const path = 'cluster_snapshot/cluster_snapshot_path';
const name = 'cluster_snapshot/storage_volume_name';
const volume = 'storage_volumes/*';
const metaOf = (uri: string) => uri.replace(/\/meta.*$/, '/meta');

/** Only numbers that no reader can take for a port are demanded of targets. */
const noPorts = [0, -1, 65_536, 4_294_976_306, 9010.7, 'http', true, [9010]];
const nodes = [
  ['frontends', 'edit_log_port'],
  ['compute_nodes', 'heartbeat_service_port'],
] as const;

/** Every flaw of a document. */
export const flaws: readonly Flaw[] = [
  ...wrong(path, demandedBy('YM-3'), [undefined, '', null]),
  ...wrong('cluster_snapshot', demandedBy('YM-3'), ['latest']),
  ...wrong(path, demandedBy('YM-12'), [
    text((old) => `${metaOf(old)}/image`),
    text((old) => metaOf(old).replace(/\/meta$/, '')),
  ]),
  ...wrong(path, anything, [
    text((old) => `${metaOf(old)}/image/backup_1`),
    text((old) => `${metaOf(old)}/image/automated_cluster_snapshot_1704038400`),
    text((old) => old.replace(/^[a-z0-9]+:\/\//, '/')),
    text((old) => old.replace('/meta', '/../meta')),
    's3://bucket/meta',
  ]),
  ...wrong(name, demandedBy('YM-2'), [undefined, null]),
  ...wrong(name, { property: 'YM-2', isOfForm: false }, [
    text((old) => `${old}_other`),
    text((old) => old.toUpperCase()),
  ]),
  ...wrong('storage_volumes', demandedBy('YM-2'), [undefined, null]),
  ...wrong('storage_volumes', { property: 'YM-2', isOfForm: false }, [[]]),
  ...nodes.flatMap(([section, port]) => [
    ...wrong(`${section}/*/${port}`, demandedBy('YM-5'), noPorts),
    ...wrong(`${section}/*/${port}`, anything, [undefined, null, '', '+9010']),
    ...wrong(`${section}/*/host`, anything, [undefined, '', 10, 'http://fe2']),
    ...wrong(`${section}/*`, anything, [null, 'fe2:9010', renamed('host', 'hosts')]),
    ...wrong(section, anything, ['fe2', { host: 'a', port: 1 }]),
    ...wrong(section, { property: 'YM-8', isOfForm: false }, [repeated]),
  ]),
  ...wrong('frontends/*/type', demandedBy('YM-4'), ['leader', 'observers', 1]),
  ...wrong('frontends/*/type', anything, ['', null]),
  ...['name', 'type', 'location', 'properties'].flatMap((key) =>
    wrong(`${volume}/${key}`, anything, [undefined, null]),
  ),
  ...wrong(volume, anything, [null, renamed('location', 'locations'), renamed('name', 'volumeName')]),
  ...wrong(`${volume}/type`, anything, ['S4']),
  ...wrong(`${volume}/location`, anything, [['s3://bucket/a'], '', 'bucket/folder', 's3://']),
  ...wrong(`${volume}/location`, reference, [text((old) => (old.startsWith('s3:') ? 'hdfs://h/a' : 's3://b/a'))]),
  ...wrong(`${volume}/comment`, anything, [['a'], 2024]),
  ...wrong('storage_volumes', { property: 'YM-8', isOfForm: false }, [repeated]),
  ...wrong(`${volume}/properties`, demandedBy('YM-6'), [
    (old: unknown) => Object.fromEntries(itemsOf(old).map((item) => [String(at(item, ['key'])), at(item, ['value'])])),
    'none',
  ]),
  ...wrong(`${volume}/properties`, reference, [repeated]),
  ...wrong(`${volume}/properties/*/key`, demandedBy('YM-6'), [undefined, '']),
  ...wrong(`${volume}/properties/*/value`, demandedBy('YM-6'), [undefined, '', null]),
  ...wrong(`${volume}/properties/*/value`, anything, [['a']]),
  ...wrong(`${volume}/properties/*`, demandedBy('YM-6'), [
    (old: unknown) => ({ [String(at(old, ['key']))]: at(old, ['value']) }),
  ]),
  ...wrong('', anything, [renamed('frontends', 'frontend'), renamed('compute_nodes', 'computeNodes')]),
  ...['', 'cluster_snapshot/', 'frontends/*/', 'compute_nodes/*/', `${volume}/`, `${volume}/properties/*/`].flatMap(
    (place) => wrong(`${place}note`, anything, ['x']),
  ),
];
