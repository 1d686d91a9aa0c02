/**
 * Decides on which open system a scenario runs. A scenario that finds none to suit it has one started, but takes
 * another that becomes free meanwhile, so that no ready system idles while a scenario waits.
 */

/** The place of one open system. */
export interface Lane<System> {
  system?: System | undefined;
}

/** Puts a new system into a lane. It gives up once `isOver` says so. */
export type Renewal<System> = (lane: Lane<System>, isOver: () => boolean) => Promise<void>;

/** What a scenario asks of its lane. */
export interface Need<System> {
  /** Whether the scenario can begin on this system at once. */
  fits(system: System): boolean;
  /** Whether the scenario should have this very system, which then need not fit. */
  prefers(system: System): boolean;
  /** Whether other scenarios could still use this system, so that it should not be replaced. */
  isWorthKeeping(system: System): boolean;
  readonly renew: Renewal<System>;
  isOver(): boolean;
}

interface Waiter<System> {
  readonly need: Need<System>;
  resolve(lane: Lane<System>): void;
  reject(error: unknown): void;
}

/** A system that is starting, and the scenario that waits for it, if one does. */
interface Start<System> {
  waiter?: Waiter<System> | undefined;
  ended?: Promise<void>;
}

/** There are never more lanes than scenarios have been under way at once, or than were started ahead. */
export class Lanes<System> {
  readonly all: Lane<System>[];
  readonly #taken = new Set<Lane<System>>();
  readonly #starts = new Set<Start<System>>();
  #isEnding = false;

  constructor(first: System) {
    this.all = [{ system: first }];
  }

  /** Starts a system for which no scenario waits yet. If that fails, the next scenario starts one and learns why. */
  startAhead(renew: Renewal<System>): void {
    this.#start(this.#added(), renew);
  }

  /** Gives a lane, which the caller must release. Rejects if the start for which it has waited fails. */
  take(need: Need<System>): Promise<Lane<System>> {
    const free = this.all.filter((lane) => !this.#taken.has(lane));
    const freeWith = (test: (system: System) => boolean) => free.find(({ system }) => system && test(system));
    const ready = freeWith(need.prefers) ?? freeWith(need.fits);
    if (ready !== undefined) {
      this.#taken.add(ready);
      return Promise.resolve(ready);
    }
    const dispensable = free.find(({ system }) => !(system && need.isWorthKeeping(system))) ?? free[0];
    return new Promise((resolve, reject) => {
      const unclaimed = [...this.#starts].find(({ waiter }) => waiter === undefined);
      const start = unclaimed ?? this.#start(dispensable ?? this.#added(), need.renew);
      start.waiter = { need, resolve, reject };
    });
  }

  /** @param isOffered false keeps the system from the waiting scenarios, since its last scenario may come back to it. */
  release(lane: Lane<System>, isOffered = true): void {
    const { system } = lane;
    const served = [...this.#starts].find(({ waiter }) => isOffered && system && waiter?.need.fits(system));
    if (served === undefined) {
      this.#taken.delete(lane);
      return;
    }
    served.waiter?.resolve(lane);
    served.waiter = undefined;
  }

  /** Gives up the starts for which no scenario waits, and waits until all starts have ended. */
  async endStarts(): Promise<void> {
    this.#isEnding = true;
    await Promise.all([...this.#starts].map(({ ended }) => ended));
    this.#isEnding = false;
  }

  #added(): Lane<System> {
    const lane = {};
    this.all.push(lane);
    return lane;
  }

  #start(lane: Lane<System>, renew: Renewal<System>): Start<System> {
    const start: Start<System> = {};
    const onReady = (): void => {
      this.#starts.delete(start);
      if (start.waiter) start.waiter.resolve(lane);
      else this.release(lane);
    };
    const onFailed = (error: unknown): void => {
      this.#starts.delete(start);
      this.#taken.delete(lane);
      start.waiter?.reject(error);
    };
    this.#taken.add(lane);
    this.#starts.add(start);
    start.ended = renew(lane, () => start.waiter?.need.isOver() ?? this.#isEnding).then(onReady, onFailed);
    return start;
  }
}
