/** Finds the fixtures in `examples/found` that show a known bug. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type KnownBug, knownBugs } from '../../../fixtures/bugs.ts';
import { habits } from '../../../fixtures/deviations/habits/catalog.ts';
import type { Habit } from '../../../fixtures/deviations/habits/habit.ts';
import { readFixture } from '../../../fixtures/read.ts';
import type { Scenario } from '../../../model/scenario.ts';

/** The fixtures of known bugs, seen from the sources and from the built files. */
const places = ['../../../examples/found', '../../../../examples/found'].map((place) =>
  fileURLToPath(new URL(place, import.meta.url)),
);

/** The folder with the fixtures of known bugs; undefined if it is not installed. */
export function shippedFixtures(): string | undefined {
  return places.find((place) => existsSync(place));
}

let bugs: readonly KnownBug[] | undefined;

/** The names of all fixtures of the bug that a known deviation is a symptom of. */
export function fixturesOfBug({ counterexample = '' }: Habit): readonly string[] {
  bugs ??= knownBugs();
  const byBug = bugs.map(({ fixtures }) => fixtures.map(({ name }) => name));
  return byBug.find((names) => names.includes(counterexample)) ?? [];
}

/**
 * The scenarios of a known deviation's own fixture, and of those of its bug that belong to no known deviation. Releases can reach one
 * bug in different ways, so each of them proves it.
 */
export function scenariosOf(habit: Habit, folder: string): readonly Scenario[] {
  if (habit.counterexample === undefined) return [];
  const further = fixturesOfBug(habit).filter((name) => !habits.some((each) => each.counterexample === name));
  return [habit.counterexample, ...further]
    .map((name) => join(folder, `${name}.json`))
    .filter((file) => existsSync(file))
    .map((file) => readFixture(file).scenario);
}
