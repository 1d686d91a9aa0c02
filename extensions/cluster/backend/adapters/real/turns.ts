import { within } from './calls.ts';

/** Work that hangs does not keep the next turn waiting for longer. */
const TURN_MS = 10_000;

/** Lets work of one mode run side by side, and work of another only after it. */
export class Turns<Mode> {
  #last: { readonly mode: Mode; readonly begun: Promise<unknown>; readonly work: Set<Promise<unknown>> } | undefined;

  /** Does the work when its turn has come. */
  take<T>(mode: Mode, work: () => Promise<T>): Promise<T> {
    const before = this.#last;
    const ended = async () => before?.begun.then(() => within(TURN_MS, Promise.allSettled(before.work), []));
    const turn = before?.mode === mode ? before : { mode, begun: ended(), work: new Set<Promise<unknown>>() };
    this.#last = turn;
    const result = turn.begun.then(work);
    turn.work.add(result);
    return result.finally(() => turn.work.delete(result));
  }
}
