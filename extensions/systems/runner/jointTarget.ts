/**
 * Joins named parts, such as a store and its backup job, into one target, so that they get one verdict and one report.
 * Each part has its own systems and histories, and a scenario goes to the part that plays its kind.
 */

import * as fc from 'fast-check';
import type { CaseFailure, Checked } from '../../../engine/search/index.ts';
import type { SystemScenario } from '../scenarios/kind.ts';
import { sizeOf, withEarlier } from './earlierScenarios.ts';
import type { SearchedSystem } from './failedOpen.ts';
import { ATTEMPTS, joinedScope, type SystemFailure, type SystemRun } from './outcome.ts';
import type { Playing } from './recordedSystem.ts';
import type { SystemTarget } from './target.ts';

/** A part of a joint target. Its name stands before its checks in `doctor`. */
export interface TargetPart {
  readonly name: string;
  readonly target: SystemTarget;
}

/** Draws the scenarios of the main part, since the others have only fixed ones. */
class JointScenarios extends fc.Arbitrary<SystemScenario> {
  private readonly main: SystemTarget;
  private readonly partFor: (scenario: SystemScenario) => SystemTarget;

  constructor(main: SystemTarget, partFor: (scenario: SystemScenario) => SystemTarget) {
    super();
    this.main = main;
    this.partFor = partFor;
  }

  override generate(random: fc.Random): fc.Value<SystemScenario> {
    return this.main.arbitrary.generate(random);
  }

  override canShrinkWithoutContext(value: unknown): value is SystemScenario {
    return this.main.arbitrary.canShrinkWithoutContext(value);
  }

  override shrink(scenario: SystemScenario): IteratorObject<fc.Value<SystemScenario>> {
    return this.partFor(scenario).arbitrary.shrink(scenario);
  }
}

/** The limits of the search are those of the main part. The fixed scenarios of the further parts run first. */
export class JointTarget implements SearchedSystem {
  private readonly main: SystemTarget;
  private readonly further: readonly TargetPart[];
  readonly attempts = ATTEMPTS;
  readonly sizeOf = sizeOf;
  readonly withEarlier = withEarlier;
  readonly defaults;
  readonly source?: string;
  readonly lanes;
  readonly version;
  readonly arbitrary;
  readonly properties;
  readonly goals;
  readonly onRequest;
  readonly omitted;
  readonly notChecked;
  readonly notSelected;
  readonly notTried;
  readonly usualLimits;
  readonly pairs;
  readonly machineLimits;
  readonly systemName;
  readonly notes;
  readonly faults;
  readonly #parts: readonly SystemTarget[];

  constructor(main: SystemTarget, further: readonly TargetPart[]) {
    this.main = main;
    this.further = further;
    const others = further.map(({ target }) => target);
    this.#parts = [main, ...others];
    this.defaults = main.defaults;
    this.onRequest = this.#parts.flatMap(({ onRequest }) => onRequest);
    if (main.source !== undefined) this.source = main.source;
    this.lanes = main.lanes;
    this.version = main.version;
    this.arbitrary = new JointScenarios(main, (scenario) => this.#partFor(scenario));
    this.properties = this.#parts.flatMap(({ properties }) => properties);
    this.goals = [...others, main].flatMap(({ goals }) => goals);
    this.omitted = this.#parts.flatMap(({ omitted }) => omitted);
    const scope = joinedScope(this.#parts);
    this.notChecked = scope.notChecked;
    this.notSelected = scope.notSelected;
    this.notTried = scope.notTried;
    this.usualLimits = scope.usualLimits;
    this.pairs = scope.pairs;
    this.machineLimits = scope.machineLimits;
    this.systemName = scope.systemName;
    this.notes = scope.notes;
    this.faults = scope.faults;
  }

  get histories(): readonly string[] {
    return this.main.histories;
  }

  get checks() {
    const ofFurther = this.further.flatMap(({ name: part, target }) =>
      target.checks.map(({ name, needs, run }) => ({
        name: `${part}: ${name}`,
        ...(needs !== undefined && { needs: `${part}: ${needs}` }),
        run,
      })),
    );
    return [...this.main.checks, ...ofFurther];
  }

  generated(seed: number, nth: number): SystemScenario {
    return this.main.generated(seed, nth);
  }

  canRun(scenario: SystemScenario): boolean {
    return this.#partFor(scenario).canRun(scenario);
  }

  async run(scenario: SystemScenario, options: Playing): Promise<SystemRun> {
    const part = this.#partFor(scenario);
    // With one lane, a second open system may not fit beside the first, as with fixed subnets.
    if (this.lanes === 1) for (const other of this.#parts) if (other !== part) await other.finish();
    return part.run(scenario, options);
  }

  rerunMs(): number {
    return Math.max(...this.#parts.map((part) => part.rerunMs()));
  }

  takeStrayRuns() {
    return this.#parts.flatMap((part) => part.takeStrayRuns());
  }

  check(scenario: SystemScenario, run: SystemRun): Checked<SystemFailure> {
    const part = this.#partFor(scenario);
    const checked = part.check(scenario, run);
    // What a further part loses makes no loss of the main part a lesser one.
    return part === this.main
      ? checked
      : { ...checked, failures: checked.failures.map(({ endsSearch: _, ...rest }) => rest) };
  }

  cut(scenario: SystemScenario, failure: SystemFailure): SystemScenario {
    return this.#partFor(scenario).cut(scenario, failure);
  }

  milder(scenario: SystemScenario, failure: SystemFailure): SystemScenario | undefined {
    return this.#partFor(scenario).milder(scenario, failure);
  }

  beyond(scenario: SystemScenario, failures: readonly CaseFailure[]): SystemScenario | undefined {
    return this.#partFor(scenario).beyond(scenario, failures);
  }

  without(scenario: SystemScenario, properties: readonly string[]): SystemScenario {
    return this.#partFor(scenario).without(scenario, properties);
  }

  async finish(): Promise<void> {
    const outcomes = await Promise.allSettled(this.#parts.map((part) => part.finish()));
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  }

  async close(): Promise<void> {
    await Promise.all(this.#parts.map((part) => part.close()));
  }

  #partFor(scenario: SystemScenario): SystemTarget {
    return this.#parts.find((part) => part.plays(scenario)) ?? this.main;
  }
}
