import { isOver } from '../running/pacing/timeLimit.ts';
import { triedWithDefaultTimings } from '../shrinking/recovery/defaultTimings.ts';
import { harmRank } from '../shrinking/recovery/measure.ts';
import { isUnexcused } from './bail.ts';
import { withHarm } from './shrinkFindings.ts';
import type { Underway } from './underway.ts';

/**
 * Examines the confirmed findings of a stepped target, where a run is too dear to spend on the others: measures their harm, and tries
 * them with default timings. One is examined in any case, and the others while there is time.
 */
export async function examineConfirmed({ options, judged, gathered, endMs }: Underway): Promise<void> {
  const { adapter } = options;
  const { counterexamples } = gathered;
  if (adapter.stepping === undefined || gathered.interrupted !== undefined) return;
  const confirmed = [...counterexamples.entries()].filter(([, each]) => isUnexcused(options, each));
  for (const [order, [nth, each]] of confirmed.entries())
    if (order === 0 || !isOver(endMs)) counterexamples[nth] = await withHarm(options, each);
  const findings = counterexamples
    .flatMap((each, nth) =>
      each.evidence.form === 'scenario' && isUnexcused(options, each)
        ? [{ ...each, nth, scenario: each.evidence.scenario }]
        : [],
    )
    .toSorted((one, other) => harmRank(one) - harmRank(other));
  const results = await triedWithDefaultTimings(
    adapter,
    { ...options, properties: judged },
    findings,
    () => !isOver(endMs),
  );
  for (const [order, { nth }] of findings.entries()) {
    const [counterexample, withDefaultTimings] = [counterexamples[nth], results[order]];
    if (counterexample && withDefaultTimings) counterexamples[nth] = { ...counterexample, withDefaultTimings };
  }
}
