/** Finds the writes that hang while later ones are acknowledged. A shard that has stalled may hold its writes, and refuse none. */

import type { Write } from '../../state/dataset.ts';

/** A write hangs once another that was sent later by so long, and by so many times its own latency, is acknowledged. */
const HEAD_START = { ms: 500, latencies: 10 };

/** Follows the writes that are under way. */
export class HangingWrites {
  /** When each write that does not hang yet was sent, the oldest first. */
  readonly #sentMs = new Map<Write, number>();
  readonly #hanging = new Set<Write>();

  send(write: Write, atMs: number): void {
    this.#sentMs.set(write, atMs);
  }

  /** Takes an answer. Says whether its write has hung, or whether it shows for the first time that another one does. */
  answer(write: Write, atMs: number): boolean {
    const sentMs = this.#sentMs.get(write);
    if (sentMs === undefined) return this.#hanging.delete(write);
    this.#sentMs.delete(write);
    if (write.answer !== 'ok') return false;
    const limitMs = sentMs - Math.max(HEAD_START.ms, HEAD_START.latencies * (atMs - sentMs));
    const before = this.#hanging.size;
    for (const [earlier, earlierMs] of this.#sentMs) {
      if (earlierMs > limitMs) break;
      this.#sentMs.delete(earlier);
      this.#hanging.add(earlier);
    }
    return this.#hanging.size > before;
  }
}
