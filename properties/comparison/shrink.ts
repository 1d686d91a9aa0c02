import type { Command, Scenario } from '../../model/scenario.ts';
import { isOver, shrinking, without, yielding } from '../campaign/index.ts';

/** What shrinking may cost. */
export interface Budget {
  readonly executions: number;
  readonly endMs: number;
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
  let candidates = coarseFirst(start.scenario);
  let next = candidates.next();
  for (let left = budget.executions; !next.done && left > 0 && !isOver(budget.endMs); left -= 1) {
    const { length } = next.value.commands;
    const shown = length > 0 && usesOnly(next.value, start.scenario) ? await show(next.value) : undefined;
    best = shown ?? best;
    if (shown !== undefined && shown.scenario.commands.length < length - 1) candidates = coarseFirst(shown.scenario);
    next = candidates.next(shown !== undefined);
    await yieldNowAndThen();
  }
  return best;
}

/** Whether a scenario has no kind of command that the other lacks. */
export function usesOnly({ commands }: Scenario, other: Scenario): boolean {
  const kinds = new Set(other.commands.map((command) => command.do));
  return commands.every((command) => kinds.has(command.do));
}

/** Each try runs two builds, so whole groups of commands go first: all reads, all about one table, all of one kind. */
function* coarseFirst(start: Scenario): Generator<Scenario, Scenario, boolean> {
  let best = start;
  for (const groupOf of groupings)
    for (const group of new Set(best.commands.flatMap((command) => groupOf(command) || []))) {
      const places = best.commands.slice(0, -1).flatMap((command, nth) => (groupOf(command) === group ? nth : []));
      const candidate = without(best, new Set(places));
      if (places.length > 1 && (yield candidate)) best = candidate;
    }
  return yield* shrinking(best);
}

const groupings: readonly ((command: Command) => string | false)[] = [
  (command) => /^(show|query|read|describe)/.test(command.do) && 'reads',
  (command) => 'load' in command && 'loads',
  (command) => 'table' in command && command.table,
  (command) => command.do !== 'createTable' && command.do,
];
