/** A real system as the search engine sees it. */
import { TargetError } from '../../adapters/adapter.ts';
import type { Check } from '../../adapters/check.ts';
import type { CaseFailure, Checked, RunOptions } from '../../engine/search/index.ts';
import type { OpenCaseTarget, ProgramLog } from '../../reports/cases/kind.ts';
import { SystemScenarios } from './arbitrary.ts';
import { doctorChecks } from './doctor.ts';
import { noObservations, type TimelineEvent } from './history/checking.ts';
import { Instance, type Played } from './instance.ts';
import type { SystemScenario } from './kind.ts';
import { type Plan, planFor, type Selection } from './plan.ts';
import { DriverError } from './run.ts';
import { UncaughtErrors } from './uncaught.ts';
import { InvalidDriver } from './validate.ts';

/** The time limit unless the user sets one. A sound system ends long before it. */
export const USUAL_TIME_MS = 900_000;

/** A broken promise, with what led to it. */
export interface SystemFailure extends CaseFailure {
  /** The index of its step: -1 before the first, and the number of steps during the final healing. */
  readonly step: number;
  readonly events: readonly TimelineEvent[];
  readonly logs?: readonly ProgramLog[] | undefined;
}

/** The first `open` of a driver has thrown or hung. */
export class OpenFailure extends TargetError {}

/** How a target is opened. */
export interface TargetOptions extends Selection {
  /** The most steps of a random scenario. */
  readonly length?: number | undefined;
  /** The driver's file. */
  readonly source?: string | undefined;
  /** Whether to give up opening the first system. */
  readonly isOver?: () => boolean;
}

const asTargetError = (error: unknown): unknown =>
  error instanceof DriverError ? new TargetError('unable', error.message) : error;

/** Keeps one system open while its scenarios pass, and opens another after a failure or to confirm one. */
export class SystemTarget implements OpenCaseTarget<SystemScenario, Played, SystemFailure> {
  readonly attempts = 3;
  /** Few, since each run that fails costs a new system. */
  readonly usualShrink = 30;
  readonly usualTimeMs = USUAL_TIME_MS;
  readonly usualRuns: number;
  readonly source?: string;
  readonly plan: Plan;
  readonly arbitrary: SystemScenarios;
  #instance: Instance;
  #opening: Promise<Instance> | undefined;
  #slack = 1;
  #isClosed = false;

  private constructor(
    private readonly openSystem: () => unknown,
    private readonly uncaught: UncaughtErrors,
    first: Instance,
    options: TargetOptions,
  ) {
    this.#instance = first;
    this.plan = planFor(first.kind, first.driver, options);
    this.arbitrary = new SystemScenarios(first.kind, this.plan.offered, options.length);
    this.usualRuns = first.kind.runs ?? 5;
    if (options.source !== undefined) this.source = options.source;
  }

  /**
   * Opens the first system, since only its driver tells what can be checked.
   *
   * @throws OpenFailure
   * @throws TargetError if the driver is invalid.
   * @throws SelectionError
   */
  static async open(open: () => unknown, options: TargetOptions = {}): Promise<SystemTarget> {
    const uncaught = new UncaughtErrors();
    let first: Instance | undefined;
    try {
      first = await Instance.open(open, () => uncaught.first !== undefined || options.isOver?.() === true);
      return new SystemTarget(open, uncaught, first, options);
    } catch (error) {
      const hasFailed = error instanceof DriverError && !(error instanceof InvalidDriver);
      const cause = hasFailed ? new OpenFailure('unable', (uncaught.first ?? error).message) : asTargetError(error);
      await first?.close();
      uncaught.release();
      throw cause;
    }
  }

  get properties(): Plan['properties'] {
    return this.plan.properties;
  }

  get goals(): Plan['goals'] {
    return this.plan.goals;
  }

  get notChecked(): NonNullable<OpenCaseTarget['notChecked']> {
    return this.plan.omitted.map(({ status, reason, ...property }) => ({
      ...property,
      ...(status === 'not checked' ? { reason, isPromised: true } : { reason: `${status}: ${reason}` }),
    }));
  }

  get checks(): readonly Check[] {
    const play = (scenario: SystemScenario) => this.run(scenario, { purpose: 'search', isOver: () => false });
    return doctorChecks(this.#instance.kind.name, this.plan, play);
  }

  sizeOf({ steps }: SystemScenario): number {
    return steps.length;
  }

  async run(scenario: SystemScenario, options: Pick<RunOptions, 'purpose' | 'isOver'>): Promise<Played> {
    this.#expectPlayable(scenario);
    const isOver = (): boolean => this.#isClosed || this.uncaught.first !== undefined || options.isOver();
    const played = await this.#play(scenario, options.purpose === 'confirm', isOver).catch((error: unknown) => {
      if (!(error instanceof DriverError && isOver())) throw asTargetError(error);
    });
    if (this.uncaught.first !== undefined) throw this.uncaught.first;
    return played ?? { ...noObservations(), steps: 0, crashes: [], obstacle: 'the run ended first' };
  }

  check({ name }: SystemScenario, played: Played): Checked<SystemFailure> {
    const { events, steps, crashes, logs } = played;
    const failures = played.violations.map(({ isLate, message, ...violation }) => ({
      ...violation,
      message: [message, ...crashes].join('; '),
      mustRecur: isLate,
      events,
      logs,
    }));
    // Of several alternatives, a sound system may be unable to show the situation in one.
    const sought = this.goals.filter(({ cases }) => cases.every((each) => each.name === name));
    const isInVain = sought.length > 0 && !sought.some(({ situation }) => played.situations.has(situation));
    const obstacle = played.obstacle ?? (isInVain ? `"${name}" ended without showing its situation` : undefined);
    const situations = obstacle === undefined ? [...played.situations.keys()] : [];
    return { failures, exercised: Object.fromEntries(played.checks), steps, situations, obstacle };
  }

  /** A finding keeps the user's selection, so that its test does not stay red for another property. */
  cut(scenario: SystemScenario, { step }: SystemFailure): SystemScenario {
    const steps = scenario.name === undefined ? scenario.steps.slice(0, step + 1) : scenario.steps;
    return { ...scenario, ...this.plan.scope, steps };
  }

  /** A `close` that fails amid faults is excused, and must not keep a finding from being confirmed. */
  async finish(): Promise<void> {
    const problem = this.#instance.isReusable ? await this.#instance.close() : undefined;
    if (problem !== undefined) throw asTargetError(new DriverError('close', problem));
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#opening?.catch(() => {});
    await this.#instance.close();
    this.uncaught.release();
  }

  /** A failure is confirmed with twice the time, so that a machine that is merely slow does not confirm it. */
  async #play(scenario: SystemScenario, isConfirming: boolean, isOver: () => boolean): Promise<Played | undefined> {
    if (!this.#instance.isReusable || (!this.#instance.isFresh && (isConfirming || this.#slack > 1))) {
      await this.#instance.close();
      if (isOver()) return undefined;
      this.#opening = Instance.open(this.openSystem, isOver);
      this.#instance = await this.#opening;
    }
    if (isOver()) return undefined;
    this.#slack = isConfirming ? 2 : 1;
    return this.#instance.play(scenario, { checked: this.properties.map(({ id }) => id), isOver, slack: this.#slack });
  }

  #expectPlayable({ system, steps, only = [] }: SystemScenario): void {
    const { kind, driver } = this.#instance;
    if (system !== kind.name)
      throw new TargetError('unable', `the scenario is for a ${system} driver, and this is a ${kind.name} one`);
    const lacking = new Set([
      ...steps.flatMap((step) => kind.lacking?.(step, driver) ?? []),
      ...only.filter((id) => !kind.properties.some((each) => each.id === id)),
    ]);
    if (lacking.size > 0)
      throw new TargetError('unable', `the scenario needs what the driver lacks: ${[...lacking].join(', ')}`);
  }
}
