/**
 * Looks for the ids of the kit's test writes in the bytes of a store's files, to tell which disks hold a write and from
 * when on it is synced there. A store that encodes or compresses its ids shows none.
 */

import { type DiskModel, type Image, pathsIn } from '../../../host/fileSystem/index.ts';

/** The ids that `writer.ts` makes. They are too long to occur by chance. */
const OWN_ID = /w9\d{6}/g;

/** The ids in the files of an image. */
export function idsIn(image: Image): ReadonlySet<string> {
  const found = new Set<string>();
  for (const number of pathsIn(image).values()) {
    const pages = [...(image.get(number)?.pages ?? [])].sort(([one], [other]) => one - other);
    let overlap = '';
    for (const [, page] of pages) {
      const text = overlap + Buffer.from(page).toString('latin1');
      for (const [id] of text.matchAll(OWN_ID)) found.add(id);
      overlap = text.slice(-16);
    }
  }
  return found;
}

/** For each id that a disk shows, in the data of a write or else in a name: from when on it is safe there. */
export function safeTimes(model: DiskModel): ReadonlyMap<string, number> {
  const { operations } = model.recording;
  const inData = new Map<string, number>();
  const inNames = new Map<string, number>();
  for (const [index, operation] of operations.entries()) {
    const safeMs = operations[model.safeAfter(index)]?.endedMs ?? Number.POSITIVE_INFINITY;
    if (operation.kind === 'names') for (const [id] of operation.path.matchAll(OWN_ID)) inNames.set(id, safeMs);
    if (operation.kind !== 'write') continue;
    const { buffer, byteOffset, length } = operation.data;
    for (const [id] of Buffer.from(buffer, byteOffset, length).toString('latin1').matchAll(OWN_ID))
      inData.set(id, Math.min(safeMs, inData.get(id) ?? safeMs));
  }
  return new Map([...inNames, ...inData]);
}
