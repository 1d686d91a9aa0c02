import type { Say, Watcher } from './property.ts';

/**
 * Holds back what a property counts until the case is over, so that a case which it excuses does not count, in whichever order it says
 * the two. One that has shown a violation was judged all the same.
 */
export class CaseCounter implements Say {
  readonly #say: Say;
  #hasSpoken = false;
  #times = 0;
  #isExcused = false;
  #isViolated = false;

  constructor(say: Say) {
    this.#say = say;
  }

  readonly exercised = (): void => {
    this.#hasSpoken = true;
    this.#times += 1;
  };

  readonly skipped = (reason: string): void => {
    this.#hasSpoken = true;
    this.#isExcused = true;
    this.#say.skipped?.(reason);
  };

  readonly violated: Say['violated'] = (kind, message, facts, subject) => {
    this.#hasSpoken = true;
    this.#isViolated = true;
    this.#say.violated(kind, message, facts, subject);
  };

  /** Takes back what the case has counted as passed. */
  discount(reason: string): void {
    if (this.#times > 0 && !this.#isExcused && !this.#isViolated) this.skipped(reason);
  }

  endCase(): void {
    // Most properties have nothing to say of most steps. This test is small enough to be inlined.
    if (this.#hasSpoken) this.#count();
  }

  #count(): void {
    this.#hasSpoken = false;
    const times = this.#isExcused && !this.#isViolated ? 0 : this.#times;
    for (let nth = 0; nth < times; nth += 1) this.#say.exercised();
    this.#times = 0;
    this.#isExcused = false;
    this.#isViolated = false;
  }
}

/** Makes each round of a loop a case of its own, so that an excuse for one task or tablet does not cancel what the others count. */
export function cases<T>(say: Say, subjects: Iterable<T>): Iterable<T> {
  // Most lists of most steps are empty, and not worth a generator.
  return Array.isArray(subjects) && subjects.length === 0 ? subjects : oneByOne(say, subjects);
}

function* oneByOne<T>(say: Say, subjects: Iterable<T>): Iterable<T> {
  for (const subject of subjects) {
    say.endCase?.();
    yield subject;
    say.endCase?.();
  }
}

/** Several watchers as one. */
export function together<S>(...watchers: readonly Watcher<S>[]): Watcher<S> {
  return (step, say) => {
    say.endCase?.();
    for (const watch of watchers) {
      watch(step, say);
      say.endCase?.();
    }
  };
}
