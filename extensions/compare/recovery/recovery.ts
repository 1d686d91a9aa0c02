import { isDeepStrictEqual } from 'node:util';
import { carriesOut } from '../../../adapters/adapter.ts';
import { without } from '../../../engine/scenarios/edits.ts';
import { isUnfollowedSetting } from '../../../engine/scenarios/swarm/settled.ts';
import { inquiryInto, labelsAfter, recoveryMs } from '../../../engine/shrinking/recovery/measure.ts';
import { definitionOf } from '../../../model/commands/definitions.ts';
import { isUnmodelled } from '../../../model/commands/kinds.ts';
import { settle } from '../../../model/commands/script.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import type { Pair } from '../traces/pair.ts';
import type { Trace } from '../traces/trace.ts';
import { followedBy } from '../traces/waits.ts';
import type { Both } from '../types.ts';

/** Properties add the duration of slow clones to the time that they allow, so each wait is longer than that time. */
const PATIENCE = 1.5;

/** What both builds did in a scenario and after it. */
export interface Recovery extends Both<Trace> {
  /** With the commands that were added. */
  readonly scenario: Scenario;
  /** How long those wait. */
  readonly seconds: number;
}

/**
 * Runs a scenario and its recovery.
 * @param times by so much each wait is longer than usual
 */
export async function recoveryAfter(pair: Pair, given: Scenario, times = 1): Promise<Recovery> {
  const { scenario, seconds } = withRecovery(pair, given, times);
  return { scenario, seconds, ...(await pair.both((build) => build.measure(scenario))) };
}

/** Ends the faults of a scenario and waits. Then each table gets a load, since only that shows some damage, another wait, and a query. */
export function withRecovery(
  { base, target }: Pair,
  given: Scenario,
  times = 1,
): Pick<Recovery, 'scenario' | 'seconds'> {
  const inquiry = inquiryInto(given);
  const seconds = Math.ceil((times * PATIENCE * recoveryMs(base.adapter, given, base.profile)) / 1000);
  const wait: Command = { do: 'advance', seconds };
  const queries = inquiry.reads(given).filter((command) => command.do !== 'readReplica');
  const more = [
    ...endsOf(given),
    wait,
    ...inquiry.loads(given, labelsAfter(given)),
    wait,
    ...queries,
    ...(modelledPartOf(given) === undefined ? [] : [settle]),
  ];
  const scenario = followedBy(
    given,
    more.filter((command) => carriesOut(base.adapter, command) && carriesOut(target.adapter, command)),
  );
  return { scenario, seconds: 2 * seconds };
}

/** An open load is committed, so that its rows are owed too. */
function endsOf(scenario: Scenario): Command[] {
  const ended = scenario.commands.flatMap((each) =>
    each.do === 'commitLoad' || each.do === 'abortLoad' ? each.load : [],
  );
  return inquiryInto(scenario)
    .endsOfFaults(scenario)
    .filter((end, nth, all) => nth === all.findIndex((other) => isDeepStrictEqual(other, end)))
    .filter((end) => !isDone(end, scenario))
    .filter((end) => end.do !== 'abortLoad' || !ended.includes(end.load))
    .map((end) => (end.do === 'abortLoad' ? { do: 'commitLoad', load: end.load } : end));
}

/** Whether the scenario has ended that fault itself. */
function isDone(end: Command, { commands }: Scenario): boolean {
  const begun = commands.findLastIndex((each) => isDeepStrictEqual(definitionOf(each.do).end?.(each), end));
  return begun >= 0 && commands.slice(begun).some((each) => isDeepStrictEqual(each, end));
}

/** The scenario without the commands that switch most properties off; undefined if it has none. */
export function modelledPartOf(scenario: Scenario): Scenario | undefined {
  const places = scenario.commands.flatMap((each, nth) => (isUnmodelled(each) || isUnfollowedSetting(each) ? nth : []));
  return places.length === 0 ? undefined : without(scenario, new Set(places));
}
