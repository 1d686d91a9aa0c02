import type { Incident } from '../../../adapters/adapter.ts';
import type { StepIncident } from '../../../engine/running/checker/incidents.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { distinctBy } from '../../../model/util/lists.ts';
import { divergenceOf, stepsBeforePause } from '../traces/divergence.ts';
import type { Trace } from '../traces/trace.ts';
import { type Both, opposite, type Side } from '../types.ts';

/** A member of a class, or a class that is no exception. */
const NAME_IN_CODE = /[\w$]+(?:\.[\w$<>]+)+|\b[A-Z][a-z][\w$]*(?<!Exception|Error)\b/g;

/** The same for all occurrences of an incident. */
export function incidentKey({ check, kind, isHarmless }: Incident): string {
  return `${check}${isHarmless ? ', harmless' : ''}: ${kind}`;
}

/** The first occurrence of each. */
export function distinct(incidents: readonly StepIncident[]): StepIncident[] {
  return distinctBy(incidents, incidentKey);
}

/** How many commands the builds have gone through alike. */
export function stepsAlike(scenario: Scenario, traces: Both<Trace>): number {
  const found = divergenceOf(scenario, traces);
  return found === undefined ? stepsBeforePause(scenario) : found.step - 1;
}

/**
 * The incidents that only this build shows in a scenario, cycles aside, and the harmless ones last. Those come and go with the state of
 * the cluster, so they count only while the builds have the same.
 */
export function shownOnlyBy(side: Side, scenario: Scenario, traces: Both<Trace>): StepIncident[] {
  const only = withoutCounterpart(side, traces).filter(({ check }) => check !== 'cycle');
  const harmless = side === 'target' ? only.filter(({ isHarmless }) => isHarmless) : [];
  const alike = harmless.length === 0 ? 0 : stepsAlike(scenario, traces);
  return [...only.filter(({ isHarmless }) => !isHarmless), ...harmless.filter(({ index }) => index < alike)];
}

/** The cycles in the order of locks that only the target shows in a scenario. */
export function newCyclesIn(traces: Both<Trace>): StepIncident[] {
  return withoutCounterpart('target', traces).filter(({ check }) => check === 'cycle');
}

function withoutCounterpart(side: Side, traces: Both<Trace>): StepIncident[] {
  const [own, other] = [distinct(traces[side].incidents), traces[opposite[side]]];
  const [others, steps] = [distinct(other.incidents), stepsWatched(other)];
  return own.filter((each) => each.index < steps && !hasCounterpart(each, own, others));
}

/** Nothing is reported after a deadlock. */
function stepsWatched({ steps, incidents }: Trace): number {
  return Math.min(steps, incidents.find(({ check }) => check === 'deadlock')?.index ?? steps);
}

/**
 * Whether the other build shows the same, or does under names that this build does not report: the code was renamed or moved then.
 *
 * @param own all incidents of the build that has shown it.
 */
export function hasCounterpart(
  incident: StepIncident,
  own: readonly Incident[],
  others: readonly StepIncident[],
): boolean {
  const isRenamed = (other: StepIncident): boolean =>
    other.check === incident.check &&
    (other.isHarmless !== true || other.index === incident.index) &&
    shapeOf(other) === shapeOf(incident) &&
    !own.some(({ check, kind }) => check === other.check && kind === other.kind);
  return others.some((other) => covers(other, incident)) || others.some(isRenamed);
}

/** Whether the first is of the kind of the second, and no milder. */
export function covers(one: Incident, other: Incident): boolean {
  return one.check === other.check && one.kind === other.kind && (one.isHarmless !== true || other.isHarmless === true);
}

function shapeOf({ kind }: Incident): string {
  return kind.replace(NAME_IN_CODE, '*');
}
