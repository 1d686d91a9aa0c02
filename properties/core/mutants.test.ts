import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { profiles } from '../../model/profile.ts';
import { referenceRules } from '../../model/replication/rules.ts';
import type { Scenario } from '../../model/scenario.ts';
import { brokenPromises } from './testing/brokenPromises.ts';

const profile = profiles['documented-3.4'];

function caseOf(mutant: string): Scenario {
  const file = new URL(`../../fixtures/corpus/${mutant}.json`, import.meta.url);
  return { choices: [], ...JSON.parse(readFileSync(file, 'utf8')).scenario };
}

test.each([
  ['CP-1', 'inside', 'one-succeeds-with-none'],
  ['CP-1', 'inside', 'query-leaves-out-a-tablet'],
  ['CP-1', 'outside', 'incremental-clone-brings-no-rows'],
  ['CP-2', 'inside', 'incremental-clone-brings-no-rows'],
  ['CP-2', 'inside', 'publish-advances-all'],
  ['CP-2', 'outside', 'query-asks-for-next-version'],
  ['CP-3', 'inside', 'committed-load-lost-with-leader'],
  ['CP-3', 'outside', 'committed-load-lost-with-leader'],
  ['CP-4', 'inside', 'no-fallback-to-full-clone'],
  ['CP-4', 'outside', 'no-fallback-to-full-clone'],
] as const)('%s, from %s, catches %s and lets the reference pass', async (id, side, name) => {
  const { rules } = mutantNamed(name) ?? expect.unreachable();
  expect(await brokenPromises[side](rules, caseOf(name), profile)).toContain(id);
  expect(await brokenPromises[side](referenceRules, caseOf(name), profile)).toEqual([]);
});
