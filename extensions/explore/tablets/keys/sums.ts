import type { Owner } from '../../keys/digest.ts';
import { addPrint, type Fingerprint } from '../../keys/fingerprint.ts';

/** What a part of a state adds to the sums of its key: the halves of a fingerprint for each sum, as far as it adds anything. */
export type Summands = readonly number[];

/** The number of the sum for what belongs to no backend. */
export const COMMON = 0;

/** A sum for each backend, and a common one. A part that changes is taken out again, and the others stay in. */
export class Sums {
  /** By their numbers. The sum of a backend that a state does not mention is 0. */
  readonly all: Fingerprint[] = [{ left: 0, right: 0 }];
  private readonly numbers = new Map<Owner, number>();

  /** The number of the sum of a backend, which goes by its name, or by its id once it has left. */
  numberOf(owner: Owner): number {
    const number = this.numbers.get(owner) ?? this.all.push({ left: 0, right: 0 }) - 1;
    this.numbers.set(owner, number);
    return number;
  }

  at(number: number): Fingerprint {
    const sum = this.all[number];
    if (sum === undefined) throw new RangeError(`there is no sum ${number}`);
    return sum;
  }

  /** Takes some summands out and puts others in. */
  exchange(out: Summands, into: Summands): void {
    let at = 0;
    for (const sum of this.all) {
      sum.left = (sum.left + (into[at] ?? 0) - (out[at] ?? 0)) | 0;
      sum.right = (sum.right + (into[at + 1] ?? 0) - (out[at + 1] ?? 0)) | 0;
      at += 2;
    }
  }

  /** Notes among summands that the halves of a fingerprint go into the sum with this number. */
  credit(summands: number[], sum: number, left: number, right: number): void {
    while (summands.length < 2 * this.all.length) summands.push(0);
    const total = { left: summands[2 * sum] ?? 0, right: summands[2 * sum + 1] ?? 0 };
    addPrint(total, left, right);
    summands[2 * sum] = total.left;
    summands[2 * sum + 1] = total.right;
  }
}
