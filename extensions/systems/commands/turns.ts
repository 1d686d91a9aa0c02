/** Keeps the commands of a library from running at once, since it may lock its files. */

import { setTimeout as sleep } from 'node:timers/promises';
import { durations } from '../../host/durations.ts';

/** Lines go to the one writer side by side, as may a compaction, and each other command runs alone. */
export class Turns {
  #writes = 0;
  #taken: Promise<void> | undefined;

  /** Runs beside other such work, once no command runs alone. */
  async beside<Result>(work: () => Promise<Result>): Promise<Result> {
    while (this.#taken) await this.#taken;
    this.#writes += 1;
    return work().finally(() => {
      this.#writes -= 1;
    });
  }

  /** Holds all further work back until this has ended. The work itself must see the writes under way to their end. */
  async alone<Result>(work: () => Promise<Result>): Promise<Result> {
    while (this.#taken) await this.#taken;
    const working = work();
    const free = (): void => {
      this.#taken = undefined;
    };
    this.#taken = working.then(free, free);
    return working;
  }

  /** Waits until no write is under way, but no longer than `ms`. */
  async lull(ms: number): Promise<void> {
    for (const endMs = performance.now() + ms; this.#writes > 0 && performance.now() < endMs;)
      await sleep(durations.commands.pollMs);
  }
}
