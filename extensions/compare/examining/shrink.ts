import { GoneError, TargetError } from '../../../adapters/adapter.ts';
import { isOver } from '../../../engine/running/pacing/timeLimit.ts';
import { yielding } from '../../../engine/running/pacing/yielding.ts';
import type { shrinking } from '../../../engine/shrinking/candidates/shrink.ts';
import type { Scenario } from '../../../model/scenario.ts';

/** How scenarios are shrunk, and what that may cost. */
export interface Budget {
  readonly strategy: typeof shrinking;
  readonly executions: number;
  readonly endMs: number;
  /** The first finding gets so long, also beyond that end. */
  readonly leastMs?: number;
  /** Whether shrinking must end before that. */
  readonly isHurried?: () => boolean;
}

/** A scenario that is cut where it shows something. */
interface Showing {
  readonly scenario: Scenario;
}

/**
 * The shortest scenario that still shows the same.
 * @param show runs a candidate; undefined if it does not show it
 */
export async function shrunk<T extends Showing>(
  start: T,
  show: (candidate: Scenario) => Promise<T | undefined>,
  budget: Budget,
): Promise<T> {
  const yieldNowAndThen = yielding();
  let best = start;
  let candidates = budget.strategy(start.scenario);
  let next = candidates.next();
  const hasTime = (): boolean => !isOver(budget.endMs) && budget.isHurried?.() !== true;
  for (let left = budget.executions; !next.done && left > 0 && hasTime(); left -= 1) {
    const { length } = next.value.commands;
    const shown =
      length > 0 && usesOnly(next.value, start.scenario) ? await show(next.value).catch(skipIfRefused) : undefined;
    best = shown ?? best;
    if (shown !== undefined && shown.scenario.commands.length < length - 1)
      candidates = budget.strategy(shown.scenario);
    next = candidates.next(shown !== undefined);
    await yieldNowAndThen();
  }
  return best;
}

/** A scenario may ask for a cluster that a build cannot make, such as one whose built-in volume has another name. */
export function skipIfRefused(error: unknown): undefined {
  if (error instanceof TargetError && error.fault === 'unable' && !(error instanceof GoneError)) return undefined;
  throw error;
}

/** Whether a scenario has no kind of command that the other lacks. */
export function usesOnly({ commands }: Scenario, other: Scenario): boolean {
  const kinds = new Set(other.commands.map((command) => command.do));
  return commands.every((command) => kinds.has(command.do));
}
