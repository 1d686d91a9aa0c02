/**
 * Spaces out the attempts to connect to a server that has failed one. A server that recovers, or that is short of
 * processors, starts a process or a thread for each attempt, so dozens at once could keep it from ever serving.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { durations } from '../../host/durations.ts';

/** The attempts to connect to one server. */
export class BackOff {
  private readonly pause: (ms: number) => Promise<unknown>;
  /** How many attempts have failed in a row. */
  #failures = 0;
  /** The one attempt that is made, or awaits its time, while the server is failing. */
  #probe: Promise<unknown> | undefined;

  constructor(pause: (ms: number) => Promise<unknown> = sleep) {
    this.pause = pause;
  }

  /** While the server is failing, callers share the failure of one attempt, or connect once that has succeeded. */
  async attempt<Connection>(connect: () => Promise<Connection>): Promise<Connection> {
    while (this.#probe !== undefined) await this.#probe;
    if (this.#failures === 0) return this.#counted(connect);
    const probe = this.pause(durations.clients.backOffMs(this.#failures))
      .then(() => this.#counted(connect))
      .finally(() => {
        this.#probe = undefined;
      });
    this.#probe = probe;
    return probe;
  }

  async #counted<Connection>(connect: () => Promise<Connection>): Promise<Connection> {
    try {
      const connection = await connect();
      this.#failures = 0;
      return connection;
    } catch (error) {
      this.#failures += 1;
      throw error;
    }
  }
}
