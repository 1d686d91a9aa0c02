/** What `plainAdapter` asks of a system. */

import type { Departures } from '../../model/design.ts';
import type { Command, Outcome, Topology } from '../../model/scenario.ts';
import type { Capability, LawCall } from '../adapter.ts';
import type { LawAnswer } from '../contract/laws.ts';
import type { DeclaredConfig } from '../stdio/declared.ts';
import type { WireShown } from '../stdio/wireTypes.ts';
import type { PlainObservation } from './plainRows.ts';

/** A cluster of a {@link PlainSystem}. */
export interface PlainCluster<Shown extends WireShown = PlainObservation> {
  /** Carries out a command and says how it ended. `choices` matters only to a system with that capability. */
  apply(command: Command, choices: readonly number[]): Outcome | Promise<Outcome>;
  /** What a client sees now: plain rows, as `stdio-answer.schema.json` describes them. */
  observe(): Shown | Promise<Shown>;
  close?(): void | Promise<void>;
}

/**
 * A system that is called from TypeScript or JavaScript and shows itself in plain rows: those of replicated tablets, unless `Shown`
 * says otherwise.
 */
export interface PlainSystem<Shown extends WireShown = PlainObservation, Answer = LawAnswer | undefined> {
  /** As it is named in reports. */
  readonly name: string;
  readonly capabilities: readonly Capability[];
  /** Its own intervals and limits, by the names that `config` has in the answer to `hello`. */
  readonly config?: DeclaredConfig;
  /** The choices in which it differs from StarRocks, such as `{ writeQuorums: ['MAJORITY'], reads: 'quorum' }`. */
  readonly design?: Departures;
  /** It obeys `isSkewed` of `createTable`. */
  readonly takesSkew?: boolean;
  /**
   * The kit simulates the clocks, timers, random numbers and sockets of the system's code. It then carries out `advance` itself, sets
   * `nowMs`, and lets commands overlap.
   */
  readonly fakeTimers?: boolean;
  open(topology: Topology): PlainCluster<Shown> | Promise<PlainCluster<Shown>>;
  /** Answers a pure decision; needed for the capability `laws`. */
  law?(call: LawCall): Answer | Promise<Answer>;
}
