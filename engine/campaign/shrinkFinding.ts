import type { Scenario } from '../../model/scenario.ts';
import { isBreakdown } from '../../properties/breakdown.ts';
import { checkOf, isCorePromise } from '../../properties/incidents.ts';
import type { Counterexample, ScenarioFinding } from '../running/findings.ts';
import { unshrunk } from '../running/findings.ts';
import { auditedFromOutside } from '../running/outsideAudit.ts';
import { cutAfter } from '../scenarios/edits.ts';
import { interruption } from '../search/budget.ts';
import { type EndMs, fairEnd, isOver } from '../search/pacing/timeLimit.ts';
import { excusingDesigns } from '../shrinking/designs.ts';
import { mayGoOnAfter, minimize, witnessed } from '../shrinking/minimize.ts';
import { measureHarm } from '../shrinking/recovery/measure.ts';
import { minimizeIfRepeated } from '../shrinking/repetition.ts';
import { withWorst } from '../shrinking/worst.ts';
import { checked, failsOnReference, failsOnSoundSystem } from '../tolerating/accusations.ts';
import { accuses } from '../tolerating/tolerate.ts';
import { isNews } from '../verdict/tally.ts';
import { isUnexcused } from './bail.ts';
import type { CampaignContext } from './context.ts';
import { asChecked, isWorthShrinking, keep, weighing } from './findings.ts';
import type { CampaignOptions } from './options.ts';

/** Of the time that a finding has, this part goes to shrinking, and the rest to measuring its harm. */
const SHRINKING_SHARE = 0.9;

/** A failure that is not shrunk. Where running it again costs nothing, it is told step by step all the same. */
export async function withoutShrinking(
  { options, policy, judged: properties }: CampaignContext,
  found: ScenarioFinding,
): Promise<Counterexample> {
  const { adapter, profile, known } = options;
  let told = unshrunk(found, properties);
  if (!policy.isCheap || !accuses(options, told)) return told;
  await interruption(async () => {
    told = await witnessed(cutAfter(found.scenario, found.failure.index), found, {
      adapter,
      profile,
      known,
      properties,
      executions: 0,
    });
  });
  return told;
}

/** The counterexample of a failure, with its harm. That of a stepped target is measured later, once the finding is confirmed. */
export async function shrinkFinding(
  context: CampaignContext,
  found: ScenarioFinding,
  endMs: EndMs,
): Promise<Counterexample> {
  const { options, policy, judged, totals } = context;
  // A queue makes a job of every failure.
  if (!isWorthShrinking(options, found)) return withoutShrinking(context, found);
  // On a running cluster only an audit shows a broken core promise again.
  const adapter = auditedFromOutside(options.adapter, options.profile, [found.failure.property]);
  if (adapter !== options.adapter)
    return upheld(
      { ...context, options: { ...options, adapter }, judged: judged.filter(({ check }) => isCorePromise(check)) },
      found,
      endMs,
    );
  if (policy.confirmsAfresh) return upheld(context, found, endMs);
  const counterexample = await upheld(context, found, fairEnd(endMs, 1 / SHRINKING_SHARE));
  if (totals.interrupted !== undefined || isOver(endMs)) return counterexample;
  return withHarm(options, await withDesigns(context, counterexample));
}

/** Only the user's own systems can declare a design, and only they say whether they follow timing. */
async function withDesigns({ options, judged }: CampaignContext, found: Counterexample): Promise<Counterexample> {
  const { adapter, profile } = options;
  const { evidence } = found;
  const property = judged.find(({ id }) => id === found.property);
  if (adapter.followsTiming === undefined || evidence.form === 'law' || property === undefined || isBreakdown(found))
    return found;
  let told = found;
  await interruption(async () => {
    const excusedBy = await excusingDesigns(adapter, profile, evidence.scenario, property, judged);
    if (excusedBy.length > 0) told = { ...found, excusedBy };
  });
  return told;
}

/**
 * The counterexample of a failure. While it is shrunk only the reference is asked, which is quick. If that has led from a true finding
 * to a false alarm, it is shrunk once more, and every sound system is asked.
 */
async function upheld(context: CampaignContext, found: ScenarioFinding, endMs: EndMs): Promise<Counterexample> {
  const { options, judged } = context;
  const met = unshrunk(found, judged);
  const guardedBy = (failsAlike: typeof failsOnReference): Promise<Counterexample> =>
    shortestOf(context, found, endMs, (candidate) => failsAlike(options, found.failure, candidate));
  const shortest = await guardedBy(failsOnReference);
  if (isOver(endMs) && shortest.shrinkExecutions === 0) return shortest;
  if (checked(options, shortest).soundSystem === undefined) return withTrueWorst(options, shortest);
  // The case of an earlier campaign, or of a stored part, may not have been checked yet.
  const first = checked(options, met);
  return first.soundSystem === undefined ? withTrueWorst(options, await guardedBy(failsOnSoundSystem)) : first;
}

/** The most harmful run of a kind may be a false alarm although the first is none. */
function withTrueWorst(options: CampaignOptions, counterexample: Counterexample): Counterexample {
  const { worst, ...rest } = counterexample;
  return worst !== undefined && failsOnSoundSystem(options, counterexample, worst.scenario) ? rest : counterexample;
}

/** A target that breaks the conversation while a failure is shrunk leaves the best that was known of it. */
async function shortestOf(
  context: CampaignContext,
  found: ScenarioFinding,
  endMs: EndMs,
  isFalseAlarm: (candidate: Scenario) => boolean,
): Promise<Counterexample> {
  const { options, policy, judged, totals } = context;
  const { adapter, profile, reference, known } = options;
  const isGone = totals.interrupted !== undefined && !mayGoOnAfter(totals.interrupted.fault, adapter);
  const executions = isGone ? 0 : policy.shrinkExecutions;
  let best = unshrunk(found, judged);
  if (policy.repeatsExactly && (executions === 0 || isOver(endMs))) return withoutShrinking(context, found);
  const onBetter = (scenario: Scenario): void => {
    best = { ...best, evidence: { form: 'scenario', scenario, trace: [] } };
    if (!policy.isCheap) options.onCounterexample?.(best);
  };
  // Other failures that a candidate shows are kept, and shrunk later.
  const weigh = weighing(options, totals);
  const onOther = (other: ScenarioFinding): void => {
    context.rivals?.offer(other);
    if (!policy.shrinksOnlyFirst && isNews(totals, other)) keep(options, totals, weigh(asChecked(options, other)));
  };
  const likely = reference === undefined ? {} : { reference };
  const minimizing = {
    ownCommands: options.ownCommands,
    adapter,
    profile,
    known,
    properties: judged,
    executions,
    hasShorter: (length: number) => context.rivals?.shorterThan(length) !== undefined,
    isHasty: policy.shrinksOnlyFirst && options.shrinkExecutions === undefined && policy.repeatsExactly,
    endMs,
    onBetter,
    onOther,
    isFalseAlarm,
    ...likely,
  };
  const learn = (counterexample: Counterexample): void => {
    best = counterexample;
  };
  await interruption(async () => {
    if (!policy.repeatsExactly) return minimizeIfRepeated(best, found, minimizing, learn);
    learn(await minimize(found, minimizing));
    // The other faults of a long run say nothing about an incident or a breakdown.
    if (checkOf(best) === undefined && !isBreakdown(best)) learn(await withWorst(best, found, minimizing));
  });
  return best;
}

/** The counterexample with the harm that its scenario does, where that can be measured. */
export async function withHarm(options: CampaignOptions, counterexample: Counterexample): Promise<Counterexample> {
  const { evidence } = counterexample;
  // No scenario goes on after a breakdown.
  if (evidence.form === 'law' || isBreakdown(counterexample) || !isUnexcused(options, counterexample))
    return counterexample;
  const harm = await measureHarm(options.adapter, evidence.scenario, options.profile, counterexample);
  return harm === undefined ? counterexample : { ...counterexample, harm };
}
