/**
 * Manages the life of one system under test: it opens and validates the driver, plays scenarios on it while they pass,
 * and closes it with all its processes.
 */

import { TargetError } from '../../../adapters/adapter.ts';
import { findingKey } from '../../../engine/search/index.ts';
import { messageOf } from '../../../fixtures/errors.ts';
import type { ProgramLog } from '../../../reports/cases/kind.ts';
import { durations } from '../../host/durations.ts';
import { Scope } from '../../host/processes/scope.ts';
import { validated } from '../drivers/validate.ts';
import { aliasesFor, withAliases, withoutMethods } from '../drivers/wrappers.ts';
import type { Observations } from '../history/checking.ts';
import { restarted } from '../history/restarts.ts';
import { DriverError, type HistorySink, problemOf, Run, Stopped, within } from '../history/run.ts';
import { inOwnersWords } from '../scenarios/advice.ts';
import type { Step } from '../scenarios/check.ts';
import type { SystemDriver } from '../scenarios/driver.ts';
import type { AnyKind, Session, SystemScenario } from '../scenarios/kind.ts';
import { checkingFor, headerOf } from './header.ts';
import { logTails, saveStartLogs, startupHints } from './logs.ts';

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

/** How scenarios are played. The first scenario on a system sets the first four for the others. */
export interface PlayOptions {
  /** The ids of the properties that were selected and are promised. */
  readonly checked: readonly string[];
  readonly onEvent?: HistorySink['onEvent'];
  readonly out?: HistorySink['out'];
  /** The factor on the driver's `settleMs`. */
  readonly slack: number;
  /** Whether a system that is slow to start may play further scenarios after it has lost writes. */
  readonly outlastsLoss?: boolean;
  /** Whether the scenario fills a row of the table, and goes on for that after it has failed. */
  readonly isMeasurement?: boolean | undefined;
  /** Whether the user waits only for the first violation. */
  readonly isHurried?: boolean | undefined;
  readonly sampling?: Run['sampling'];
  /** Takes what the scenario has shown so far, whenever that has a further violation and the scenario goes on. */
  onFailure?(soFar: Played): void;
  isOver(): boolean;
}

interface OpenOptions {
  /** Those that the run goes on without, each with its problem. */
  readonly failedMethods?: ReadonlyMap<string, string>;
  /** The folder of the report, which gets the logs of a start that fails. */
  readonly out?: string | undefined;
}

interface Attached {
  readonly run: Run;
  readonly session: Session<Step>;
}

/** The engine says that time is over only when asked. The simulated clock of tests has `setTimeout`, but no `setInterval`. */
async function watching<T>(isOver: () => boolean, end: () => void, work: () => Promise<T>): Promise<T> {
  const poll = (): void => {
    timer = setTimeout(poll, durations.runner.pollMs);
    if (isOver()) end();
  };
  let timer = setTimeout(poll, durations.runner.pollMs);
  return await work().finally(() => clearTimeout(timer));
}

/** The scope ends the processes of a driver whose `close` fails or is slow: its clients may wait for a frozen node. */
async function closeDriver(driver: unknown, scope: Scope, ms = durations.runner.closeMs): Promise<string | undefined> {
  const close: unknown = typeof driver === 'object' && driver !== null && Reflect.get(driver, 'close');
  const timer = setTimeout(() => scope.close(), durations.runner.beforeKillMs(Math.min(ms, durations.runner.closeMs)));
  const outcome = await within(ms, () => typeof close === 'function' && close.call(driver));
  clearTimeout(timer);
  await scope.close();
  return outcome.is === 'answered' ? undefined : problemOf(outcome, ms);
}

/** Plays scenarios one after the other, for as long as they pass. */
export class Instance {
  readonly driver: SystemDriver;
  readonly kind: AnyKind;
  private readonly scope: Scope;
  private readonly aliases: ReadonlyMap<string, string>;
  startMs: number;
  /** What the answers after the last scenario have shown. It is set by `close`. */
  afterwards: Observations | undefined;
  #attached: Attached | undefined;
  #exited: readonly string[] = [];
  #isHealthy = true;
  #closing: Promise<string | undefined> | undefined;

  /** @param startMs how long `open` has taken. The wait for the first write is added later. */
  private constructor(
    driver: SystemDriver,
    kind: AnyKind,
    scope: Scope,
    aliases: ReadonlyMap<string, string>,
    startMs: number,
  ) {
    this.driver = driver;
    this.kind = kind;
    this.scope = scope;
    this.aliases = aliases;
    this.startMs = startMs;
  }

  /** @throws DriverError if `open` throws, hangs or gives no valid driver. */
  static async open(
    open: () => unknown,
    isOver: () => boolean,
    { failedMethods = new Map(), out }: OpenOptions = {},
  ): Promise<Instance> {
    const scope = new Scope();
    const over = new AbortController();
    const beganMs = performance.now();
    const opening = scope.run(async () => await open());
    async function wait() {
      for (;;) {
        const outcome = await within(durations.runner.openMs, () => opening, over.signal);
        const isLate = outcome.is !== 'answered' && outcome.is !== 'rejected' && !over.signal.aborted;
        if (!isLate || !(await scope.isProgressing())) return outcome;
      }
    }
    const outcome = await watching(isOver, () => over.abort(), wait);
    try {
      if (outcome.is !== 'answered') {
        const failure = new DriverError('open', problemOf(outcome, performance.now() - beganMs));
        // The kit's own drivers word their errors for users who have written no driver.
        const own = outcome.is === 'rejected' && outcome.error instanceof TargetError ? outcome.error : failure;
        const saved = over.signal.aborted ? [] : await saveStartLogs(scope, out);
        failure.message = [own.message, ...saved, ...(await startupHints(scope))].join('; ');
        throw failure;
      }
      const { driver, kind } = validated(outcome.value);
      const aliases = aliasesFor(driver);
      const adapted = withoutMethods(kind, withAliases(kind, driver, aliases), failedMethods);
      return new Instance(adapted, kind, scope, aliases, performance.now() - beganMs);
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
  async play(scenario: SystemScenario, options: PlayOptions): Promise<Played> {
    this.#attached ??= this.#attach(options);
    const { run, session } = this.#attached;
    run.isMeasuring = options.isMeasurement === true;
    run.isHurried = options.isHurried === true;
    run.sampling = options.sampling;
    const playing = () => this.scope.run(() => this.#playAll(scenario, { run, session }));
    const tellFailures = this.#telling(run, options);
    run.pace.begin();
    const isOver = (): boolean => {
      run.pace.pulse();
      this.#recordExits(run);
      tellFailures();
      return options.isOver();
    };
    const error = await watching(isOver, () => run.stop(), playing).catch((thrown: unknown) => thrown);
    const problem = error === undefined ? undefined : await this.#giveUp(error, run);
    const seen = run.end(problem);
    const played = { ...seen, steps: Math.min(scenario.steps.length, run.step + 1), crashes: this.scope.crashes() };
    const [violation] = seen.violations;
    if (violation === undefined) {
      if (error === undefined || error instanceof Stopped) return { ...played, obstacle: problem };
      throw error;
    }
    const mayGoOn = options.outlastsLoss && this.startMs > durations.runner.slowStartMs && this.#closing === undefined;
    this.#isHealthy = Boolean(mayGoOn && session.goOnAfter?.(seen.violations));
    const obstacle = `${violation.property} failed before the scenario had ended`;
    return { ...played, obstacle, logs: await logTails(this.scope) };
  }

  /** No further event is recorded, and no further scenario played. */
  endHistory(): void {
    this.#isHealthy = false;
    this.afterwards ??= this.#attached?.run.close();
  }

  /** Gives the problem with the driver's `close`, if there was one. */
  close(): Promise<string | undefined> {
    this.endHistory();
    const limitMs = durations.runner.removalMs(this.driver.settleMs, this.startMs);
    this.#closing ??= closeDriver(this.driver, this.scope, limitMs);
    return this.#closing;
  }

  /** Gives the function that passes on new violations of the scenario under way. */
  #telling(run: Run, { onFailure }: PlayOptions): () => void {
    const { checking } = run;
    let told = { suspicions: 0, kinds: '' };
    return () => {
      if (run.isStopped || checking.suspicions === told.suspicions) return;
      const { soFar, suspicions } = checking;
      const kinds = soFar.violations.map((each) => `${findingKey(each)} ${each.precedence}`).join();
      const isNews = kinds !== told.kinds;
      told = { suspicions, kinds };
      try {
        if (isNews) onFailure?.({ ...soFar, steps: run.step + 1, crashes: this.scope.crashes() });
      } catch (error) {
        // Thrown from a timer, an error of the report would pass for one of the driver.
        run.stop(error);
      }
    };
  }

  #attach({ slack, checked, onEvent, out }: PlayOptions): Attached {
    const header = headerOf(this.kind, this.driver, { checked, settleMs: slack * this.driver.settleMs });
    const run = new Run(checkingFor(header), { onEvent, out });
    return { run, session: this.scope.run(() => this.kind.attach(this.driver, run)) };
  }

  async #playAll({ id, name, only, steps }: SystemScenario, { run, session }: Attached): Promise<undefined> {
    if (run.step < 0) {
      const beganMs = performance.now();
      await (session.open?.(steps) ?? session.heal());
      this.startMs += performance.now() - beganMs;
    }
    // The restarts with which a cluster has come up are not the doing of its first scenario.
    this.#recordExits(run);
    run.record({ type: 'scenario', ...(id && { id }), ...(name && { name }), ...(only && { only }), steps });
    await session.begin?.();
    for (const [nth, step] of steps.entries()) {
      await run.sleep(0);
      if (run.isFailing && !session.isWanted?.(nth)) break;
      run.record({ type: 'step', step: nth, text: session.describe?.(step) ?? this.kind.describe(step) });
      await session.apply(step);
    }
    run.record({ type: 'step', step: steps.length, text: 'end all faults, and check' });
    await session.heal();
    await run.sleep(0);
  }

  #recordExits(run: Run): void {
    const exits = this.scope.exits();
    for (const { node, text } of exits)
      if (!this.#exited.includes(node)) run.record({ type: 'exited', node: this.aliases.get(node) ?? node, text });
    this.#exited = exits.map(({ node }) => node);
    for (const { node, text } of this.scope.takeRestarts())
      restarted.record(run, { node: this.aliases.get(node) ?? node, text });
  }

  async #giveUp(error: unknown, run: Run): Promise<string> {
    this.#isHealthy = false;
    run.stop();
    if (error instanceof DriverError) {
      const { settleMs } = this.driver;
      const unit = settleMs < 1000 ? [`settleMs is only ${settleMs}, and counts milliseconds`] : [];
      const hints = run.step < 0 ? await startupHints(this.scope) : this.scope.crashes();
      error.message = [inOwnersWords(error, this.driver), ...unit, ...hints].join('; ');
    }
    return messageOf(error);
  }
}
