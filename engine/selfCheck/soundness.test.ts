import { expect, test } from 'vitest';
import { isWhole, sampled } from '../../adapters/testing/effort.ts';
import { type SoundVariant, soundVariants } from '../../adapters/variants/catalog.ts';
import { editionVariants } from '../../adapters/variants/edition.ts';
import { profiles } from '../../model/profile.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { suites } from '../../properties/questions/index.ts';
import { groupsOf, judgeGroup } from './soundness.ts';

const common = {
  properties: propertiesOf(suites),
  suites,
  profile: profiles['documented-3.4'],
  seed: 3,
  length: 100,
  shrinkExecutions: 0,
};

/** Who is accused of what. */
async function accusations(variants: readonly SoundVariant[], runs: number, combinations: number): Promise<string[]> {
  const results = await Promise.all(
    groupsOf(variants, combinations, common.seed).map((group) => judgeGroup({ ...common, runs }, group)),
  );
  return results.flatMap(({ names, accusations: all }) =>
    all.map(({ property, kind, message }) => `${names.join(' + ')}: ${property} (${kind}) ${message}`),
  );
}

test('a variant that the documents do not allow is accused', { tags: 'long' }, async () => {
  const unsound: SoundVariant = { name: 'any', clauses: ['R03'], story: '', rules: { loadSucceeds: () => true } };
  expect(await accusations([unsound], 10, 0)).toEqual(expect.arrayContaining([expect.stringContaining('WQ-3')]));
});

test('no property objects to several variants at once', { tags: 'long' }, async () => {
  expect(await accusations(soundVariants, 1, 6)).toEqual([]);
});

test('no property objects to any variant', { tags: 'long' }, async () => {
  expect(await accusations(sampled(soundVariants, 8), 4, isWhole ? 12 : 2)).toEqual([]);
});

test('no property of the edition 4.0 objects to its variants, or to several others at once', {
  tags: 'long',
}, async () => {
  const later = { ...common, profile: profiles['documented-4.0'], runs: isWhole ? 10 : 3 };
  const groups = [...groupsOf(editionVariants, 0, common.seed), ...groupsOf(soundVariants, 3, common.seed).slice(-3)];
  const results = await Promise.all(groups.map((group) => judgeGroup(later, group)));
  expect(
    results.flatMap(({ accusations: all }) => all.map(({ property, message }) => `${property} ${message}`)),
  ).toEqual([]);
});

test('every variant has a name of its own', () => {
  const names = soundVariants.map(({ name }) => name);
  expect(new Set(names).size).toBe(names.length);
});

test('CK-16 allows for a mark that was taken back between two looks', { tags: 'long' }, async () => {
  const group = soundVariants.filter(({ name }) => name === 'hint-spares-moves');
  const result = await judgeGroup({ ...common, seed: 1, runs: 20, length: 150 }, group);
  expect(result).toEqual({ names: ['hint-spares-moves'], accusations: [] });
});
