/** One open system, from `open()` to `close()`. */
import { messageOf } from '../../fixtures/errors.ts';
import type { ProgramLog } from '../../reports/cases/kind.ts';
import type { SystemDriver } from './driver.ts';
import type { AnyKind, Session, Step } from './kind.ts';
import { logTails, startupHints } from './logs.ts';
import { DriverError, type Observations, problemOf, Run, Stopped, within } from './run.ts';
import { Scope } from './support/scope.ts';
import { validated } from './validate.ts';

const OPEN_MS = 300_000;
const CLOSE_MS = 30_000;
const POLL_MS = 50;

/** What one scenario has shown. */
export interface Played extends Observations {
  /** How many of its steps were begun. */
  readonly steps: number;
  /** Why it did not come to its end. */
  readonly obstacle?: string | undefined;
  /** The programs that ended by themselves. */
  readonly crashes: readonly string[];
  /** The ends of the programs' logs, if a promise was broken. */
  readonly logs?: readonly ProgramLog[];
}

/** How scenarios are played. The first scenario on a system sets `isChecked` and `slack` for all. */
export interface PlayOptions {
  isChecked(property: string): boolean;
  /** The factor on the driver's `settleMs`. */
  readonly slack: number;
  isOver(): boolean;
}

/** The engine says that time is over only when asked. */
async function watching<T>(isOver: () => boolean, end: () => void, work: () => Promise<T>): Promise<T> {
  const timer = setInterval(() => isOver() && end(), POLL_MS);
  return await work().finally(() => clearInterval(timer));
}

/** The scope ends the processes of a driver whose `close` fails or is slow: its clients may wait for a frozen node. */
async function closeDriver(driver: unknown, scope: Scope, ms = CLOSE_MS): Promise<string | undefined> {
  const close: unknown = Reflect.get(Object(driver), 'close');
  const timer = setTimeout(() => scope.close(), ms / 4);
  const outcome = await within(ms, () => typeof close === 'function' && close.call(driver));
  clearTimeout(timer);
  await scope.close();
  return outcome.is === 'answered' ? undefined : problemOf(outcome, ms);
}

/** Plays scenarios one after the other, for as long as they pass. */
export class Instance {
  #attached: { readonly run: Run; readonly session: Session<Step> } | undefined;
  #isHealthy = true;
  #closing: Promise<string | undefined> | undefined;

  private constructor(
    readonly driver: SystemDriver,
    readonly kind: AnyKind,
    private readonly scope: Scope,
  ) {}

  /** @throws DriverError if `open` throws, hangs or gives no valid driver. */
  static async open(open: () => unknown, isOver: () => boolean): Promise<Instance> {
    const [scope, over, beganMs] = [new Scope(), new AbortController(), performance.now()];
    const opening = scope.run(async () => await open());
    const wait = () => within(OPEN_MS, () => opening, over.signal);
    const outcome = await watching(isOver, () => over.abort(), wait);
    try {
      if (outcome.is !== 'answered') {
        const problems = [problemOf(outcome, performance.now() - beganMs), ...(await startupHints(scope))];
        throw new DriverError('open', problems.join('; '));
      }
      const { driver, kind } = validated(outcome.value);
      return new Instance(driver, kind, scope);
    } catch (error) {
      const closing = opening.then((driver) => closeDriver(driver, scope)).catch(() => {});
      await (outcome.is === 'answered' ? closing : scope.close());
      throw error;
    }
  }

  get isFresh(): boolean {
    return this.#attached === undefined;
  }

  get isReusable(): boolean {
    return this.#isHealthy && this.#attached?.run.isReusable !== false;
  }

  /** @throws DriverError unless the system broke a promise first. */
  async play(steps: readonly Step[], options: PlayOptions): Promise<Played> {
    const { isFresh } = this;
    this.#attached ??= this.#attach(options);
    const { run, session } = this.#attached;
    let seen = run.begin();
    const playAll = async (): Promise<undefined> => {
      if (isFresh) {
        run.step = -1;
        await session.heal();
        if (!run.isStopped) seen = run.begin();
      }
      for (const step of steps) {
        await run.sleep(0);
        await session.apply(step);
        run.step += 1;
      }
      await session.heal();
      await run.sleep(0);
    };
    const guarded = () => this.scope.run(playAll).catch((error: unknown) => this.#obstacle(error, run, seen));
    const obstacle = await watching(options.isOver, () => run.stop(), guarded);
    const begun = Math.min(steps.length, run.step + 1);
    const played = { ...structuredClone(seen), steps: begun, obstacle, crashes: this.scope.crashes() };
    return played.violations.length === 0 ? played : { ...played, logs: await logTails(this.scope) };
  }

  /** Gives the problem with the driver's `close`, if there was one. */
  close(): Promise<string | undefined> {
    this.#isHealthy = false;
    this.#attached?.run.stop();
    this.#closing ??= closeDriver(this.driver, this.scope, Math.max(1000, 2 * this.driver.settleMs));
    return this.#closing;
  }

  #attach({ slack, isChecked }: PlayOptions) {
    const run = new Run(slack * this.driver.settleMs, isChecked);
    return { run, session: this.scope.run(() => this.kind.attach(this.driver, run)) };
  }

  async #obstacle(error: unknown, run: Run, { violations: [violation] }: Observations): Promise<string> {
    this.#isHealthy = false;
    run.stop();
    if (violation !== undefined) return `${violation.property} failed before the scenario had ended`;
    if (error instanceof Stopped) return messageOf(error);
    const hints = run.step < 0 ? await startupHints(this.scope) : this.scope.crashes();
    if (error instanceof DriverError) error.message = [error.message, ...hints].join('; ');
    throw error;
  }
}
