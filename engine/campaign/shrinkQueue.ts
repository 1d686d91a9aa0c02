/**
 * Hands the findings of a campaign to the search loop for shrinking, in rounds.
 *
 * The loop shrinks the findings of one round side by side, and they end in any order. So their results are only set aside at
 * first. When the loop asks for the next round, they are added to the campaign's totals in a fixed order, which makes the
 * report the same on any number of threads. Shrinking can meet new failures, and those make up the next round.
 */

import type { Counterexample, ScenarioFinding } from '../running/findings.ts';
import { isUnconfirmed } from '../running/findings.ts';
import type { FailureKind } from '../search/finding.ts';
import { findingKey } from '../search/finding.ts';
import type { EndMs } from '../search/pacing/timeLimit.ts';
import { putInOrder } from '../verdict/tally.ts';
import type { Tally } from '../verdict/types.ts';
import type { CampaignContext } from './context.ts';
import { isWorthShrinking, keep } from './findings.ts';
import { withoutShrinking } from './shrinkFinding.ts';
import { shrinkWithRival } from './shrinkFirst.ts';
import { retryUnconfirmed } from './tester.ts';

/** The findings of one campaign that still have to be shrunk. */
export class ShrinkQueue {
  readonly #context: CampaignContext;
  /** The counterexample of each finding, and the other failures that another thread has met on the way. */
  readonly #outcomes = new Map<ScenarioFinding, Pick<Tally, 'counterexamples' | 'found'>>();

  constructor(context: CampaignContext) {
    this.#context = context;
  }

  /** Yields the findings of one round after the other. The caller must `shrink` all of a round before it asks for the next. */
  async *rounds(): AsyncGenerator<readonly ScenarioFinding[]> {
    const { totals, budget } = this.#context;
    let known: ReadonlySet<string>;
    do {
      await budget.guard(() => retryUnconfirmed(this.#context));
      known = new Set(totals.found.keys());
      putInOrder(totals);
      this.#outcomes.clear();
      for (let round = this.#waiting(); round.length > 0; round = this.#waiting()) yield* this.#round(round);
    } while ([...totals.found].some(([key, found]) => !known.has(key) && isUnconfirmed(found)));
  }

  /** Shrinks a finding here, or in a thread of the pool. */
  async shrink(found: ScenarioFinding, endMs: EndMs): Promise<void> {
    const { options, policy, budget } = this.#context;
    const { shrinksOnlyFirst } = policy;
    const { property, kind } = found.failure;
    this.#reportProgress(found, { property, kind });
    if (options.pool !== undefined && !budget.isInterrupted)
      this.#note(found, await options.pool.run({ do: 'shrink', found, shrinksOnlyFirst }, endMs));
    else this.#note(found, { counterexamples: await shrinkWithRival(this.#context, found, endMs), found: [] });
  }

  #waiting(): readonly ScenarioFinding[] {
    const { totals, shrunk } = this.#context;
    return [...totals.found.values()].filter(
      (found) => !this.#outcomes.has(found) && !shrunk.has(findingKey(found.failure)),
    );
  }

  /** Yields the findings that are worth shrinking, and afterwards adds the results of all findings to the totals. */
  async *#round(all: readonly ScenarioFinding[]): AsyncGenerator<readonly ScenarioFinding[]> {
    const { options, totals, shrunk } = this.#context;
    const worthy = this.#worthyAmong(all);
    for (const found of worthy) shrunk.add(findingKey(found.failure));
    for (const found of all.filter((each) => !worthy.includes(each))) {
      this.#reportProgress(found);
      this.#note(found, { counterexamples: [await withoutShrinking(this.#context, found)], found: [] });
    }
    yield worthy;
    // By now the caller has shrunk them, and `#outcomes` has their results.
    for (const { counterexamples, found } of all.flatMap((each) => this.#outcomes.get(each) ?? [])) {
      for (const counterexample of counterexamples) {
        putInPlace(totals.counterexamples, counterexample);
        if (counterexample.shrinkExecutions > 0) shrunk.add(findingKey(counterexample));
      }
      for (const other of found) keep(options, totals, other);
    }
  }

  #worthyAmong(all: readonly ScenarioFinding[]): readonly ScenarioFinding[] {
    const { options, policy, shrunk } = this.#context;
    const worthy = all.filter((found) => isWorthShrinking(options, found));
    if (!policy.shrinksOnlyFirst) return worthy;
    // The earliest failure of a run is nearest to its cause.
    const inOrder = worthy.toSorted((one, other) => one.run - other.run || one.failure.index - other.failure.index);
    return shrunk.size > 0 ? [] : inOrder.slice(0, 1);
  }

  #note(found: ScenarioFinding, outcome: Pick<Tally, 'counterexamples' | 'found'>): void {
    this.#outcomes.set(found, outcome);
    for (const counterexample of outcome.counterexamples) {
      this.#context.options.onCounterexample?.(counterexample);
      this.#context.options.onShrunk?.(counterexample);
    }
  }

  #reportProgress({ failure }: ScenarioFinding, finding?: FailureKind): void {
    const { found, commands } = this.#context.totals;
    const counts = {
      done: [...found.keys()].indexOf(findingKey(failure)),
      of: found.size,
      commands,
      failures: found.size,
    };
    this.#context.options.onProgress?.({ phase: 'shrinking', ...counts, ...(finding && { finding }) });
  }
}

/** Shrinking one finding may have ended with another, whose own unshrunk counterexample must not replace that. */
function putInPlace(counterexamples: Counterexample[], next: Counterexample): void {
  const nth = counterexamples.findIndex((each) => findingKey(each) === findingKey(next));
  if (next.shrinkExecutions === 0 && (counterexamples[nth]?.shrinkExecutions ?? 0) > 0) return;
  counterexamples[nth < 0 ? counterexamples.length : nth] = next;
}
