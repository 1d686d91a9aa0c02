import { findingKey } from '../../../engine/index.ts';
import { cutAfter } from '../../../engine/scenarios/edits.ts';
import type { FailureKind } from '../../../engine/search/finding.ts';
import type { Scenario } from '../../../model/scenario.ts';
import type { Schedule } from '../../simulation/virtualTime/schedules.ts';
import type { Build } from '../traces/build.ts';
import { refusedPauses } from '../traces/holds/otherPauses.ts';
import type { Pair } from '../traces/pair.ts';
import type { Trace } from '../traces/trace.ts';
import { type Both, opposite, type Side, type StepFailure } from '../types.ts';

/** The promises that one build breaks within so many steps, and the other keeps throughout. */
export function brokenOnlyBy(side: Side, traces: Both<Trace>, steps = Number.POSITIVE_INFINITY): StepFailure[] {
  const other = traces[opposite[side]];
  // A build that could not be held has not met the same race.
  const fair = Math.min(steps, other.steps, ...refusedPauses(other), ...refusedPauses(traces[side]));
  return traces[side].broken.filter((each) => each.index < fair && !isAmong(other.broken, each));
}

/** Whether that property is broken in that way. */
export function isAmong(all: readonly FailureKind[], one: FailureKind): boolean {
  return all.some((each) => findingKey(each) === findingKey(one));
}

/** The scenario up to where only this build breaks the promise. */
export function breaking(
  side: Side,
  promise: StepFailure,
  scenario: Scenario,
  traces: Both<Trace>,
): { scenario: Scenario } | undefined {
  const again = brokenOnlyBy(side, traces, scenario.commands.length).find((each) => isAmong([each], promise));
  return again && { scenario: cutAfter(scenario, again.index) };
}

/**
 * Those of the promises that the other build breaks under none of the schedules, and this one under so many.
 * All of them where there are no schedules.
 */
export async function recurring(
  pair: Pair,
  { side, scenario, promises }: { side: Side; scenario: Scenario; promises: readonly StepFailure[] },
  schedules: readonly Schedule[],
  least: number,
): Promise<StepFailure[]> {
  const lacking = new Map(promises.map((each) => [each, pair[side].hasSchedulesFor(scenario) ? least : 0]));
  for (const [nth, schedule] of schedules.entries()) {
    const isNeeded = (build: Build): boolean =>
      build.hasSchedulesFor(scenario) && [...lacking.values()].some((times) => times > 0 || build !== pair[side]);
    const broken = await pair.both(async (build) =>
      isNeeded(build) ? (await build.judge(scenario, schedule)).broken : [],
    );
    for (const [promise, times] of lacking) {
      const left = times - Number(isAmong(broken[side], promise));
      if (isAmong(broken[opposite[side]], promise) || left >= schedules.length - nth) lacking.delete(promise);
      else lacking.set(promise, left);
    }
  }
  return [...lacking.keys()];
}
