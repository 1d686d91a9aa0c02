import type { Observation } from '../../../adapters/adapter.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';

/** A command that was carried out. */
export interface Played {
  readonly command: Command;
  readonly outcome: Outcome;
  readonly before: Observation;
  readonly after: Observation;
}

/** Somebody who uses a cluster, and remembers what it has answered. */
export interface Client {
  readonly steps: readonly Played[];
  /** The latest observation. */
  readonly seen: Observation;
  play(command: Command): Promise<Outcome>;
  /** Lets so much time pass. */
  waitUntil(seconds: number): Promise<unknown>;
}
