/** Lets the sessions that run side by side wait for each other, and then does one thing for all of them. */
export class Barrier<Part> {
  #members: number;
  #parts: Part[] = [];
  #done: Promise<void> | undefined;
  #release = (): void => {};

  constructor(members: number) {
    this.#members = members;
  }

  /** Resolves when all have arrived, and the action of the first has ended. That gets what each has brought. */
  arrive(part: Part, act: (parts: readonly Part[]) => Promise<void>): Promise<void> {
    const parts = this.#parts;
    parts.push(part);
    this.#done ??= new Promise<void>((resolve) => {
      this.#release = resolve;
    }).then(() => act(parts));
    const done = this.#done;
    this.#releaseIfWhole();
    return done;
  }

  /** One is not waited for any more. */
  leave(): void {
    this.#members -= 1;
    this.#releaseIfWhole();
  }

  #releaseIfWhole(): void {
    if (this.#parts.length < this.#members) return;
    this.#parts = [];
    this.#done = undefined;
    this.#release();
  }
}
