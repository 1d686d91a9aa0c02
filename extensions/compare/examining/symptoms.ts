import { findingKey } from '../../../engine/index.ts';
import { cutAfter } from '../../../engine/scenarios/edits.ts';
import { failsOnSoundSystem } from '../../../engine/tolerating/accusations.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { schedulesFor } from '../../simulation/virtualTime/schedules.ts';
import { isFixed } from '../recovery/fixes.ts';
import { type Recovery, recoveryAfter } from '../recovery/recovery.ts';
import type { Build } from '../traces/build.ts';
import { aspectOf } from '../traces/differences.ts';
import type { Divergence } from '../traces/divergence.ts';
import { expectRepeatable, type Pair } from '../traces/pair.ts';
import type { Trace } from '../traces/trace.ts';
import type { Both, Side, StepFailure, Symptom } from '../types.ts';
import { exampleOf } from './example.ts';
import { brokenOnlyBy, isAmong, recurring } from './promises.ts';

/** Under so many of so many schedules a frontend must break a promise again. Chance alone leads it to the bugs that both builds have. */
const recurrences = { least: 4, of: 8 };

/** A scenario, and where the builds part in it. */
export interface ShownDivergence {
  readonly scenario: Scenario;
  readonly found: Divergence | undefined;
}

/**
 * Lets both builds recover from a scenario, and tells the promises that only one breaks. If the target breaks one only during the
 * recovery, the example goes on up to there.
 *
 * @param from the index of the command from which on other schedules may lead the other build to break the same promises
 */
export async function symptomIn(pair: Pair, shown: ShownDivergence, from: number): Promise<Omit<Symptom, 'run'>> {
  const { scenario, found } = shown;
  const steps = scenario.commands.length;
  const recovery = await recoveryAfter(pair, scenario);
  await pair.both((build) => expectRepeatable(build, scenario, build === pair.base ? recovery.base : recovery.target));
  const through = (promises: readonly StepFailure[]): Scenario =>
    cutAfter(recovery.scenario, Math.max(steps - 1, ...promises.map(({ index }) => index)));
  const upheld = (side: Side, all: readonly StepFailure[]): Promise<StepFailure[]> => {
    const promises = accusing(pair[side], through(all), all);
    const schedules = schedulesFor(0, recurrences.of).map((each) => ({ ...each, from: Math.max(0, from) }));
    return recurring(
      pair,
      { side, promises, scenario: pair.settled(through(promises)) },
      schedules,
      pair.isStepped ? recurrences.least : 0,
    );
  };
  const atOnce = await upheld('target', brokenOnlyBy('target', recovery, steps));
  const later = brokenOnlyBy('target', recovery).filter(({ index }) => index >= steps);
  const breaks = atOnce.length > 0 ? atOnce : await upheld('target', later);
  const fixes = await upheld('base', await fixedIn(pair, shown, recovery));
  return { ...labelled(found, { breaks, fixes }), example: exampleOf(through(breaks), recovery, found?.ignored ?? []) };
}

/** The promises that the base breaks in a scenario, and the target keeps in the same situation. */
export async function fixedIn(
  { base }: Pair,
  { scenario, found }: ShownDivergence,
  recovery: Recovery,
): Promise<StepFailure[]> {
  const own = brokenOnlyBy('base', recovery, scenario.commands.length);
  const byThen = found === undefined || own.length === 0 ? own : (await base.judge(found.scenario)).broken;
  return own.filter((each) => isFixed(each, recovery, isAmong(byThen, each) ? undefined : found));
}

/** The symptom that the start of a run shows, where the base cannot be run again. */
export function recordedSymptomIn(
  target: Build,
  { scenario, found }: ShownDivergence,
  traces: Both<Trace>,
): Omit<Symptom, 'run'> {
  const steps = scenario.commands.length;
  const breaks = accusing(target, scenario, brokenOnlyBy('target', traces, steps));
  const fixes = brokenOnlyBy('base', traces, found?.step ?? steps);
  return { ...labelled(found, { breaks, fixes }), example: exampleOf(scenario, traces, found?.ignored ?? []) };
}

/** What a sound system fails alike is a mistake of the kit. */
function accusing(build: Build, scenario: Scenario, broken: readonly StepFailure[]): StepFailure[] {
  return broken.filter((each) => !failsOnSoundSystem(build, each, scenario));
}

function labelled(found: Divergence | undefined, promises: Pick<Symptom, 'breaks' | 'fixes'>): Omit<Symptom, 'run'> {
  if (found === undefined)
    return { ...promises, kind: [...promises.breaks, ...promises.fixes].map(findingKey).join(', '), aspects: [] };
  return {
    ...promises,
    kind: found.kind,
    aspects: [...new Set([...found.differences.map(aspectOf), ...found.passed])],
  };
}
