import type { Capability, Observation } from '../../../adapters/adapter.ts';
import { type Design, designOf } from '../../../model/design.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Outcome, Topology } from '../../../model/scenario.ts';
import type { TaskRow } from '../../../model/views/replication.ts';
import type { Goal, Obstacle, Script, Setup } from './definition.ts';

/** A scenario that decides main promises. Its faults are the same in every run; its waits end when the target shows their effect. */
export interface FixedScenario {
  readonly name: string;
  readonly goals: readonly Goal[];
  /** The cluster that it asks for, unless the target has one of its own. */
  readonly topology: Topology;
  /** Another cluster, where a declared design needs one. */
  topologyFor?(profile: Profile): Topology | undefined;
  /** Why a declared design never gets into its situations. */
  whyImpossible?(profile: Profile): string | undefined;
  /** That leaves no promise undecided. */
  readonly isWaivedByDesign?: true;
  /** The commands that it takes on this target. */
  needs(setup: Setup): readonly Capability[];
  /** No certificate depends on it where it cannot run: on a target that lacks its commands, or on a running cluster. */
  readonly isAdditional?: true;
  /** A stepped frontend does not get it, since its list of scenarios is fixed. */
  readonly isOnlyForModels?: true;
  script(attempt: Attempt): Script;
}

/** What the property checker has counted in a run so far. */
export interface Counts {
  /** How often a property has checked a case; undefined if it is not part of the run. */
  checked(property: string): number | undefined;
  /** How often it has skipped one, by the reason. */
  skipped(property: string): ReadonlyMap<string, number> | undefined;
}

/** A command's outcome, with the observations around it. */
export interface AnsweredStep {
  readonly outcome: Outcome;
  readonly before: Observation;
  readonly after: Observation;
  readonly counts: Counts;
}

/** One execution of a fixed scenario: what its script knows of the target, and what it has found of its goals. */
export class Attempt {
  readonly setup: Setup;
  readonly profile: Profile;
  readonly design: Design;
  readonly topology: Topology;
  /** The names of the backends at the start. */
  readonly backends: readonly string[];
  readonly isRealTime: boolean;
  /** An earlier attempt has missed a goal, so waits that seldom matter are worth their time. */
  readonly isRetry: boolean;
  /** All tasks that have ended so far. */
  readonly ended: TaskRow[] = [];
  readonly #goals = new Map<Goal, Obstacle | undefined>();
  #step: AnsweredStep | undefined;
  #loads = 0;

  constructor(setup: Setup, topology: Topology, isRetry: boolean) {
    this.setup = setup;
    this.profile = setup.profile;
    this.design = designOf(setup.profile);
    this.topology = topology;
    this.backends = topology.backends.map(({ name }) => name);
    this.isRealTime = !setup.capabilities.has('virtualTime');
    this.isRetry = isRetry;
  }

  /** Enters the answer to the latest command. */
  enter(step: AnsweredStep): void {
    // In real time the target is also observed right before a command.
    if (step.before !== this.#step?.after) this.ended.push(...step.before.ended);
    this.ended.push(...step.after.ended);
    this.#step = step;
  }

  /** How the latest command ended. */
  get outcome(): Outcome {
    return this.#latest().outcome;
  }

  /** What the target has shown after it. */
  get seen(): Observation {
    return this.#latest().after;
  }

  /** Whether the target has all of these. */
  can(...capabilities: readonly Capability[]): boolean {
    return capabilities.every((each) => this.setup.capabilities.has(each));
  }

  /** A label that no load has had. */
  newLabel(): string {
    this.#loads += 1;
    return `l${this.#loads}`;
  }

  /** Gives a function that says why one of these properties has checked nothing since now; undefined when each has. */
  watchChecks(...properties: readonly string[]): () => string | undefined {
    const watched = properties.map((id) => ({ id, count: this.#checked(id), excuse: this.watchExcuses(id) }));
    return () => {
      const idle = watched.find(({ id, count }) => count !== undefined && count === this.#checked(id));
      return idle && (idle.excuse() ?? `${idle.id} had nothing to check`);
    };
  }

  /** Gives a function that says why the property has skipped a case since now; undefined when it has not. */
  watchExcuses(id: string): () => string | undefined {
    const skipped = () => [...(this.#latest().counts.skipped(id) ?? [])];
    const earlier = new Map(skipped());
    return () => {
      const [reason] = skipped().find(([each, count]) => count !== earlier.get(each)) ?? [];
      return reason && `${id} skipped a case: ${reason}`;
    };
  }

  /** Enters one occasion for a goal, which is reached only if none of its occasions had an obstacle. */
  conclude(goal: Goal, obstacle?: string | Obstacle): void {
    this.#goals.set(goal, this.#goals.get(goal) ?? (typeof obstacle === 'string' ? { reason: obstacle } : obstacle));
  }

  /** Why a goal was not reached; undefined when it was. */
  obstacleTo(goal: Goal): Obstacle | undefined {
    return this.#goals.has(goal) ? this.#goals.get(goal) : { reason: 'the target never got into it' };
  }

  #checked(id: string): number | undefined {
    return this.#latest().counts.checked(id);
  }

  #latest(): AnsweredStep {
    if (this.#step === undefined) throw new RangeError('a script sees the target only after its first command');
    return this.#step;
  }
}
