import { UnreliableError } from '../../adapters/adapter.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { Judge, Property } from '../judging/index.ts';
import { judgeOf } from './deviations/knowingJudge.ts';
import { type OnStep, runAsync, runSync } from './execute.ts';
import type { WalkOptions } from './generator/walk.ts';
import { type Answered, harmOf, notingIn } from './harm.ts';
import { isNote } from './notes.ts';
import type { Follow } from './plan/progress.ts';
import type { Gathered } from './result.ts';
import { asChecked, isNew, keep } from './shrinkFindings.ts';
import { addExercised, addFound, addSkipped, findingKey } from './tally.ts';
import { type EndMs, isOver } from './timeLimit.ts';
import type { CampaignOptions, Found } from './types.ts';

/** So much of a limited time is kept for running failures again and shortening them, once there are any; but not hours of a night. */
const SHARE_FOR_SHRINKING = { virtualTime: 1 / 3, realTime: 1 / 5 };
const MOST_FOR_SHRINKING_MS = { sync: 120_000, async: 1_200_000 };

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
export function walkOptionsOf({ adapter, profile, suites, length }: CampaignOptions): WalkOptions {
  const { capabilities, topology } = adapter;
  return { profile, suite: suites.join(','), length, capabilities, ...(topology === undefined ? {} : { topology }) };
}

/** When shrinking must end: the more has failed, the longer the report takes. */
export function shrinkingEnd({ options, gathered, endMs }: Underway): EndMs {
  return endMs - (options.reportMs?.(gathered.found.size) ?? 0);
}

/** When scenarios must end; long ago once a finding has ended the search. */
export function scenariosEnd(underway: Underway): EndMs {
  return underway.gathered.bailed ? 0 : endByTime(underway);
}

/** What has failed needs time to be run again and shortened, unless it is known. */
function endByTime(underway: Underway): EndMs {
  const { options, gathered, tried } = underway;
  const endMs = shrinkingEnd(underway);
  const isWaiting = (found: Found): boolean => isNew(options, found) && tried?.has(findingKey(found.failure)) !== true;
  if (![...gathered.found.values()].some(isWaiting)) return endMs;
  const share = SHARE_FOR_SHRINKING[options.reference === undefined ? 'virtualTime' : 'realTime'];
  return endMs - Math.min(MOST_FOR_SHRINKING_MS[options.adapter.mode], share * (options.timeLimitMs ?? 0));
}

/**
 * Runs a scenario on the target and gathers what it shows.
 *
 * @param run its number in the campaign.
 * @param follow told of each step once it is judged.
 * @returns the judge, who knows what this run has exercised.
 * @throws TargetError when the conversation breaks; what was seen until then is gathered, unless it was unreliable.
 */
export async function judgeScenario(
  underway: Underway,
  scenario: Scenario,
  run: number,
  follow?: Follow,
): Promise<Judge> {
  const { adapter } = underway.options;
  const judge = judgeOf(underway.options, underway.judged);
  const steps: Answered[] = [];
  const note = notingIn(steps);
  const watch = adapter.capabilities.has('virtualTime') ? undefined : watching(underway, judge, scenario, run);
  const onStep: OnStep = (command, outcome, before, after) => {
    follow?.(judge, before, after);
    note(command, outcome, before, after);
    return watch?.();
  };
  try {
    if (adapter.mode === 'sync') runSync(adapter, scenario, judge, onStep);
    else await runAsync(adapter, scenario, judge, onStep, scenariosEnd(underway), true);
  } catch (error) {
    if (!(error instanceof UnreliableError)) gather(underway, scenario, run, judge, steps);
    throw error;
  }
  gather(underway, scenario, run, judge, steps);
  return judge;
}

/** In real time the rest of a scenario may take minutes: failures are told at their step, and with `bail` it ends there. */
function watching({ options, gathered }: Underway, judge: Judge, scenario: Scenario, run: number) {
  const told = new Set<string>();
  return (): 'stop' | undefined => {
    const fresh = judge.failures
      .map((failure) => ({ failure, scenario, run }))
      .filter((found) => !told.has(findingKey(found.failure)) && isNew(options, found));
    for (const { failure } of fresh) {
      told.add(findingKey(failure));
      options.onFailure?.(failure);
    }
    if (options.bail !== true) return undefined;
    return gathered.bailed || fresh.some((found) => isNew(options, asChecked(options, found))) ? 'stop' : undefined;
  };
}

function gather(underway: Underway, scenario: Scenario, run: number, judge: Judge, steps: readonly Answered[]): void {
  const { options, judged, gathered } = underway;
  gathered.runs += 1;
  gathered.commands += scenario.commands.length;
  for (const [nth, { id }] of judged.entries()) addExercised(gathered, id, judge.exercised[nth] ?? 0);
  for (const [id, reasons] of judge.skipped) addSkipped(gathered, id, reasons);
  const isComparable = judge.failures.length > 0 && options.adapter.capabilities.has('virtualTime');
  const harm = isComparable ? harmOf(scenario, steps) : undefined;
  const worst = harm !== undefined && harm.lostLoads + harm.outageMs > 0 ? { worst: { scenario, run, harm } } : {};
  for (const failure of judge.failures) {
    const met = { failure, scenario, run, ...worst };
    const found = isOver(endByTime(underway)) ? met : asChecked(options, met);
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
