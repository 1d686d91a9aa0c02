/** Tells the sorts of a store's file operations apart, and by them whether a recording shows a compaction. */

import { formOfPath, type Operation, type Recording } from '../../../host/fileSystem/index.ts';
import type { CompactionMarks, Period } from '../driver/crashPoints.ts';

/** The same for like calls on files that differ only in their numbers or random names. */
export function callOf(operation: Operation): string {
  return `${operation.place.call} ${formOfPath(operation)}`;
}

/** Whether an operation began in a period. */
export function isIn({ fromMs, toMs }: Period, { beganMs }: Operation): boolean {
  return fromMs <= beganMs && beganMs < toMs;
}

/**
 * A compaction changes files while the driver asks for it. One that comes by itself creates, removes or empties files
 * in a way that the first writes have not.
 */
export function showsCompaction({ operations }: Recording, { plain, asked }: CompactionMarks): boolean {
  const usual = new Set(operations.filter((each) => isIn(plain, each)).map(callOf));
  const replacesFiles = (each: Operation): boolean =>
    each.kind === 'names' || (each.kind === 'resize' && each.size === 0);
  return operations.some(
    (each) =>
      (asked !== undefined && isIn(asked, each) && each.kind !== 'sync') ||
      (each.beganMs >= plain.toMs && replacesFiles(each) && !usual.has(callOf(each))),
  );
}
