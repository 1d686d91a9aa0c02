import { type AsyncAdapter, allCapabilities, TargetError } from '../../../adapters/adapter.ts';
import type { CampaignOptions, CampaignResult, Totals } from '../../../engine/index.ts';
import { addSkipped, emptyTotals, type Failure, newJudge, resultOf, unshrunk } from '../../../engine/index.ts';
import type { RecordedSession } from '../../../fixtures/runs/read.ts';
import { holdsIn } from '../../../model/editions.ts';
import { canJudgeSessions, sessionChecks } from '../../../properties/catalog.ts';
import type { Answer } from '../../../properties/operations/index.ts';
import { CaseCounter, type Say } from '../../../properties/questions/index.ts';
import type { JudgeOptions } from '../../../reports/recordings/runs/judge.ts';
import { emptyObservation } from '../../../reports/recordings/runs/seen.ts';
import { accountOf } from './account.ts';
import { type ShownAnswer, shownIn } from './statements.ts';

/** One judgement of a session. */
interface Work {
  readonly shown: readonly ShownAnswer[];
  readonly given: JudgeOptions;
  readonly totals: Totals;
  /** The answers in which a property had something to judge. */
  readonly judged: Set<ShownAnswer>;
  /** Those in which only properties of other suites had. */
  readonly ofOtherSuites: Set<ShownAnswer>;
}

/**
 * Judges a session that was recorded by hand. Nobody knows what else happened to the system and when each answer was given, so
 * that only what the answers prove by themselves counts. All other properties stay unknown.
 */
export async function judgeSession(recording: RecordedSession, given: JudgeOptions): Promise<CampaignResult> {
  const shown = shownIn(recording);
  const totals = { ...emptyTotals(), runs: 1, commands: shown.length };
  const work: Work = { shown, given, totals, judged: new Set(), ofOtherSuites: new Set() };
  if (recording.isCopied !== true) judgeForms(work);
  judgeContents(work);
  for (const { id } of given.properties.filter((property) => !canJudgeSessions(property)))
    totals.unanswered.set(id, 'a session cannot show it');
  // Nothing is asked of the system, so that no property lacks anything that it could do.
  const capabilities = new Set(allCapabilities);
  const result = resultOf(optionsOf({ ...silentAdapter(recording), capabilities }, given), totals);
  return { ...result, session: accountOf(recording, shown, work) };
}

/** Sessions are had with StarRocks, which its own conventions bind. */
function optionsOf(adapter: AsyncAdapter, given: JudgeOptions): CampaignOptions {
  return {
    ...given,
    adapter,
    conventions: true,
    seed: 0,
    runs: 1,
    length: 0,
    timeLimitMs: undefined,
    shrinkExecutions: 0,
  };
}

/** Judges the form of each answer. */
function judgeForms(work: Work): void {
  const properties = work.given.properties.filter((property) => property.isAboutAnswers === true);
  const judge = newJudge(properties, work.given.profile);
  const nothing = emptyObservation();
  const exercised = (): number => properties.reduce((sum, _property, nth) => sum + (judge.exercised[nth] ?? 0), 0);
  for (const each of work.shown) {
    // A client prints no columns where there is no row.
    if (each.step === undefined || each.answer?.result.columns.length === 0) continue;
    const [failures, before] = [judge.failures.length, exercised()];
    judge.feed(each.step.command, each.step.outcome, nothing, nothing);
    if (exercised() > before) work.judged.add(each);
    for (const failure of judge.failures.slice(failures)) report(each, failure, work);
  }
  for (const [nth, { id }] of properties.entries()) work.totals.exercised.set(id, judge.exercised[nth] ?? 0);
}

/** Judges what the answers say. */
function judgeContents(work: Work): void {
  const { shown, given } = work;
  const byAnswer = new Map(shown.flatMap((each) => (each.answer === undefined ? [] : [[each.answer, each] as const])));
  const answers = [...byAnswer.keys()];
  for (const { property, judge } of sessionChecks) {
    const isChosen = given.properties.some((each) => each.id === property && holdsIn(given.profile, each));
    const counters: CaseCounter[] = [];
    const sayOf = (answer: Answer): Say => {
      const each = byAnswer.get(answer);
      if (each === undefined) throw new RangeError(`${property} speaks of an answer that the session does not have`);
      const counter = new CaseCounter(
        isChosen ? sayAbout(each, property, work) : { ...silence, exercised: () => work.ofOtherSuites.add(each) },
      );
      counters.push(counter);
      return counter;
    };
    judge(answers, sayOf, given.profile);
    for (const counter of counters) counter.endCase();
  }
}

const silence: Say = { exercised: () => undefined, skipped: () => undefined, violated: () => undefined };

function sayAbout(each: ShownAnswer, property: string, work: Work): Say {
  const { exercised } = work.totals;
  return {
    skipped: (reason) => addSkipped(work.totals, property, [[reason, 1]]),
    exercised: () => {
      exercised.set(property, (exercised.get(property) ?? 0) + 1);
      work.judged.add(each);
    },
    violated: (kind, message) => report(each, { property, kind, message, index: 0 }, work),
  };
}

/** Keeps the first failure of each property and kind. */
function report({ step, source }: ShownAnswer, failure: Failure, { given, totals }: Work): void {
  if (totals.counterexamples.some(({ property, kind }) => property === failure.property && kind === failure.kind))
    return;
  const steps = step === undefined ? [] : [step];
  const scenario = {
    profile: given.profile.name,
    suite: given.suites.join(','),
    topology: { backends: [] },
    commands: steps.map(({ command }) => command),
    choices: steps.map(() => []),
  };
  const message = `${failure.message} (in the answer at line ${source.line})`;
  const found = unshrunk({ failure: { ...failure, message }, scenario, run: 1 }, given.properties);
  const trace = steps.map((each) => ({ ...each, nowMs: 0, changes: [] }));
  totals.counterexamples.push({ ...found, evidence: { form: 'scenario', scenario, trace } });
}

/** A session by hand shows neither commands nor time: there is nothing that could be asked of it. */
export function silentAdapter({ path }: RecordedSession): AsyncAdapter {
  const unable = async (): Promise<never> => {
    throw new TargetError('unable', `${path} is a session that was recorded by hand; it can only be certified`);
  };
  return {
    mode: 'async',
    target: `recording:${path}`,
    profile: 'documented-3.4',
    capabilities: new Set(),
    open: unable,
    law: unable,
    close: async () => undefined,
  };
}
