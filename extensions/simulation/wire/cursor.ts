import { Malformed, MOST_BYTES } from './fields.ts';

/** The bytes end before the value does. On a socket the rest may still come. */
export class CutOff extends Malformed {}

/** Values lie at most so deep in each other. */
const DEEPEST = 64;

/** Reads bytes from the first to the last, and never beyond. */
export class Cursor {
  readonly #bytes: Buffer;
  #at = 0;
  #depth = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  /** What has not been read. */
  get rest(): Buffer {
    return this.#bytes.subarray(this.#at);
  }

  /** Whether all has been read. */
  get isAtEnd(): boolean {
    return this.#at === this.#bytes.length;
  }

  /** The next bytes. */
  take(count: number): Buffer {
    const from = this.skip(count);
    return this.#bytes.subarray(from, this.#at);
  }

  /** The next bytes as text in UTF-8. */
  text(count: number): string {
    return this.#bytes.toString(undefined, this.skip(count), this.#at);
  }

  /** The next byte. */
  byte(): number {
    return this.#bytes[this.skip(1)] ?? 0;
  }

  /** The next bytes as a number with a sign, the highest first. */
  integer(width: 2 | 4): number {
    let value = 0;
    for (let at = this.skip(width); at < this.#at; at += 1) value = (value << 8) | (this.#bytes[at] ?? 0);
    return width === 2 ? (value << 16) >> 16 : value;
  }

  /** Makes sure that so many bytes follow, before anything is made that has so many parts. */
  expect(count: number): number {
    if (count < 0 || count > MOST_BYTES) throw new Malformed(`a length of ${count} is out of bounds`);
    if (this.#at + count > this.#bytes.length) throw new CutOff('the message is cut off');
    return count;
  }

  /** Reads a value that lies inside another one. */
  nested<T>(read: () => T): T {
    this.#depth += 1;
    if (this.#depth > DEEPEST) throw new Malformed(`values are nested more than ${DEEPEST} deep`);
    const value = read();
    this.#depth -= 1;
    return value;
  }

  /** Passes over the next bytes, and gives the place of the first. */
  skip(count: number): number {
    this.#at += this.expect(count);
    return this.#at - count;
  }
}
