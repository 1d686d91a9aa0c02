import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseYaml } from '../../adapters/documents/yaml.ts';
import { harmLevels } from '../../engine/index.ts';
import { backendFixtureFile } from '../../extensions/cluster/backend/fixture.ts';
import { listedHarms, replayResults } from '../../fixtures/bugs.ts';
import { readAs } from '../../fixtures/fileForm.ts';
import { checkOf } from '../../fixtures/schemas.ts';
import { closed, flag, listOf, oneOf, optional, words } from '../../model/util/schema.ts';
import type { BugRow } from './row.ts';
import { scriptIn } from './script.ts';

const root = join(import.meta.dirname, '../..');

/** A bug of the backend that the kit has found. The texts are Markdown. */
export interface BackendBug {
  /** Its file in `examples`, without `.bug-report.md`. */
  readonly report: string;
  /** What it does to a replica that no frontend repairs. Wrong rows count as lost. */
  readonly harm?: (typeof harmLevels)[number];
  /** Replaces that harm in the list. */
  readonly listedAs?: (typeof listedHarms)[number];
  /** What must happen for it to show. */
  readonly needs: string;
  readonly seenOn: string;
  /** The first build that is known to have a fix. */
  readonly fixedIn?: string;
  /** Whether it was also seen with a real frontend of 3.4.3. */
  readonly onCluster?: boolean;
  /** What its fixtures did on real backends of 4.1. */
  readonly on41?: (typeof replayResults)[number];
  /** Its files in `examples/backend`, without `.json`. */
  readonly fixtures: readonly string[];
}

const entry = closed<BackendBug>({
  report: words,
  harm: optional(oneOf(harmLevels)),
  listedAs: optional(oneOf(listedHarms)),
  needs: words,
  seenOn: words,
  fixedIn: optional(words),
  onCluster: optional(flag),
  on41: optional(oneOf(replayResults)),
  fixtures: listOf(words),
});

/** Reads `examples/backend/bugs.yaml`. */
export function backendBugs(): readonly BackendBug[] {
  const check = checkOf<readonly BackendBug[]>(listOf(entry).json);
  return readAs({ parse: parseYaml, check }, join(root, 'examples/backend/bugs.yaml'));
}

/** The row of a backend's bug, titled as its report is. */
export function backendRow(bug: BackendBug): BugRow {
  const report = `examples/${bug.report}.bug-report.md`;
  const text = readFileSync(join(root, report), 'utf8');
  const [heading = ''] = text.split('\n', 1);
  const isConfirmedOn41 = bug.on41 === 'reproduced' && scriptIn(text) !== undefined;
  return {
    part: 'BE',
    title: heading.replace('# ', ''),
    harm: bug.listedAs ?? bug.harm,
    cause: bug.report,
    needs: bug.needs,
    seenOn: bug.seenOn,
    fixedIn: bug.fixedIn,
    isConfirmed: bug.onCluster === true || isConfirmedOn41,
    cluster: bug.onCluster ? '**yes**' : 'only real backends',
    on41: bug.on41,
    isConfirmedOn41,
    report,
    links: bug.fixtures.map(fixtureLink),
  };
}

function fixtureLink(name: string): string {
  const path = `examples/backend/${name}.json`;
  return `[${readAs(backendFixtureFile, join(root, path)).found?.property ?? 'fixture'}](../../${path})`;
}
