import { TargetError } from '../../adapters/adapter.ts';
import type { Counterexample, ScenarioFinding } from '../running/findings.ts';
import { findingKey } from '../search/finding.ts';
import { isOver } from '../search/pacing/timeLimit.ts';
import { minimize } from '../shrinking/minimize.ts';
import { triedWithDefaultTimings } from '../shrinking/recovery/defaultTimings.ts';
import { harmRank } from '../shrinking/recovery/measure.ts';
import { failsOnReference } from '../tolerating/accusations.ts';
import { basisOfFinding } from '../tolerating/notes.ts';
import { isUnexcused } from './bail.ts';
import type { CampaignContext } from './context.ts';
import { newContext } from './context.ts';
import type { CampaignOptions } from './options.ts';
import { withHarm } from './shrinkFinding.ts';
import { confirmAfresh } from './stepped.ts';

/**
 * Examines the confirmed findings of a stepped target, where a run is too dear to spend on the others: measures their harm, and tries
 * them with default timings. One is examined in any case, and the others while there is time.
 *
 * If all of them break only conventions, the verdict depends on the results, so all are examined in full. One that then turns out to
 * need the kit's short timings becomes a note.
 *
 * @param regressions the keys of the findings that fixtures of fixed bugs have shown. Those are bugs, whatever they need.
 */
export async function examineConfirmed(
  { options, policy, judged, totals, budget }: CampaignContext,
  regressions: ReadonlySet<string> = new Set(),
): Promise<void> {
  const endMs = budget.hasBailed ? budget.shrinkEndMs : budget.endMs;
  const { adapter } = options;
  const { counterexamples } = totals;
  if (!policy.confirmsAfresh || budget.isInterrupted) return;
  const confirmed = [...counterexamples.entries()].filter(([, each]) => isUnexcused(options, each));
  const mayBeNotes =
    options.conventions !== true &&
    confirmed.every(
      ([, each]) => basisOfFinding(options, each)?.is === 'convention' && !regressions.has(findingKey(each)),
    );
  const mayGoOn = (): boolean => mayBeNotes || !isOver(endMs);
  for (const [order, [nth, each]] of confirmed.entries())
    if (order === 0 || mayGoOn()) counterexamples[nth] = await withHarm(options, each);
  const findings = counterexamples
    .flatMap((each, nth) =>
      each.evidence.form === 'scenario' && isUnexcused(options, each)
        ? [{ ...each, nth, scenario: each.evidence.scenario }]
        : [],
    )
    .toSorted((one, other) => harmRank(one) - harmRank(other));
  const results = await triedWithDefaultTimings(adapter, { ...options, properties: judged }, findings, mayGoOn);
  for (const [order, { nth }] of findings.entries()) {
    const [counterexample, withDefaultTimings] = [counterexamples[nth], results[order]];
    if (counterexample === undefined || withDefaultTimings === undefined) continue;
    const examined = { ...counterexample, withDefaultTimings };
    counterexamples[nth] = mayBeNotes && isDueToTimings(examined) ? { ...examined, needsShortTimings: true } : examined;
  }
}

/** What was not measured is no evidence: the harm must be known to heal, and the property to hold with default timings. */
function isDueToTimings({ harm, worst, withDefaultTimings: tried }: Counterexample): boolean {
  const isHarmless = harm?.level === 'healed' && worst === undefined;
  return isHarmless && tried !== undefined && tried.scenario === undefined && tried.wasUnchecked !== true;
}

/**
 * Treats one failure on a stepped target as a campaign would: shrinks it, confirms it on a fresh process, and examines it.
 *
 * @throws TargetError when the target breaks off, or the fresh process does not show it.
 */
export async function examineFailure(
  given: Pick<CampaignOptions, 'adapter' | 'profile' | 'properties'> & { readonly shrinkExecutions: number },
  found: ScenarioFinding,
): Promise<Counterexample> {
  const options = { ...given, suites: [], seed: 0, runs: 0, length: 0, timeLimitMs: undefined, conventions: true };
  const context = newContext(options);
  const { judged, totals } = context;
  const shortest = await minimize(found, {
    ...{ ...given, properties: judged, executions: given.shrinkExecutions, isUntold: true },
    isFalseAlarm: (candidate) => failsOnReference(given, found.failure, candidate),
  });
  totals.counterexamples.push(shortest);
  await confirmAfresh(context);
  if (totals.interrupted !== undefined) throw new TargetError('nonsense', totals.interrupted.message);
  await examineConfirmed(context);
  return totals.counterexamples[0] ?? shortest;
}
