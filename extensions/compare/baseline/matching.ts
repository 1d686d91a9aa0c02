import type { FailureKind } from '../../../engine/index.ts';
import { failureOf } from '../../../engine/running/checker/incidents.ts';
import type { Failure, FailureWithFacts } from '../../../engine/running/checker/judge.ts';
import { hasCounterpart } from '../examining/counterparts.ts';
import { isAmong } from '../examining/promises.ts';
import type { Both } from '../types.ts';
import type { Failed } from './replay.ts';

/** The first failure of that property and kind in a run. */
export function firstOf(finding: FailureKind, failed: Failed): Failure | undefined {
  return occurrencesOf(finding, failed)[0]?.failure;
}

/** Whether the baseline fails in that way too, on any subject. */
export function isShared(finding: FailureKind, runs: Both<Failed>): boolean {
  return firstOf(finding, runs.base) !== undefined || isRenamed(finding, runs);
}

/**
 * The first failure of that kind for which the baseline has no equal. Each failure of the baseline answers for one subject of the target.
 *
 * @param stepsLater by so many steps the baseline may be behind.
 */
export function unmatched(
  finding: FailureKind,
  runs: Both<Failed>,
  stepsLater = Number.POSITIVE_INFINITY,
): Failure | undefined {
  const left = occurrencesOf(finding, runs.base).map((each) => ({ ...each, signature: signatureOf(each) }));
  if (left.length === 0 && isRenamed(finding, runs)) return undefined;
  for (const { failure, facts } of occurrencesOf(finding, runs.target)) {
    const signature = signatureOf({ failure, facts });
    const nth = left.findIndex(
      (each) => each.signature === signature && each.failure.index <= failure.index + stepsLater,
    );
    if (nth < 0) return failure;
    left.splice(nth, 1);
  }
  return undefined;
}

/** Only the names that the scenario has given to the subject count, since builds differ in their ids. */
function signatureOf({ failure: { subject }, facts }: FailureWithFacts): string {
  return JSON.stringify([facts, subject?.table, subject?.load]);
}

function occurrencesOf({ property, kind }: FailureKind, { occurrences }: Failed): FailureWithFacts[] {
  return occurrences.filter(({ failure }) => failure.property === property && failure.kind === kind);
}

function isRenamed(finding: FailureKind, { base, target }: Both<Failed>): boolean {
  const incident = target.incidents.find((each) => !each.isHarmless && isAmong([failureOf(each)], finding));
  return incident !== undefined && hasCounterpart(incident, target.incidents, base.incidents);
}
