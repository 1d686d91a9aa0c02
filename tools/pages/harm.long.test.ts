import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { startFrontend } from '../../adapters/frontend/frontend.ts';
import { harmLevels, measureHarm } from '../../engine/index.ts';
import { readFixture } from '../../fixtures/read.ts';
import { profiles } from '../../model/profile.ts';
import { needsDefaultTimings } from '../../reports/counterexample.ts';

const folder = process.env.TABLETPROOF_TEST_FRONTEND;
const documented = profiles['documented-3.4'];

/** The counterexample and the harm in each row of a page. */
function claimsIn(page: string): readonly (readonly [name: string, harm: string | undefined])[] {
  const rows = readFileSync(new URL(`../../${page}`, import.meta.url), 'utf8').split('\n');
  return rows.flatMap((row) => {
    const name = /^\|.*[/`]([A-Z]+-\d+-[\w-]+)\.json/.exec(row)?.[1];
    return name === undefined
      ? []
      : [[name, harmLevels.find((level) => new RegExp(`\\| \\**${level}`).test(row))] as const];
  });
}

function fixtureNamed(name: string) {
  return readFixture(fileURLToPath(new URL(`../../examples/found/${name}.json`, import.meta.url)));
}

/** No harm is measured after an action that the model does not follow. */
function isMeasurable(name: string): boolean {
  return fixtureNamed(name).scenario.commands.every((command) => command.do !== 'unmodelled');
}

function isOfDecember(name: string): boolean {
  const build = /, found on a (?:stepped )?frontend of ([\w.-]+)/.exec(fixtureNamed(name).story ?? '')?.[1];
  return build === undefined || build.includes('de0fe4a');
}

const claims = claimsIn('docs/reference/found.md');

test('every bug of the manual has a harm, and the README gives the same', () => {
  expect(claims.filter(([name, harm]) => harm === undefined && isMeasurable(name))).toEqual([]);
  expect(claimsIn('README.md')).not.toEqual([]);
  expect(claims).toEqual(expect.arrayContaining([...claimsIn('README.md')]));
});

describe.skipIf(folder === undefined)('on main of December 2025 in TABLETPROOF_TEST_FRONTEND', () => {
  const ofDecember = claims.filter(([name]) => isOfDecember(name));
  const all = ofDecember.map(([name, harm]) => {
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
