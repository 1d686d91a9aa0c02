import type { Profile } from '../../../model/profile.ts';
import type { Backend, State } from '../../../model/replication/state.ts';

/** The item of a backend that says how often it reports by itself, and what it is in a release. */
export const ownInterval = { name: 'report_tablet_interval_seconds', seconds: 60 } as const;

const INTERVAL = 'tablet_collect_interval_seconds';
const TIMEOUT = 'tablet_collect_timeout_seconds';
/** A backend that does not answer is asked so often. */
const ATTEMPTS = 2;

/** When the frontend of a release hears of the tablets of its backends (leader/TabletCollector.java). */
export class TabletReports {
  /** The frontend's items about it, in seconds. Without them, backends report by themselves. */
  readonly items: Map<string, number>;
  /** When each backend has last reported, by its id. */
  readonly lastMs = new Map<number, number>();
  /** When each was last asked, or will report by itself. */
  readonly #turnMs = new Map<number, number>();
  /** The backend that was asked and does not answer. */
  #awaited: { readonly id: number; readonly untilMs: number } | undefined;

  constructor({ name }: Profile) {
    this.items = new Map(name === 'starrocks-3.4' ? [] : [INTERVAL, TIMEOUT].map((item) => [item, 60]));
  }

  /**
   * The backends whose reports come in now.
   * @param secondsOf the interval that a backend has of its own
   */
  due(state: State, secondsOf: (backend: Backend) => number): readonly Backend[] {
    const reporting = state.backends.filter((backend) =>
      this.items.size === 0 ? this.#sends(state, backend, secondsOf(backend)) : this.#answers(state, backend),
    );
    for (const { id } of reporting) this.lastMs.set(id, state.nowMs);
    return reporting;
  }

  /** A backend first waits out the interval that it has begun, unless it was started anew. */
  #sends({ nowMs }: State, { id, running }: Backend, seconds: number): boolean {
    if (!running) this.#turnMs.delete(id);
    if (!running || nowMs < (this.#turnMs.get(id) ?? nowMs)) return false;
    this.#turnMs.set(id, nowMs + 1000 * seconds);
    return true;
  }

  /** One thread asks them all. One that is down but passes for alive is taken to be frozen, and holds up the others. */
  #answers(state: State, { id, alive, running }: Backend): boolean {
    const sinceMs = state.nowMs - (this.#turnMs.get(id) ?? Number.NEGATIVE_INFINITY);
    if (!alive || sinceMs < this.#msOf(INTERVAL) || this.#isHeldUp(state)) return false;
    const untilMs = state.nowMs + (running ? 0 : ATTEMPTS * this.#msOf(TIMEOUT));
    this.#awaited = running ? undefined : { id, untilMs };
    this.#turnMs.set(id, untilMs);
    return running;
  }

  #isHeldUp({ nowMs, backends }: State): boolean {
    const { id, untilMs = 0 } = this.#awaited ?? {};
    if (backends.some((backend) => backend.id === id && !backend.running)) return nowMs < untilMs;
    if (id !== undefined) this.#turnMs.set(id, Math.min(nowMs, untilMs));
    this.#awaited = undefined;
    return false;
  }

  #msOf(item: string): number {
    return 1000 * (this.items.get(item) ?? 0);
  }
}
