import type { Scenario } from '../../../model/scenario.ts';
import { type Shrinking, shrinking } from './shrink.ts';

/**
 * A point in the conversation that shrinks a scenario. fast-check sees shrinking as a tree, and campaigns try several candidates at
 * once: both may come back to an earlier point. The conversation is then held anew up to there.
 */
export class Turn {
  /** The candidate of this turn; at the start, the scenario that fails. */
  readonly scenario: Scenario;
  readonly #strategy: typeof shrinking;
  readonly #before: readonly [turn: Turn, hasFailed: boolean] | undefined;
  /** The conversation, as long as it stands at this turn. */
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
    const conversation = this.#live ?? this.#heldAnew();
    this.#live = undefined;
    const { done, value } = conversation.next(hasFailed);
    if (done) return undefined;
    const next = new Turn(value, this.#strategy, [this, hasFailed]);
    next.#live = conversation;
    return next;
  }

  #heldAnew(): Shrinking {
    const answers: boolean[] = [];
    let first: Turn = this;
    for (; first.#before !== undefined; first = first.#before[0]) answers.push(first.#before[1]);
    const conversation = this.#strategy(first.scenario);
    for (const answer of answers.reverse()) conversation.next(answer);
    return conversation;
  }
}
