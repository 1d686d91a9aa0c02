/**
 * Judges the stored history files of an earlier run again, without the system, and adds their results up to a verdict
 * by the same rules as a live run. `checkHistory` and the target `recording:` use it.
 */

import {
  addChecked,
  addSummaries,
  type CaseFinding,
  type CaseResult,
  type Checked,
  checkedInPart,
  emptyResult,
  type FixedCase,
  failureWithinPart,
  findingKey,
  goalInPart,
  goalResult,
  type Incident,
  idInPart,
  mergeResults,
  missedGoal,
  obstacles,
  pendingGoal,
  propertyInPart,
  reachedGoal,
  titleInPart,
} from '../../../engine/search/index.ts';
import { lineError } from '../../../fixtures/lines.ts';
import type { HistoryPlaces } from '../../../reports/cases/histories.ts';
import { costIn, WRITES_LOST } from '../../../reports/cases/incidents.ts';
import { type Opened, partLabel } from '../history/events.ts';
import type { SystemScenario } from '../scenarios/kind.ts';
import { MACHINE_LOSS } from '../stores/driver/budget.ts';
import { sizeOf, withEarlier } from './earlierScenarios.ts';
import { promisesIn } from './header.ts';
import { joinedScope, joinedVersion } from './jointScope.ts';
import { ATTEMPTS, checkedRun, cutAt, type SystemFailure, type SystemRun, scopeOf } from './outcome.ts';
import { planFor } from './plan.ts';
import { type OnRun, readHistory } from './readHistory.ts';
import { StoredPlan } from './storedPlan.ts';

type Finding = CaseFinding<SystemScenario, SystemFailure>;

/** A run that was made to confirm a missed deadline. */
interface Confirmation {
  readonly steps: string;
  readonly failures: readonly SystemFailure[];
}

/** What all histories of one run have in common. */
const runOf = ({ checked, selection, methods, driver }: Opened): string =>
  JSON.stringify([checked, { ...selection, seed: 0 }, methods, driver.serverVersion]);

/** Whether a row has lost writes that no budget accepts. A fixed leader's machine may be lost without one. */
function hasUnacceptedLoss(row: Incident): boolean {
  const cost = costIn(row, WRITES_LOST);
  return row.fault !== MACHINE_LOSS && Boolean(cost?.writes?.atLeast) && !cost?.isWithinBudget;
}

/** Adds up the histories of one run. */
class Recheck {
  readonly header: Opened;
  readonly plan;
  readonly target;
  readonly #kind;
  /** Those of the plan, as the whole run knows them. */
  readonly #goals;
  /** Today's fixed scenarios, by their titles in the histories. */
  readonly #planned: ReadonlyMap<string | undefined, FixedCase<SystemScenario>>;
  readonly #result: CaseResult<SystemScenario, SystemFailure>;
  /** Each with the steps by which a search would confirm it. */
  readonly #found: (readonly [Finding, string])[] = [];
  readonly #confirmations: Confirmation[] = [];

  /** @param played the names of the fixed scenarios in all histories. */
  constructor(header: Opened, played: ReadonlySet<string>) {
    this.header = header;
    const { kind, driver } = promisesIn(header);
    this.#kind = kind;
    const stored = new StoredPlan(header, played);
    const today = planFor(kind, driver, stored.selection, (each) => stored.includes(each));
    // The checkers drop the violations of any other property, so it must not pass.
    const properties = today.properties.filter(({ id }) => header.checked.includes(id));
    const goals = today.goals.filter(
      ({ cases, obstacle, isOptional }) =>
        obstacle !== undefined || cases.some((each) => stored.includes(each, isOptional)),
    );
    this.#planned = new Map(goals.flatMap(({ cases }) => cases.map((each) => [stored.titleOf(each), each])));
    this.plan = { ...today, properties, goals };
    this.target = { properties, ...scopeOf(kind, this.plan), version: driver.serverVersion, sizeOf };
    this.#goals = goals.map((goal) => goalInPart(header.part, goal, (each) => each));
    const pending = this.#goals.map((goal) =>
      pendingGoal(goal, { obstacle: 'these histories lack a fixed scenario that passes' }),
    );
    this.#result = { ...emptyResult(), goals: pending };
  }

  add(stored: SystemScenario, run: SystemRun): void {
    const today = stored.name && this.#planned.get(stored.name);
    const { part } = this.header;
    const scenario = { ...stored, ...(today && { id: today.id, name: today.name }), ...(part && { part }) };
    const checked = checkedInPart(part, checkedRun(this.#kind, this.plan, scenario, run));
    const { id, purpose = 'search', run: number = 0 } = run.account?.scenario ?? {};
    addSummaries(this.#result, checked);
    for (const failure of checked.failures)
      if (purpose === 'search' || !failure.mustRecur) this.#addFailure(scenario, failure, number, id);
    if (purpose === 'search') this.#addSearched(scenario, checked, number);
    if (purpose === 'confirm' && run.account?.summary.outcome !== 'cut short')
      this.#confirmations.push({ steps: JSON.stringify(scenario.steps), failures: checked.failures });
    if (checked.failures.length === 0 && run.isSaidToFail)
      this.interrupt(`${run.account?.summary.file} says that ${run.obstacle}, but its events do not show that`);
    // An older run with `--scenario` has not waited for lost writes to return, so its loss can be neither passed nor blamed.
    const isUnjudged = this.plan.watched.includes('DU-1') && !this.header.checked.includes('DU-1');
    if (isUnjudged && run.account?.summary.totals.incidents?.some(hasUnacceptedLoss))
      this.interrupt(`${run.account.summary.file} shows lost writes, but its run has not checked DU-1; run it again`);
  }

  interrupt(message: string | undefined): void {
    if (message !== undefined) this.#result.interrupted ??= { fault: 'unable', message };
  }

  get result(): CaseResult<SystemScenario, SystemFailure> {
    const findings = this.#found.map(([finding]) => ({ ...finding, ...this.#decided(finding.failure) }));
    return mergeResults([{ ...this.#result, findings }]);
  }

  #addSearched({ id }: SystemScenario, checked: Checked<SystemFailure>, number: number): void {
    addChecked(this.#result, checked);
    this.#result.runs += Number(number > 0);
    const hasEnded = checked.summaries?.at(-1)?.outcome !== 'cut short';
    for (const [nth, goal] of this.#goals.entries()) {
      const isItsCase = goal.cases.some(({ scenario }) => scenario.id === id);
      if (this.#result.goals[nth]?.obstacle === undefined || !isItsCase) continue;
      const isExplained = checked.isNotInjected || checked.isImpossible;
      const missed = isExplained ? missedGoal(goal, checked) : { ...goalResult(goal), ...obstacles.notBroughtAbout };
      const unreached = hasEnded ? missed : undefined;
      this.#result.goals[nth] = reachedGoal(goal, checked) ?? unreached ?? this.#result.goals[nth];
    }
  }

  /** @param sourceId the id of the scenario in the histories, by which the rows of the table know it too. */
  #addFailure(played: SystemScenario, failure: SystemFailure, run: number, sourceId: string | undefined): void {
    const alone = cutAt(this.plan, played, failureWithinPart(failure));
    const scenario = withEarlier(alone, failure) ?? alone;
    const { part, name } = played;
    const source = name && { source: titleInPart(part, name), sourceId: sourceId && idInPart(part, sourceId) };
    const origin = {
      run,
      ...(!failure.isBeforeCase && source),
      foundSize: sizeOf(scenario),
    };
    this.#found.push([
      { failure, scenario, ...origin, status: 'untried', times: 1, shrinkExecutions: 0 },
      JSON.stringify(alone.steps),
    ]);
  }

  /** A missed deadline counts only with the history in which it has recurred. */
  #decided(failure: SystemFailure): Pick<Finding, 'status' | 'failure'> {
    const key = findingKey(failure);
    if (!failure.mustRecur) return { failure, status: 'violation' };
    const cases = this.#found.flatMap(([each, steps]) => (findingKey(each.failure) === key ? steps : []));
    const again = this.#confirmations.filter(({ steps }) => cases.includes(steps));
    const recurred = again.flatMap(({ failures }) => failures.filter((each) => findingKey(each) === key));
    if (recurred.some(({ overload }) => overload === undefined)) return { failure, status: 'violation' };
    if (recurred[0])
      return { failure: { ...failure, overload: recurred[0].overload, isGrave: true }, status: 'unconfirmed' };
    return { failure, status: again.length >= ATTEMPTS ? 'unconfirmed' : 'untried' };
  }
}

/** The histories of one store or backup job. The run of a compose file may have several. */
interface Part {
  readonly headers: [Opened, ...Opened[]];
  readonly runs: Parameters<OnRun>[];
}

function checkOf({ headers, runs }: Part): Recheck {
  // The search has made its plan for the cluster of the usual size.
  const usual = headers.find(({ nodes }) => nodes === undefined) ?? headers[0];
  const check = new Recheck(usual, new Set(runs.flatMap(([{ name }]) => name ?? [])));
  for (const played of runs) check.add(...played);
  return check;
}

/** The parts that the run of a history has set out to check, if there are several. */
function plannedParts(header: Opened | undefined): readonly string[] {
  return header?.parts ?? (header?.isJoint ? [partLabel(undefined, false), partLabel(undefined, true)] : []);
}

/**
 * @throws DataError if a history is damaged, too large or of another run.
 * @throws MissingInputError
 */
export async function recheck(histories: HistoryPlaces) {
  const parts = new Map<string, Part>();
  let firstProblem: string | undefined;
  for (const [name, path] of histories) {
    const { problem, cutOff } = await readHistory(path, name, (header) => {
      const label = partLabel(header.part, header.driver.service !== undefined);
      const part = parts.get(label) ?? { headers: [header], runs: [] };
      if (runOf(header) !== runOf(part.headers[0]))
        throw lineError(path, 1, 'its driver or options differ from those of the first', 'the histories of one run');
      parts.set(label, part);
      part.headers.push(header);
      return (...played) => part.runs.push(played);
    });
    firstProblem ??= cutOff?.message ?? problem;
  }
  const planned = plannedParts(parts.values().next().value?.headers[0]);
  const checks = [...new Set([...planned, ...parts.keys()])].flatMap((label) => parts.get(label) ?? []).map(checkOf);
  const [first] = checks;
  if (first === undefined) throw new RangeError('there is no history to check');
  const lacking = planned.find((label) => !parts.has(label));
  if (lacking !== undefined) firstProblem ??= `these histories lack those of the ${lacking}`;
  const results = checks.map((check) => {
    check.interrupt(firstProblem);
    return check.result;
  });
  const named = checks.map(({ header, target }) => ({ name: header.part, scope: target, version: target.version }));
  const isJoint = checks.length > 1 || first.header.part !== undefined;
  return {
    target: {
      ...first.target,
      ...(isJoint && { ...joinedScope(named), version: joinedVersion(named) }),
      properties: named.flatMap(({ name, scope }) => scope.properties.map((each) => propertyInPart(name, each))),
      histories: [...histories.keys()],
    },
    omitted: checks.flatMap(({ header, plan }) => plan.omitted.map((each) => propertyInPart(header.part, each))),
    result: { ...mergeResults(results), goals: results.flatMap(({ goals }) => goals) },
    kit: first.header.kit,
    seed: first.header.selection?.seed ?? 1,
  };
}
