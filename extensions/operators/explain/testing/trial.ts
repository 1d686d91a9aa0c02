import { tabletsOfTable } from '../../../../model/operations/lookup.ts';
import { suffers } from '../../../../model/replication/backendFaults.ts';
import type { State } from '../../../../model/replication/state.ts';
import type { Explanation } from '../explain.ts';
import { type Cause, type Problem, type Remedy, reportedTablets } from '../problem.ts';
import { commandsOf, faults, minutes, played, refusalOf } from './reference.ts';
import { isTrueOf, settling, tabletsOf, unwellIn } from './stuck.ts';

/** How an explanation of a state stands up to the truth. */
export interface Trial {
  /** There is something to explain. */
  readonly isStuck: boolean;
  /** All of that belongs to problems with a cause. */
  readonly isNamed: boolean;
  readonly wrongCauses: readonly string[];
  readonly vainRemedies: readonly string[];
  readonly triedRemedies: number;
}

/** What is known of a state from the inside. */
export interface Truth {
  readonly isStuck: boolean;
  isNamedBy(problems: readonly Problem[]): boolean;
  isTrue(problem: Problem): boolean;
  /** Whether the problem is over some time after these steps; undefined when the reference cannot take them. */
  ends(problem: Problem, steps: Remedy): boolean | undefined;
}

/** Compares the problems that have a cause with the truth, and tries each of their remedies. */
export function trialBy(truth: Truth, problems: readonly Problem[]): Trial {
  const decided = problems.filter(({ cause }) => cause !== 'undecided');
  const tried = decided
    .flatMap((problem) =>
      (problem.remedies ?? []).map((steps) => ({ problem, steps, ends: truth.ends(problem, steps) })),
    )
    .filter(({ ends }) => ends !== undefined);
  return {
    isStuck: truth.isStuck,
    isNamed: truth.isNamedBy(decided),
    wrongCauses: decided.filter((problem) => !truth.isTrue(problem)).map(({ cause, what }) => `${cause}: ${what}`),
    vainRemedies: tried
      .filter(({ ends }) => !ends)
      .map(({ problem, steps }) => `${problem.cause}: ${steps.map(({ text }) => text)}`),
    triedRemedies: tried.length,
  };
}

/** What else is to be explained than what stays wrong for a long time. */
export interface Asked {
  /** The errors that the text has. */
  readonly errors?: readonly string[];
  /** Tablets that will get well. */
  readonly passing?: true;
}

/** The trial of what is said about tablets, loads and backends. Balance has its own. */
export function trialOf(
  state: State,
  { problems }: Pick<Explanation, 'problems'>,
  { errors = [], passing }: Asked = {},
): Trial {
  const later = played(state, [settling]);
  const [unwell, stillUnwell] = [idsOfUnwell(state), idsOfUnwell(later)];
  const stuck = unwell.filter((id) => stillUnwell.includes(id));
  const [tablets, leaving] = [passing ? unwell : stuck, leavingIn(later)];
  const own = problems.filter(
    ({ cause, harm, tablets: ids }) => harm !== 'uneven' || ids !== undefined || cause === 'backend-kept',
  );
  const truth: Truth = {
    isStuck: tablets.length + errors.length + leaving.length > 0,
    isNamedBy: (decided) =>
      tablets.every((id) => reportedTablets(decided).has(id)) &&
      errors.every((error) => decided.some(({ messages }) => messages?.includes(error))) &&
      leaving.every((id) => decided.some(({ backends }) => backends?.includes(id))),
    isTrue: (problem) => hasTrueCause(state, problem) && hasTrueOutlook(state, problem, stillUnwell, leaving),
    ends: (problem, steps) =>
      // The reference has no backups to restore.
      steps.some(({ act }) => act === 'other' || act === 'restart leader') || isPassing(problem)
        ? undefined
        : isOver(cured(state, problem, steps, own), problem),
  };
  return trialBy(truth, own);
}

function idsOfUnwell(state: State): readonly number[] {
  return unwellIn(state).map(({ id }) => id);
}

function leavingIn({ backends }: State): readonly number[] {
  return backends.filter(({ decommissioned }) => decommissioned).map(({ id }) => id);
}

function isPassing({ outlook }: Problem): boolean {
  return outlook.ends === 'by itself';
}

/** By what the reference holds. What is said to pass is judged by its outlook. */
export function hasTrueCause(state: State, problem: Problem): boolean {
  const { cause, tablets: ids, backends = [] } = problem;
  if (cause === 'writes-fail')
    return state.backends.every((backend) => suffers(backend, 'writes fail') || !backends.includes(backend.id));
  if (ids === undefined) return tabletsOf(state).some((tablet) => isTrueOf(state, tablet, cause));
  return (
    isPassing(problem) || tabletsOf(state).every((tablet) => !ids.includes(tablet.id) || isTrueOf(state, tablet, cause))
  );
}

/** What is said to pass does so, and about in time. What is said to stay does. Loads that are said to fail do. */
function hasTrueOutlook(state: State, problem: Problem, stuck: readonly number[], leaving: readonly number[]): boolean {
  const { tablets: ids, backends = [], outlook, harm } = problem;
  if (ids === undefined) return !isPassing(problem) || !backends.some((id) => leaving.includes(id));
  const tables = state.tables.filter((table) => tabletsOfTable(state, table).some(({ id }) => ids.includes(id)));
  if (harm === 'unwritable' && tables.every((table) => refusalOf(state, table) === undefined)) return false;
  if (outlook.ends === 'not by itself') return harm === 'uneven' || ids.some((id) => stuck.includes(id));
  if (outlook.ends === 'unknown') return true;
  const then = outlook.inMs === undefined ? stuck : idsOfUnwell(played(state, [minutes(outlook.inMs / 60_000 + 5)]));
  return !ids.some((id) => then.includes(id));
}

const ownFaults: Partial<Record<Cause, (typeof faults)[number]>> = {
  'clones-fail': 'failClones',
  'clones-time-out': 'stallClones',
  'load-not-published': 'stallPublish',
  'writes-fail': 'failWrites',
};

/**
 * Takes the steps, and the first remedy of each other problem. A second fault that nothing shows yet, because the backend is dead or
 * nothing has been tried there, is another problem, and is ended too. The fault that the problem is about is not.
 */
function cured(state: State, problem: Problem, steps: Remedy, all: readonly Problem[]): State {
  const others = all.filter((other) => other !== problem).flatMap(({ remedies }) => remedies?.[0] ?? []);
  const mending = state.backends.flatMap(({ name: backend, running }) =>
    faults
      .filter((fault) => fault !== ownFaults[problem.cause] || !running)
      .map((fault) => ({ do: fault, backend, on: false })),
  );
  const open: Remedy = problem.cause === 'waits-for-loads' ? [] : [{ act: 'end loads', text: '' }];
  return played(state, [
    ...[...steps, ...others, ...open].flatMap((step) => commandsOf(state, step)),
    ...mending,
    settling,
  ]);
}

function isOver(state: State, { cause, tablets, backends = [] }: Problem): boolean {
  if (tablets !== undefined) return !idsOfUnwell(state).some((id) => tablets.includes(id));
  const concerned = state.backends.filter(({ id }) => backends.includes(id));
  if (cause === 'too-few-backends') return unwellIn(state).length === 0;
  if (cause === 'backend-kept') return concerned.length === 0;
  if (cause === 'writes-fail') return concerned.every((backend) => !suffers(backend, 'writes fail'));
  return !tabletsOf(state).some((tablet) => isTrueOf({ ...state, backends: concerned }, tablet, cause));
}
