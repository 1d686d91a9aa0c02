import { type AsyncAdapter, TargetError } from '../../../adapters/adapter.ts';
import type { CampaignOptions, CampaignResult, Counterexample, Failure, TraceStep } from '../../../engine/index.ts';
import {
  accuses,
  addSkipped,
  addUnjudged,
  byStep,
  changesBetween,
  checked,
  cutAfter,
  emptyTotals,
  FIXED_SOURCE,
  interruption,
  isTolerated,
  joined,
  judgeLaw,
  judgeOf,
  mustComeAgain,
  putInOrder,
  resultOf,
  runAsync,
  type Totals,
  unshrunk,
  wireLawSamples,
} from '../../../engine/index.ts';
import type { RecordedCampaign, RecordedRun } from '../../../fixtures/runs/read.ts';
import type { LawProperty, Property } from '../../../properties/questions/index.ts';
import { essenceOf, missingFor } from '../../../properties/questions/index.ts';
import { neverAsked, replayingAdapter, scenarioOf } from './adapter.ts';
import { type JudgedRun, repetitionOf } from './repetition.ts';

/** What of a campaign's options a recording does not decide. */
export type JudgeOptions = Pick<
  CampaignOptions,
  'profile' | 'suites' | 'properties' | 'known' | 'conventions' | 'onProgress' | 'onCounterexample'
>;

/** One judgement of a recording. */
interface Work {
  readonly recording: RecordedCampaign;
  readonly options: CampaignOptions;
  readonly adapter: AsyncAdapter;
  /** The properties that judge scenarios. */
  readonly judged: readonly Property[];
  readonly totals: Totals;
  /** Every occurrence of a failure that no known deviation excuses. */
  readonly occurrences: Counterexample[];
}

/**
 * Judges a recorded run as its campaign did, with the properties of today. The target is not asked, so nothing new is tried: a
 * counterexample is the shortest scenario with that failure among those that were run.
 */
export async function judgeRecording(recording: RecordedCampaign, given: JudgeOptions): Promise<CampaignResult> {
  const adapter = replayingAdapter(recording);
  const rest = { length: 0, timeLimitMs: undefined, shrinkExecutions: 0 };
  const drawn = recording.runs.filter(({ isDrawn, isFixed }) => isDrawn && !isFixed).length;
  const options: CampaignOptions = { ...given, ...rest, seed: recording.head.seed, runs: drawn, adapter };
  const able = given.properties.filter((property) => missingFor(property, adapter).length === 0);
  const judged = able.filter((property) => property.form !== 'law');
  const work = { recording, options, adapter, judged, totals: emptyTotals(), occurrences: [] };
  for (const law of able) if (law.form === 'law') await judgeRecordedLaw(work, law);
  putInOrder(work.totals);
  const runs: JudgedRun[] = [];
  for (const run of recording.runs) runs.push(await judgeRun(work, run));
  if (recording.gap !== undefined) work.totals.interrupted ??= { fault: 'disconnected', message: recording.gap };
  const counterexamples = work.totals.counterexamples.map((each) =>
    isTolerated(options.known ?? [], each) ? each : withRepetition(work, runs, upheld(work, each)),
  );
  const result = resultOf(options, {
    ...work.totals,
    counterexamples,
    ...(recording.goals && { goals: recording.goals }),
  });
  for (const counterexample of result.counterexamples) options.onCounterexample?.(counterexample);
  return result;
}

/** Checks a counterexample. If it is a false alarm, the shortest occurrence of its kind that is none takes its place. */
function upheld({ options, occurrences }: Work, shortest: Counterexample): Counterexample {
  if (!accuses(options, shortest)) return shortest;
  const first = checked(options, shortest);
  if (first.soundSystem === undefined) return first;
  const other = occurrences
    .filter(({ property, kind }) => property === shortest.property && kind === shortest.kind)
    .sort((one, another) => lengthOf(one) - lengthOf(another))
    .find((each) => checked(options, each).soundSystem === undefined);
  return other === undefined ? first : { ...shortest, ...other };
}

/** Only questions all of whose answers were recorded count. */
async function judgeRecordedLaw(work: Work, law: LawProperty): Promise<void> {
  const { options, totals } = work;
  const { adapter, profile, seed } = options;
  let answered = 0;
  const careful: LawProperty = {
    ...law,
    judge: (calls, answers, by) => {
      if (answers.includes(neverAsked)) return undefined;
      answered += 1;
      return law.judge(calls, answers, by);
    },
  };
  const { counterexample, interrupted, unanswered } = await judgeLaw(careful, adapter, profile, seed, wireLawSamples);
  if (!totals.exercised.has(law.id)) totals.exercised.set(law.id, answered);
  totals.interrupted ??= interrupted;
  if (unanswered !== undefined) totals.unanswered.set(law.id, unanswered);
  if (counterexample === undefined) return;
  totals.counterexamples.push(counterexample);
  for (const essence of essenceOf(law)) await judgeRecordedLaw(work, essence);
}

/** What was run to shorten a failure may fail in its turn, but does not count as exercise, nor when it broke off. */
async function judgeRun(
  { recording, options, adapter, judged, totals, occurrences }: Work,
  run: RecordedRun,
): Promise<JudgedRun> {
  const scenario = scenarioOf(recording, run);
  const judge = judgeOf(options, judged);
  const trace: TraceStep[] = [];
  const interrupted = await interruption(async () => {
    await runAsync(adapter, scenario, judge, (command, outcome, before, after) => {
      trace.push({ command, outcome, nowMs: after.nowMs, changes: changesBetween(before, after) });
      return undefined;
    });
    const last = run.events.at(-1);
    if (last !== undefined && 'broke' in last) throw new TargetError(last.broke.fault, last.broke.message);
  });
  if (run.isDrawn) {
    if (!run.events.some((event) => 'broke' in event && event.broke.isUnrest === true))
      totals.interrupted ??= interrupted;
    totals.runs += run.isFixed ? 0 : 1;
    totals.commands += scenario.commands.length;
    for (const [nth, { id }] of judged.entries()) {
      totals.exercised.set(id, (totals.exercised.get(id) ?? 0) + (judge.exercised[nth] ?? 0));
    }
    for (const [id, reasons] of judge.skipped) addSkipped(totals, id, reasons);
    addUnjudged(totals, judge.unjudged);
  }
  for (const failure of judge.failures.toSorted(byStep)) {
    const found = unshrunk(
      { failure, scenario, ...(run.isFixed ? { run: 0, source: FIXED_SOURCE } : { run: totals.runs }) },
      options.properties,
    );
    const occurrence = { ...found, evidence: evidenceOf(failure, found.evidence, trace) };
    keepShortest(totals.counterexamples, options, occurrence);
    if (failure.isKnown !== true) occurrences.push(occurrence);
  }
  const { runs: done, commands, counterexamples } = totals;
  options.onProgress?.({ phase: 'scenarios', done, of: options.runs, commands, failures: counterexamples.length });
  const exercised = new Set(judged.filter((_, nth) => judge.exercised[nth] !== 0).map(({ id }) => id));
  return { run, failures: judge.failures, exercised };
}

/** Where time passes by itself, a failure that was seen once may be an accident. */
function withRepetition({ options }: Work, runs: readonly JudgedRun[], counterexample: Counterexample): Counterexample {
  if (options.adapter.capabilities.has('virtualTime') || counterexample.evidence.form === 'law') return counterexample;
  const repetition = repetitionOf(counterexample, runs);
  const isUnconfirmed =
    repetition.failures === 0 && accuses(options, counterexample) && mustComeAgain(options, counterexample);
  return { ...counterexample, repetition, ...(isUnconfirmed ? { unconfirmed: true } : {}) };
}

function evidenceOf(
  { index }: Failure,
  evidence: Counterexample['evidence'],
  trace: readonly TraceStep[],
): Counterexample['evidence'] {
  if (evidence.form === 'law') return evidence;
  return { form: 'scenario', scenario: cutAfter(evidence.scenario, index), trace: trace.slice(0, index + 1) };
}

/**
 * One of each property and kind: how it was found first, with the shortest evidence; of several the one that was tried last. What
 * the known deviations excuse gives way to what they do not.
 */
function keepShortest(kept: Counterexample[], { known = [] }: CampaignOptions, next: Counterexample): void {
  const nth = kept.findIndex(({ property, kind }) => property === next.property && kind === next.kind);
  const before = kept[nth];
  if (before === undefined) kept.push(next);
  else if (isTolerated(known, before) !== isTolerated(known, next))
    kept[nth] = isTolerated(known, next) ? joined(before, next) : joined(next, before);
  else {
    const { message, evidence, subject } = lengthOf(next) <= lengthOf(before) ? next : before;
    kept[nth] = joined({ ...before, message, evidence, ...(subject && { subject }) }, next);
  }
}

function lengthOf({ evidence }: Counterexample): number {
  return evidence.form === 'law' ? 0 : evidence.scenario.commands.length;
}
