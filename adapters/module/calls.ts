/** Calls the user's code, and gives up on a call that does not return: at its own limit, or at the time limit of the run. */
import { performance } from 'node:perf_hooks';
import { TargetError } from '../adapter.ts';
import { ownWork, progress, realNow, realSetTimeout } from '../realTime.ts';
import { ownFramesOf, stacksOf, thrownBy, unanswered } from './blame.ts';
import { OpenWaits } from './openWaits.ts';
import { beat, type Overdue, startWatchdog, TICK_MS } from './watchdog.ts';

const VARIABLE = 'TABLETPROOF_ANSWER_TIMEOUT_MS';

/** How long a call may take on a virtual clock, and where it may have to wait for real servers. */
export const limitsMs = { virtual: 10_000, real: 300_000 };

/**
 * A call that has hung once gets only this share of its limit from then on, since shrinking makes it hang many more times. So does
 * any call once the time of the run is over. Both still get some multiple of the slowest answer so far.
 */
const SHORT_SHARE = 1 / 30;
const SLOWEST_FACTOR = 10;

/** The wall clock, and the time in which this process has either worked or had nothing to do. A busy machine slows the latter down. */
interface Moment {
  readonly wallMs: number;
  readonly ownMs: number;
  /** How long the timers of the kit have held the thread. */
  readonly kitMs: number;
}

/** More time for one call. */
interface Allowance {
  /** What the command is meant to wait. */
  readonly waitMs?: number;
  /** What it may take beyond the limit, unless the time of the run is over. */
  readonly extraMs?: number;
}

interface Pending extends Allowance {
  readonly calls: Calls;
  /** Such as `apply load`. */
  readonly name: string;
  readonly reject: (error: TargetError) => void;
  /** Only if a call of this name has hung before. */
  readonly waits?: OpenWaits | undefined;
  /** When a tick first saw it. Most calls return before that, and cost no look at the clock. */
  since?: Moment;
  /** When a tick first saw that simulated clocks had fired so many timers. */
  quiet?: { readonly timers: number; readonly since: Moment };
  /** Why the watchdog has ended it. The next tick gives up on it. */
  ending?: TargetError | undefined;
}

const pending = new Set<Pending>();
let isTicking = false;

/** The calls of one adapter. */
export class Calls {
  readonly isSimulated: boolean;
  #endMs = Number.POSITIVE_INFINITY;
  readonly #limitMs: number;
  readonly #hung = new Set<string>();
  #slowestMs = 0;
  /** Ends the synchronous run that is under way. */
  #rejectRun: Pending['reject'] | undefined;

  /** @param isSimulated whether the code runs on a simulated clock, which knows better where a command waits. */
  constructor(usualMs: number, isSimulated: boolean) {
    this.isSimulated = isSimulated;
    const givenMs = Number(process.env[VARIABLE]);
    this.#limitMs = givenMs > 0 ? givenMs : usualMs;
  }

  /** @param endMs when the run must be over, as `performance.now()` counts. */
  endBy(endMs: number): void {
    this.#endMs = endMs;
  }

  /** @throws TargetError when the code throws or does not return. */
  make<T>(name: string, call: () => T | Promise<T>, allowance?: Allowance): Promise<T> {
    startWatchdog(interrupt);
    return new Promise((resolve, reject) => {
      const waits = !this.isSimulated && this.#hung.has(name) ? new OpenWaits() : undefined;
      const made: Pending = { calls: this, name, reject, waits, ...allowance };
      pending.add(made);
      beat(true);
      keepTicking();
      const answered = (value: T): void => {
        // The rest of a system may still answer after a part of its code has been ended.
        if (made.ending !== undefined) return;
        this.#noteAnswer(made);
        resolve(value);
      };
      // The code starts on a stack of its own, so that the watchdog can end it without ending its caller.
      Promise.resolve()
        .then(waits === undefined ? call : () => waits.follow(call))
        .then(answered, (error: unknown) => giveUp(made, made.ending ?? thrownBy(name, error)));
    });
  }

  /** The same for code that answers at once. It can be given up on only within `around`. */
  makeAtOnce<T>(name: string, call: () => T): T {
    const made = this.#rejectRun && { calls: this, name, reject: this.#rejectRun };
    if (made) pending.add(made);
    if (made) beat(true);
    try {
      return call();
    } catch (error) {
      throw thrownBy(name, error);
    } finally {
      if (made) this.#noteAnswer(made);
    }
  }

  /** Does synchronous work on a stack of its own, so that the watchdog can end it in the middle of a `makeAtOnce`. */
  async around(run: () => void): Promise<void> {
    startWatchdog(interrupt);
    keepTicking();
    try {
      await new Promise<void>((resolve, reject) => {
        const start = (): void => {
          this.#rejectRun = reject;
          run();
        };
        Promise.resolve().then(start).then(resolve, reject);
      });
    } finally {
      this.#rejectRun = undefined;
    }
  }

  /** Gives up on all its calls that are under way. */
  abandon(error: TargetError): void {
    for (const each of pending) if (each.calls === this) giveUp(each, error);
  }

  /** Why a call is not waited for any longer; undefined while it is. */
  overdue(call: Pending, since: Moment, stack?: string): TargetError | undefined {
    const { name, waits, waitMs = 0, extraMs = 0 } = call;
    const quietMs = spentSince(call.quiet?.since ?? since) - waitMs;
    const tookMs = spentSince(since) - waitMs;
    const shortMs = Math.min(this.#limitMs, Math.max(SHORT_SHARE * this.#limitMs, SLOWEST_FACTOR * this.#slowestMs));
    if (quietMs - extraMs >= (this.#hung.has(name) ? shortMs : this.#limitMs)) {
      this.#hung.add(name);
      const running = stacksOf('where it was running', ownFramesOf(stack));
      const stacks = running.length > 0 ? running : stacksOf('where it waits', waits?.frames() ?? []);
      return unanswered(name, `the kit waits ${this.#limitMs / 1000} s (${VARIABLE} allows more)`, stacks);
    }
    if (realNow() < this.#endMs || tookMs < Math.max(shortMs, this.#limitMs / 10)) return undefined;
    const seconds = ((realNow() - since.wallMs) / 1000).toFixed(0);
    return new TargetError('timeout', `the time is over, and the adapter's ${name} has not answered for ${seconds} s`);
  }

  #noteAnswer(call: Pending): void {
    const { since, waitMs = 0, extraMs } = call;
    if (forget(call) && since !== undefined && extraMs === undefined)
      this.#slowestMs = Math.max(this.#slowestMs, spentSince(since) - waitMs);
  }
}

function now(): Moment {
  const { user, system } = process.cpuUsage();
  return { wallMs: realNow(), ownMs: performance.nodeTiming.idleTime + (user + system) / 1000, kitMs: ownWork.totalMs };
}

function spentSince({ wallMs, ownMs, kitMs }: Moment): number {
  const moment = now();
  return Math.min(moment.wallMs - wallMs, moment.ownMs - ownMs) - (moment.kitMs - kitMs);
}

function overdue(call: Pending, stack?: string): TargetError | undefined {
  call.since ??= now();
  if (call.quiet?.timers !== progress.timers) call.quiet = { timers: progress.timers, since: now() };
  return call.calls.overdue(call, call.since, stack);
}

/** The timer also keeps the process alive, which would end without a word if a call waited for nothing at all. */
function keepTicking(): void {
  if (!isTicking) realSetTimeout(tick, TICK_MS);
  isTicking = true;
}

function tick(): void {
  isTicking = false;
  if (pending.size > 0) keepTicking();
  beat(pending.size > 0);
  for (const call of pending) {
    const error = call.ending ?? overdue(call);
    if (error !== undefined) giveUp(call, error);
  }
}

function interrupt(stack: string | undefined): Overdue | undefined {
  if (ownWork.isUnderWay) return undefined;
  for (const call of pending) call.ending ??= overdue(call, stack);
  const ended = [...pending].find(({ ending }) => ending !== undefined);
  return ended?.ending && { reason: ended.ending, isSimulated: ended.calls.isSimulated };
}

function giveUp(call: Pending, error: TargetError): void {
  forget(call);
  call.reject(error);
}

function forget(call: Pending): boolean {
  const wasPending = pending.delete(call);
  if (wasPending) call.waits?.end();
  beat(pending.size > 0);
  return wasPending;
}
