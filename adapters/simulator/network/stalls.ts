/**
 * Links that stall for a while, and then deliver all that has piled up. A cluster thus has calm times in which it elects and commits, and
 * still gets messages from before. Lateness that is spread evenly over all packets would only keep it from doing anything.
 */
import type { Draws } from '../random/draws.ts';

type Direction = readonly [from: string, to: string];

export class Stalls {
  readonly #draws: Draws;
  readonly #links: readonly Direction[];
  readonly #longestMs: number;
  /** The same links stall until this time. */
  #endMs = 0;
  #stalled: readonly Direction[] = [];

  constructor(draws: Draws, links: readonly Direction[], longestMs: number) {
    this.#draws = draws;
    this.#links = links;
    this.#longestMs = longestMs;
  }

  /** How long a packet waits that is sent now on one of the links. */
  waitMs(link: Direction, nowMs: number): number {
    if (nowMs >= this.#endMs) {
      this.#endMs = nowMs + this.#draws.integer(1, this.#longestMs);
      this.#stalled = this.#links.filter(this.#drawShape());
    }
    return this.#stalled.includes(link) ? this.#endMs - nowMs : 0;
  }

  /** Says which links stall next: none, all, those of one node or of one pair, or any. */
  #drawShape(): (link: Direction) => boolean {
    const draws = this.#draws;
    const [one, other] = this.#links[draws.integer(0, this.#links.length - 1)] ?? [];
    const shapes: readonly ((link: Direction) => boolean)[] = [
      () => false,
      () => false,
      () => true,
      ([from]) => from === one,
      ([, to]) => to === one,
      (link) => link.some((node) => node === one),
      (link) => link.every((node) => node === one || node === other),
      () => draws.chance(0.4),
    ];
    return shapes[draws.integer(0, shapes.length - 1)] ?? (() => false);
  }
}
