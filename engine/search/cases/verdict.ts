/*
 * The one rule by which a promise counts as kept, for every target that has its own kind of case.
 *
 * - The required part of a run is counted in cases, and only a time limit of the user ends it early. The verdict is then
 *   unknown, unless that limit has dropped only extra goals or generated cases.
 * - A promise is kept only if that part ran, each of its goals that is not optional showed its situation, and a check
 *   of the promise followed.
 * - A violation counts whichever case has shown it, also if the selected cases were not meant to show its promise.
 * - If a grave failure does not recur, or a deadline is missed only on an overloaded machine, the verdict is unknown.
 * - If a fault did not strike although the machine allows it, the verdict is unknown.
 * - If the target or the options allow no check, the promise is listed as not checked, with the option that would check it.
 */

import type { Verdict } from '../../../properties/questions/index.ts';
import { type Claim, factsOf, type UnprovenClaim, unseenIn } from './facts.ts';
import {
  type CaseFinding,
  type CaseGoalResult,
  type CaseResult,
  EXTRA_NOT_RUN,
  type FindingStatus,
  failedFirst,
  NOT_BROUGHT_ABOUT,
  OUT_OF_TIME,
  propertiesBrokenBy,
} from './result.ts';
import type { CaseTarget } from './target.ts';

/** What a search says of one property. */
export interface CaseProperty {
  readonly id: string;
  readonly title: string;
  readonly exercised: number;
  readonly verdict: Verdict;
  /** Why the verdict is not `pass`. */
  readonly reason?: string;
  /** It fails only by known bugs, or by those that the baseline has too. Or one of the latter has kept it from being checked, or it cannot be checked. */
  readonly tolerated?: true;
}

/** What a search says of its target. Beside a baseline, `conforms` means no more than that the target is no worse. */
export interface CaseVerdict {
  readonly verdict: 'conforms' | 'violates' | 'unknown';
  readonly properties: readonly CaseProperty[];
  /** What happened in each fixed scenario that has passed. */
  readonly caught: readonly string[];
  /** The same, with their evidence. */
  readonly claims: readonly Claim[];
  /** What fixed scenarios were meant to show, but did not. */
  readonly unproven: readonly UnprovenClaim[];
}

/** The properties that get a verdict: those that the search has set out to show, and any other that it has found broken. */
export function judgedProperties<Property extends { readonly id: string }>(
  { properties, notSelected = [] }: { properties: readonly Property[]; notSelected?: readonly Property[] | undefined },
  { findings }: CaseResult,
): readonly Property[] {
  const broken = findings
    .filter((each) => each.status === 'violation' || leavesDoubt(each))
    .flatMap(propertiesBrokenBy);
  const further = notSelected.filter(({ id }) => broken.includes(id) && !properties.some((each) => each.id === id));
  return [...properties, ...further];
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

/** A target conforms if the search came to its end, and each property was checked, reached its goals and has no violation. */
export function caseVerdict(listed: CaseTarget<never, never>['properties'], result: CaseResult): CaseVerdict {
  const properties = listed.map(
    ({ id, title }): CaseProperty => ({ id, title, exercised: result.exercised[id] ?? 0, ...verdictOf(id, result) }),
  );
  const passed = properties.filter(({ verdict }) => verdict === 'pass').map(({ id }) => id);
  const claims = factsOf(result);
  const has = (status: FindingStatus): boolean => result.findings.some((each) => each.status === status);
  const isClean = properties.every(({ verdict, tolerated }) => verdict === 'pass' || tolerated);
  const conforms =
    properties.some(({ id }) => result.notChecked?.[id] === undefined) && isClean && !has('untried') && !result.bailed;
  const verdict = has('violation') ? 'violates' : conforms ? 'conforms' : 'unknown';
  return { verdict, properties, caught: claims.map(({ bug }) => bug), claims, unproven: unseenIn(result, passed) };
}

/** Whether a goal that was not reached leaves its properties without a verdict. */
export function isAwaited({ obstacle, isOptional, isPending, isNotInjected }: CaseGoalResult): boolean {
  return obstacle !== undefined && (!isOptional || isPending === true || isNotInjected === true);
}

/** The properties that a search has found it cannot check, and that nothing else has decided, each with its reason. */
export function uncheckedIn({ properties }: CaseVerdict, { notChecked = {} }: CaseResult): ReadonlyMap<string, string> {
  return new Map(properties.flatMap(({ id, reason }) => (reason && reason === notChecked[id] ? [[id, reason]] : [])));
}

function verdictOf(id: string, result: CaseResult): Pick<CaseProperty, 'verdict' | 'reason' | 'tolerated'> {
  const messageOf = (...statuses: readonly FindingStatus[]): string | undefined =>
    result.findings.find((each) => propertiesBrokenBy(each).includes(id) && statuses.includes(each.status))?.failure
      .message;
  const [violation, untried, excused] = [messageOf('violation'), messageOf('untried'), messageOf('known', 'old')];
  // A tolerated failure excuses only the goals whose cases it has ended.
  const isExcused = ({ obstacle }: CaseGoalResult): boolean => excused !== undefined && obstacle === failedFirst(id);
  const unreached = result.goals.filter((goal) => isAwaited(goal) && goal.decides.includes(id) && !isExcused(goal));
  const missed = unreached.find((goal) => !isBlockedByOldBug(goal, result));
  if (violation !== undefined) return { verdict: 'fail', reason: violation };
  if (result.interrupted !== undefined) return { verdict: 'unknown', reason: result.interrupted.message };
  if (untried !== undefined) return { verdict: 'unknown', reason: `seen once, and not run again: ${untried}` };
  const doubted = result.findings.find((each) => leavesDoubt(each) && each.failure.property === id);
  if (doubted !== undefined) return { verdict: 'unknown', reason: doubtOf(doubted) };
  if (missed !== undefined) return notShown(missed);
  if (excused !== undefined) return { verdict: 'fail', reason: excused, tolerated: true };
  // Fixed cases share a target, so a failure may need the cases before it, which a fresh target has not had.
  const repeated = result.findings.find(
    ({ failure, status, times }) => failure.property === id && status === 'unconfirmed' && times > 1,
  );
  if (repeated !== undefined && result.goals.length > 0) {
    const reason = `seen ${repeated.times} times, though never on a fresh target: ${repeated.failure.message}`;
    return { verdict: 'unknown', reason };
  }
  if (unreached[0] !== undefined) return { ...notShown(unreached[0]), tolerated: true };
  const unchecked = result.notChecked?.[id];
  if (unchecked !== undefined) return { verdict: 'unknown', reason: unchecked, tolerated: true };
  if (result.exercised[id]) return { verdict: 'pass' };
  return { verdict: 'vacuous', reason: `no case exercised it; ${adviceOn(id, result)}` };
}

/** More time does not help if the target has said why a case ended early. */
function adviceOn(id: string, { goals }: CaseResult): string {
  const usual: readonly (string | undefined)[] = [undefined, EXTRA_NOT_RUN, NOT_BROUGHT_ABOUT, OUT_OF_TIME];
  const hindered = goals.find(({ decides, obstacle }) => decides.includes(id) && !usual.includes(obstacle));
  return hindered?.obstacle ?? 'give it more --runs or --time';
}

function notShown({ situation, obstacle, isPending }: CaseGoalResult): Pick<CaseProperty, 'verdict' | 'reason'> {
  // Another scenario may well have shown the same situation.
  if (isPending) return { verdict: 'unknown', reason: `not all of its scenarios have run: ${obstacle}` };
  return { verdict: 'unknown', reason: `no run has shown that ${situation}; ${obstacle}` };
}

function isBlockedByOldBug({ obstacle }: CaseGoalResult, { findings }: CaseResult): boolean {
  const causes = findings.filter(({ failure }) => obstacle === failedFirst(failure.property));
  return causes.some(({ status }) => status === 'old') && causes.every(({ status }) => status !== 'violation');
}
