import { type Disagreement, type DisagreementError, UnreliableError } from '../../../adapters/adapter.ts';
import { counted } from '../../../reports/text.ts';

/** From so many on, and in more than this share of the runs, a change could hide among them. */
const tooOften = { least: 3, share: 0.1 };

/** The scenarios in which a build has differed from itself. They are kept for the user, and the search goes on without them. */
export class Unrepeatable {
  readonly all: Disagreement[] = [];
  #lastMessage = '';

  /**
   * @param runs how many both builds have run so far
   * @throws UnreliableError when they have become too many for any conclusion
   */
  keep({ disagreement, message }: DisagreementError, runs: number): void {
    this.all.push(disagreement);
    this.#lastMessage = message;
    if (this.all.length >= tooOften.least && this.all.length > tooOften.share * runs)
      throw new UnreliableError(this.#reason(runs));
  }

  /** Why a search that has ended after so many runs shows nothing; undefined if most of them could be compared. */
  doubtAfter(runs: number): string | undefined {
    return this.all.length > 0 && 2 * this.all.length >= runs ? this.#reason(runs) : undefined;
  }

  #reason(runs: number): string {
    return `${this.all.length} of ${counted(Math.max(runs, this.all.length), 'scenario')} could not be repeated, which is too many to conclude anything. In the last one, ${this.#lastMessage}`;
  }
}
