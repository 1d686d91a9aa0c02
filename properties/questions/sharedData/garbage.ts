/** What is left of a dropped table in the store, and how long a frontend may take to delete it. */

import type { SharedDataView } from '../../../model/views/sharedData.ts';
import { normalised } from './folders.ts';

/** StarRocks looks at its recycle bin every 30 s, and needs a round for each of database, table and partition, and for each deletion. */
export const ERASING_MS = 300_000;

/** The keys of the objects that lie below the path of a table. */
export function objectsBelow({ bucket }: SharedDataView, path: string): readonly string[] {
  return [...bucket.data.keys()].filter((key) => normalised(key).startsWith(`${normalised(path)}/`));
}
