import { EventEmitter, once } from 'node:events';

/** In place of a tablet: all that a backend has or will have. */
const ALL = -1;

/** The switches that some part of a backend obeys. Name a new one here once it does: until then `faults.ts` does not compile. */
type Obeyed =
  | 'failWrites'
  | 'failClones'
  | 'stallClones'
  | 'stallPublish'
  | 'repeatReports'
  | 'delayReports'
  | 'loseAnswers'
  | 'failPublications';

/** The faults of a backend that last until they are switched off. They outlast a crash. */
export class Switches {
  /** The tablets that each fault hits. */
  readonly #on = new Map<Obeyed, Set<number>>();
  readonly #ended = new EventEmitter().setMaxListeners(0);

  /** Whether this fault is in force for any of these tablets. */
  has(fault: Obeyed, ...tabletIds: readonly number[]): boolean {
    return [ALL, ...tabletIds].some((id) => this.#on.get(fault)?.has(id));
  }

  /** Begins or ends a fault: for these tablets, or for all. */
  turn(fault: Obeyed, isOn: boolean, tabletIds: readonly number[] = [ALL]): void {
    const hit = this.#on.get(fault) ?? new Set();
    for (const id of tabletIds) hit[isOn ? 'add' : 'delete'](id);
    this.#on.set(fault, hit);
    if (!isOn) this.#ended.emit(fault);
  }

  /** Ends all of them. */
  heal(): void {
    for (const [fault, hit] of this.#on) this.turn(fault, false, [...hit]);
  }

  /** Waits while a fault is in force for any of these tablets. Rejects at the signal. */
  async outwait(fault: Obeyed, tabletIds: readonly number[], signal: AbortSignal): Promise<void> {
    while (this.has(fault, ...tabletIds)) await once(this.#ended, fault, { signal });
  }
}
