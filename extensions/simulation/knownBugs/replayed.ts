import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { AsyncAdapter } from '../../../adapters/adapter.ts';
import { fits, type KnownDeviation } from '../../../engine/index.ts';
import { isFixedIn } from '../../../fixtures/deviations/fixed.ts';
import { entriesOf, habits } from '../../../fixtures/deviations/habits/catalog.ts';
import type { Habit } from '../../../fixtures/deviations/habits/habit.ts';
import { readFixture } from '../../../fixtures/read.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { allProperties } from '../../../properties/catalog.ts';
import { checkOf, isCorePromise } from '../../../properties/incidents.ts';
import { losesRows } from '../../../properties/questions/index.ts';
import { type JudgedBuild, otherSchedules, replay, type Shown } from './attempts.ts';
import { scenariosOf, shippedFixtures } from './fixtures.ts';

/** A stepped frontend, and what is known of it without a replay. */
export interface KnownBuild extends JudgedBuild {
  readonly release: Profile;
  /** The names in its configuration, if it is of the main branch. */
  readonly configItems: ReadonlySet<string>;
  /** The list of its release. */
  readonly listed: readonly KnownDeviation[];
  /** It has other settings than those with which the fixtures were made, so that any of them may miss its bug. */
  readonly isReconfigured?: boolean | undefined;
  /** Lends another frontend of the same build, with the settings of the fixtures. It does nothing if that cannot start. */
  readonly withUsualSettings?:
    | ((hasSharedData: boolean, use: (adapter: AsyncAdapter) => Promise<void>) => Promise<void>)
    | undefined;
}

/** A known bug that a build may have. */
interface Candidate {
  readonly name: string;
  readonly scenarios: readonly Scenario[];
  readonly entries: readonly KnownDeviation[];
  /** No known deviation describes it, so the facts of the replay take the place of a predicate. */
  readonly isBare: boolean;
}

/**
 * The entries of the known bugs whose fixtures fail on a build, although the list of its release lacks them.
 * A bug that its line of releases has fixed is never among them.
 *
 * @param folder has the fixtures
 * @throws TargetError when the build breaks off
 */
export async function unlistedBugs(build: KnownBuild, folder = shippedFixtures()): Promise<readonly KnownDeviation[]> {
  if (folder === undefined) return [];
  const unlisted = habits.filter(({ name }) => !build.listed.some(({ habit }) => habit === name));
  const candidates = [...cataloguedFixtures(build, unlisted, folder), ...bareFixtures(build, folder)];
  const added: KnownDeviation[] = [];
  for (const candidate of candidates) {
    const { entries, isBare, scenarios } = candidate;
    const attempts = scenarios
      .filter((scenario) => fits(scenario, build.adapter))
      .flatMap((scenario) => [{ scenario }, ...otherSchedules(scenario)]);
    const sought = { entries, hasSequels: isBare && entries.some((entry) => checkOf(entry) === 'exception') };
    const shown = await replay(build, sought, attempts);
    if (shown !== undefined) added.push(...entriesFor(candidate, shown));
  }
  return added;
}

function entriesFor({ name, entries, isBare }: Candidate, { failure, sequels }: Shown): readonly KnownDeviation[] {
  if (!isBare) return entries;
  return entries.flatMap((entry) => [
    { ...entry, ...(failure.facts && { when: failure.facts }) },
    ...sequels.map(({ property, kind }) => ({ ...entry, property, kinds: [kind], when: { unjudgedAfter: name } })),
  ]);
}

function cataloguedFixtures(
  { release, configItems }: KnownBuild,
  inQuestion: readonly Habit[],
  folder: string,
): readonly Candidate[] {
  return inQuestion
    .filter((habit) => !isFixedIn(habit, release, configItems))
    .map((habit) => ({
      name: habit.name,
      scenarios: scenariosOf(habit, folder),
      entries: entriesOf(habit, release),
      isBare: false,
    }));
}

function bareFixtures({ release, configItems }: KnownBuild, folder: string): readonly Candidate[] {
  const names = readdirSync(folder)
    .filter((file) => file.endsWith('.json'))
    .map((file) => basename(file, '.json'));
  return names
    .filter(
      (name) =>
        !habits.some(({ counterexample }) => counterexample === name) && !isFixedIn({ name }, release, configItems),
    )
    .sort()
    .flatMap((name) => {
      const fixture = readFixture(join(folder, `${name}.json`));
      const [property = ''] = fixture.properties;
      const [, kind, reason = ''] = /^(.*?), found .*?: (.*)/.exec(fixture.story ?? '') ?? [];
      if (kind === undefined || !namesItsCause(property, kind)) return [];
      const entry = { property, kinds: [kind], habit: name, reason, link: `examples/found/${name}.json` };
      return [{ name, scenarios: [fixture.scenario], entries: [entry], isBare: true }];
    });
}

/** The kind of an exception, a deadlock or a difference after a replay names code. Any other, such as a repair that never comes, has many causes. */
function namesItsCause(property: string, kind: string): boolean {
  const check = checkOf({ property });
  return check !== undefined && !isCorePromise(check) && !losesRows(allProperties, { property, kind });
}
