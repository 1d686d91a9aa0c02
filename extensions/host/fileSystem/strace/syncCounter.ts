/** Counts the syncs in a file that strace is still writing, so that a load can be measured by the work that it has caused. */

import { closeSync, openSync, readSync } from 'node:fs';
import { CHUNK } from '../pages.ts';

/** It ends the names of `fsync`, `fdatasync` and `msync`. Paths and data are in hexadecimal, and so cannot have it. */
const SYNC = 'sync(';

const chunk = Buffer.allocUnsafe(CHUNK);

/** Each look reads only what has been added since the last. */
export class SyncCounter {
  private readonly file: string;
  #position = 0;
  #count = 0;

  constructor(file: string) {
    this.file = file;
  }

  /** The length of the file at the latest count. */
  get bytes(): number {
    return this.#position;
  }

  /** The syncs so far. One whose name is split between two looks is missed. */
  count(): number {
    const handle = openSync(this.file, 'r');
    try {
      for (let length = CHUNK; length === CHUNK; this.#position += length) {
        length = readSync(handle, chunk, 0, CHUNK, this.#position);
        const added = chunk.subarray(0, length);
        for (let at = added.indexOf(SYNC); at >= 0; at = added.indexOf(SYNC, at + 1)) this.#count += 1;
      }
      return this.#count;
    } finally {
      closeSync(handle);
    }
  }
}
