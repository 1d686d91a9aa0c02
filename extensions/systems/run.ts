/** What a session uses to call its driver, to wait, and to record what it sees. */
import { setMaxListeners } from 'node:events';
import { messageOf } from '../../fixtures/errors.ts';

/** A broken promise. */
export interface Violation {
  readonly property: string;
  /** A few fixed words that tell it from other failures of the property. */
  readonly kind: string;
  readonly message: string;
  /** A missed deadline. The machine may be at fault, so it counts only if it recurs on a fresh system. */
  readonly isLate?: boolean;
}

/** An entry of the timeline. */
export interface TimelineEvent {
  /** Since the scenario began. */
  readonly atMs: number;
  /** The index of its step. The final healing has the number of steps. */
  readonly step: number;
  /** A node, `client` or `store`. */
  readonly lane: string;
  readonly text: string;
  /** Whether a fault of the lane begins or ends here. */
  readonly fault?: 'begins' | 'ends';
}

/** What one scenario has shown so far. */
export interface Observations {
  readonly events: TimelineEvent[];
  readonly violations: (Violation & { readonly step: number })[];
  readonly situations: Set<string>;
  /** How often each property was checked. */
  readonly checks: Map<string, number>;
}

/** The driver threw, hung or answered nonsense. That is no finding about the system. */
export class DriverError extends Error {
  constructor(method: string, problem: string) {
    super(`the driver's ${method}() ${problem}`);
  }
}

/** Ends a scenario that has failed, or whose system is being closed. */
export class Stopped extends Error {}

/** How a call has ended. */
export type Outcome<T> =
  | { readonly is: 'answered'; readonly value: T }
  | { readonly is: 'rejected'; readonly error: unknown }
  | { readonly is: 'pending' };

/** Waits for `work`, but no longer than `ms` or until `signal` aborts. Never rejects. */
export function within<T>(ms: number, work: () => T | Promise<T>, signal?: AbortSignal): Promise<Outcome<T>> {
  return new Promise((resolve) => {
    const end = (outcome: Outcome<T>): void => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', giveUp);
      resolve(outcome);
    };
    const giveUp = (): void => end({ is: 'pending' });
    const timer = setTimeout(giveUp, ms);
    signal?.addEventListener('abort', giveUp);
    (async () => await work())().then(
      (value) => end({ is: 'answered', value }),
      (error: unknown) => end({ is: 'rejected', error }),
    );
  });
}

/** The message of an error with those of its causes. `fetch` and `Promise.any` say nothing useful without them. */
function withCauses(error: unknown, depth = 3): string {
  if (!(error instanceof Error) || depth === 0) return messageOf(error);
  const causes: readonly unknown[] = error instanceof AggregateError ? error.errors : [error.cause];
  const told = new Set(causes.flatMap((cause) => (cause ? withCauses(cause, depth - 1) : [])));
  const further = [...told].filter((text) => !error.message.includes(text));
  return [error.message, further.join(', ')].filter(Boolean).join(': ');
}

/** Why a call gave no answer within `ms`. */
export function problemOf(outcome: Outcome<unknown>, ms: number): string {
  return outcome.is === 'rejected' ? `threw: ${withCauses(outcome.error)}` : `did not return within ${seconds(ms)}`;
}

/** Such as `1.5 s`. */
export function seconds(ms: number): string {
  return `${Math.round(ms / 100) / 10} s`;
}

/** The record of a scenario that has not begun. */
export const noObservations = (): Observations => ({
  events: [],
  violations: [],
  situations: new Set(),
  checks: new Map(),
});

/** One for each open system. Every wait throws `Stopped` once a promise is broken or the system is being closed. */
export class Run {
  /** The index of the step under way. */
  step = 0;
  /** A session clears this if the system has not healed, though it broke no promise that is checked. */
  isReusable = true;
  #observations = noObservations();
  #beganMs = performance.now();
  readonly #over = new AbortController();
  readonly #problems = new Map<string, string>();
  readonly #answering = new Set<string>();

  /**
   * @param settleMs the driver's, or twice that where a missed deadline is being confirmed.
   * @param isChecked whether the property was selected, and is promised.
   */
  constructor(
    readonly settleMs: number,
    readonly isChecked: (property: string) => boolean,
  ) {
    setMaxListeners(0, this.#over.signal);
  }

  /** Starts the record of a new scenario. A violation by an answer that came between two scenarios is kept. */
  begin(): Observations {
    this.step = 0;
    this.#beganMs = performance.now();
    this.#observations = { ...noObservations(), violations: this.#observations.violations };
    return this.#observations;
  }

  /** Ends all waits, now and later, with this error. */
  stop(error: unknown = new Stopped('the scenario was cut short')): void {
    this.#over.abort(error);
  }

  get isStopped(): boolean {
    return this.#over.signal.aborted;
  }

  /**
   * Calls a method that must work, such as `stop`.
   * @throws DriverError if it throws or hangs.
   */
  async call<T>(method: string, work: () => T | Promise<T>, ms = 2 * this.settleMs): Promise<T> {
    const outcome = await this.#within(ms, work);
    if (outcome.is === 'answered') return outcome.value;
    throw new DriverError(method, problemOf(outcome, ms));
  }

  /**
   * Calls a method that is safe to repeat, and that a system may refuse while it recovers, such as `throttle`.
   * @throws DriverError if it hangs, or still throws after `settleMs`.
   */
  async retry<T>(method: string, work: () => T | Promise<T>): Promise<T> {
    for (const endMs = performance.now() + this.settleMs; ; await this.sleep(Math.min(500, this.settleMs / 50))) {
      const outcome = await this.#within(2 * this.settleMs, work);
      if (outcome.is === 'answered') return outcome.value;
      if (outcome.is === 'rejected' && outcome.error instanceof DriverError) throw outcome.error;
      if (performance.now() > endMs) throw new DriverError(method, problemOf(outcome, 2 * this.settleMs));
    }
  }

  /** Calls a method that may fail under a fault, such as `read`. Gives undefined if it throws or takes longer. */
  async attempt<T>(method: string, work: () => T | Promise<T>, ms = this.settleMs): Promise<T | undefined> {
    const outcome = await this.#within(ms, work);
    if (outcome.is === 'answered') {
      this.#answering.add(method);
      this.#problems.delete(method);
      return outcome.value;
    }
    if (outcome.is === 'rejected' && outcome.error instanceof DriverError) throw outcome.error;
    this.#problems.set(method, problemOf(outcome, ms));
    return undefined;
  }

  /** Why the latest attempt of a method gave no answer; undefined if it gave one. */
  problemWith(method: string): string | undefined {
    return this.#problems.get(method);
  }

  async sleep(ms: number): Promise<void> {
    await this.#within(ms, () => new Promise(() => {}));
  }

  /** Polls until `holds`, and says whether it did in time. The last try begins after the deadline. */
  async until(holds: () => boolean | Promise<boolean>, ms = this.settleMs): Promise<boolean> {
    const beganMs = performance.now();
    for (;;) {
      const spentMs = performance.now() - beganMs;
      if (await holds()) return true;
      if (spentMs > ms) return false;
      await this.sleep(Math.min(500, 20 + spentMs / 10));
    }
  }

  /**
   * Polls until `holds`. A missed deadline is a violation, and ends the scenario even if its property is not checked.
   * @throws DriverError instead if a method that was attempted meanwhile has never answered on this system.
   */
  async eventually(late: Violation, holds: () => boolean | Promise<boolean>, ms = this.settleMs): Promise<void> {
    this.#problems.clear();
    if (await this.until(holds, ms)) return this.checked(late.property);
    const problems = [...this.#problems];
    const broken = problems.find(([method]) => !this.#answering.has(method));
    if (broken !== undefined) throw new DriverError(...broken);
    const causes = problems.map(([method, problem]) => `; ${method}() ${problem}`).join('');
    const message = `${late.message} (waited ${seconds(ms)}${causes})`;
    this.fail({ ...late, message, isLate: true });
    throw new Stopped(message);
  }

  /** Records violations of checked properties, and then ends the scenario at its next wait. Does not throw. */
  fail(...violations: readonly Violation[]): void {
    const counted = violations.filter(({ property }) => this.isChecked(property));
    if (this.isStopped || counted.length === 0) return;
    for (const { property, message } of counted) this.log('check', `${property} fails: ${message}`);
    this.#observations.violations.push(...counted.map((each) => ({ ...each, step: this.step })));
    this.stop();
  }

  /** Counts one check of a property. */
  checked(property: string): void {
    const { checks } = this.#observations;
    checks.set(property, (checks.get(property) ?? 0) + 1);
  }

  /** Notes that the system's own answers have shown the situation of a bug. */
  saw(situation: string): void {
    this.#observations.situations.add(situation);
  }

  /** Adds an entry to the timeline. */
  log(lane: string, text: string, fault?: TimelineEvent['fault']): void {
    if (this.isStopped) return;
    const atMs = Math.round(performance.now() - this.#beganMs);
    this.#observations.events.push({ atMs, step: this.step, lane, text, ...(fault && { fault }) });
  }

  async #within<T>(ms: number, work: () => T | Promise<T>): Promise<Outcome<T>> {
    const outcome = this.isStopped ? undefined : await within(ms, work, this.#over.signal);
    if (outcome === undefined || this.isStopped) throw this.#over.signal.reason;
    return outcome;
  }
}
