/**
 * Turns what a search on a target with its own kind of case has gathered into records and findings, and has them judged.
 *
 * - A promise is kept only if each of its goals that is not optional showed its situation, and a check of it followed.
 * - If a grave failure does not recur, or a deadline is missed only on an overloaded machine, the verdict is unknown.
 * - If a fault did not strike although the machine allows it, the verdict is unknown.
 * - If the target or the options allow no check, the promise is listed as not checked, with the option that would check it.
 */

import { type SubjectName, subjectNames } from '../../model/subjects.ts';
import { distinctBy } from '../../model/util/lists.ts';
import { type Claim, factsOf, type UnprovenClaim, unseenIn } from '../search/cases/facts.ts';
import { occurrenceOf } from '../search/cases/listed.ts';
import { staysAliveBeside } from '../search/cases/parts.ts';
import {
  type CaseFinding,
  type CaseGoalResult,
  type CaseResult,
  doubtOf,
  type FindingStatus,
  findingStatuses,
  isAwaited,
  leavesDoubt,
  propertiesBrokenBy,
} from '../search/cases/result.ts';
import { checked, notJudged, type PromiseRecord, promised, WHOLE_RUN, waived } from '../search/evidence/records.ts';
import type { AppliedList } from './entries.ts';
import { type GoalResult, goalRecords } from './goals.ts';
import { judged, notEnded, type PropertyHead } from './judge.ts';
import type { RunFinding, RunResult, SubjectScope } from './types.ts';

/** A property as reports list it. */
export interface ListedProperty {
  readonly id: string;
  readonly title: string;
  readonly subjects?: readonly SubjectName[] | undefined;
}

/** A property that a run leaves out. */
export interface UncheckedProperty extends ListedProperty {
  readonly reason: string;
  /** The target does make this promise, so its subjects do not pass. */
  readonly isPromised?: true;
}

/** What a search has set out to show. */
export interface CaseScope {
  readonly properties: readonly ListedProperty[];
  readonly notChecked?: readonly UncheckedProperty[] | undefined;
  readonly notSelected?: readonly ListedProperty[] | undefined;
}

/** What the verdict depends on beside the search. */
export interface CaseTerms extends Pick<RunResult, 'target' | 'seed' | 'baseline'> {
  readonly list?: AppliedList | undefined;
  readonly isRunning?: boolean;
}

/** A finding of the verdict, with the one of the search that it stands for. */
export type JudgedCase<Case> = RunFinding & { readonly found: CaseFinding<Case> };

const tolerations: Partial<Record<FindingStatus, Partial<RunFinding>>> = {
  old: { tolerated: true, toleratedBy: { rule: 'baseline' } },
  known: { tolerated: true, toleratedBy: { rule: 'known deviation' } },
  untried: { unconfirmed: true, toleratedBy: { rule: 'unconfirmed' }, repetition: { runs: 0, failures: 0 } },
  unconfirmed: { unconfirmed: true, toleratedBy: { rule: 'unconfirmed' } },
};

/** What the search says of its target. */
export function caseResult<Case>(
  scope: CaseScope,
  result: CaseResult<Case>,
  { list, isRunning, ...named }: CaseTerms,
): RunResult<JudgedCase<Case>> {
  const { runs, steps, interrupted, bailed } = result;
  const { notChecked = [] } = scope;
  const listed = judgedProperties(scope, result);
  const having = (...statuses: readonly FindingStatus[]) =>
    findingStatuses
      .filter((status) => statuses.includes(status))
      .flatMap((status) => result.findings.filter((each) => each.status === status).map(judgedCase));
  const goals = result.goals.map((goal) => goalOf(goal, result));
  const canCheck = listed.some(({ id }) => result.notChecked?.[id] === undefined);
  // Old bugs show that the target is no worse than its baseline or its release. What the user has listed shows nothing.
  const old = having('old', 'known').filter(({ found }) => !found.failure.isListed);
  const records = [
    ...(isRunning && !interrupted ? notEnded(listed) : []),
    ...listed.flatMap(({ id }) => propertyRecords(id, result)),
    ...notChecked.map(({ id, reason }) => waived(notJudged(id, 'not-applicable', reason))),
    ...checked(WHOLE_RUN, canCheck ? old.length : 0),
  ];
  const run = {
    ...{ ...named, profile: 'documented', runs, commands: steps, records, scopes: subjectScopes(scope, listed) },
    properties: [
      ...listed.map((each) => headOf(each, result.exercised[each.id])),
      ...notChecked.map((each) => headOf(each)),
    ],
    counterexamples: having('violation', 'old', 'known'),
    setAside: having('untried', 'unconfirmed'),
    ...(goals.length > 0 && { goals }),
    ...(interrupted && { interrupted }),
    ...(bailed && { bailed }),
  };
  return judged(run, list);
}

/** The verdict on a search without a list or a baseline, and what its fixed scenarios have shown. */
export interface CaseVerdict extends Pick<RunResult, 'verdict' | 'properties'> {
  /** What happened in each fixed scenario that has passed. */
  readonly caught: readonly string[];
  /** The same, with their evidence. */
  readonly claims: readonly Claim[];
  /** What fixed scenarios were meant to show, but did not. */
  readonly unproven: readonly UnprovenClaim[];
}

/** Judges a search that has set out to show these properties, and has watched those that were not selected. */
export function caseVerdict(
  listed: CaseScope['properties'],
  result: CaseResult,
  notSelected?: CaseScope['notSelected'],
): CaseVerdict {
  const { verdict, properties } = caseResult({ properties: listed, notSelected }, result, { target: '', seed: 0 });
  const claims = factsOf(result);
  return { verdict, properties, caught: claims.map(({ bug }) => bug), claims, unproven: unseenIn(result, properties) };
}

/** The properties that get a verdict: those that the search has set out to show, and any other that it has found broken. */
function judgedProperties(
  { properties, notSelected = [] }: CaseScope,
  { findings }: CaseResult,
): readonly ListedProperty[] {
  const broken = findings
    .filter((each) => each.status === 'violation' || each.failure.isListed || leavesDoubt(each))
    .flatMap(propertiesBrokenBy);
  const unlisted = [...notSelected, ...distinctBy(broken.map(staysAliveBeside), ({ id }) => id)];
  const further = unlisted.filter(({ id }) => broken.includes(id) && !properties.some((each) => each.id === id));
  return [...properties, ...further];
}

function headOf({ id, title, subjects: [subject = 'quorum'] = [] }: ListedProperty, exercised = 0): PropertyHead {
  return { id, title, clauses: [], level: 'must', suite: subject, exercised };
}

/** Every promise that the target makes is a main one. */
function subjectScopes(
  { notChecked = [], notSelected = [] }: CaseScope,
  listed: readonly ListedProperty[],
): SubjectScope[] {
  const promises = [...listed, ...notChecked.filter(({ isPromised }) => isPromised)];
  return subjectNames.flatMap((subject) => {
    const idsIn = (some: readonly ListedProperty[]) =>
      some.flatMap(({ id, subjects }) => (subjects?.includes(subject) ? id : []));
    const scope = {
      subject,
      own: idsIn([...listed, ...notChecked]),
      main: idsIn(promises),
      notSelected: idsIn(notSelected),
    };
    return scope.own.length + scope.notSelected.length > 0 ? scope : [];
  });
}

function judgedCase<Case>(found: CaseFinding<Case>): JudgedCase<Case> {
  const { failure, status, alsoBreaks, foundSize, run, source, shrinkExecutions, repetition } = found;
  const { facts, ...shown } = occurrenceOf(failure);
  return {
    ...{ ...shown, clauses: [], alsoBreaks, foundCommands: foundSize, foundRun: run, shrinkExecutions, found },
    circumstances: [facts],
    ...(Object.keys(facts).length > 0 && { facts }),
    ...(failure.harshness !== undefined && { losesRows: true }),
    ...(source && { foundSource: source }),
    ...(repetition && { repetition }),
    ...tolerations[status],
  };
}

function goalOf(goal: CaseGoalResult, { findings }: CaseResult): GoalResult {
  const { situationId: id, situation, name = situation, decides, obstacle, obstacleId, failedProperty } = goal;
  const causes = findings.filter(({ failure }) => failure.property === failedProperty).map(({ status }) => status);
  const isBlockedByOldBug = failedProperty !== undefined && causes.includes('old') && !causes.includes('violation');
  return {
    ...{ id, scenario: name, situation, decides, exposes: [] },
    ...(obstacle !== undefined && { reason: obstacle }),
    ...(obstacleId === 'out-of-time' && isAwaited(goal) && { isOutOfTime: true }),
    ...(goal.isOptional && !isAwaited(goal) && { isOptional: true }),
    ...(isBlockedByOldBug && { missedByBaseline: { failed: [failedProperty] } }),
  };
}

function propertyRecords(id: string, result: CaseResult): readonly PromiseRecord[] {
  const { findings, goals, interrupted, notChecked } = result;
  const own = findings.filter(({ failure }) => failure.property === id);
  const hasKnownBug = findings.some(
    (each) => tolerations[each.status]?.tolerated && propertiesBrokenBy(each).includes(id),
  );
  // A tolerated failure excuses only the goals whose cases it has ended.
  const due = goals.filter(({ failedProperty }) => !hasKnownBug || failedProperty !== id);
  // Fixed cases share a target, so a failure may need the cases before it, which a fresh target has not had.
  const isRepeated = ({ status, times }: CaseFinding): boolean =>
    status === 'unconfirmed' && times > 1 && goals.length > 0 && !hasKnownBug;
  const unchecked = notChecked?.[id];
  return [
    promised(id, `no case exercised it; ${adviceOn(id, result)}`),
    ...checked(id, result.exercised[id] ?? 0),
    ...(interrupted ? [notJudged(id, 'interrupted', interrupted.message)] : []),
    ...own.filter(leavesDoubt).map((each) => notJudged(id, 'unconfirmed', doubtOf(each))),
    ...own
      .filter(isRepeated)
      .map(({ times, failure }) =>
        notJudged(id, 'unconfirmed', `seen ${times} times, though never on a fresh target: ${failure.message}`),
      ),
    ...goalRecords(
      id,
      due.map((goal) => goalOf(goal, result)),
    ),
    ...(unchecked === undefined ? [] : [waived(notJudged(id, 'not-applicable', unchecked))]),
  ];
}

/** More time does not help if the target has said why a case ended early. */
function adviceOn(id: string, { goals }: CaseResult): string {
  const hindered = goals.find(
    ({ decides, obstacle, obstacleId, failedProperty }) =>
      decides.includes(id) && obstacle !== undefined && (obstacleId === undefined || failedProperty !== undefined),
  );
  return hindered?.obstacle ?? 'give it more --runs or --time';
}
