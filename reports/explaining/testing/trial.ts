import type { State } from '../../../model/replication/state.ts';
import type { Explanation } from '../explain.ts';
import { type Problem, type Remedy, tabletsTold } from '../problem.ts';
import { commandsOf, played } from './reference.ts';
import { isTrueOf, settling, tabletsOf, unwellIn } from './stuck.ts';

/** How an explanation of a stuck state stands up to the truth. */
export interface Trial {
  /** Some tablet is unwell, and still is after a long time. */
  readonly isStuck: boolean;
  /** Every tablet that is stuck belongs to a problem with a cause. */
  readonly isNamed: boolean;
  readonly wrongCauses: readonly string[];
  readonly vainRemedies: readonly string[];
  readonly triedRemedies: number;
}

/** Compares an explanation with the state that it is about, and tries each of its remedies there. */
export function trialOf(state: State, { problems }: Explanation): Trial {
  const later = played(state, [settling]);
  const stillUnwell = new Set(unwellIn(later).map(({ id }) => id));
  const stuck = unwellIn(state)
    .filter(({ id }) => stillUnwell.has(id))
    .map(({ id }) => id);
  const decided = problems.filter(
    ({ cause, harm, tablets }) => cause !== 'undecided' && (harm !== 'uneven' || tablets !== undefined),
  );
  const remedies = decided.flatMap((problem) =>
    (problem.remedies ?? []).filter((steps) => isApplicable(problem, steps)).map((steps) => ({ problem, steps })),
  );
  return {
    isStuck: stuck.length > 0,
    isNamed: stuck.every((id) => tabletsTold(decided).has(id)),
    wrongCauses: decided
      .filter((problem) => !isTrue(state, problem, stuck))
      .map(({ cause, what }) => `${cause}: ${what}`),
    vainRemedies: remedies
      .filter(({ problem, steps }) => !ends(state, problem, steps, decided))
      .map(({ problem, steps }) => `${problem.cause}: ${steps.map(({ text }) => text)}`),
    triedRemedies: remedies.length,
  };
}

function isTrue(state: State, { cause, tablets: ids, outlook }: Problem, stuck: readonly number[]): boolean {
  if (ids === undefined) return tabletsOf(state).some((tablet) => isTrueOf(state, tablet, cause));
  if (outlook.ends === 'by itself') return !ids.some((id) => stuck.includes(id));
  return tabletsOf(state).every((tablet) => !ids.includes(tablet.id) || isTrueOf(state, tablet, cause));
}

/** The reference has no backups to restore. */
function isApplicable({ tablets, outlook }: Problem, steps: Remedy): boolean {
  return tablets !== undefined && outlook.ends === 'not by itself' && steps.every(({ act }) => act !== 'other');
}

/**
 * Takes the steps, and the first remedy of each other problem. A second fault of a backend that nothing shows yet, because no clone has
 * been tried there, is another problem, and is ended too. The fault that the problem is about is not.
 */
function ends(state: State, problem: Problem, steps: Remedy, all: readonly Problem[]): boolean {
  const others = all.filter((other) => other !== problem).flatMap(({ remedies }) => remedies?.[0] ?? []);
  const own = { 'clones-fail': 'failClones', 'clones-time-out': 'stallClones', 'load-not-published': 'stallPublish' };
  const hidden = (['failClones', 'stallClones', 'stallPublish'] as const).filter(
    (fault) => !Object.entries(own).some(([cause, named]) => cause === problem.cause && named === fault),
  );
  const mending = state.backends.flatMap(({ name: backend }) =>
    hidden.map((fault) => ({ do: fault, backend, on: false })),
  );
  const cured = played(state, [
    ...[...steps, ...others.filter(({ act }) => act !== 'fewer replicas')].flatMap((step) => commandsOf(state, step)),
    ...mending,
    settling,
  ]);
  return !unwellIn(cured).some(({ id }) => problem.tablets?.includes(id));
}
