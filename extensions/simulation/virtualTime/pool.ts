/** Lends things that are dear to make to one user at a time. Another is made only when all are in use. */
export class Pool<T> {
  readonly #free: T[];
  readonly #waiting: ((member: T) => void)[] = [];
  readonly #most: number;
  readonly #make: (nth: number) => Promise<T>;
  readonly #renew: (used: T) => T | Promise<T>;
  #count = 1;

  /**
   * @param make gives the nth, from 2
   * @param renew replaces one that is used up
   */
  constructor(first: T, most: number, make: (nth: number) => Promise<T>, renew = (used: T): T | Promise<T> => used) {
    this.#renew = renew;
    this.#free = [first];
    this.#most = most;
    this.#make = make;
  }

  /** Waits for one that is free. */
  async take(): Promise<T> {
    return this.#renew(await this.takeAsItIs());
  }

  /** The same for a user who replaces it anyway. */
  async takeAsItIs(): Promise<T> {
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
