import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { harmLevels } from '../../engine/index.ts';
import { type BugFixture, type KnownBug, searchedBuilds } from '../../fixtures/bugs.ts';
import { readFixture } from '../../fixtures/read.ts';

const root = join(import.meta.dirname, '../..');

/** How the story of a fixture names each build. */
const versions = { '3.4.3': '3.4.3', '3.5.2': '3.5.2', '2025-12': 'main-de0fe4a', '2026-04': 'main-782d218' };

/** The worst harm of a bug's fixtures, in the simulation or on a real cluster. */
export function worstOf({ fixtures }: KnownBug, where: 'harm' | 'onCluster'): BugFixture['harm'] {
  return harmLevels.find((level) => fixtures.some((fixture) => fixture[where] === level));
}

/** Whether a bug loses rows or leaves something stuck. */
export function isSevere(bug: KnownBug): boolean {
  return bug.fixtures.some(({ harm }) => harm === 'lost for good' || harm === 'stuck');
}

/** The builds on which a run has shown a bug. */
export function buildsOf(bug: KnownBug): readonly string[] {
  const stories = bug.fixtures.map(({ name }) => readFixture(join(root, `examples/found/${name}.json`)).story);
  const others = [...(bug.alsoSeenOn ?? []), ...(worstOf(bug, 'onCluster') ? ['3.4.3'] : [])];
  return searchedBuilds.filter(
    (build) => others.includes(build) || stories.some((story) => story?.includes(`frontend of ${versions[build]}`)),
  );
}

/** The path of a bug's report from the repository's root. One from a real cluster is preferred. */
export function reportOf({ fixtures: [first] }: KnownBug): string | undefined {
  return ['reproduced', 'found']
    .map((folder) => `examples/${folder}/${first?.name}.bug-report.md`)
    .find((path) => existsSync(join(root, path)));
}
