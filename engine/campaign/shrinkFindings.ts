import type { Scenario } from '../../model/scenario.ts';
import { checkOf, isCorePromise } from '../../properties/incidents.ts';
import type { Property } from '../../properties/questions/index.ts';
import { interruption } from '../running/execute.ts';
import type { Counterexample, Found } from '../running/findings.ts';
import { findingKey, isInDoubt, unshrunk } from '../running/findings.ts';
import { auditedFromOutside } from '../running/outsideAudit.ts';
import { inLanes } from '../running/pacing/lanes.ts';
import { type EndMs, fairEnd, isOver } from '../running/pacing/timeLimit.ts';
import { campaignDefaults } from '../scenarios/defaults.ts';
import { cutAfter } from '../scenarios/edits.ts';
import { mayGoOnAfter, minimize, witnessed } from '../shrinking/minimize.ts';
import { measureHarm } from '../shrinking/recovery/measure.ts';
import { minimizeIfRepeated } from '../shrinking/repetition.ts';
import { withWorst } from '../shrinking/worst.ts';
import { checked, checkedAsMet, failsOnReference, failsOnSoundSystem } from '../tolerating/accusations.ts';
import { afterRun, mustComeAgain } from '../tolerating/doubts.ts';
import { joined } from '../tolerating/occurrences.ts';
import { accuses, tolerateFound } from '../tolerating/tolerate.ts';
import type { Gathered } from '../verdict/result.ts';
import { addFound, isNews } from '../verdict/tally.ts';
import type { Tally } from '../verdict/types.ts';
import { isUnexcused } from './bail.ts';
import type { CampaignOptions } from './options.ts';

/** Behind a wire an execution costs a thousand times as much as in memory. */
const wireShrinkExecutions = 250;

/** Of the time that a finding has, this part goes to shrinking, and the rest to measuring its harm. */
const SHRINKING_SHARE = 0.9;

/** The first failure of each kind is kept, and told at once so that a run that is killed has not lost it. */
export function keep(options: CampaignOptions, gathered: Gathered, found: Found): void {
  if (!isNews(gathered, found)) return;
  addFound(gathered, found);
  options.onCounterexample?.(unshrunk(found, options.properties));
}

/** A failure that was met just now, with the sound system that fails alike, if it would count against the target. */
export function asChecked(options: CampaignOptions, found: Found): Found {
  return isNew(options, found) ? checkedAsMet(options, found) : found;
}

/** Whether a failure counts against the target, or will when it comes again. The others are not tried again. */
export function isNew(options: CampaignOptions, found: Found): boolean {
  const rule = tolerateFound(options, found)?.rule;
  return rule === undefined || rule === 'unconfirmed';
}

/** A failure that was met just now, in doubt if it must come again to count. */
export function asDoubted(options: CampaignOptions, found: Found): Found {
  const isDoubted = isNew(options, found) && mustComeAgain(options, found.failure);
  return isDoubted ? { ...found, repetition: { runs: 0, failures: 0 } } : found;
}

/** A failure that a scenario has met, as it stands beside what the campaign has met before. */
export type Weigh = (met: Found) => Found;

/**
 * For scenarios that begin now: they confirm what is in doubt by now, if they show that too. Those that run side by side do not confirm
 * each other, because one bad moment can mislead them all.
 */
export function weighing(options: CampaignOptions, gathered: Gathered): Weigh {
  const inDoubt = new Set([...gathered.found].filter(([, found]) => isInDoubt(found)).map(([key]) => key));
  return (met) => {
    const found = asDoubted(options, met);
    const key = findingKey(found.failure);
    const first = inDoubt.has(key) && isInDoubt(found) ? gathered.found.get(key) : undefined;
    if (first === undefined || !isInDoubt(first)) return found;
    return afterRun({ ...first, failure: joined(first.failure, found.failure) }, true);
  };
}

/** Whether a failure is to be run again and shortened. */
export function isWorthShrinking(options: CampaignOptions, found: Found): boolean {
  return tolerateFound(options, found) === undefined;
}

/**
 * Tries each failure again and shortens it. Each gets as much of the time as the others; those for which none is left stay as they
 * were met.
 *
 * @param tried the keys of the findings that an earlier call has tried again; this call adds its own.
 */
export async function shrinkFindings(
  options: CampaignOptions,
  judged: readonly Property[],
  gathered: Gathered,
  endMs: EndMs,
  tried = new Set<string>(),
): Promise<void> {
  // Shrinking meets further failures, which are the next wave. One of them may take the place of a known one.
  const done = new Set<Found>();
  const waiting = (): readonly Found[] =>
    [...gathered.found.values()].filter((found) => !done.has(found) && !tried.has(findingKey(found.failure)));
  for (let wave = waiting(); wave.length > 0; wave = waiting()) {
    for (const found of wave) done.add(found);
    for (const found of wave) if (isWorthShrinking(options, found)) tried.add(findingKey(found.failure));
    const outcomes: Shrunk[] = [];
    await inLanes(options.pool?.size ?? 1, wave.entries(), async ([nth, found]) => {
      const outcome = await shrinkOne(options, judged, gathered, found, endMs);
      outcomes[nth] = outcome;
      for (const counterexample of outcome.counterexamples) options.onCounterexample?.(counterexample);
    });
    for (const { counterexamples, found } of outcomes) {
      for (const counterexample of counterexamples) putInPlace(gathered.counterexamples, counterexample);
      for (const other of found) keep(options, gathered, other);
    }
  }
}

function putInPlace(counterexamples: Counterexample[], next: Counterexample): void {
  const nth = counterexamples.findIndex((each) => findingKey(each) === findingKey(next));
  counterexamples[nth < 0 ? counterexamples.length : nth] = next;
}

/** The counterexample of a failure, and the other failures that another thread has met on the way. */
type Shrunk = Pick<Tally, 'counterexamples' | 'found'>;

async function shrinkOne(
  options: CampaignOptions,
  judged: readonly Property[],
  gathered: Gathered,
  found: Found,
  endMs: EndMs,
): Promise<Shrunk> {
  const { pool } = options;
  const all = [...gathered.found.values()];
  const done = all.findIndex(({ failure }) => findingKey(failure) === findingKey(found.failure));
  const { property, kind } = found.failure;
  const isTried = isWorthShrinking(options, found);
  const counts = { done, of: all.length, commands: gathered.commands, failures: all.length };
  options.onProgress?.({ phase: 'shrinking', ...counts, ...(isTried ? { finding: { property, kind } } : {}) });
  if (!isTried) return { counterexamples: [await asMet(options, judged, found)], found: [] };
  const waiting = all.slice(done).filter((other) => isWorthShrinking(options, other));
  // Shared among several, the little time after a search that was cut short would not do to run any of them again.
  // On a stepped target one minimal finding is worth more than several that are half shrunk.
  const takesAll = gathered.bailed || options.adapter.stepping !== undefined;
  const untilMs = takesAll ? endMs : fairEnd(endMs, Math.ceil(waiting.length / (pool?.size ?? 1)));
  if (pool !== undefined && gathered.interrupted === undefined) return pool.run({ do: 'shrink', found }, untilMs);
  return { counterexamples: [await shrunk(options, judged, gathered, found, untilMs)], found: [] };
}

/** A failure that is not shrunk. Where running it again costs nothing, it is told step by step all the same. */
async function asMet(options: CampaignOptions, properties: readonly Property[], found: Found): Promise<Counterexample> {
  const { adapter, profile, known } = options;
  let told = unshrunk(found, properties);
  if (adapter.mode === 'async' || !accuses(options, told)) return told;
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

function executionsFor({ adapter, shrinkExecutions }: CampaignOptions, { interrupted }: Gathered): number {
  if (interrupted !== undefined && !mayGoOnAfter(interrupted.fault, adapter)) return 0;
  // Whoever asks for another number than the usual one gets it.
  const isUsual = shrinkExecutions === campaignDefaults.shrinkExecutions;
  return adapter.mode === 'async' && adapter.stepping === undefined && isUsual
    ? wireShrinkExecutions
    : shrinkExecutions;
}

/** The counterexample of a failure, with its harm. That of a stepped target is measured later, once the finding is confirmed. */
export async function shrunk(
  options: CampaignOptions,
  judged: readonly Property[],
  gathered: Gathered,
  found: Found,
  endMs: EndMs,
): Promise<Counterexample> {
  // A queue makes a job of every failure.
  if (!isWorthShrinking(options, found)) return asMet(options, judged, found);
  // On a running cluster only an audit shows a broken core promise again.
  const adapter = auditedFromOutside(options.adapter, options.profile, [found.failure.property]);
  if (adapter !== options.adapter)
    return upheld(
      { ...options, adapter },
      judged.filter(({ check }) => isCorePromise(check)),
      gathered,
      found,
      endMs,
    );
  if (options.adapter.stepping !== undefined) return upheld(options, judged, gathered, found, endMs);
  const counterexample = await upheld(options, judged, gathered, found, fairEnd(endMs, 1 / SHRINKING_SHARE));
  return gathered.interrupted === undefined && !isOver(endMs) ? withHarm(options, counterexample) : counterexample;
}

/**
 * The counterexample of a failure. While it is shrunk only the reference is asked, which is quick. If that has led from a true finding
 * to a false alarm, it is shrunk once more, and every sound system is asked.
 */
async function upheld(
  options: CampaignOptions,
  judged: readonly Property[],
  gathered: Gathered,
  found: Found,
  endMs: EndMs,
): Promise<Counterexample> {
  const met = unshrunk(found, judged);
  const guardedBy = (failsAlike: typeof failsOnReference): Promise<Counterexample> =>
    shortestOf(options, judged, gathered, found, endMs, (candidate) => failsAlike(options, found.failure, candidate));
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
  options: CampaignOptions,
  judged: readonly Property[],
  gathered: Gathered,
  found: Found,
  endMs: EndMs,
  isFalseAlarm: (candidate: Scenario) => boolean,
): Promise<Counterexample> {
  const { adapter, profile, reference, known } = options;
  const executions = executionsFor(options, gathered);
  const isStill = adapter.capabilities.has('virtualTime');
  let best = unshrunk(found, judged);
  if (isStill && (executions === 0 || isOver(endMs))) return asMet(options, judged, found);
  const onBetter = (scenario: Scenario): void => {
    best = { ...best, evidence: { form: 'scenario', scenario, trace: [] } };
    if (adapter.mode === 'async') options.onCounterexample?.(best);
  };
  // Other failures that a candidate shows are kept, and shrunk later.
  const weigh = weighing(options, gathered);
  const onOther = (other: Found): void => {
    if (isNews(gathered, other)) keep(options, gathered, weigh(asChecked(options, other)));
  };
  const likely = reference === undefined ? {} : { reference };
  const minimizing = {
    ownCommands: options.ownCommands,
    adapter,
    profile,
    known,
    properties: judged,
    executions,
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
    if (!isStill) return minimizeIfRepeated(best, found, minimizing, learn);
    learn(await minimize(found, minimizing));
    // The other faults of a long run say nothing about an incident.
    if (checkOf(best) === undefined) learn(await withWorst(best, found, minimizing));
  });
  return best;
}

/** The counterexample with the harm that its scenario does, where that can be measured. */
export async function withHarm(options: CampaignOptions, counterexample: Counterexample): Promise<Counterexample> {
  const { evidence } = counterexample;
  if (evidence.form === 'law' || !isUnexcused(options, counterexample)) return counterexample;
  const harm = await measureHarm(options.adapter, evidence.scenario, options.profile, counterexample);
  return harm === undefined ? counterexample : { ...counterexample, harm };
}
