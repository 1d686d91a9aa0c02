/** Declares a scenario that is written out, in contrast to one that is drawn at random. */

/** A fixed scenario of any kind of system. */
export interface FixedScenario<Step> {
  /** Code, stored runs and `--scenario` know the scenario by this, so it never changes. */
  readonly id: string;
  /** The title that reports show. It can be reworded at any time. */
  readonly name: string;
  readonly steps: readonly Step[];
}

/** A fixed scenario, given in the order in which it is read. */
export function fixedScenario<const Step>(id: string, name: string, steps: readonly Step[]): FixedScenario<Step> {
  return { id, name, steps };
}

/** The scenarios that a text of `--scenario` names: the one with that id, or else those whose titles contain it. */
export function namedBy<Each extends Omit<FixedScenario<never>, 'steps'>>(
  text: string,
  all: readonly Each[],
): readonly Each[] {
  const withId = all.filter(({ id }) => id === text);
  return withId.length > 0 ? withId : all.filter(({ name }) => name.toLowerCase().includes(text.toLowerCase()));
}
