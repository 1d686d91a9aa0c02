import { expect, test } from 'vitest';
import { commandKinds } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { definitionOf } from '../../../model/commands/definitions.ts';
import { denseKinds, isDenseKind } from '../../../model/commands/kinds.ts';
import { profiles } from '../../../model/profile.ts';
import { seededFor } from '../seeded.ts';
import { walk } from '../walk.ts';
import type { WalkOptions } from '../walking/plan.ts';

const profile = profiles['documented-3.4'];
const usual = { profile, suite: 'replication', length: 40, capabilities: memoryAdapter(profile).capabilities };

function denseKindsIn(options: Partial<WalkOptions>): ReadonlySet<string> {
  const scenarios = Array.from({ length: 80 }, (_, run) => walk({ ...usual, ...options }, seededFor(1, 'faults', run)));
  return new Set(scenarios.flatMap(({ commands }) => commands.map((command) => command.do).filter(isDenseKind)));
}

test('dense scenarios hold each of their commands that has a weight', { tags: 'long' }, () => {
  const weighted = denseKinds.filter((kind) => definitionOf(kind).weight !== 0);
  expect(denseKindsIn({ isDense: true, drawsDenseCommands: true })).toEqual(new Set(weighted));
});

test('other scenarios hold none, nor do those of a target that has not declared them', { tags: 'long' }, () => {
  expect(denseKindsIn({})).toEqual(new Set());
  expect(
    denseKindsIn({ isDense: true, drawsDenseCommands: true, capabilities: new Set([...commandKinds, 'virtualTime']) }),
  ).toEqual(new Set());
});
