import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { startFrontend } from '../../cli/startFrontend.ts';
import { measureHarm } from '../../engine/index.ts';
import { knownBugs } from '../../fixtures/bugs.ts';
import { readFixture } from '../../fixtures/read.ts';
import { profiles } from '../../model/profile.ts';
import { needsDefaultTimings } from '../../reports/counterexample.ts';

const folder = process.env.TABLETPROOF_TEST_FRONTEND;
const documented = profiles['documented-3.4'];

function fixtureNamed(name: string) {
  return readFixture(fileURLToPath(new URL(`../../examples/found/${name}.json`, import.meta.url)));
}

function isOfDecember(name: string): boolean {
  const build = /, found on a (?:stepped )?frontend of ([\w.-]+)/.exec(fixtureNamed(name).story ?? '')?.[1];
  return build === undefined || build.includes('de0fe4a');
}

describe.skipIf(folder === undefined)('on main of December 2025 in TABLETPROOF_TEST_FRONTEND', () => {
  const ofDecember = knownBugs()
    .flatMap(({ fixtures }) => fixtures)
    .filter(({ name, harm }) => harm !== undefined && isOfDecember(name));
  const all = ofDecember.map(({ name, harm }) => {
    const fixture = fixtureNamed(name);
    const {
      properties: [property = ''],
      story = '',
    } = fixture;
    const finding = { property, kind: story.replace(/, found .*/s, '') };
    return { name, harm, finding, scenario: fixture.scenario, hasDefaultTimings: needsDefaultTimings(fixture) };
  });

  test.for([false, true])(
    'each bug about replicas has the harm that the manual gives (default timings: %s)',
    { timeout: 1_200_000 },
    async (hasDefaultTimings, { skip }) => {
      const cases = all.filter(
        (each) => each.hasDefaultTimings === hasDefaultTimings && !each.scenario.topology.sharedData,
      );
      const adapter = await startFrontend(folder ?? '', { clock: 'virtual', profile: documented, hasDefaultTimings });
      try {
        skip(!adapter.version.includes('de0fe4a'), 'another build may have a fix');
        for (const { name, harm, finding, scenario } of cases)
          expect((await measureHarm(adapter, scenario, adapter.inForce ?? documented, finding))?.level, name).toBe(
            harm,
          );
      } finally {
        await adapter.close();
      }
    },
  );
});
