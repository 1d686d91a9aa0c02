import type { Command, Outcome, Scenario } from '../../model/scenario.ts';
import type { OnStep } from '../running/execute.ts';
import type { Harm, Harmful, TraceStep } from '../running/findings.ts';
import { referenceAt } from './candidates/repair/reference.ts';

/** A command, how it ended, and when. */
export type Answered = Omit<TraceStep, 'changes'>;

/** Notes each step of a run in this list. */
export function notingIn(steps: Answered[]): OnStep {
  return (command, outcome, _before, { nowMs }) => void steps.push({ command, outcome, nowMs });
}

/** Positive when the first is worse. Lost data is worse than any outage. */
export function compareHarm(one: Harm, other: Harm): number {
  return one.lostLoads - other.lostLoads || one.outageMs - other.outageMs;
}

/** The run that did more harm; the earlier of two that did the same. */
export function worseOf(one: Harmful | undefined, other: Harmful | undefined): Harmful | undefined {
  if (one === undefined || other === undefined) return one ?? other;
  return (compareHarm(one.harm, other.harm) || other.run - one.run) >= 0 ? one : other;
}

/**
 * What the answers of a target have cost its clients, measured against those of the reference.
 *
 * @param failed the steps at which properties have failed. A target puts its replicas elsewhere than the reference, and so may rightly
 * refuse what that takes. An outage therefore counts only once a property has objected to a refusal.
 */
export function harmOf(scenario: Scenario, steps: readonly Answered[], failed: readonly number[]): Harm {
  const reference = referenceAt(scenario);
  const expected = steps.map(({ command }, nth) => {
    const outcome = reference?.outcomeOf(command, scenario.choices[nth] ?? []);
    reference?.keep();
    return outcome;
  });
  const from = Math.min(...failed.filter((nth) => steps[nth]?.outcome.kind === 'refused'));
  return { lostLoads: lostLoads(steps, expected), outageMs: longestOutage(steps.slice(from), expected.slice(from)) };
}

function lostLoads(steps: readonly Answered[], expected: readonly (Outcome | undefined)[]): number {
  const acknowledged = new Set<string>();
  const lost = new Set<string>();
  for (const [nth, { command, outcome }] of steps.entries()) {
    if ('load' in command && outcome.kind === 'loaded' && outcome.status === 'VISIBLE') acknowledged.add(command.load);
    for (const load of missed(command, outcome, expected[nth])) if (acknowledged.has(load)) lost.add(load);
  }
  return lost.size;
}

/** A single replica may lag; a query may not. */
function missed(command: Command, outcome: Outcome, expected: Outcome | undefined): readonly string[] {
  if (command.do === 'readReplica' || outcome.kind !== 'answered' || expected?.kind !== 'answered') return [];
  return expected.contents.flatMap(({ partition, bucket, loads }) => {
    const seen = outcome.contents.find((tablet) => tablet.partition === partition && tablet.bucket === bucket);
    return loads.filter((load) => !seen?.loads.includes(load));
  });
}

/** From the first to the last of the loads in a row that a table has refused, and the reference has not. */
function longestOutage(steps: readonly Answered[], expected: readonly (Outcome | undefined)[]): number {
  const since = new Map<string, number>();
  let longest = 0;
  for (const [nth, { command, outcome, nowMs }] of steps.entries()) {
    if (command.do !== 'load' && command.do !== 'writeTable') continue;
    if (outcome.kind === 'refused' && expected[nth]?.kind === 'loaded') {
      const startMs = since.get(command.table) ?? nowMs;
      since.set(command.table, startMs);
      longest = Math.max(longest, nowMs - startMs);
    } else since.delete(command.table);
  }
  return longest;
}
