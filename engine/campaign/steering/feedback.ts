/**
 * Lets runs learn from earlier ones while several are under way. Each learns from exactly those that lie more than a fixed number of runs
 * back, and waits for them if it must. So what it learns does not depend on how many run at a time, or on which ends first.
 */
export class Feedback {
  readonly #lag: number;
  /** By the first of its runs. */
  readonly #underway = new Map<number, Promise<unknown>>();

  constructor(lag: number) {
    this.#lag = lag;
  }

  /**
   * Does the work that begins with run `first`. Works must be handed in in their order.
   * @param work is told the last run that it may learn from
   */
  async run<T>(first: number, work: (lastRun: number) => Promise<T>): Promise<T> {
    const lastRun = first - 1 - this.#lag;
    const earlier = [...this.#underway].filter(([run]) => run <= lastRun).map(([, done]) => done);
    const done = Promise.all(earlier).then(() => work(lastRun));
    this.#underway.set(first, done);
    return done.finally(() => this.#underway.delete(first));
  }
}
