import { posix } from 'node:path';
import { fits } from '../../../engine/campaign/earlier.ts';
import { findingKey } from '../../../engine/index.ts';
import { failureOf } from '../../../engine/running/checker/incidents.ts';
import { checkOf } from '../../../properties/incidents.ts';
import { isAmong } from '../examining/promises.ts';
import { skipIfRefused } from '../examining/shrink.ts';
import type { Build } from '../traces/build.ts';
import type { BugScenario } from '../types.ts';
import type { Drawn } from './draw.ts';

/** So many fixtures come before each scenario, so that they and the search share the first minutes. */
export const FIXTURES_AT_ONCE = 8;

/** The fixtures of known bugs. Each is a regression test if the base lacks its bug. They do not steer the search. */
export class BugFixtures {
  /** How many the base can run. */
  readonly due: number;
  readonly #base: Build;
  readonly #left: BugScenario[];
  /** Those whose bug the base has. */
  readonly #present: BugScenario[] = [];
  #required: readonly BugScenario[] = [];

  constructor(base: Build, all: readonly BugScenario[] = []) {
    const { adapter } = base;
    const hasTablets = adapter.topology?.sharedData === undefined;
    this.#base = base;
    this.#left = (adapter.stepping?.seeds === undefined ? [] : all).filter(
      ({ scenario }) => fits(scenario, adapter) && (scenario.topology.sharedData === undefined) === hasTablets,
    );
    this.due = this.#left.length;
    // A restore starts a JVM, which is in vain if the base has the bug.
    this.#putFirst(({ failure, scenario }) => !failure || scenario.commands.every((each) => each.do !== 'restore'));
  }

  /** How many have been taken. */
  get done(): number {
    return this.due - this.#left.length;
  }

  /** Whether one is left whose fix the change could have undone. */
  get hasRequired(): boolean {
    return this.#required.some((each) => this.#left.includes(each));
  }

  /** Puts those first whose fix, failure or pause names a class of these source files. */
  prefer(files: readonly string[]): void {
    const classes = new Set(files.map((file) => posix.basename(file, '.java')));
    this.#putFirst((each) => namesIn(each).some((name) => classes.has(name)));
    this.#required = this.#left.filter(({ fixedClasses }) => fixedClasses?.some((name) => classes.has(name)));
    this.#putFirst((each) => this.#required.includes(each));
  }

  /** Puts those of deadlocks first, and tells how many are left. */
  preferDeadlocks(): number {
    return this.#putFirst(({ failure }) => failure !== undefined && checkOf(failure) === 'deadlock');
  }

  #putFirst(isPreferred: (fixture: BugScenario) => boolean): number {
    this.#left.sort((one, other) => Number(isPreferred(other)) - Number(isPreferred(one)));
    return this.#left.filter(isPreferred).length;
  }

  /** Takes the next one. Undefined if the base has its bug, or cannot run it. */
  async take(): Promise<Drawn | undefined> {
    const fixture = this.#left.shift();
    if (fixture === undefined) return undefined;
    const drawn = { source: fixture.id, scenario: { ...fixture.scenario, profile: this.#base.profile.name } };
    if (fixture.failure === undefined) return drawn;
    const trace = await this.#base.screen(drawn.scenario).catch(skipIfRefused);
    if (trace && !isAmong([...trace.broken, ...trace.incidents.map(failureOf)], fixture.failure)) return drawn;
    this.#present.push(fixture);
    return undefined;
  }

  /** Whether a kind of symptom is a known bug that the base has not been seen to lack. */
  mayBeOld(kind: string): boolean {
    return [...this.#present, ...this.#left].some(({ failure }) => failure && findingKey(failure) === kind);
  }
}

function namesIn({ failure, scenario }: BugScenario): readonly string[] {
  const held = scenario.commands.flatMap((each) => (each.do === 'pause' ? each.method : []));
  return [failure?.kind ?? '', ...held].flatMap((text) => text.split(/\W/));
}
