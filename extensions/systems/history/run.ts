/**
 * Provides `Run`, through which the steps of a scenario call the driver and wait, with time limits. `Run` records each
 * call, answer, fault and wait in the history and hands it to the checkers. The file also defines the errors that blame
 * the driver and not the system.
 */

import { setMaxListeners } from 'node:events';
import type { SpentShare } from '../../../engine/search/index.ts';
import { messageOf } from '../../../fixtures/errors.ts';
import { isObject } from '../../../model/util/json.ts';
import { clip } from '../../../reports/text.ts';
import { durations } from '../../host/durations.ts';
import type { CheckContext, View } from './checker.ts';
import { type Checking, noObservations, type Observations } from './checking.ts';
import type { Call, HistoryEvent, Reply, Untimed } from './events.ts';
import { Pace } from './pace.ts';

const LONGEST_ERROR = 1000;

/** The driver threw, hung or answered nonsense. That is no finding about the system. */
export class DriverError extends Error {
  readonly method: string;

  constructor(method: string, problem: string) {
    super(`${methodText(method)} ${problem}`);
    this.method = method;
  }
}

/** A method threw or hung. If it is optional and has never worked, the run can go on without it. */
export class MethodFailure extends DriverError {}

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
    const timer = setTimeout(giveUp, Math.max(0, ms));
    signal?.addEventListener('abort', giveUp);
    (async () => await work())().then(
      (value) => end({ is: 'answered', value }),
      (error: unknown) => end({ is: 'rejected', error }),
    );
  });
}

/** The message of an error with those of its causes. `fetch` and `Promise.any` say nothing useful without them. */
export function withCauses(error: unknown, depth = 3): string {
  if (!(error instanceof Error) || depth === 0) return messageOf(error);
  const causes: readonly unknown[] = error instanceof AggregateError ? error.errors : [error.cause];
  const told = new Set(causes.flatMap((cause) => (cause ? withCauses(cause, depth - 1) : [])));
  const own = error.message;
  const further = [...told].filter((text) => !own.includes(text));
  return [own, further.join(', ')].filter(Boolean).join(': ');
}

/** Why a call gave no answer within `ms`. */
export function problemOf(outcome: Outcome<unknown>, ms: number): string {
  return outcome.is === 'rejected' ? `${THREW} ${withCauses(outcome.error)}` : `did not return within ${seconds(ms)}`;
}

/** Such as `1.5 s` or `20 ms`. */
export function seconds(ms: number): string {
  return ms < 1000 ? `${Math.round(ms)} ms` : `${Math.round(ms / 100) / 10} s`;
}

/** A call as the history shows it. Of the result it has only what `kept` gives, since a driver may return anything. */
export interface Request<T> extends Omit<Call, 'type'> {
  kept?(result: T): Pick<Reply, 'value' | 'added' | 'removed'>;
}

/** Where a history goes, beside its checkers. */
export interface HistorySink {
  /** Where the run's report goes, if it has one. */
  readonly out?: string | undefined;
  /** Gets each event. */
  readonly onEvent?: ((event: HistoryEvent, line: number) => void) | undefined;
}

type Work<T> = () => T | Promise<T>;

const methodOf = <T>(request: string | Request<T>): string => (typeof request === 'string' ? request : request.method);

/** A driver may change a list or an object after it has returned it. */
function copyOf(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(copyOf);
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, copyOf(each)]));
}

/** One for each open system. Every wait throws `Stopped` once a promise is broken or the system is being closed. */
export class Run {
  readonly checking: Checking;
  private readonly recorder: HistorySink;
  /** The driver's, or twice that where a failure is being confirmed. */
  readonly settleMs: number;
  /** A session clears this if the system has not healed, though it broke no promise that is checked. */
  isReusable = true;
  /** Whether the scenario under way fills a row of the table, and goes on for that after it has failed. */
  isMeasuring = false;
  /** Whether the user waits only for the first violation. */
  isHurried = false;
  /** The time for steps that try a sample of many faults in turn. Without it, each tries all of its sample. */
  sampling: Pick<SpentShare, 'leftMs' | 'begin'> | undefined;
  /** Whether its time is simulated, so that no slow machine can be to blame for anything. */
  readonly isSimulated: boolean;
  readonly pace = new Pace();
  readonly #pollPauseMs: (spentMs: number) => number;
  #isClosed = false;
  readonly #beganMs = performance.now();
  #over = new AbortController();
  readonly #problems = new Map<string, string>();

  constructor(checking: Checking, recorder: HistorySink) {
    this.checking = checking;
    this.recorder = recorder;
    setMaxListeners(0, this.#over.signal);
    this.settleMs = checking.header.settleMs;
    const { isSimulated, budget } = checking.header.driver;
    this.isSimulated = isSimulated === true;
    this.#pollPauseMs = (this.isSimulated && budget === undefined ? durations.simulation : durations.calls).pollPauseMs;
    this.record(checking.header);
  }

  /** The index of the step under way; -1 before the first scenario. */
  get step(): number {
    return this.checking.step;
  }

  /** That of the latest event. */
  get line(): number {
    return this.checking.line;
  }

  /** The time that an event would get now. */
  get atMs(): number {
    return Math.round(10 * (performance.now() - this.#beganMs)) / 10;
  }

  /** Where a finding may leave files. */
  get reportFolder(): string | undefined {
    return this.recorder.out;
  }

  /** Whether the property was selected, and is promised. */
  isChecked(property: string): boolean {
    return this.checking.isChecked(property);
  }

  /** What the history shows so far, to steer by. */
  view<V extends View>(type: new (context: CheckContext) => V): V {
    return this.checking.view(type);
  }

  /** Adds an event and gives its line. A violation stops the run, and what a closing system answers is left out. */
  record(event: Untimed): number {
    if (!this.isStopped) this.#append(event);
    return this.line;
  }

  /** Records what is no answer of one call. */
  observe(what: string, value: unknown, text?: string): void {
    this.record({ type: 'observed', what, value: copyOf(value), ...(text && { text }) });
  }

  /** Ends a scenario, and gives its results. */
  end(obstacle?: string): Observations {
    const violation = this.checking.failure;
    const why = violation ? `${violation.property} failed before the scenario had ended` : obstacle;
    const overload = violation && !this.isSimulated && this.pace.overload;
    const ended = {
      type: 'ended',
      ...(why && { obstacle: why }),
      ...(violation && { violated: violation.property }),
      ...(overload && { overload }),
    } as const;
    return this.#append(ended) ?? noObservations();
  }

  /** Ends the history, and gives what the answers after the last scenario have shown. */
  close(): Observations {
    const seen = this.#append({ type: 'closed' });
    this.#isClosed = true;
    this.stop();
    return seen ?? noObservations();
  }

  /** Ends all waits, now and later, with this error. */
  stop(error: unknown = new Stopped('the scenario was cut short')): void {
    this.#over.abort(error);
  }

  /** Lets the history go on after a scenario that has failed. */
  resume(): void {
    this.#over = new AbortController();
    setMaxListeners(0, this.#over.signal);
    this.isReusable = true;
  }

  /** Whether the scenario will fail, so that only the final healing is left to do. */
  get isFailing(): boolean {
    return this.checking.failure !== undefined;
  }

  get isStopped(): boolean {
    return this.#over.signal.aborted;
  }

  /** Calls a method without a time limit, and records the call and its answer. Rejects as the method does. */
  async invoke<T>(request: string | Request<T>, work: Work<T>): Promise<T> {
    const { kept, ...called }: Request<T> = typeof request === 'string' ? { method: request } : request;
    const call = this.record({ type: 'call', ...called });
    const noteAnswer = this.pace.call();
    let result: T;
    try {
      result = await this.pace.whileBlocked(work);
    } catch (error) {
      this.record({ type: 'answer', call, error: clip(withCauses(error), LONGEST_ERROR) });
      throw error;
    } finally {
      noteAnswer();
    }
    const reply = kept?.(result);
    const value = typeof reply?.value === 'object' && { value: copyOf(reply.value) };
    this.record({ type: 'answer', call, ...reply, ...value });
    return result;
  }

  /**
   * Calls a method that must work, such as `stop`.
   * @throws DriverError if it throws or hangs.
   */
  async call<T>(request: string | Request<T>, work: Work<T>, ms = durations.calls.usualMs(this.settleMs)): Promise<T> {
    const outcome = await this.within(ms, () => this.invoke(request, work));
    if (outcome.is === 'answered') return outcome.value;
    throw new MethodFailure(methodOf(request), problemOf(outcome, ms));
  }

  /**
   * Calls a method that is safe to repeat, and that a system may refuse while it recovers, such as `throttle`.
   * @throws DriverError if it hangs, or still throws after `settleMs`.
   */
  async retry<T>(request: string | Request<T>, work: Work<T>, ms = durations.calls.usualMs(this.settleMs)): Promise<T> {
    for (
      const endMs = performance.now() + this.settleMs;
      ;
      await this.sleep(durations.calls.retryPauseMs(this.settleMs))
    ) {
      const outcome = await this.within(ms, () => this.invoke(request, work));
      if (outcome.is === 'answered') return outcome.value;
      if (outcome.is === 'rejected' && outcome.error instanceof DriverError) throw outcome.error;
      if (performance.now() > endMs) throw new MethodFailure(methodOf(request), problemOf(outcome, ms));
    }
  }

  /** Calls a method that may fail under a fault, such as `read`. Gives undefined if it throws or takes longer. */
  async attempt<T>(request: string | Request<T>, work: Work<T>, ms = this.settleMs): Promise<T | undefined> {
    const [method, outcome] = [methodOf(request), await this.within(ms, () => this.invoke(request, work))];
    if (outcome.is === 'answered') {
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
    await this.within(ms, () => new Promise(() => {}));
  }

  /** Polls until `holds`, and says whether it did in time. The last try begins after the deadline. */
  async until(holds: Work<boolean>, ms = this.settleMs): Promise<boolean> {
    const beganMs = performance.now();
    for (;;) {
      const spentMs = performance.now() - beganMs;
      if (await holds()) return true;
      if (spentMs > ms) return false;
      await this.sleep(this.#pollPauseMs(spentMs));
    }
  }

  /**
   * Polls for something that the system promises, and records the wait. After the deadline it records `WHAT overdue`
   * and goes on for `overtimeMs`, so that checkers can tell what is late from what is gone. Says whether it came at all.
   */
  async waitFor(what: string, holds: Work<boolean>, ms = this.settleMs, overtimeMs = () => 0): Promise<boolean> {
    const [since, beganMs] = [this.line, performance.now()];
    // On real processes, a missed deadline counts once it recurs with twice the time. A simulation gives that at once.
    const isLate = !(await this.until(holds, this.isSimulated ? 2 * ms : ms));
    const waited = () => ({ type: 'waited', since, ms: Math.round(performance.now() - beganMs), isLate }) as const;
    const extraMs = isLate ? overtimeMs() : 0;
    if (extraMs > 0) this.record({ ...waited(), for: `${what} overdue` });
    const hasCome = !isLate || (extraMs > 0 && (await this.until(holds, extraMs)));
    const isSilent = !hasCome && this.pace.isSilent(this.settleMs);
    this.record({ ...waited(), for: what, ...(isSilent && { isSilent }) });
    return hasCome;
  }

  /** Waits for work that is no call of the driver, or that records itself. */
  async within<T>(ms: number, work: Work<T>): Promise<Outcome<T>> {
    const outcome = this.isStopped ? undefined : await within(ms, work, this.#over.signal);
    if (outcome === undefined || this.isStopped) throw this.#over.signal.reason;
    return outcome;
  }

  #append(untimed: Untimed): Observations | undefined {
    if (this.#isClosed) return undefined;
    const event = { atMs: this.atMs, ...untimed };
    this.recorder.onEvent?.(event, this.line + 1);
    try {
      const seen = this.checking.take(event);
      if ((seen ?? this.checking).violations.length > 0) this.stop();
      return seen;
    } catch (error) {
      // Thrown to the caller, the error of a checker would pass for a refusal of the system.
      this.stop(error);
      return undefined;
    }
  }
}

/** How messages name a method of a driver. */
export function methodText(method: string): string {
  return `the driver's ${method}()`;
}

/** What stands between a method and its error. The owner of a file has written no code, and reads another word. */
export const THREW = 'threw:';
