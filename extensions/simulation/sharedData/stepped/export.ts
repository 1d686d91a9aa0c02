import { validatorOf } from '../../../../adapters/documents/schemaCompiler.ts';
import type { ObjectStore } from '../../../../adapters/objects/store.ts';
import { mapOf, record, words } from '../../../../model/util/schema.ts';
import { SteppingError } from '../../stepping/line.ts';

/** What another build needs to read the metadata of a cluster with shared data, and to restore its snapshot. */
export interface ClusterExport {
  /** The journal and an image of it. */
  readonly metadata: string;
  /** All objects of the store in Base64, by their keys. */
  readonly objects: Readonly<Record<string, string>>;
  /** Empty if there is no snapshot. */
  readonly restoreFile: string;
  /** Root has it in the snapshot. */
  readonly password: string;
}

const validate = validatorOf(
  record({ metadata: words, objects: mapOf(words), restoreFile: words, password: words }),
  'the export of a cluster',
);

/** @throws SteppingError unless the text is an export as JSON */
export function exportIn(text: string): ClusterExport {
  const read = validate(JSON.parse(text));
  if (!('value' in read)) throw new SteppingError(read.malformed);
  return read.value;
}

/** The objects of a store, as an export has them. */
export async function objectsIn(store: ObjectStore): Promise<ClusterExport['objects']> {
  const objects = new Map<string, string>();
  for (const { key } of await store.list(''))
    objects.set(key, Buffer.from((await store.get(key)) ?? []).toString('base64'));
  return Object.fromEntries(objects);
}

/** Leaves only these objects in a store. */
export async function replaceObjects(store: ObjectStore, objects: ClusterExport['objects']): Promise<void> {
  await store.delete((await store.list('')).map(({ key }) => key));
  for (const [key, content] of Object.entries(objects)) await store.put(key, Buffer.from(content, 'base64'));
}
