import type { ExposedBug, Goal, Obstacle } from '../scenarios/fixed/definition.ts';
import { notJudged, waived } from '../search/evidence/records.ts';
import type { RecordWithLack } from './records.ts';

/** What became of one goal of a fixed scenario. It was reached unless it has a `reason`. */
export interface GoalResult extends Omit<Goal, 'id' | 'exposes'>, Partial<Obstacle> {
  /** Released files lack it. */
  readonly id?: string | undefined;
  readonly scenario: string;
  readonly exposes: readonly Omit<ExposedBug, 'mutants'>[];
  /** The baseline misses it for the same reason, and fails these properties on the way. */
  readonly missedByBaseline?: { readonly failed: readonly string[] };
}

/** The obstacle of a scenario that the end of the run has cut short, or has left out. */
export const outOfTime: Obstacle = { reason: 'the run ended first (see --time)', isOutOfTime: true };

/** The shards and checkpoints of release 1.0.0 and before mark such a goal only by these words. */
export function withOutOfTime(goal: GoalResult): GoalResult {
  return goal.reason === 'the run ended first (see --time)' ? { ...goal, isOutOfTime: true } : goal;
}

/** Whether the fixed scenarios have had their time, whatever came of them. */
export function areSettled(goals: readonly GoalResult[] = []): boolean {
  return goals.length > 0 && goals.every(({ isOutOfTime }) => !isOutOfTime);
}

/** A promise does not pass while one of its goals is missed. That is waived where the baseline gets no further than the target. */
export function goalRecords(id: string, goals: readonly GoalResult[]): readonly RecordWithLack[] {
  const missed = goals.filter((goal) => goal.decides.includes(id) && goal.reason !== undefined && !goal.isOptional);
  const [blocked, own] = [
    missed.filter((goal) => goal.missedByBaseline),
    missed.filter((goal) => !goal.missedByBaseline),
  ];
  return [...missedRecords(id, own), ...missedRecords(id, blocked).map(waived)];
}

function missedRecords(id: string, missed: readonly GoalResult[]): readonly RecordWithLack[] {
  // A user may excuse a missing command, which must not excuse another obstacle with it.
  const told = missed.find(({ unable }) => unable === undefined) ?? missed[0];
  if (told === undefined) return [];
  // Another scenario may well have shown the situation of one that has not run.
  const what = told.isOutOfTime ? 'not all of its scenarios have run:' : `not shown: ${told.situation};`;
  if (told.unable === undefined) return [notJudged(id, 'not-reached', `${what} ${told.reason}`)];
  const unable = [...new Set(missed.flatMap((each) => each.unable ?? []))];
  const otherwise = unable.includes('createTable')
    ? ". A system without tables declares groups: 'one' in its design"
    : '';
  return [{ ...notJudged(id, 'not-reached', `${what} ${told.reason}. Add ${unable.join(', ')}${otherwise}`), unable }];
}

/** The bugs that the reached goals of these promises would have exposed, by a property that has passed. */
export function bugsExposed(
  goals: readonly GoalResult[],
  promises: readonly string[],
  passed: readonly string[],
): readonly string[] {
  const reached = goals.filter(
    ({ reason, decides }) => reason === undefined && decides.some((id) => promises.includes(id)),
  );
  const bugs = reached.flatMap(({ exposes }) => exposes).filter(({ property }) => passed.includes(property));
  return [...new Set(bugs.map(({ name }) => name))];
}
