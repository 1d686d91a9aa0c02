import { Digest, type KeyContext } from './digest.ts';
import type { Encoder } from './encoders.ts';
import { restart } from './fingerprint.ts';
import { VisitedSet } from './visited.ts';

/** Numbers values in the order in which they come. Those that an encoder does not tell apart get the same number. */
export class Numbering<T, Context extends KeyContext = KeyContext> {
  private readonly encode: Encoder<T, Context>;
  private readonly print: Digest<Context>;
  private readonly seen = new VisitedSet();

  /** @param context what the encoder may ask about the rest of the state. */
  constructor(encode: Encoder<T, Context>, context?: Context) {
    this.encode = encode;
    this.print = new Digest(context);
  }

  numberOf(value: T): number {
    restart(this.print);
    this.encode(value, this.print);
    return this.seen.enter(this.print);
  }
}
