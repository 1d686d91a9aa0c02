import { createHash } from 'node:crypto';
import { compareKeys } from './keys.ts';

/** The checksum that a client gave with an object, in base64. */
export interface GivenChecksum {
  readonly algorithm: 'crc32' | 'crc32c' | 'crc64nvme' | 'sha1' | 'sha256';
  readonly value: string;
}

/** An object as it is kept. Never changed in place. */
export interface ShelfObject {
  readonly bytes: Uint8Array;
  /** Without quotes. */
  readonly etag: string;
  /** Milliseconds since 1970. */
  readonly modifiedMs: number;
  /** Headers that are given back with the object: its type and its metadata. */
  readonly headers: Readonly<Record<string, string>>;
  readonly checksum?: GivenChecksum;
}

/** The content of one bucket, in memory. All calls are synchronous, so that whoever checks and then writes does so atomically. */
export interface Shelf {
  /** Ascending by UTF-8 bytes. */
  keys(): readonly string[];
  get(key: string): ShelfObject | undefined;
  put(key: string, object: ShelfObject): void;
  remove(key: string): void;
}

/** An empty shelf. */
export function createShelf(): Shelf {
  const objects = new Map<string, ShelfObject>();
  let sorted: readonly string[] | undefined;
  return {
    keys: () => {
      sorted ??= [...objects.keys()].sort(compareKeys);
      return sorted;
    },
    get: (key) => objects.get(key),
    put: (key, object) => {
      if (!objects.has(key)) sorted = undefined;
      objects.set(key, object);
    },
    remove: (key) => {
      if (objects.delete(key)) sorted = undefined;
    },
  };
}

/**
 * An object with nothing but its bytes.
 * @param bytes kept as they are: the caller must not change them afterwards
 */
export function plainObject(bytes: Uint8Array): ShelfObject {
  return { bytes, etag: md5(bytes), modifiedMs: Date.now(), headers: {} };
}

/** The MD5 of the bytes in hexadecimal digits: the ETag of an object written at once. */
export function md5(bytes: Uint8Array): string {
  return createHash('md5').update(bytes).digest('hex');
}
