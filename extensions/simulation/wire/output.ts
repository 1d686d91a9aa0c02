/** Bytes that are being written. A report has thousands of numbers, and a buffer for each would cost more than all else. */
export class Output {
  #bytes = Buffer.allocUnsafe(256);
  #length = 0;

  /** All so far. */
  get bytes(): Buffer {
    return this.#bytes.subarray(0, this.#length);
  }

  /** Adds the lowest bytes of a number, the highest of them first. */
  integer(value: number, width: 1 | 2 | 4): void {
    const at = this.#reserve(width);
    for (let nth = 0; nth < width; nth += 1) this.#bytes[at + nth] = value >> (8 * (width - 1 - nth));
  }

  /** Adds bytes. */
  push(bytes: Buffer): void {
    const at = this.#reserve(bytes.length);
    this.#bytes.set(bytes, at);
  }

  /** Adds a text in UTF-8, after the number of its bytes. */
  text(value: string): void {
    const length = Buffer.byteLength(value);
    this.integer(length, 4);
    const at = this.#reserve(length);
    this.#bytes.write(value, at);
  }

  #reserve(count: number): number {
    this.#length += count;
    if (this.#length > this.#bytes.length) this.#bytes = Buffer.concat([this.#bytes], 4 * this.#length);
    return this.#length - count;
  }
}
