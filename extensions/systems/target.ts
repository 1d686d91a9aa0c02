/** A real system as the search engine sees it. */
import { TargetError } from '../../adapters/adapter.ts';
import type { CaseFailure, CaseTarget, Checked, RunOptions } from '../../engine/search/index.ts';
import { messageOf } from '../../fixtures/errors.ts';
import { SystemScenarios } from './arbitrary.ts';
import type { SystemDriver } from './driver.ts';
import { Instance, type Played } from './instance.ts';
import type { AnyKind, SystemScenario } from './kind.ts';
import { type Plan, planFor, type Selection } from './plan.ts';
import { DriverError, noObservations, type TimelineEvent } from './run.ts';

/** A broken promise, with what led to it. */
export interface SystemFailure extends CaseFailure {
  /** The index of its step: -1 before the first, and the number of steps during the final healing. */
  readonly step: number;
  readonly events: readonly TimelineEvent[];
}

const asTargetError = (error: unknown): unknown =>
  error instanceof DriverError ? new TargetError('unable', error.message) : error;

/** Keeps one system open while its scenarios pass, and opens another after a failure or to confirm one. */
export class SystemTarget implements CaseTarget<SystemScenario, Played, SystemFailure> {
  readonly attempts = 3;
  readonly kind: AnyKind;
  /** The first that was opened. Only what it declares is used, since it may be closed. */
  readonly driver: SystemDriver;
  readonly properties: Plan['properties'];
  readonly omitted: Plan['omitted'];
  readonly goals: Plan['goals'];
  readonly arbitrary: SystemScenarios;
  #instance: Instance;
  #slack = 1;
  #isClosed = false;
  #uncaught: TargetError | undefined;

  private constructor(
    private readonly openSystem: () => unknown,
    first: Instance,
    selection: Selection,
  ) {
    this.#instance = first;
    this.kind = first.kind;
    this.driver = first.driver;
    const plan = planFor(first.kind, first.driver, selection);
    this.properties = plan.properties;
    this.omitted = plan.omitted;
    this.goals = plan.goals;
    this.arbitrary = new SystemScenarios(first.kind, first.driver);
  }

  /**
   * Opens the first system, since only its driver tells what can be checked.
   *
   * @throws TargetError if it cannot be opened.
   * @throws SelectionError
   */
  static async open(open: () => unknown, selection: Selection = {}, isOver = () => false): Promise<SystemTarget> {
    let first: Instance | undefined;
    try {
      first = await Instance.open(open, isOver);
      return new SystemTarget(open, first, selection);
    } catch (error) {
      await first?.close();
      throw asTargetError(error);
    }
  }

  /** How many random scenarios run by default. */
  get usualRuns(): number {
    return this.kind.runs ?? 5;
  }

  sizeOf({ steps }: SystemScenario): number {
    return steps.length;
  }

  async run(scenario: SystemScenario, options: Pick<RunOptions, 'purpose' | 'isOver'>): Promise<Played> {
    this.#expectPlayable(scenario);
    const isOver = (): boolean => this.#isClosed || this.#uncaught !== undefined || options.isOver();
    const played = await this.#play(scenario, options.purpose === 'confirm', isOver).catch((error: unknown) => {
      if (!(error instanceof DriverError && isOver())) throw asTargetError(error);
      return { ...noObservations(), steps: 0, crashes: [], obstacle: 'the run ended first' };
    });
    if (this.#uncaught !== undefined) throw this.#uncaught;
    return played;
  }

  check(_: SystemScenario, played: Played): Checked<SystemFailure> {
    const { events, steps, obstacle, crashes } = played;
    const failures = played.violations.map(({ isLate, message, ...violation }) => ({
      ...violation,
      message: [message, ...crashes].join('; '),
      mustRecur: isLate,
      events,
    }));
    const situations = obstacle === undefined ? [...played.situations] : [];
    return { failures, exercised: Object.fromEntries(played.checks), steps, situations, obstacle };
  }

  cut(scenario: SystemScenario, { step }: SystemFailure): SystemScenario {
    return scenario.name === undefined ? { ...scenario, steps: scenario.steps.slice(0, step + 1) } : scenario;
  }

  /** Ends the run as unknown, for an error that the driver has thrown outside its methods. */
  abort(error: unknown): void {
    const advice = "catch its promises, and listen to the 'error' events of its clients";
    this.#uncaught ??= new TargetError('unable', `the driver left an error unhandled: ${messageOf(error)}; ${advice}`);
  }

  /** Gives the problem with the driver's `close`, if there was one. */
  async close(): Promise<string | undefined> {
    this.#isClosed = true;
    const problem = await this.#instance.close();
    return problem && new DriverError('close', problem).message;
  }

  /** A failure is confirmed with twice the time, so that a machine that is merely slow does not confirm it. */
  async #play({ steps }: SystemScenario, isConfirming: boolean, isOver: () => boolean): Promise<Played> {
    if (!this.#instance.isFresh && (isConfirming || this.#slack > 1 || !this.#instance.isReusable)) {
      const problem = await this.#instance.close();
      if (problem !== undefined) throw new DriverError('close', problem);
      this.#instance = await Instance.open(this.openSystem, isOver);
    }
    this.#slack = isConfirming ? 2 : 1;
    const isChecked = (property: string): boolean => this.properties.some(({ id }) => id === property);
    return this.#instance.play(steps, { isChecked, isOver, slack: this.#slack });
  }

  #expectPlayable({ system, steps }: SystemScenario): void {
    if (system !== this.kind.name)
      throw new TargetError('unable', `the scenario is for a ${system} driver, and this is a ${this.kind.name} one`);
    const lacking = new Set(steps.flatMap((step) => this.kind.lacking?.(step, this.driver) ?? []));
    if (lacking.size > 0)
      throw new TargetError('unable', `the scenario needs what the driver lacks: ${[...lacking].join(', ')}`);
  }
}
