import * as fc from 'fast-check';
import type { Scenario } from '../../../model/scenario.ts';
import { type Shrinking, shrinking } from './shrink.ts';

/**
 * A position in a strategy of shrinking, which is a generator that hears whether each candidate has failed. fast-check may come back to an
 * earlier position. A generator cannot be copied, so a new one is then given the same answers up to there.
 */
export class Turn {
  /** The candidate of this turn; at the start, the scenario that fails. */
  readonly scenario: Scenario;
  readonly #strategy: typeof shrinking;
  readonly #before: readonly [turn: Turn, hasFailed: boolean] | undefined;
  /** The generator, as long as it stands at this turn. */
  #live: Shrinking | undefined;

  constructor(scenario: Scenario, strategy = shrinking, before?: readonly [turn: Turn, hasFailed: boolean]) {
    this.#strategy = strategy;
    this.scenario = scenario;
    this.#before = before;
  }

  /** What is tried if this scenario fails: each candidate as if the one before it had not. */
  *candidates(): Generator<Turn> {
    for (let turn = this.#next(true); turn !== undefined; turn = turn.#next(false)) yield turn;
  }

  #next(hasFailed: boolean): Turn | undefined {
    const generator = this.#live ?? this.#replayed();
    this.#live = undefined;
    const { done, value } = generator.next(hasFailed);
    if (done) return undefined;
    const next = new Turn(value, this.#strategy, [this, hasFailed]);
    next.#live = generator;
    return next;
  }

  #replayed(): Shrinking {
    const answers: boolean[] = [];
    let first: Turn = this;
    for (; first.#before !== undefined; first = first.#before[0]) answers.push(first.#before[1]);
    const generator = this.#strategy(first.scenario);
    for (const answer of answers.reverse()) generator.next(answer);
    return generator;
  }
}

/** The candidates of a strategy, as an arbitrary gives them. Without the context of one of them, the strategy begins anew. */
export function* candidatesOf(
  strategy: typeof shrinking,
  scenario: Scenario,
  context: unknown,
): Generator<fc.Value<Scenario>> {
  for (const turn of (context instanceof Turn ? context : new Turn(scenario, strategy)).candidates())
    yield new fc.Value(turn.scenario, turn);
}
