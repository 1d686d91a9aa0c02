/** Lends things that are dear to make to one user at a time. Another is made only when all are in use. */
export class Pool<T> {
  readonly #free: T[];
  readonly #waiting: ((member: T) => void)[] = [];
  readonly #most: number;
  readonly #make: (nth: number) => Promise<T>;
  #count = 1;

  /** @param make gives the nth, from 2 */
  constructor(first: T, most: number, make: (nth: number) => Promise<T>) {
    this.#free = [first];
    this.#most = most;
    this.#make = make;
  }

  /** Waits for one that is free. */
  async take(): Promise<T> {
    const free = this.#free.shift();
    if (free !== undefined) return free;
    if (this.#count >= this.#most) return new Promise((resolve) => this.#waiting.push(resolve));
    this.#count += 1;
    return this.#make(this.#count);
  }

  /** Takes one back. */
  give(member: T): void {
    const next = this.#waiting.shift();
    if (next === undefined) this.#free.push(member);
    else next(member);
  }
}
