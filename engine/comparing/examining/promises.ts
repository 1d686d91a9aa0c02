import type { Scenario } from '../../../model/scenario.ts';
import { findingKey } from '../../running/findings.ts';
import { cutAfter } from '../../scenarios/edits.ts';
import type { Build } from '../traces/build.ts';
import type { Schedule } from '../traces/execute.ts';
import type { Trace } from '../traces/trace.ts';
import type { Both, Broken } from '../types.ts';

/** One of the two builds. */
export type Side = keyof Both<unknown>;

/** The other one. */
export const opposite = { base: 'target', target: 'base' } as const;

/** The promises that one build breaks within so many steps, and the other keeps throughout. */
export function brokenOnlyBy(side: Side, traces: Both<Trace>, steps = Number.POSITIVE_INFINITY): Broken[] {
  const other = traces[opposite[side]];
  return traces[side].broken.filter(
    (each) => each.index < Math.min(steps, other.steps) && !isAmong(other.broken, each),
  );
}

/** Whether that property is broken in that way. */
export function isAmong(
  all: readonly Pick<Broken, 'property' | 'kind'>[],
  one: Pick<Broken, 'property' | 'kind'>,
): boolean {
  return all.some((each) => findingKey(each) === findingKey(one));
}

/** The scenario up to where only this build breaks the promise. */
export function breaking(
  side: Side,
  promise: Broken,
  scenario: Scenario,
  traces: Both<Trace>,
): { scenario: Scenario } | undefined {
  const again = brokenOnlyBy(side, traces, scenario.commands.length).find((each) => isAmong([each], promise));
  return again && { scenario: cutAfter(scenario, again.index) };
}

/** What a build breaks under each of these schedules; no list at all if it has none. */
export async function brokenUnder(
  build: Build,
  scenario: Scenario,
  schedules: readonly Schedule[],
): Promise<(readonly Broken[])[]> {
  const lists = [];
  for (const schedule of build.hasSchedulesFor(scenario) ? schedules : [])
    lists.push((await build.judge(scenario, schedule)).broken);
  return lists;
}
