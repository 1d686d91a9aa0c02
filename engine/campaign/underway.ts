import { type Adapter, type Crowd, UnreliableError, UnrestError } from '../../adapters/adapter.ts';
import { schemaChangeKinds } from '../../model/commands/kinds.ts';
import type { Command, Outcome, Scenario } from '../../model/scenario.ts';
import type { Property } from '../../properties/questions/index.ts';
import { baseSuitesOf } from '../../properties/subjects.ts';
import type { Judge } from '../running/checker/judge.ts';
import type { Follow } from '../running/execute.ts';
import { type OnStep, runAsync, runSync } from '../running/execute.ts';
import type { Found } from '../running/findings.ts';
import { findingKey, isInDoubt, originOf } from '../running/findings.ts';
import { type EndMs, endAfter, isOver } from '../running/pacing/timeLimit.ts';
import { idleMsOf, withoutIdleWaits } from '../running/wallClock/idleWaits.ts';
import type { WalkOptions } from '../scenarios/walking/plan.ts';
import { sourcesOf } from '../scenarios/walking/plan.ts';
import { type Answered, harmOf, notingIn } from '../shrinking/harm.ts';
import { isSame } from '../shrinking/minimize.ts';
import { RETRIES, retryWhile } from '../shrinking/repetition.ts';
import { afterRun } from '../tolerating/doubts.ts';
import { judgeOf } from '../tolerating/knowingJudge.ts';
import { isNote } from '../tolerating/notes.ts';
import type { Gathered } from '../verdict/result.ts';
import { addExercised, addFound, addShown, addSkipped, addUnjudged } from '../verdict/tally.ts';
import type { CampaignOptions } from './options.ts';
import { asChecked, isNew, isWorthShrinking, keep, type Weigh, weighing } from './shrinkFindings.ts';

/** So much of a limited time is kept for running failures again and shortening them, once there are any; but not hours of a night. */
const SHARE_FOR_SHRINKING = { virtualTime: 1 / 3, realTime: 1 / 5, stepped: 2 / 3 };
const MOST_FOR_SHRINKING_MS = { sync: 120_000, async: 1_200_000 };

/** In real time so much is always kept, so that a failure of the last scenario can be tried again. */
const FOR_LAST_DOUBTS = { share: 1 / 15, mostMs: 120_000 };

/** No repetition of a failure in doubt begins after this share of a limited time. */
const SHARE_FOR_A_DOUBT = 1 / 6;

/** For confirming findings on a stepped target, the time of so many starts of a process is kept. With shared data a restart is real then, and uses that process up. */
const STARTS_FOR_CONFIRMING = { replicas: 2.5, sharedData: 4.5 };

/** A campaign, or one job of it, while it is under way. */
export interface Underway {
  readonly options: CampaignOptions;
  /** The properties by which scenarios are judged. */
  readonly judged: readonly Property[];
  readonly gathered: Gathered;
  readonly endMs: EndMs;
  /** The keys of the findings that were run again and shortened already, where the search goes on after that. */
  readonly tried?: ReadonlySet<string>;
}

/** What the scenarios of a campaign are drawn from. */
export function walkOptionsOf({
  adapter,
  profile,
  suites,
  length,
  baseline,
}: Pick<CampaignOptions, 'adapter' | 'baseline' | 'profile' | 'suites' | 'length'>): WalkOptions {
  const { capabilities, refusalOf, topology } = adapter;
  const target = {
    capabilities,
    ...(adapter.stepping && capabilities.has('beginSchemaChange') && withScriptedSchemaChanges(adapter)),
    ...(refusalOf && { refusalOf }),
    ...(topology && { topology }),
    ...(adapter.takesSkew === true && (baseline ?? adapter).takesSkew === true && { takesSkew: true }),
    ...((adapter.stepping || adapter.isDense) && { isDense: true }),
    ...sourcesOf(adapter),
    ...(adapter.stepping?.switches && { switches: adapter.stepping.switches }),
  };
  const played = adapter.mode === 'async' && adapter.sharesFaults === true ? { sharesFaults: true } : {};
  return { profile, suite: baseSuitesOf(suites).join(','), length, ...target, ...played };
}

/** A real job starts only on a healthy table, and has hidden tablets. The model that walks follow knows neither. */
function withScriptedSchemaChanges(
  adapter: CampaignOptions['adapter'],
): Pick<WalkOptions, 'capabilities' | 'scriptsSchemaChanges'> {
  const capabilities = new Set(adapter.capabilities);
  for (const kind of schemaChangeKinds) capabilities.delete(kind);
  return { capabilities, scriptsSchemaChanges: true };
}

/** When shrinking must end: the more has failed, the longer the report takes. A stepped target runs only what is new again, on a fresh process. */
export function shrinkingEnd({ options, gathered, endMs }: Underway): EndMs {
  const { stepping, topology } = options.adapter;
  if (stepping === undefined) return endMs - (options.reportMs?.(gathered.found.size) ?? 0);
  const news = [...gathered.found.values()].filter((found) => isNew(options, found)).length;
  const confirms = options.pool !== undefined && news > 0;
  const starts = STARTS_FOR_CONFIRMING[topology?.sharedData === undefined ? 'replicas' : 'sharedData'];
  return endMs - (options.reportMs?.(news) ?? 0) - (confirms ? starts * stepping.startMs : 0);
}

/** When scenarios must end; long ago once a finding has ended the search. */
export function scenariosEnd(underway: Underway): EndMs {
  return underway.gathered.bailed ? 0 : endByTime(underway);
}

/** What has failed needs time to be run again and shortened, unless it is known, in doubt, or was shrunk against a baseline. */
function endByTime(underway: Underway): EndMs {
  const { options, gathered, tried } = underway;
  const endMs = shrinkingEnd(underway);
  const { adapter, reference, timeLimitMs = 0 } = options;
  const isWaiting = (found: Found): boolean =>
    isWorthShrinking(options, found) && tried?.has(findingKey(found.failure)) !== true;
  if (options.triage === undefined && [...gathered.found.values()].some(isWaiting)) {
    const clock = reference === undefined ? 'virtualTime' : 'realTime';
    const share = SHARE_FOR_SHRINKING[adapter.stepping ? 'stepped' : clock];
    return endMs - Math.min(MOST_FOR_SHRINKING_MS[adapter.mode], share * timeLimitMs);
  }
  const { share, mostMs } = FOR_LAST_DOUBTS;
  return adapter.capabilities.has('virtualTime') ? endMs : endMs - Math.min(mostMs, share * timeLimitMs);
}

/** A scenario, its number in the campaign, and its source. */
export type Played = Pick<Found, 'scenario' | 'run' | 'source'>;

/** Where a scenario runs: by itself on the target, unless this says otherwise. */
interface Place {
  readonly adapter?: Adapter;
  readonly crowd?: Crowd;
  /** It is not counted as a run. */
  readonly isFurther?: boolean;
  /** Chooses the commands while they run, and adds each to the scenario. */
  readonly script?: Iterable<Command>;
}

/**
 * Runs a scenario on the target and gathers what it shows. If that is a failure which must come again to count, the scenario is played
 * again at once, in its own place among those that run side by side. Each repetition is a run like any other.
 *
 * @param follow told of each step once it is judged.
 * @param adapter the cluster that it runs on.
 * @returns the judge, who knows what this run has exercised.
 * @throws TargetError when the conversation breaks; what was seen until then is gathered, unless it was unreliable.
 */
export async function judgeScenario(
  underway: Underway,
  played: Played,
  follow?: Follow,
  adapter = underway.options.adapter,
): Promise<Judge> {
  const idleMs: number[] = [];
  const noting: Steer = (judge, before, after, command) => {
    if (!adapter.capabilities.has('virtualTime')) idleMs.push(idleMsOf(command, before, after));
    return void follow?.(judge, before, after, command);
  };
  const judge = await play(underway, played, scenariosEnd(underway), noting, { adapter });
  await repeatWithoutIdling(underway, played, idleMs, adapter);
  await repeatWhileInDoubt(underway, played, { adapter });
  return judge;
}

/** A quick first retry. It can confirm the failures in doubt, but it is not their chance: they may need the waits. */
async function repeatWithoutIdling(
  underway: Underway,
  played: Played,
  idleMs: readonly number[],
  adapter: Adapter,
): Promise<void> {
  const last = Math.max(...openDoubts(underway, played.scenario).map(({ failure }) => failure.index));
  const scenario = last < 0 ? undefined : withoutIdleWaits(played.scenario, idleMs, last);
  if (scenario === undefined || underway.gathered.bailed) return;
  await play(underway, { ...played, scenario }, shrinkingEnd(underway), neverStopping(undefined), { adapter }).catch(
    nothingIfRestless,
  );
}

/** A follower of steps that lets the run go on. */
export function neverStopping(follow: Follow | undefined): Steer {
  return (judge, before, after, command) => void follow?.(judge, before, after, command);
}

/** The failures of this scenario that wait for a repetition. */
export function openDoubts({ gathered }: Underway, scenario: Scenario): readonly Found[] {
  return [...gathered.found.values()].filter(
    (found) => found.scenario === scenario && isInDoubt(found) && runsOf(found) < RETRIES,
  );
}

/**
 * Gives the failures in doubt the repetitions that they have not had yet, as far as there is time. Those that had none come first.
 *
 * @throws TargetError when the conversation breaks.
 */
export async function repeatDoubts(underway: Underway): Promise<void> {
  const doubts = [...underway.gathered.found.values()].filter(isInDoubt);
  for (const found of doubts.sort((one, other) => runsOf(one) - runsOf(other)))
    await repeatWhileInDoubt(underway, originOf(found));
}

function runsOf({ repetition }: Found): number {
  return repetition?.runs ?? 0;
}

async function repeatWhileInDoubt(underway: Underway, played: Played, place?: Place): Promise<void> {
  const { options, gathered } = underway;
  const untilMs = endAfter(options.timeLimitMs && options.timeLimitMs * SHARE_FOR_A_DOUBT);
  const doubts = () => openDoubts(underway, played.scenario);
  await retryWhile(
    () => doubts().length > 0 && !gathered.bailed && !isOver(Math.min(untilMs, shrinkingEnd(underway))),
    () => repeat(underway, played, doubts(), place),
  );
}

/**
 * Plays a scenario again until these failures have shown, or to its end: what time brings about shows at another step in each run. It
 * was the chance of a failure if it got as far as the first time, and the property had something to judge. In a crowd the first will do:
 * what the others did to the cluster cannot be brought back, so waiting for a better chance would never end.
 */
export async function repeat(
  underway: Underway,
  played: Played,
  doubts: readonly Found[],
  place?: Place,
): Promise<void> {
  const { judged, gathered } = underway;
  let steps = 0;
  const untilShown = ({ failures }: Judge): 'stop' | undefined => {
    steps += 1;
    return doubts.every(({ failure }) => failures.some((other) => isSame(other, failure))) ? 'stop' : undefined;
  };
  const { exercised } = await play(underway, played, shrinkingEnd(underway), untilShown, place).catch(
    nothingIfRestless,
  );
  for (const { failure } of doubts) {
    const found = gathered.found.get(findingKey(failure));
    const wasJudged =
      place?.crowd !== undefined || (exercised[judged.findIndex(({ id }) => id === failure.property)] ?? 0) > 0;
    if (found !== undefined && isInDoubt(found) && wasJudged && steps > failure.index)
      gathered.found.set(findingKey(failure), afterRun(found, false));
  }
}

/** Views that never stand still end one scenario only. */
export function nothingIfRestless(error: unknown): Pick<Judge, 'exercised'> {
  if (error instanceof UnrestError) return { exercised: new Uint32Array() };
  throw error;
}

/** Told of each step once it is judged; `stop` ends the run. */
export type Steer = (...step: [...Parameters<Follow>, outcome: Outcome]) => 'stop' | undefined;

/** Runs a scenario once, and gathers what it shows. */
export async function play(
  underway: Underway,
  played: Played,
  endMs: EndMs,
  follow: Steer,
  { adapter = underway.options.adapter, crowd, isFurther = false, script }: Place = {},
): Promise<Judge> {
  const scenario = script === undefined ? played.scenario : { ...played.scenario, script };
  underway.options.onScenario?.(script !== undefined);
  const followed = underway.options.triage?.follow(played);
  const judge = followed?.judge ?? judgeOf(underway.options, underway.judged);
  const steps: Answered[] = [];
  const note = notingIn(steps);
  const weigh = weighing(underway.options, underway.gathered);
  // A real cluster has all rows, even if a look seldom meets some.
  const mayLackRows = adapter.capabilities.has('virtualTime')
    ? adapter.stepping === undefined
    : adapter.topology === undefined;
  const watch = adapter.capabilities.has('virtualTime') ? undefined : watching(underway, judge, played, weigh);
  const onStep: OnStep = (command, outcome, before, after) => {
    if (mayLackRows) addShown(underway.gathered, after);
    const wish = follow(judge, before, after, command, outcome);
    note(command, outcome, before, after);
    return watch?.() ?? wish;
  };
  const end = (): void => {
    underway.gathered.runs += isFurther ? 0 : 1;
    gather(underway, played, followed === undefined ? judge : { ...judge, failures: [] }, steps, weigh);
  };
  try {
    if (adapter.mode === 'sync') runSync(adapter, scenario, judge, onStep);
    else await runAsync(adapter, scenario, judge, onStep, endMs, true, crowd);
  } catch (error) {
    if (!(error instanceof UnreliableError)) end();
    throw error;
  }
  end();
  if (followed !== undefined)
    for (const found of await followed.newFailures()) keep(underway.options, underway.gathered, found);
  return judge;
}

/** In real time the rest of a scenario may take minutes: failures are told at their step, and with `bail` it ends at one that counts. */
function watching({ options, gathered }: Underway, judge: Judge, played: Played, weigh: Weigh) {
  const told = new Set<string>();
  const counts = (found: Found): boolean => !isInDoubt(weigh(found)) && isNew(options, asChecked(options, found));
  return (): 'stop' | undefined => {
    const fresh = judge.failures
      .map((failure) => ({ failure, ...played }))
      .filter((found) => !told.has(findingKey(found.failure)) && isNew(options, found));
    for (const { failure } of fresh) {
      told.add(findingKey(failure));
      options.onFailure?.(failure);
    }
    if (options.bail !== true) return undefined;
    return gathered.bailed || fresh.some(counts) ? 'stop' : undefined;
  };
}

function gather(underway: Underway, played: Played, judge: Judge, steps: readonly Answered[], weigh: Weigh): void {
  const { options, judged, gathered } = underway;
  const isStill = options.adapter.capabilities.has('virtualTime');
  gathered.commands +=
    isStill && options.adapter.stepping === undefined ? played.scenario.commands.length : steps.length;
  for (const [nth, { id }] of judged.entries()) addExercised(gathered, id, judge.exercised[nth] ?? 0);
  for (const [id, reasons] of judge.skipped) addSkipped(gathered, id, reasons);
  addUnjudged(gathered, judge.unjudged);
  for (const goal of judge.overlaps ?? []) gathered.overlaps.add(goal);
  // Only what is shrunk gets a worst case.
  const harm =
    isStill && judge.failures.some(({ isKnown }) => isKnown !== true) ? harmOf(played.scenario, steps) : undefined;
  const worst =
    harm !== undefined && harm.lostLoads + harm.outageMs > 0
      ? { worst: { scenario: played.scenario, run: played.run, harm } }
      : {};
  for (const failure of judge.failures) {
    const met = { failure, ...played, ...worst };
    const found = weigh(failure.isKnown === true || isOver(endByTime(underway)) ? met : asChecked(options, met));
    keep(options, gathered, found);
    addFound(gathered, found);
  }
  tellProgress(underway);
}

/** Says how many scenarios have been judged. */
export function tellProgress({ options, gathered: { runs, commands, found } }: Underway): void {
  const of = Math.max(runs, Math.ceil(options.runs / (options.shard?.count ?? 1)));
  const failures = [...found.values()].filter(({ failure }) => !isNote(options, failure)).length;
  options.onProgress?.({ phase: 'scenarios', done: runs, of, commands, failures });
}
