/** Questions about a command that was under way together with others, or beside work of the system's own. */
import type { Observation } from '../../adapters/adapter.ts';
import type { Command, Outcome } from '../../model/scenario.ts';

/** A command from its beginning to its answer. Both are counted in the order in which things happened. */
export interface Call {
  /** Its place among those that were under way together, in the order of the scenario. */
  readonly nth: number;
  readonly command: Command;
  readonly outcome: Outcome;
  readonly began: number;
  readonly answered: number;
}

/** One command in one order in which all of them may have taken effect. */
export interface Company {
  readonly call: Call;
  /** Those that take effect before it in this order, and after it. */
  readonly earlier: readonly Call[];
  readonly later: readonly Call[];
  /** What was seen before the first began, and after the last had answered. */
  readonly before: Observation;
  readonly after: Observation;
}

/** The other commands that were under way at some moment of this one. */
export function concurrentWith({ call, earlier, later }: Company): readonly Call[] {
  return [...earlier, ...later].filter(({ began, answered }) => began < call.answered && call.began < answered);
}
