import type { Digest } from '../../keys/digest.ts';
import { Recall } from '../../keys/recall.ts';
import type { Frame } from './frame.ts';
import type { Summands } from './sums.ts';

/** What a part adds to a key. */
interface Share {
  readonly summands: Summands;
  /** The facts of the frame that this depends on, as bits. */
  readonly asked: number;
}

/** One part of the latest key. States that follow each other share most parts, so most terms stay as they are. */
export class Term {
  private readonly frame: Frame;
  private readonly word: number;
  private readonly shares: Recall<Share>;
  private number = -1;
  private share: Share = { summands: [], asked: 0 };

  /** @param word tells it from the other terms. */
  constructor(frame: Frame, word: number, mostRemembered: number) {
    this.frame = frame;
    this.word = word;
    this.shares = new Recall(frame.facts, mostRemembered);
  }

  /** Whether the sums hold the share of the part with this number, although these facts have changed. */
  isIn(number: number, changed: number): boolean {
    return number === this.number && (this.share.asked & changed) === 0;
  }

  /** Puts the share of a part into the sums, in place of the one before. */
  put(number: number, digest: Digest<Frame>): void {
    const share = this.shares.find(number) ?? this.shareAnew(number, digest);
    this.frame.sums.exchange(this.share.summands, share.summands);
    this.number = number;
    this.share = share;
  }

  private shareAnew(number: number, digest: Digest<Frame>): Share {
    const summands = this.frame.summandsOf(this.word, digest);
    const asked = this.frame.facts.takeAsked();
    return this.shares.keep(number, { summands, asked: asked.reduce((bits, fact) => bits | (1 << fact), 0) }, asked);
  }
}
