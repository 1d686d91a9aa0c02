/** What a target `system:` knows from its driver's members alone, whether its scenarios run on real processes or in a simulation. */

import { TargetError } from '../../../adapters/adapter.ts';
import type { Check } from '../../../adapters/check.ts';
import type { CaseFailure, Checked } from '../../../engine/search/index.ts';
import { withoutMethods } from '../drivers/wrappers.ts';
import { HistoryFiles, type HistoryPlace } from '../history/files.ts';
import { MethodFailure } from '../history/run.ts';
import type { SystemDriver } from '../scenarios/driver.ts';
import { type AnyKind, plays, type SystemScenario } from '../scenarios/kind.ts';
import { doctorChecks } from './doctor.ts';
import { ScenariosWithEarlier, sizeOf } from './earlierScenarios.ts';
import {
  beyond,
  checkedRun,
  cutAt,
  milderThan,
  type Scope,
  type SystemFailure,
  type SystemRun,
  scopeOf,
} from './outcome.ts';
import { type Plan, planFor, type Selection, SelectionError } from './plan.ts';
import type { Playing, Recording } from './recordedSystem.ts';
import { withId } from './storedPlan.ts';

/** How a target is opened. */
export interface TargetOptions extends Selection, HistoryPlace {
  /** How many systems may be open at once; the driver's `jobs` when absent, or else 1. */
  readonly jobs?: number | undefined;
  /** How many systems are opened at the very beginning; 1 when absent. It must not exceed the number of jobs. */
  readonly firstSystems?: number | undefined;
  /** That of the search, which the histories name. */
  readonly seed?: number | undefined;
  /** The most steps of a random scenario. */
  readonly length?: number | undefined;
  /** The driver's file. */
  readonly source?: string | undefined;
  /** Gets each step in words, as it begins. */
  readonly onStep?: (text: string) => void;
  /** Whether to give up opening the first system. */
  readonly isOver?: () => boolean;
  /** The histories of the run, if another target shares them. */
  readonly files?: HistoryFiles;
  /** The name of its store, if the system has several. */
  readonly part?: string | undefined;
  /** Gives all parts of the run, as its histories name them. */
  readonly partsOfRun?: () => readonly string[];
}

/** @throws RangeError unless it can be a number of jobs. */
export function checkedJobs(jobs: number): number {
  if (!Number.isInteger(jobs) || jobs < 1) throw new RangeError(`jobs is ${jobs}, but must be a whole number from 1`);
  return jobs;
}

/** All that follows from the methods of the driver. It is made anew if one of them turns out never to work. */
function prepared(kind: AnyKind, driver: SystemDriver, options: TargetOptions) {
  const plan = planFor(kind, driver, options);
  const { seed, suites, properties, scenarios, nemesis } = options;
  const selection = { seed, suites, properties, scenarios, nemesis: typeof nemesis === 'string' ? [nemesis] : nemesis };
  const titles = new Map(plan.goals.flatMap(({ cases }) => cases.map(({ id, name }) => [id, name] as const)));
  const recording: Recording<HistoryFiles> = {
    files: options.files ?? new HistoryFiles(options),
    checked: plan.watched,
    get origin() {
      const parts = options.partsOfRun?.() ?? [];
      return {
        selection,
        planned: [...titles.values()],
        plannedIds: [...titles.keys()],
        ...(options.part !== undefined && { part: options.part }),
        ...(parts.length > 1 && { parts }),
      };
    },
    working: new Set(),
    onStep: options.onStep,
    strays: [],
  };
  const arbitrary = new ScenariosWithEarlier(kind, plan.offered, options.length);
  return { driver, plan, scope: scopeOf(kind, plan), arbitrary, recording };
}

/** The plan of a run, and the judgement of its scenarios. */
export abstract class PlannedTarget {
  readonly source?: string;
  readonly version: string | undefined;
  readonly sizeOf = sizeOf;
  protected readonly kind: AnyKind;
  protected readonly options: TargetOptions;
  /** The optional methods that the run goes on without, each with its problem. */
  protected readonly failedMethods = new Map<string, string>();
  #prepared: ReturnType<typeof prepared>;

  protected constructor(kind: AnyKind, driver: SystemDriver, options: TargetOptions) {
    this.kind = kind;
    this.options = options;
    this.#prepared = prepared(kind, driver, options);
    if (options.source !== undefined) this.source = options.source;
    this.version = driver.serverVersion;
  }

  abstract run(scenario: SystemScenario, options: Playing): Promise<SystemRun>;

  get plan(): Plan {
    return this.#prepared.plan;
  }

  get arbitrary(): ScenariosWithEarlier {
    return this.#prepared.arbitrary;
  }

  get omitted(): Plan['omitted'] {
    return this.plan.omitted;
  }

  get scope(): Scope {
    return this.#prepared.scope;
  }

  get notChecked() {
    return this.#prepared.scope.notChecked;
  }

  get notSelected() {
    return this.#prepared.scope.notSelected;
  }

  get notTried() {
    return this.#prepared.scope.notTried;
  }

  get usualLimits() {
    return this.#prepared.scope.usualLimits;
  }

  get pairs() {
    return this.#prepared.scope.pairs;
  }

  get machineLimits() {
    return this.#prepared.scope.machineLimits;
  }

  get systemName() {
    return this.#prepared.scope.systemName;
  }

  get isLibrary() {
    return this.#prepared.scope.isLibrary;
  }

  get notes() {
    return this.#prepared.scope.notes;
  }

  get faults() {
    return this.#prepared.scope.faults;
  }

  get untestedParts() {
    return this.#prepared.scope.untestedParts;
  }

  get caches() {
    return this.#prepared.scope.caches;
  }

  get withoutBackup() {
    return this.#prepared.scope.withoutBackup;
  }

  get properties(): Plan['properties'] {
    return this.plan.properties;
  }

  /** The ids of all properties whose violations count. */
  get watched(): Plan['watched'] {
    return this.plan.watched;
  }

  get goals(): Plan['goals'] {
    return this.plan.goals;
  }

  get onRequest(): Plan['onRequest'] {
    return this.plan.onRequest;
  }

  get histories(): readonly string[] {
    return this.recording.files.names;
  }

  get checks(): readonly Check[] {
    const play = (scenario: SystemScenario) => this.run(scenario, { purpose: 'search', isOver: () => false });
    return doctorChecks({ kind: this.kind, driver: this.driver }, this.plan, play);
  }

  generated(seed: number, nth: number): SystemScenario {
    // A library has so few pairs that most of its last scenario would repeat them.
    return this.isLibrary ? this.arbitrary.nthOfBriefRun(seed, nth) : this.arbitrary.nthOfRun(seed, nth);
  }

  /** Whether a scenario is of this target's kind. */
  plays({ system }: SystemScenario): boolean {
    return plays(this.kind, system);
  }

  canRun({ system, part, steps, earlier = [] }: SystemScenario): boolean {
    if (!this.isStore(part)) return false;
    const kind = this.kind;
    const all = [...steps, ...earlier.flatMap((each) => each.steps)];
    return plays(kind, system) && all.every((step) => !kind.lacking?.(step, this.plan.offered).length);
  }

  takeStrayRuns(): Recording['strays'] {
    return this.recording.strays.splice(0);
  }

  check(scenario: SystemScenario, run: SystemRun): Checked<SystemFailure> {
    return checkedRun(this.kind, this.plan, withId(this.plan, scenario), run);
  }

  cut(scenario: SystemScenario, failure: SystemFailure): SystemScenario {
    return cutAt(this.plan, scenario, failure);
  }

  milder(scenario: SystemScenario, failure: SystemFailure): SystemScenario | undefined {
    return milderThan(this.kind, scenario, failure);
  }

  beyond(scenario: SystemScenario, failures: readonly CaseFailure[]): SystemScenario | undefined {
    return beyond(this.kind, this.plan, scenario, failures);
  }

  without(scenario: SystemScenario, properties: readonly string[]): SystemScenario {
    const { only = this.plan.watched } = scenario;
    return { ...scenario, only: only.filter((id) => !properties.includes(id)) };
  }

  /** Whether a scenario for this store is one for the target. A store that is tested alone is known by its nodes. */
  protected isStore(part: string | undefined): boolean {
    const { driver, options } = this;
    if (part === undefined || options.part !== undefined || !('nodes' in driver)) return true;
    return [driver.nodes].flat().some((node) => node === part || node === `${part}-1`);
  }

  protected get driver(): SystemDriver {
    return this.#prepared.driver;
  }

  protected get recording(): Recording<HistoryFiles> {
    return this.#prepared.recording;
  }

  /** Gives up the optional method that has ended the search, if it has never worked. The histories so far are removed. */
  protected giveUpMethod(failure: unknown): boolean {
    if (!(failure instanceof MethodFailure)) return false;
    const { method, message } = failure;
    if (!this.kind.dispensable?.includes(method) || this.recording.working.has(method)) return false;
    try {
      const driver = withoutMethods(this.kind, this.driver, new Map([[method, message]]));
      this.#prepared = prepared(this.kind, driver, this.options);
    } catch (error) {
      // The user has asked by name for a fault or a scenario that needs the method.
      if (error instanceof TargetError || error instanceof SelectionError) return false;
      throw error;
    }
    this.failedMethods.set(method, message);
    return true;
  }
}
