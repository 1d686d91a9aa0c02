/** Measures which share of a search's time one sort of work has had, so that it neither crowds out the rest nor is crowded out. */

/** Counts the time of all lanes from its construction on. */
export class SpentShare {
  private readonly wanted: number;
  private readonly lanes: number;
  readonly #beganMs = performance.now();
  #spentMs = 0;

  /** @param wanted from 0 to 1, which is never reached. */
  constructor(wanted: number, lanes: number) {
    this.wanted = wanted;
    this.lanes = lanes;
  }

  /** How much the work that has ended lacks of the wanted share. It is negative if that has had more. */
  get leftMs(): number {
    return this.wanted * this.lanes * (performance.now() - this.#beganMs) - this.#spentMs;
  }

  /** Notes that such work begins, and gives the function to call when it has ended. */
  begin(): () => void {
    const beganMs = performance.now();
    return () => {
      this.#spentMs += performance.now() - beganMs;
    };
  }
}
