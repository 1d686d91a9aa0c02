import { findingKey } from '../../../engine/index.ts';
import { blocksForGood, failureOf, type StepIncident } from '../../../engine/running/checker/incidents.ts';
import { cutAfter } from '../../../engine/scenarios/edits.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { isAboutReplay, isCorePromise } from '../../../properties/incidents.ts';
import { schedulesFor } from '../../simulation/virtualTime/schedules.ts';
import { isFixed } from '../recovery/fixes.ts';
import { type Recovery, recoveryAfter } from '../recovery/recovery.ts';
import { aspectOf } from '../traces/differences.ts';
import { isPaused } from '../traces/divergence.ts';
import { otherHolds, refusedPauses } from '../traces/holds/otherPauses.ts';
import { raceIn, withoutRace } from '../traces/holds/otherWindows.ts';
import type { Pair } from '../traces/pair.ts';
import type { Trace } from '../traces/trace.ts';
import { type Both, type Example, opposite, type Side, type Symptom } from '../types.ts';
import { covers, distinct, hasCounterpart, newCyclesIn, shownOnlyBy, stepsAlike } from './counterparts.ts';
import { exampleOf } from './example.ts';
import { type ShrinkLimits, shrunk } from './shrink.ts';

/** How many other schedules are tried before shrinking, after it, and after it under a pause. */
const schedules = { first: 2, last: 20, paused: 7 };

/** So many other pauses are tried before shrinking. */
const EARLY_HOLDS = 5;

/** If both builds have a bug, less than one in a hundred examinations sees it so often on one of them and never on the other. */
export const RECURRENCES = 7;

/** An incident that only one build shows in a scenario. */
export interface Suspicion {
  readonly side: Side;
  readonly incident: StepIncident;
  readonly scenario: Scenario;
  readonly traces: Both<Trace>;
}

/** One that has stood its examination. */
export interface UpheldSymptom {
  readonly symptom: Omit<Symptom, 'run'>;
  /** All that only this build shows in the example. */
  readonly incidents: readonly StepIncident[];
  /** It is more than chance, so it counts even if the other build shows the same kind in other scenarios. */
  readonly isUsual: boolean;
}

/** Why nobody knows whether the base keeps the promise. */
type Doubts = Pick<Symptom, 'baseLacksPoint' | 'isRare'>;

/** Shrinks the scenario of an incident, and tries to make the other build show it. Undefined if that may have the same bug. */
export async function examined(pair: Pair, budget: ShrinkLimits, given: Suspicion): Promise<UpheldSymptom | undefined> {
  const best = await shortest(pair, budget, given);
  if (best === undefined) return undefined;
  const { scenario, incident, traces } = best;
  const chances = await otherChances(pair, best);
  if (chances === undefined) return undefined;
  const isRace = isPaused(scenario) && (raceIn(scenario) < 0 || !(await pair.diverge(withoutRace(scenario), [])));
  const times = await recurrences(pair, best, isRace ? schedules.paused : schedules.last);
  if (times === undefined) return undefined;
  // A race needs its schedule. Anything else that seldom recurs may follow from a free choice at which the builds have parted.
  const isFair = isRace || stepsAlike(scenario, traces) >= incident.index;
  const isRare = times < RECURRENCES && (incident.isHarmless === true || !isFair);
  if (isRare && !(best.side === 'target' && isOfThread(incident))) return undefined;
  const isUnmatched = chances.every((trace) => refusedPauses(trace).length > 0);
  if (isUnmatched && best.side === 'base') return undefined;
  const recovery = await recoveryFor(pair, best);
  if (best.side === 'base' && !(await isFixedIn(pair, best, recovery))) return undefined;
  const example = exampleOf(scenario, recovery ?? (await pair.both((build) => build.measure(scenario))), []);
  const isHeldAlike = refusedPauses(traces[opposite[best.side]]).length === 0;
  const doubts: Doubts = { ...(isUnmatched && { baseLacksPoint: true }), ...(isRare && { isRare }) };
  return { ...asSymptom(best, example, doubts), isUsual: times >= RECURRENCES && isHeldAlike };
}

/** An exception or a wrong use of locks names its place in the code. Other incidents have many causes, of which the base has some. */
export function isOfThread({ check, isHarmless }: StepIncident): boolean {
  return isHarmless !== true && !isAboutReplay(check) && !isCorePromise(check);
}

async function isFixedIn(pair: Pair, suspicion: Suspicion, recovery: Recovery | undefined): Promise<boolean> {
  const found = await pair.diverge(suspicion.scenario, []);
  const parted = found && (await shownIn(pair, suspicion, found.scenario)) === undefined ? found : undefined;
  return recovery === undefined ? parted === undefined : isFixed(suspicion.incident, recovery, parted);
}

async function shortest(pair: Pair, budget: ShrinkLimits, given: Suspicion): Promise<Suspicion | undefined> {
  const show = (candidate: Scenario) => shownIn(pair, given, candidate);
  const met = await show(cutAfter(given.scenario, given.incident.index));
  if (met === undefined || budget.executions === 0) return met;
  if ((await recurrences(pair, met, schedules.first)) === undefined) return undefined;
  if (isPaused(met.scenario) && (await otherChances(pair, met, EARLY_HOLDS)) === undefined) return undefined;
  return show((await shrunk(met, show, budget)).scenario);
}

/** The same where the base cannot be run again. */
export function asRecorded(suspicion: Suspicion): UpheldSymptom | undefined {
  const { incident, traces } = suspicion;
  const scenario = cutAfter(suspicion.scenario, incident.index);
  if (suspicion.side === 'base' && stepsAlike(scenario, traces) < incident.index) return undefined;
  return {
    ...asSymptom({ ...suspicion, scenario }, exampleOf(scenario, traces, []), {}),
    isUsual: stepsAlike(scenario, traces) > incident.index,
  };
}

async function shownIn(pair: Pair, { side, incident }: Suspicion, scenario: Scenario): Promise<Suspicion | undefined> {
  const traces = await pair.both((build) => build.inspect(scenario));
  const own = incident.check === 'cycle' ? newCyclesIn(traces) : shownOnlyBy(side, scenario, traces);
  const again = own.find((each) => covers(each, incident));
  return again && { side, incident: again, scenario: cutAfter(scenario, again.index), traces };
}

/** Under how many other schedules it shows again, up to enough of them; undefined if the other build shows it under any. */
async function recurrences(pair: Pair, suspicion: Suspicion, most: number): Promise<number | undefined> {
  const { side, incident, scenario } = suspicion;
  let times = 0;
  for (const schedule of pair.base.hasSchedulesFor(scenario) ? schedulesFor(0, most) : []) {
    const traces = await pair.both((build) => build.inspect(scenario, schedule));
    if (isSharedBy(traces[opposite[side]], suspicion, traces[side])) return undefined;
    if (traces[side].incidents.some((each) => covers(each, incident))) times += 1;
    if (times === RECURRENCES) break;
  }
  return times;
}

/**
 * What the other build does with a little more time, and with so many pauses that may suit it better. Undefined if it shows the same.
 * Another pause can lead both builds into another race, so the suspected build runs each in which the other fails similarly.
 */
async function otherChances(pair: Pair, suspicion: Suspicion, most?: number): Promise<readonly Trace[] | undefined> {
  const { side, incident, scenario, traces } = suspicion;
  const [other, patient] = [pair[opposite[side]], pair.settled(scenario)];
  const holds = await otherHolds(patient, refusedPauses(traces[opposite[side]]), incident, pair[side], other);
  const chances: Trace[] = [];
  const [own, others] = [[...traces[side].incidents], [] as StepIncident[]];
  const elsewhere = new Set<string>();
  for (const each of [patient, ...holds.slice(0, most)]) {
    const trace = await other.inspect(each);
    chances.push(trace);
    if (!hasCounterpart(incident, own, trace.incidents)) continue;
    const beside = each === patient ? [] : (await pair[side].inspect(each)).incidents;
    const [alike = [], ownAlike = []] = [trace.incidents, beside].map((all) =>
      all.filter((one) => covers(one, incident)),
    );
    if (alike.length > 0 && ownAlike.some((one) => siteOf(one) === siteOf(incident))) return undefined;
    if (ownAlike.length > 0 && !isNumbered(each)) for (const one of alike) elsewhere.add(siteOf(one));
    own.push(...beside);
    others.push(...trace.incidents);
  }
  const left = others.filter((each) => !elsewhere.has(siteOf(each)));
  return hasCounterpart(incident, own, left) && most === undefined ? undefined : chances;
}

/** Within one build, the line of an exception tells two bugs of a method apart. */
function siteOf({ check, kind, stacks }: StepIncident): string {
  return (check === 'exception' && stacks?.[0]?.frames.find((frame) => frame.startsWith('com.star'))) || kind;
}

/** A line that is known by its number may be another one in the other build. */
function isNumbered({ commands }: Scenario): boolean {
  return commands.some((each) => each.do === 'pause' && each.before?.includes('#') === true);
}

/** @param beside what the suspected build has done under the same schedule. */
function isSharedBy(other: Trace, { side, incident, traces }: Suspicion, beside?: Trace): boolean {
  return hasCounterpart(incident, [...traces[side].incidents, ...(beside?.incidents ?? [])], distinct(other.incidents));
}

/** The kit frees a lock that would stay taken, so what follows on such an incident is not what a cluster would do. */
async function recoveryFor(pair: Pair, { scenario, incident, traces }: Suspicion): Promise<Recovery | undefined> {
  const hasEnded = Math.min(traces.base.steps, traces.target.steps) < scenario.commands.length;
  return blocksForGood(incident) || hasEnded ? undefined : recoveryAfter(pair, scenario);
}

/** A cycle may never hang, so it breaks no promise. */
function asSymptom(
  { side, incident, scenario, traces }: Suspicion,
  example: Example,
  doubts: Doubts,
): Omit<UpheldSymptom, 'isUsual'> {
  const others = shownOnlyBy(side, scenario, traces).filter(
    (each) => each.index <= incident.index && !covers(each, incident),
  );
  const isCertain = incident.check !== 'cycle' && !doubts.baseLacksPoint && !doubts.isRare;
  const incidents = isCertain ? [incident, ...others] : [incident];
  const broken = isCertain ? incidents.filter(({ isHarmless }) => !isHarmless).map(failureOf) : [];
  const kind = findingKey(failureOf(incident));
  const symptom = {
    kind,
    incident: failureOf(incident),
    ...doubts,
    breaks: side === 'target' ? broken : [],
    fixes: side === 'base' ? broken : [],
    aspects: [...new Set([kind, ...hangOf(incident), ...example.differences.map(aspectOf)])],
    example,
  };
  return { symptom, incidents };
}

/** The kind of the deadlock into which a cycle can lead, so that both share an entry. */
function hangOf(incident: StepIncident): readonly string[] {
  const kind = incident.kind.replace('cycle', 'deadlock');
  return incident.check === 'cycle' ? [findingKey(failureOf({ ...incident, check: 'deadlock', kind }))] : [];
}
