import { GoneError, TargetError } from '../../../adapters/adapter.ts';
import { ShrinkableCase, shrink, withoutContext } from '../../../engine/search/index.ts';
import { isOver } from '../../../engine/search/pacing/timeLimit.ts';
import { candidatesOf } from '../../../engine/shrinking/candidates/positions.ts';
import type { shrinking } from '../../../engine/shrinking/candidates/shrink.ts';
import type { Scenario } from '../../../model/scenario.ts';

/** How scenarios are shrunk, and what that may cost. */
export interface ShrinkLimits {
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
  budget: ShrinkLimits,
): Promise<T> {
  let best = start;
  await shrink(withoutContext(start.scenario), {
    arbitrary: new ShrinkableCase(start.scenario, (scenario, context) =>
      candidatesOf(budget.strategy, scenario, context),
    ),
    executions: budget.executions,
    isDone: () => isOver(budget.endMs) || budget.isHurried?.() === true,
    attempt: async ([candidate]) => {
      const { length } = candidate.value.commands;
      const shown =
        length > 0 && usesOnly(candidate.value, start.scenario)
          ? await show(candidate.value).catch(skipIfRefused)
          : undefined;
      best = shown ?? best;
      const wasCut = best.scenario.commands.length < length - 1;
      return { executions: 1, better: shown && (wasCut ? withoutContext(shown.scenario) : candidate) };
    },
  });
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
