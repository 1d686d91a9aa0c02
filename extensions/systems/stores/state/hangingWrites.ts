/** Finds the writes that hang while later ones are acknowledged. A shard that has stalled may hold its writes, and refuse none. */

import { durations } from '../../../host/durations.ts';
import type { Write } from './dataset.ts';

/** Follows the writes that are under way. */
export class HangingWrites {
  /** Those that do not hang yet, the oldest first. */
  readonly #pending = new Set<Write>();
  readonly #hanging = new Set<Write>();

  send(write: Write): void {
    this.#pending.add(write);
  }

  /** Whether a write was found hanging before its answer came. */
  hasHung(write: Write): boolean {
    return this.#hanging.has(write);
  }

  /** Takes an answer, and gives the writes of which it shows for the first time that they hang. */
  answer(write: Write, atMs: number): readonly Write[] {
    this.#hanging.delete(write);
    if (!this.#pending.delete(write) || write.answer !== 'ok') return [];
    const limitMs = write.sentMs - durations.table.hangMs(atMs - write.sentMs);
    const overtaken: Write[] = [];
    for (const earlier of this.#pending) {
      if (earlier.sentMs > limitMs) break;
      this.#pending.delete(earlier);
      this.#hanging.add(earlier);
      overtaken.push(earlier);
    }
    return overtaken;
  }
}
