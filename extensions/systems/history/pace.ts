/**
 * Watches for signs that the machine is too slow for the deadlines of a scenario. A history records them, so that a
 * starved server is not taken for one that has failed.
 */

import os from 'node:os';
import { countOf } from '../../../model/util/lists.ts';
import { counted } from '../../../model/util/words.ts';
import { durations } from '../../host/durations.ts';

/** Beyond this load for each core, even the doubled deadline of a confirmation may be too short for a sound server. */
const MOST_LOAD = 8;
/** So many of the latest calls tell whether a system is silent. */
const LATEST_CALLS = 16;

/** What shows that the machine has far more work than cores, if it has. */
export function overloadOfMachine(): string | undefined {
  const [load = 0] = os.loadavg();
  const cores = os.cpus().length || os.availableParallelism();
  return load > MOST_LOAD * cores ? `its load is ${Math.round(load)} on ${counted(cores, 'core')}` : undefined;
}

/** The pace of one open system. */
export class Pace {
  /** The latest calls, each with the time that its answer took, if it has one. */
  readonly #calls: { tookMs: number }[] = [];
  #beganMs = 0;
  #pulseMs = 0;
  /** For how long the kit itself did not get to run, as under a limit on its container or on a suspended machine. */
  #heldUpMs = 0;

  /** Called when a scenario begins. */
  begin(): void {
    this.#beganMs = performance.now();
    this.#pulseMs = this.#beganMs;
    this.#heldUpMs = 0;
  }

  /** Called every `durations.runner.pollMs` while a scenario runs. */
  pulse(): void {
    const nowMs = performance.now();
    this.#heldUpMs += Math.max(0, nowMs - this.#pulseMs - 2 * durations.runner.pollMs);
    this.#pulseMs = nowMs;
  }

  /** A driver that waits with `execSync` holds the kit up on any machine, so the time of this work does not count. */
  whileBlocked<T>(work: () => T): T {
    this.pulse();
    try {
      return work();
    } finally {
      this.#pulseMs = performance.now();
    }
  }

  /** Notes a call, and gives the function that notes its answer. */
  call(): () => void {
    const beganMs = performance.now();
    const call = { tookMs: Number.POSITIVE_INFINITY };
    if (this.#calls.push(call) > LATEST_CALLS) this.#calls.shift();
    return () => {
      call.tookMs = performance.now() - beganMs;
    };
  }

  /** Whether at least half of the latest calls hang, or took long to fail. */
  isSilent(settleMs: number): boolean {
    return (
      2 * countOf(this.#calls, ({ tookMs }) => tookMs >= durations.runner.slowCallMs(settleMs)) >= this.#calls.length
    );
  }

  /** What shows that the machine was too slow during this scenario, if it was. */
  get overload(): string | undefined {
    this.pulse();
    const share = this.#heldUpMs / (performance.now() - this.#beganMs);
    return share > 0.5
      ? `the kit itself was held up for ${Math.round(100 * share)} % of the time`
      : overloadOfMachine();
  }
}
