import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { knownBugs } from '../../../fixtures/bugs.ts';
import type { Fixture } from '../../../fixtures/documents.ts';
import { fixedBugs } from '../../../fixtures/fixedBugs.ts';
import { kindFound } from '../../../fixtures/origin.ts';
import { readFixture } from '../../../fixtures/read.ts';
import { shippedFixtures } from '../../simulation/knownBugs/fixtures.ts';
import type { BugScenario } from '../types.ts';

/** The fixtures of all bugs of a frontend, since a base may lack any of them. Those with a known fix come first. */
export function bugScenarios(): readonly BugScenario[] {
  const folder = shippedFixtures();
  const regressions = fixedBugs().map(withFixedClasses);
  if (folder === undefined) return regressions;
  const fixed = knownBugs().flatMap(({ fixedIn, fixtures }) => (fixedIn === undefined ? [] : fixtures));
  const all = readdirSync(folder).filter((file) => file.endsWith('.json'));
  const files = new Set([...fixed.map(({ name }) => `${name}.json`), ...all.sort()]);
  return [...regressions, ...[...files].map((file) => withFailure(readFixture(join(folder, file))))];
}

function withFailure(fixture: Fixture): BugScenario {
  const { id, scenario, properties } = fixture;
  return { id, scenario, failure: { property: properties[0] ?? '', kind: kindFound(fixture) } };
}

/** The story of a fixed bug ends with the classes of its fix. */
function withFixedClasses({ id, scenario, story = '' }: Fixture): BugScenario {
  return { id, scenario, fixedClasses: /The fix changed (.*)\.$/.exec(story)?.[1]?.split(', ') ?? [] };
}
