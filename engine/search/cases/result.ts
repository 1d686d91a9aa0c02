import { distinctBy } from '../../../model/util/lists.ts';
import type { EarlyEnd } from '../budget.ts';
import { type Finding, findingKey } from '../finding.ts';
import { type CaseOccurrence, distinctOccurrences, occurrenceOf } from './listed.ts';
import { failedFirst, type GoalObstacle, obstacles } from './obstacles.ts';
import { type Evidence, listedRuns, type RunSummary, sumTotals, type Totals } from './summary.ts';
import type { CaseFailure, Checked, Goal } from './target.ts';

/**
 * How a finding bears on the verdict, the gravest first. Only a `violation` counts. One that is `untried` still had to be run again,
 * on the target or its baseline, so the verdict is unknown. The baseline has an `old` one too, and one that is `unconfirmed` did not recur.
 */
export const findingStatuses = ['violation', 'untried', 'old', 'unconfirmed', 'known', 'note'] as const;

/** One of {@link findingStatuses}. */
export type FindingStatus = (typeof findingStatuses)[number];

/** What came of running the case of a violation on a fresh target. The violation counts in any event. */
export const replayOutcomes = ['reproduced', 'not reproduced', 'not finished'] as const;

/** The fixed case that has shown a finding. */
export interface CaseSource {
  /** Its title. */
  readonly source: string;
  readonly sourceId: string;
}

/** A finding, with what the search has learnt about it. */
export interface CaseFinding<Case = unknown, F extends CaseFailure = CaseFailure> extends Finding<Case, F> {
  /** The id of the fixed case whose title is its `source`. */
  readonly sourceId?: string | undefined;
  readonly status: FindingStatus;
  /** How many runs have shown its kind. */
  readonly times: number;
  /** The size of the case before it was shrunk. */
  readonly foundSize: number;
  readonly shrinkExecutions: number;
  /** The other properties that its cause has broken. */
  readonly alsoBreaks?: readonly string[] | undefined;
  /** Absent where cases share no state. */
  readonly replay?: (typeof replayOutcomes)[number];
}

/** What became of a goal. It was reached unless it has an obstacle. */
export interface CaseGoalResult
  extends Omit<Goal<never>, 'situation' | 'proof' | 'cases' | 'family' | 'isExtra' | 'measureRank' | 'outlastsBail'>,
    GoalObstacle {
  readonly situation: string;
  /** Released shards lack it, and `proofIds`. */
  readonly situationId?: string | undefined;
  readonly proof?: readonly string[];
  /** The ids of the situations of `proof`, in their order. */
  readonly proofIds?: readonly string[] | undefined;
  /** The id of its first case, if it has any. */
  readonly caseId?: string | undefined;
  /** The title of that case. Shards of the version 0.1.0 lack it. */
  readonly name?: string | undefined;
  readonly evidence?: Evidence;
  /** None of its cases has run to its end yet. */
  readonly isPending?: true;
  /** Its fault did not strike. That leaves its properties without a verdict, even if the goal is optional. */
  readonly isNotInjected?: true;
  /** Only its case has shown that the target does not allow its fault, which was skipped. */
  readonly isImpossible?: true;
}

/** A goal without its cases, as results keep it. */
export function goalResult(given: Goal<unknown>): CaseGoalResult {
  const { cases, family: _family, isExtra: _isExtra, measureRank: _rank, outlastsBail: _outlasts, ...rest } = given;
  const { situation, proof, ...goal } = rest;
  return {
    ...goal,
    situation: situation.text,
    situationId: situation.id,
    ...(proof && { proof: proof.map(({ text }) => text), proofIds: proof.map(({ id }) => id) }),
    caseId: cases[0]?.id,
    name: cases[0]?.name,
  };
}

/** The result of a goal before any of its cases has run. */
export function pendingGoal(goal: Goal<unknown>, obstacle: GoalObstacle): CaseGoalResult {
  if (goal.obstacle !== undefined) return goalResult(goal);
  return { ...goalResult(goal), ...(goal.isExtra ? obstacles.extraNotRun : { ...obstacle, isPending: true }) };
}

/** The result of a goal if this run of one of its cases has shown its situation. */
export function reachedGoal(goal: Goal<unknown>, checked: Checked<unknown>): CaseGoalResult | undefined {
  if (!checked.situations?.includes(goal.situation.id)) return undefined;
  const evidence = checked.evidence?.find(({ situationId }) => situationId === goal.situation.id);
  return { ...goalResult(goal), ...(evidence && { evidence }) };
}

/**
 * The result of a goal after a run of one of its cases that has not shown its situation.
 * @param before its result after the earlier runs.
 */
export function missedGoal(
  goal: Goal<unknown>,
  checked: Checked<CaseFailure>,
  before?: CaseGoalResult,
): CaseGoalResult {
  const [failure] = checked.failures;
  if (failure) return { ...goalResult(goal), ...failedFirst(failure.property) };
  const { obstacle, obstacleId, failedProperty }: GoalObstacle = before ?? obstacles.notBroughtAbout;
  return {
    ...goalResult(goal),
    ...(checked.obstacle === undefined ? { obstacle, obstacleId, failedProperty } : { obstacle: checked.obstacle }),
    ...(checked.isNotInjected && { isNotInjected: true }),
    ...(checked.isImpossible && { isOptional: true, isImpossible: true }),
  };
}

/** Whether a goal that was not reached leaves its properties without a verdict. */
export function isAwaited({ obstacle, isOptional, isPending, isNotInjected }: CaseGoalResult): boolean {
  return obstacle !== undefined && (!isOptional || isPending === true || isNotInjected === true);
}

/** Whether a finding that was not confirmed keeps its property from passing nevertheless. */
export function leavesDoubt({ status, failure }: CaseFinding): boolean {
  return status === 'unconfirmed' && failure.isGrave === true;
}

/** Why such a finding gives no verdict. */
export function doubtOf({ failure: { overload, message } }: CaseFinding): string {
  return overload === undefined
    ? `the machine may have been too slow, since this did not come again on a fresh target: ${message}`
    : `this machine is too slow to tell (${overload}; try fewer --jobs): ${message}`;
}

/** What a search or one of its shards has shown, as plain JSON. */
export interface CaseResult<Case = unknown, F extends CaseFailure = CaseFailure> extends EarlyEnd {
  /** Generated cases. */
  runs: number;
  /** Of all cases, without repetitions and shrinking. */
  steps: number;
  readonly exercised: Record<string, number>;
  readonly counts: Record<string, number>;
  readonly goals: CaseGoalResult[];
  readonly findings: CaseFinding<Case, F>[];
  /** Each way in which a property has failed, other than by a known bug. Released shards lack them. */
  occurrences?: readonly CaseOccurrence[];
  /** The properties that a run has found it cannot check, each with the reason and the option that would check it. */
  notChecked?: Readonly<Record<string, string>>;
  /** The first for each situation. This and the following are absent if the target records no histories. */
  evidence?: readonly Evidence[];
  summaries?: readonly RunSummary[];
  /** Of all runs, also those that repeat or shrink a finding, or have no summary here. */
  totals?: Totals;
}

/** The result of a search that has not begun. */
export function emptyResult<Case, F extends CaseFailure>(): CaseResult<Case, F> {
  return { runs: 0, steps: 0, exercised: {}, counts: {}, goals: [], findings: [] };
}

/** Whether two failures belong to one finding. A known bug must not hide another failure of its kind. */
export function isSameKind(one: CaseFailure, other: CaseFailure): boolean {
  const keyOf = (failure: CaseFailure): string => failure.cause?.name ?? findingKey(failure);
  return keyOf(one) === keyOf(other) && one.known === other.known;
}

/** All the properties that a finding has broken. */
export function propertiesBrokenBy({ failure, alsoBreaks = [] }: CaseFinding): readonly string[] {
  return [failure.property, ...alsoBreaks];
}

/** A finding that has also broken these properties. */
export function breaking<Found extends CaseFinding>(finding: Found, properties: readonly string[]): Found {
  const alsoBreaks = [...new Set([...propertiesBrokenBy(finding), ...properties])].filter(
    (id) => id !== finding.failure.property,
  );
  return alsoBreaks.length === 0 && finding.alsoBreaks === undefined ? finding : { ...finding, alsoBreaks };
}

/** The findings without those that another explains, the gravest first. Those without causes stay as they are. */
export function byCause<Found extends CaseFinding>(findings: readonly Found[]): readonly Found[] {
  const explains = (one: Found, other: Found): boolean =>
    one.status === other.status &&
    other.failure.cause?.explainedBy?.some((name) => name === one.failure.cause?.name) === true;
  const roots = findings.filter((each) => !findings.some((other) => explains(other, each)));
  // What only an explained finding explains is kept, so no violation is ever dropped without another in its place.
  return findings
    .filter((each) => !roots.some((root) => explains(root, each)))
    .map((kept) => breaking(kept, findings.filter((each) => explains(kept, each)).flatMap(propertiesBrokenBy)))
    .sort((one, other) => (one.failure.cause?.gravity ?? 0) - (other.failure.cause?.gravity ?? 0));
}

/** Adds figures to those of the same names. */
function addCounts(sums: Record<string, number>, counts: Readonly<Record<string, number>> = {}): void {
  for (const [name, count] of Object.entries(counts)) sums[name] = (sums[name] ?? 0) + count;
}

/** Adds what a run of the search or a shard has checked and shown. */
export function addChecked(sum: CaseResult, part: Omit<Checked<never>, 'failures'>): void {
  sum.steps += part.steps ?? 0;
  addCounts(sum.exercised, part.exercised);
  addCounts(sum.counts, part.counts);
  if (part.notChecked) sum.notChecked = { ...part.notChecked, ...sum.notChecked };
  if (part.evidence) sum.evidence = distinctBy([...(sum.evidence ?? []), ...part.evidence], (each) => each.situationId);
}

/** Adds the summaries of a run of any purpose, or of another search. */
export function addSummaries(
  sum: CaseResult,
  { summaries = [], totals }: Pick<CaseResult, 'summaries' | 'totals'>,
): void {
  for (const each of totals ? [{ totals }] : summaries) sum.totals = sumTotals(sum.totals, each.totals);
  if (summaries.length > 0) sum.summaries = listedRuns([...(sum.summaries ?? []), ...summaries]);
}

/** Of two findings of one kind, the one with the lower number is reported. */
export function precedenceOf({ failure }: CaseFinding): number {
  return failure.precedence ?? 0;
}

/** Whether a failure takes the place of a finding, as the graver one of its kind. One that was repeated keeps its place. */
export function outranks(failure: CaseFailure, kept: CaseFinding): boolean {
  const isGraver = (failure.precedence ?? 0) < precedenceOf(kept);
  return isGraver && isSameKind(failure, kept.failure) && kept.repetition === undefined;
}

/** Each way in which a property has failed, other than by a known bug. Shrinking may have brought up a further one. */
export function occurrencesIn({ occurrences = [], findings }: CaseResult): readonly CaseOccurrence[] {
  const counting = findings.filter(({ status }) => status !== 'known' && status !== 'note');
  return distinctOccurrences([...counting.map(({ failure }) => occurrenceOf(failure)), ...occurrences]);
}

/** What the shards of a search have shown together. They come in their order, since the first has the goals. */
export function mergeResults<Case, F extends CaseFailure>(shards: readonly CaseResult<Case, F>[]): CaseResult<Case, F> {
  const sum: CaseResult<Case, F> = { ...emptyResult(), goals: [...(shards[0]?.goals ?? [])] };
  for (const shard of shards) {
    sum.runs += shard.runs;
    addChecked(sum, shard);
    addSummaries(sum, shard);
    sum.interrupted ??= shard.interrupted;
    if (shard.bailed) sum.bailed = true;
  }
  const rank = ({ status }: CaseFinding): number => findingStatuses.indexOf(status);
  const doubt = ({ replay = 'reproduced' }: CaseFinding): number => replayOutcomes.indexOf(replay);
  const all = shards
    .flatMap(({ findings }) => findings)
    .sort(
      (one, other) =>
        rank(one) - rank(other) ||
        doubt(one) - doubt(other) ||
        precedenceOf(one) - precedenceOf(other) ||
        one.foundSize - other.foundSize ||
        one.run - other.run,
    );
  for (const finding of all) {
    const alike = all.filter(({ failure }) => isSameKind(failure, finding.failure));
    if (alike[0] !== finding) continue;
    const broken = alike.filter(({ status }) => status === finding.status).flatMap(propertiesBrokenBy);
    sum.findings.push({ ...breaking(finding, broken), times: alike.reduce((total, { times }) => total + times, 0) });
  }
  const occurrences = distinctOccurrences(shards.flatMap(occurrencesIn));
  return { ...sum, findings: [...byCause(sum.findings)], ...(occurrences.length > 0 && { occurrences }) };
}
