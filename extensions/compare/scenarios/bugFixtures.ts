import { posix } from 'node:path';
import { fits } from '../../../engine/campaign/earlier.ts';
import { findingKey } from '../../../engine/index.ts';
import { failureOf } from '../../../engine/running/checker/incidents.ts';
import { checkOf } from '../../../properties/incidents.ts';
import { isAmong } from '../examining/promises.ts';
import { skipIfRefused } from '../examining/shrink.ts';
import type { Build } from '../traces/build.ts';
import type { BugScenario } from '../types.ts';
import { type Drawn, type Guide, nearestCallers } from './draw.ts';
import { fixturesToward } from './seeds.ts';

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
  /** Those that are not known to reach the change. While the change is unknown, there are none. */
  #unrelated: readonly BugScenario[] = [];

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

  /** How many were not compared, because the base has their bug. */
  get leftOut(): number {
    return this.#present.length;
  }

  /** Whether one is left that may reach the change. */
  get hasRelated(): boolean {
    return this.#left.some((each) => !this.#unrelated.includes(each));
  }

  /** Whether one is left whose fix the change could have undone. */
  get hasRequired(): boolean {
    return this.#required.some((each) => this.#left.includes(each));
  }

  /**
   * Puts those first whose fix has changed a class of these source files. Then follow those that are known to reach the changed methods,
   * and those whose failure or pause names such a class.
   */
  prefer(files: readonly string[], guide?: Guide): void {
    const classes = new Set(files.map((file) => posix.basename(file, '.java')));
    const reaching = this.#reaching(guide);
    const isNamed = (each: BugScenario): boolean => namesIn(each).some((name) => classes.has(name));
    this.#putFirst(isNamed);
    for (const id of reaching.toReversed()) this.#putFirst((each) => each.id === id);
    this.#required = this.#left.filter(({ fixedClasses }) => fixedClasses?.some((name) => classes.has(name)));
    this.#putFirst((each) => this.#required.includes(each));
    const isMeasured = guide !== undefined && guide.changed.length > 0 && guide.otherFiles.length === 0;
    const isRelated = (each: BugScenario): boolean =>
      isNamed(each) || reaching.includes(each.id) || this.#required.includes(each);
    this.#unrelated = isMeasured ? this.#left.filter((each) => !isRelated(each)) : [];
  }

  #reaching(guide: Guide | undefined): readonly string[] {
    const corpus = this.#base.adapter.stepping?.seeds?.();
    if (corpus === undefined || guide === undefined) return [];
    const direct = fixturesToward(corpus, guide.changed);
    return direct.length > 0 ? direct : fixturesToward(corpus, nearestCallers(guide));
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
