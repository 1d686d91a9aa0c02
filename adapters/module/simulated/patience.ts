/** How long the commands of one system are waited for, over all its scenarios. */
import type { Command } from '../../../model/scenario.ts';

/** How long a call waits: in simulated time, and in timers that fire meanwhile. */
export interface Span {
  readonly ms: number;
  readonly timers: number;
}

/** A call that has not answered by then never will. */
export const fullPatience: Span = { ms: 3_600_000, timers: 500_000 };

/** A command that has hung once gets only this, since shrinking makes it hang many more times. */
export const shortPatience: Span = { ms: 120_000, timers: 5_000 };

/** It still gets this multiple of the slowest answer so far. */
const SLOWEST_FACTOR = 10;

export class Patience {
  readonly #hung = new Set<Command['do']>();
  #afterHang = shortPatience;

  hasHung(command: Command): boolean {
    return this.#hung.has(command.do);
  }

  /** How long these commands may wait. */
  spanFor(commands: readonly Command[]): Span {
    return commands.some((command) => this.hasHung(command)) ? this.#afterHang : fullPatience;
  }

  noteHang(command: Command): void {
    this.#hung.add(command.do);
  }

  noteAnswer(took: Span): void {
    const allowed = (unit: keyof Span): number =>
      Math.min(fullPatience[unit], Math.max(this.#afterHang[unit], SLOWEST_FACTOR * took[unit]));
    this.#afterHang = { ms: allowed('ms'), timers: allowed('timers') };
  }
}
