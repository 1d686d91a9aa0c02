/**
 * Paces the load of a simulation. There each call costs processor time while a wait costs next to nothing, so the
 * clients write in short bursts around the steps, and seldom in between. `Math.random` follows the scenario's seed.
 */

import { durations } from '../../../host/durations.ts';
import type { Run } from '../../history/run.ts';
import type { Store } from '../driver/store.ts';

/** So many writes are sent around each step of a fault. */
const WRITES_AROUND_A_FAULT = 6;

/** A step that waits for writes. */
interface Demand {
  isMet(): boolean;
  end(): void;
}

/** Tells the clients of one open store when to make their next call. */
export class Bursts {
  readonly #run: Run;
  readonly #idleMs: number;
  readonly #isSteady: boolean;
  readonly #demands = new Set<Demand>();
  /** The writes that are still to be sent at once, whatever becomes of them. */
  #owed = 0;
  /** How long a write takes while all is well. */
  #latencyMs = Number.POSITIVE_INFINITY;
  /** The writes that have failed since the last acknowledgement. */
  #failures = 0;
  #nextBurst = Promise.withResolvers<void>();
  #nextAcknowledgement = Promise.withResolvers<void>();

  constructor(run: Run, { budget, settleMs }: Store) {
    this.#run = run;
    this.#isSteady = budget !== undefined;
    this.#idleMs = this.#isSteady ? durations.simulation.steadyMs : durations.simulation.idleMs(settleMs);
  }

  /** Resolves when a writer should make its next write. The writers of a burst overlap in ever new ways. */
  async writersTurn(): Promise<void> {
    if (this.#owed === 0 && this.#demands.size === 0)
      await this.#run.within(Math.random() * this.#idleMs, () => this.#nextBurst.promise);
    this.#owed = Math.max(0, this.#owed - 1);
    if (Math.random() < 0.5) await this.#pause(1);
  }

  /**
   * Resolves when a writer should try again after a failure: the later the more have failed, but at once if one succeeds.
   * Under a budget it does not wait, since the tries measure the stall.
   */
  async backOff(): Promise<void> {
    if (this.#isSteady) return;
    const ms = Math.random() * durations.simulation.backOffMs(this.#failures++);
    await this.#run.within(ms, () => this.#nextAcknowledgement.promise);
  }

  /**
   * Resolves when a reader should read again. A stale read shows best just after a write, or as soon as a store answers
   * again, which it may do long before it takes a write.
   * @param failures how many reads in a row have had no answer.
   */
  async readersTurn(failures: number): Promise<void> {
    const ms = failures === 0 ? this.#idleMs : Math.min(this.#idleMs, durations.simulation.backOffMs(failures));
    await this.#run.within(Math.random() * ms, () => this.#nextAcknowledgement.promise);
    if (Math.random() < 0.5) await this.#pause(2);
  }

  /** Takes note of a write that has been acknowledged after this time. */
  acknowledged(tookMs: number): void {
    this.#latencyMs = Math.min(tookMs, 2 * this.#latencyMs + 1);
    this.#failures = 0;
    this.#nextAcknowledgement.resolve();
    this.#nextAcknowledgement = Promise.withResolvers();
    for (const demand of this.#demands) if (demand.isMet()) demand.end();
  }

  /** Keeps the writers busy until an acknowledgement has met the demand, but for at most `ms`. */
  async until(isMet: () => boolean, ms: number): Promise<void> {
    if (isMet()) return;
    const { promise, resolve } = Promise.withResolvers<void>();
    const demand = { isMet, end: resolve };
    this.#demands.add(demand);
    this.#wakeWriters();
    await this.#run.within(ms, () => promise).finally(() => this.#demands.delete(demand));
  }

  /** Begins a burst, and resolves amid it: at any instant, or at the very one of an acknowledgement. */
  async stir(patienceMs: number): Promise<void> {
    this.#owed = WRITES_AROUND_A_FAULT;
    this.#wakeWriters();
    if (Math.random() < 0.6) await this.#pause(1.5);
    else await this.#run.within(patienceMs, () => this.#nextAcknowledgement.promise);
  }

  #wakeWriters(): void {
    this.#nextBurst.resolve();
    this.#nextBurst = Promise.withResolvers();
  }

  /** Lasts for up to so many times the latency of a write. */
  #pause(latencies: number): Promise<void> {
    return this.#run.sleep(Math.random() * Math.min(latencies * this.#latencyMs, durations.simulation.longestPauseMs));
  }
}
