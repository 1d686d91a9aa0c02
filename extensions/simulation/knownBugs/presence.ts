import { fits } from '../../../engine/index.ts';
import { hasFix } from '../../../fixtures/deviations/fixed.ts';
import { entriesOf, habits } from '../../../fixtures/deviations/habits/catalog.ts';
import type { Habit } from '../../../fixtures/deviations/habits/habit.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { type Attempt, asWritten, type JudgedBuild, otherSchedules, otherTimings, replay } from './attempts.ts';
import { fixturesOfBug, scenariosOf, shippedFixtures } from './fixtures.ts';
import type { KnownBuild } from './replayed.ts';

/** Whether a build has a known bug. */
export type Presence = 'present' | 'absent' | 'not replayed';

/** Finds out on demand which of its listed deviations a build has. No question is answered twice. */
export class ListedBugs {
  readonly #build: KnownBuild;
  readonly #folder = shippedFixtures();
  readonly #answers = new Map<Habit, Presence>();

  constructor(build: KnownBuild) {
    this.#build = build;
  }

  /**
   * The answer for each listed known deviation that these entries name.
   * @throws TargetError when the build breaks off
   */
  async presenceOf(entries: KnownBuild['listed']): Promise<ReadonlyMap<string, Presence>> {
    const asked = habits.filter(({ name }) =>
      [entries, this.#build.listed].every((list) => list.some(({ habit }) => habit === name)),
    );
    for (const habit of asked) if (!this.#answers.has(habit)) await this.#askTarget(habit);
    for (const hasSharedData of [false, true]) await this.#askAnother(asked, hasSharedData);
    return new Map(asked.map((habit) => [habit.name, this.#answers.get(habit) ?? 'not replayed']));
  }

  /** A failure proves a bug anywhere. A pass counts only with the settings and the kind of cluster that its fixture was made for. */
  async #askTarget(habit: Habit): Promise<void> {
    const build = this.#build;
    const [own] = this.#scenariosOf(habit);
    if (own !== undefined && build.isReconfigured !== true && fits(own, build.adapter))
      await this.#decide(build, habit);
    else if (await this.#shows(build, habit, (scenario) => inClusterOf(build, scenario)))
      this.#answers.set(habit, 'present');
  }

  async #askAnother(asked: readonly Habit[], hasSharedData: boolean): Promise<void> {
    const isOfKind = ({ topology }: Scenario): boolean => (topology.sharedData !== undefined) === hasSharedData;
    const open = asked.filter((habit) => !this.#answers.has(habit) && this.#scenariosOf(habit).some(isOfKind));
    if (open.length === 0) return;
    for (const habit of open) this.#answers.set(habit, 'not replayed');
    await this.#build.withUsualSettings?.(hasSharedData, async (adapter) => {
      for (const habit of open) await this.#decide({ adapter, profile: adapter.inForce ?? this.#build.profile }, habit);
    });
  }

  /** Only a bug that is about to be called absent is worth the time for variations. */
  async #decide(build: JudgedBuild, habit: Habit): Promise<void> {
    const symptoms = this.#symptomsWith(habit).filter((each) => this.#answers.get(each) !== 'absent');
    for (const attemptsOf of [asWritten, otherTimings, otherSchedules])
      for (const symptom of symptoms)
        if (this.#answers.get(symptom) === 'present' || (await this.#shows(build, symptom, attemptsOf))) {
          this.#answers.set(habit, 'present').set(symptom, 'present');
          return;
        }
    for (const symptom of symptoms) this.#answers.set(symptom, 'absent');
  }

  async #shows(
    build: JudgedBuild,
    habit: Habit,
    attemptsOf: (scenario: Scenario) => readonly Attempt[],
  ): Promise<boolean> {
    const attempts = this.#scenariosOf(habit)
      .flatMap(attemptsOf)
      .filter(({ scenario }) => fits(scenario, build.adapter));
    return (await replay(build, { entries: entriesOf(habit, this.#build.release) }, attempts)) !== undefined;
  }

  /** Several known deviations can be symptoms of one bug, and then any of them proves it. One with a fix of its own stands alone. */
  #symptomsWith(habit: Habit): readonly Habit[] {
    const fixtures = hasFix(habit) || this.#folder === undefined ? [] : fixturesOfBug(habit);
    return [habit, ...habits.filter((other) => other !== habit && fixtures.includes(other.counterexample ?? ''))];
  }

  #scenariosOf(habit: Habit): readonly Scenario[] {
    return this.#folder === undefined ? [] : scenariosOf(habit, this.#folder);
  }
}

/** Most bugs of statements show with shared data too, which saves the start of another frontend. */
function inClusterOf({ adapter }: JudgedBuild, scenario: Scenario): readonly Attempt[] {
  return asWritten({ ...scenario, topology: adapter.topology ?? scenario.topology });
}
