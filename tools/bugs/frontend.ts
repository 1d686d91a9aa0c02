import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { harmLevels } from '../../engine/index.ts';
import { type BugFixture, type KnownBug, searchedBuilds } from '../../fixtures/bugs.ts';
import { readFixture } from '../../fixtures/read.ts';
import type { BugRow } from './row.ts';

const root = join(import.meta.dirname, '../..');

/** How the story of a fixture names each build. */
const versions = { '3.4.3': '3.4.3', '3.5.2': '3.5.2', '2025-12': 'main-de0fe4a', '2026-04': 'main-782d218' };

/** The row of a frontend's bug. */
export function frontendRow(bug: KnownBug): BugRow {
  const builds = buildsOf(bug);
  return {
    part: 'FE',
    title: bug.upstream === undefined ? bug.title : `${bug.title}. ${bug.upstream}`,
    harm: bug.listedAs ?? worstOf(bug, 'harm'),
    cause: bug.sharedCause ?? bug.title,
    needs: bug.needs,
    seenOn: builds.length === searchedBuilds.length ? 'all' : builds.join(', ') || laterBuildOf(bug),
    fixedIn: bug.fixedIn,
    isConfirmed: worstOf(bug, 'onCluster') !== undefined || bug.on41 === 'reproduced',
    cluster: clusterCell(bug),
    on41: bug.on41,
    isConfirmedOn41: bug.on41 === 'reproduced',
    report: reportOf(bug),
    links: [
      `[cause](../starrocks/${bug.cause})`,
      ...bug.fixtures.map(({ name }) => `[${name.split('-', 2).join('-')}](../../examples/found/${name}.json)`),
    ],
  };
}

/** The worst harm of a bug's fixtures, in the simulation or on a real cluster. */
function worstOf({ fixtures }: KnownBug, where: 'harm' | 'onCluster'): BugFixture['harm'] {
  return harmLevels.find((level) => fixtures.some((fixture) => fixture[where] === level));
}

/** The builds on which a run has shown a bug. */
function buildsOf(bug: KnownBug): readonly string[] {
  const stories = bug.fixtures.map(({ name }) => readFixture(join(root, `examples/found/${name}.json`)).story);
  const others = [...(bug.alsoSeenOn ?? []), ...(worstOf(bug, 'onCluster') ? ['3.4.3'] : [])];
  return searchedBuilds.filter(
    (build) => others.includes(build) || stories.some((story) => story?.includes(`frontend of ${versions[build]}`)),
  );
}

/** The release on which a bug was found that no searched build has shown; empty if its fixture names none. */
function laterBuildOf({ fixtures: [first] }: KnownBug): string {
  const { story = '' } = readFixture(join(root, `examples/found/${first?.name}.json`));
  return /frontend of (\d+\.\d+)/.exec(story)?.[1] ?? '';
}

/** The path of a bug's report from the repository's root. One from a real cluster is preferred. */
function reportOf({ fixtures: [first] }: KnownBug): string | undefined {
  return ['reproduced', 'found']
    .map((folder) => `examples/${folder}/${first?.name}.bug-report.md`)
    .find((path) => existsSync(join(root, path)));
}

function clusterCell(bug: KnownBug): string {
  const harm = worstOf(bug, 'onCluster');
  if (harm === undefined && bug.on41 === 'reproduced') return bug.unconfirmed ?? 'unconfirmed';
  if (harm === undefined) return bug.unconfirmed === undefined ? 'not tried' : `unconfirmed: ${bug.unconfirmed}`;
  const script = reportOf(bug)?.startsWith('examples/reproduced/') ? ', with script' : '';
  return `**yes**${script}${harm === worstOf(bug, 'harm') ? '' : `; measured as ${harm}`}`;
}
