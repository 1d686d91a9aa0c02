/**
 * Shrinks the failure that has ended a search. One bug breaks several promises, and some of them take fewer steps to show. So where
 * the first failure stays long, or a single command shows another, shrinking goes on with the one that a shorter candidate has shown.
 */
import type { Counterexample, ScenarioFinding } from '../running/findings.ts';
import { cutAfter } from '../scenarios/edits.ts';
import { findingKey } from '../search/finding.ts';
import type { EndMs } from '../search/pacing/timeLimit.ts';
import { haste } from '../shrinking/minimize.ts';
import { isUnexcused } from './bail.ts';
import type { CampaignContext } from './context.ts';
import { isWorthShrinking, keep } from './findings.ts';
import { shrinkFinding } from './shrinkFinding.ts';

/** The counterexample of this failure, and after it that of the other, if there is one. Only the last counts as shrunk. */
export async function shrinkWithRival(
  context: CampaignContext,
  found: ScenarioFinding,
  endMs: EndMs,
): Promise<Counterexample[]> {
  const { options, policy, totals } = context;
  if (!policy.shrinksOnlyFirst || !policy.repeatsExactly) return [await shrinkFinding(context, found, endMs)];
  const rivals = new Rivals(context, found);
  const first = await shrinkFinding({ ...context, rivals }, found, endMs);
  const length = first.evidence.form === 'scenario' ? first.evidence.scenario.commands.length : 0;
  // A short failure gives way only to one of a single command, which costs next to nothing to shrink.
  const rival = rivals.shorterThan(length > haste.commands ? length : Math.min(length, 2));
  const second = rival && (await shrinkFinding(context, rival, endMs));
  if (rival === undefined || second === undefined || !isUnexcused(options, second)) return [first];
  keep(options, totals, rival);
  return [
    { ...first, shrinkExecutions: 0 },
    { ...second, shrinkExecutions: first.shrinkExecutions + second.shrinkExecutions },
  ];
}

/** Keeps the shortest of the other failures that candidates show. */
class Rivals {
  readonly #context: CampaignContext;
  readonly #first: ScenarioFinding;
  #shortest: ScenarioFinding | undefined;

  constructor(context: CampaignContext, first: ScenarioFinding) {
    this.#context = context;
    this.#first = first;
  }

  offer(other: ScenarioFinding): void {
    const scenario = cutAfter(other.scenario, other.failure.index);
    const isOther = findingKey(other.failure) !== findingKey(this.#first.failure);
    if (!isOther || this.shorterThan(scenario.commands.length + 1) !== undefined) return;
    if (isWorthShrinking(this.#context.options, other)) this.#shortest = { ...other, scenario };
  }

  shorterThan(length: number): ScenarioFinding | undefined {
    return this.#shortest !== undefined && this.#shortest.scenario.commands.length < length
      ? this.#shortest
      : undefined;
  }
}
