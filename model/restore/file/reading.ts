import type { Checked } from '../../util/flaw.ts';
import { restoreFileFlaws } from './checks.ts';
import { type Field, Mapping, type ReadItem, type Reading } from './fields.ts';
import type {
  RestoreComputeNode,
  RestoreFile,
  RestoreFrontend,
  RestoreVolume,
  SnapshotSource,
  VolumeProperty,
} from './file.ts';
import { type RestoreFileForm, type RestoreFileRules, type SectionName, sectionNames } from './rules.ts';

/**
 * Reads the document of `cluster_snapshot.yaml` (Appendix; restore.md#keys-of-the-file; interpretations 28 and 29).
 * Flaws of the form come first; what refers to something else is only looked at when the form is right.
 *
 * @param document the parsed document, untrusted: mappings are plain objects, lists arrays, an empty document is null.
 * @param rules the decisions.
 * @param form what the profile allows.
 * @param leaderHost where the file lies, when that is known.
 */
export function interpretRestoreFile(
  document: unknown,
  rules: RestoreFileRules,
  form: RestoreFileForm,
  leaderHost?: string,
): Checked<RestoreFile> {
  const flaws: Reading['flaws'] = [];
  const file = document === null ? rules.emptyFile() : readDocument({ rules, form, flaws }, document);
  const wrong = flaws.length > 0 ? flaws : restoreFileFlaws(file, leaderHost, rules);
  return wrong.length > 0 ? { flaws: wrong } : { value: file };
}

/** A section with nothing behind its key means what an empty file means for it: by the reference, it is absent. */
function readDocument(reading: Reading, document: unknown): RestoreFile {
  const top = new Mapping(reading, document, '', sectionNames);
  const present = sectionNames.filter((name) => (top.at(name) ?? null) !== null);
  if (present.includes('cluster_snapshot') && !present.includes('storage_volumes')) {
    top.refuse('the section storage_volumes is missing', 'it, with the volume that is named here', 'cluster_snapshot');
  }
  const section = <T>(name: SectionName, blank: T | undefined, read: () => T): T | undefined => {
    if (top.at(name) === null) return blank;
    return present.includes(name) && reading.rules.isApplied(name, present) ? read() : undefined;
  };
  const items = <T>(name: SectionName, readItem: ReadItem<T>) => top.items(name, sectionList, readItem);
  const blank = reading.rules.emptyFile();
  return {
    clusterSnapshot: section('cluster_snapshot', blank.clusterSnapshot, () =>
      readSource(reading, top.at('cluster_snapshot')),
    ),
    frontends: section('frontends', blank.frontends, () => items('frontends', readFrontend)),
    computeNodes: section('compute_nodes', blank.computeNodes, () => items('compute_nodes', readComputeNode)),
    storageVolumes: section('storage_volumes', blank.storageVolumes, () => items('storage_volumes', readVolume)),
  };
}

const sectionList: Field<readonly unknown[]> = {
  read: (written) => (Array.isArray(written) ? written : undefined),
  expected: 'a list with a dash before each item, [] for none, or no such key at all',
  otherwise: [],
  wrong: 'a text',
};

const text: Field<string> = {
  read: (written) => (typeof written === 'string' && written !== '' ? written : undefined),
  expected: 'a text that is not empty, in quotes if it looks like a number',
  otherwise: '',
};

const host: Field<string> = {
  read: (written) => (typeof written === 'string' && /^[^\s/]+$/.test(written) ? written : undefined),
  expected: 'a host name or address, without blanks and slashes',
  otherwise: '',
};

const comment: Field<string | null> = {
  read: (written) =>
    written === undefined || written === null ? null : typeof written === 'string' ? written : undefined,
  expected: 'a text, in quotes if it looks like a number',
  otherwise: null,
};

/** A port from 1 to 65535 (interpretation 29). */
function portOf({ rules }: Reading): Field<number> {
  return { read: rules.portOf, expected: 'a whole number from 1 to 65535 in decimal digits', otherwise: 0 };
}

/** The section `cluster_snapshot` (S13). */
function readSource(reading: Reading, written: unknown): SnapshotSource {
  const source = new Mapping(reading, written, '/cluster_snapshot', ['cluster_snapshot_path', 'storage_volume_name']);
  const path = source.read('cluster_snapshot_path', {
    read: reading.rules.snapshotPath,
    expected:
      'scheme://bucket/.../SERVICE_ID/meta, or that followed by /image/automated_cluster_snapshot_ and 13 digits',
    otherwise: '',
    wrong: 'neither one snapshot nor a meta folder',
  });
  return { path, storageVolumeName: source.read('storage_volume_name', text) };
}

/** An item of `frontends` (S14). */
function readFrontend(reading: Reading, written: unknown, pointer: string): RestoreFrontend {
  const words = ['follower', 'observer'];
  const type: Field<RestoreFrontend['type']> = {
    read: reading.rules.frontendType,
    expected: `one of ${words.join(', ')}`,
    otherwise: 'follower',
    words,
  };
  const node = new Mapping(reading, written, pointer, ['host', 'edit_log_port', 'type']);
  return {
    host: node.read('host', host),
    editLogPort: node.read('edit_log_port', portOf(reading)),
    type: node.read('type', type),
  };
}

/** An item of `compute_nodes` (S15). */
function readComputeNode(reading: Reading, written: unknown, pointer: string): RestoreComputeNode {
  const extras = reading.form.computeNodeExtras;
  const node = new Mapping(reading, written, pointer, ['host', 'heartbeat_service_port', ...extras]);
  const given = extras.filter((key) => node.at(key) !== undefined);
  return {
    host: node.read('host', host),
    heartbeatServicePort: node.read('heartbeat_service_port', portOf(reading)),
    ...Object.fromEntries(given.map((key) => [key, node.read(key, text)])),
  };
}

/** An item of `storage_volumes` (S16). */
function readVolume(reading: Reading, written: unknown, pointer: string): RestoreVolume {
  const { rules, form } = reading;
  const words = form.volumeTypes;
  const type: Field<RestoreVolume['type']> = {
    read: (written) => rules.volumeType(written, words),
    expected: `one of ${words.join(', ')}`,
    otherwise: 'S3',
    words,
  };
  const properties: Field<readonly unknown[]> = {
    read: rules.propertyEntries,
    expected: 'a list of items `- key: NAME` and `value: TEXT`, [] for none',
    otherwise: [],
    wrong: 'a text',
  };
  const volume = new Mapping(reading, written, pointer, ['name', 'type', 'location', 'comment', 'properties']);
  return {
    name: volume.read('name', text),
    type: volume.read('type', type),
    location: volume.read('location', text),
    comment: volume.read('comment', comment) ?? undefined,
    properties: volume.items('properties', properties, readProperty),
  };
}

/** A property of a volume. It is told which half is wrong, but never what it holds. */
function readProperty(reading: Reading, written: unknown, pointer: string): VolumeProperty {
  const property = new Mapping(reading, written, pointer, ['key', 'value'], false);
  const [key, value] = [property.at('key'), property.at('value')];
  const isNamed = typeof key === 'string' && key !== '';
  return property.read(isNamed ? 'value' : 'key', {
    read: () => reading.rules.propertyOf(key, value),
    expected: isNamed
      ? "the property's value as one text, in quotes if it is empty or holds ': ' or ' #'"
      : "the property's name, for example aws.s3.region",
    otherwise: { key: '', value: '' },
    wrong: 'not allowed',
  });
}
