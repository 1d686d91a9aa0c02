/**
 * Fits a strategy of shrinking to fast-check. A strategy is a generator: it yields a candidate, and is told whether that has failed.
 * fast-check instead asks any candidate for its own candidates, and may ask an earlier one again. A generator cannot be copied or
 * rewound, so to go back, a new one is started and given the same answers.
 */
import * as fc from 'fast-check';
import type { Scenario } from '../../../model/scenario.ts';
import { type Shrinking, shrinking } from './shrink.ts';

/** The position before, and the answer that has led from there to this one. */
interface Origin {
  readonly position: Position;
  readonly hasFailed: boolean;
}

/** How far a strategy has come: the candidate that it has just yielded, and the answers before that. */
export class Position {
  /** The candidate; at the start, the scenario that fails. */
  readonly scenario: Scenario;
  readonly #strategy: typeof shrinking;
  readonly #origin: Origin | undefined;
  /** The generator, until it moves on from this position. */
  #generator: Shrinking | undefined;

  constructor(scenario: Scenario, strategy = shrinking, origin?: Origin) {
    this.#strategy = strategy;
    this.scenario = scenario;
    this.#origin = origin;
  }

  /** What is tried if this scenario fails: each candidate as if the one before it had not. */
  *candidates(): Generator<Position> {
    for (let next = this.#next(true); next !== undefined; next = next.#next(false)) yield next;
  }

  #next(hasFailed: boolean): Position | undefined {
    const generator = this.#generator ?? this.#newGeneratorHere();
    this.#generator = undefined;
    const { done, value } = generator.next(hasFailed);
    if (done) return undefined;
    const next = new Position(value, this.#strategy, { position: this, hasFailed });
    next.#generator = generator;
    return next;
  }

  #newGeneratorHere(): Shrinking {
    const answers: boolean[] = [];
    let start: Position = this;
    for (; start.#origin !== undefined; start = start.#origin.position) answers.push(start.#origin.hasFailed);
    const generator = this.#strategy(start.scenario);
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
  const from = context instanceof Position ? context : new Position(scenario, strategy);
  for (const position of from.candidates()) yield new fc.Value(position.scenario, position);
}
