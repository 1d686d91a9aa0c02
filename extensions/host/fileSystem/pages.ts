/** Reads the data of a real file page by page, and compares such pages. */

import { closeSync, fstatSync, openSync, readSync, statfsSync } from 'node:fs';
import { type Inode, PAGE } from './recording.ts';

/** Images are kept in memory. Pages of zeros do not count. */
export const MOST_BYTES = 2 ** 30;
/** So much is read or written in one call. */
export const CHUNK = 256 * PAGE;

/** ext4, XFS and tmpfs, by the numbers of `statfs`. They count a block as soon as it is written, and compress none. */
const COUNTING_EXACTLY = [0xef53, 0x58465342, 0x01021994];
const zeros = Buffer.alloc(CHUNK);
const chunk = Buffer.allocUnsafe(CHUNK);

/** A file's data by the numbers of its pages. */
export type Pages = Inode['pages'];

/** A folder has more data than an image may hold. */
export class TooMuchData extends Error {
  constructor(what: string) {
    super(`${what} has more than ${MOST_BYTES / 2 ** 30} GB of data`);
  }
}

const isZero = (bytes: Uint8Array): boolean => zeros.compare(bytes, 0, bytes.length, 0, bytes.length) === 0;

/** The bytes of a page, which are zeros if it is absent. */
export const pageIn = (pages: Pages, number: number): Uint8Array => pages.get(number) ?? zeros.subarray(0, PAGE);

/** The numbers of the pages that differ, in their order. */
export function differingPages(one: Pages, other: Pages): readonly number[] {
  if (one === other) return [];
  const differs = (number: number): boolean =>
    one.get(number) !== other.get(number) && Buffer.compare(pageIn(one, number), pageIn(other, number)) !== 0;
  return [...new Set([...one.keys(), ...other.keys()])].filter(differs).sort((low, high) => low - high);
}

/**
 * The pages of a file that hold more than zeros.
 * @param earlier pages that are taken over where they have not changed, which saves their memory.
 * @throws TooMuchData
 */
export function readPages(path: string, earlier?: Pages): Pages {
  const pages = new Map<number, Uint8Array>();
  const handle = openSync(path, 'r');
  try {
    // Some stores map gigabytes of which they have used only the beginning.
    const isExact = COUNTING_EXACTLY.includes(statfsSync(path).type);
    const hasAll = (): boolean => isExact && pages.size * PAGE >= 512 * fstatSync(handle).blocks;
    for (let position = 0, length = CHUNK; length === CHUNK && !(position > 0 && hasAll()); position += CHUNK) {
      length = readSync(handle, chunk, 0, CHUNK, position);
      if (isZero(chunk.subarray(0, length))) continue;
      chunk.fill(0, length, Math.ceil(length / PAGE) * PAGE);
      for (let start = 0; start < length; start += PAGE) {
        const [number, bytes] = [(position + start) / PAGE, chunk.subarray(start, start + PAGE)];
        const known = earlier?.get(number);
        if (!isZero(bytes)) pages.set(number, known && bytes.equals(known) ? known : new Uint8Array(bytes));
      }
      if (pages.size * PAGE > MOST_BYTES) throw new TooMuchData(path);
    }
    return pages;
  } finally {
    closeSync(handle);
  }
}
