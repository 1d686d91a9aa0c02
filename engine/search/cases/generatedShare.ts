/** Measures which share of a search's time its generated cases have had, so that fixed cases do not crowd them out. */

/** Counts the time of all lanes from its construction on. */
export class GeneratedShare {
  private readonly wanted: number;
  private readonly lanes: number;
  readonly #beganMs = performance.now();
  #spentMs = 0;

  /** @param wanted from 0 to 1, which is never reached. */
  constructor(wanted: number, lanes: number) {
    this.wanted = wanted;
    this.lanes = lanes;
  }

  /** Whether the generated cases that have ended have had less than the wanted share. */
  get isShort(): boolean {
    return this.#spentMs < this.wanted * this.lanes * (performance.now() - this.#beganMs);
  }

  /** Notes that a generated case begins, and gives the function to call when it has ended. */
  begin(): () => void {
    const beganMs = performance.now();
    return () => {
      this.#spentMs += performance.now() - beganMs;
    };
  }
}
