import * as fc from 'fast-check';
import { yielding } from './pacing/yielding.ts';

/** What came of running some candidates. */
export interface Attempt<Case> {
  /** How many of them have cost a run. */
  readonly executions: number;
  /** The one that still fails, or a case that the run has cut from it. */
  readonly better?: fc.Value<Case> | undefined;
}

/** How one failing case is made smaller. */
export interface Shrinking<Case> {
  /** Proposes the candidates. */
  readonly arbitrary: fc.Arbitrary<Case>;
  /** How many runs it may cost. */
  readonly executions: number;
  /** How many candidates the target can run concurrently; 1 when absent. */
  readonly atOnce?: number;
  attempt(candidates: readonly [fc.Value<Case>, ...fc.Value<Case>[]]): Promise<Attempt<Case>>;
  /** Whether to stop with this case, because the time is over or it is small enough. */
  isDone(best: Case): boolean;
}

/**
 * Descends through the candidates of an arbitrary until none fails any more. fast-check's own runner does the same, but it runs one
 * candidate at a time, and only for the first failure that it has generated itself.
 */
export async function shrink<Case>(
  start: fc.Value<Case>,
  how: Shrinking<Case>,
): Promise<{ readonly scenario: Case; readonly executions: number }> {
  const { arbitrary, atOnce = 1 } = how;
  const yieldNowAndThen = yielding();
  let [scenario, executions] = [start.value, 0];
  let candidates = arbitrary.shrink(scenario, start.context);
  while (executions < how.executions && !how.isDone(scenario)) {
    const [first, ...others] = take(candidates, Math.min(atOnce, how.executions - executions));
    if (first === undefined) break;
    const { better, executions: spent } = await how.attempt([first, ...others]);
    executions += spent;
    if (better !== undefined) [scenario, candidates] = [better.value, arbitrary.shrink(better.value, better.context)];
    await yieldNowAndThen();
  }
  return { scenario, executions };
}

function* take<T>(values: Iterator<T>, most: number): Generator<T> {
  for (let nth = 0; nth < most; nth += 1) {
    const next = values.next();
    if (next.done) return;
    yield next.value;
  }
}

/** A case that no arbitrary has generated, such as a fixed or a stored one. */
export function withoutContext<Case>(scenario: Case): fc.Value<Case> {
  return new fc.Value(scenario, undefined);
}

/** The arbitrary of one known case, with its own way to simplify it. */
export class ShrinkableCase<Case> extends fc.Arbitrary<Case> {
  readonly #start: Case;
  readonly #simpler: (scenario: Case, context: unknown) => IteratorObject<fc.Value<Case>>;

  constructor(start: Case, simpler: (scenario: Case, context: unknown) => IteratorObject<fc.Value<Case>>) {
    super();
    this.#start = start;
    this.#simpler = simpler;
  }

  override generate(): fc.Value<Case> {
    return withoutContext(this.#start);
  }

  override canShrinkWithoutContext(value: unknown): value is Case {
    return value === this.#start;
  }

  override shrink(scenario: Case, context: unknown): IteratorObject<fc.Value<Case>> {
    return this.#simpler(scenario, context);
  }
}
