import { expect, test } from 'vitest';
import type { SyncAdapter } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { sampled } from '../../../adapters/testing/effort.ts';
import { soundVariants, variedAdapter } from '../../../adapters/variants/catalog.ts';
import { type Profile, profiles } from '../../../model/profile.ts';
import { properties } from '../../../properties/catalog.ts';
import { basisOf, suites } from '../../../properties/questions/index.ts';
import { newJudge } from '../../running/checker/judge.ts';
import { runSync } from '../../running/execute.ts';
import { campaignDefaults } from '../defaults.ts';
import { seeded } from '../seeded.ts';
import { walkDrill } from '../walk.ts';
import { interruptions } from './interruptions.ts';

// `tools/mechanical/mechanical.test.ts` shows the bugs that these drills find.

function failuresOn(adapter: SyncAdapter, profile: Profile) {
  const options = {
    profile,
    suite: suites.join(),
    length: campaignDefaults.length,
    capabilities: adapter.capabilities,
  };
  return interruptions.flatMap((_, turn) => {
    const judge = newJudge(properties, profile);
    runSync(adapter, walkDrill(options, seeded(turn), turn, interruptions) ?? expect.fail('it cannot run'), judge);
    return judge.failures;
  });
}

test.each(Object.values(profiles))('the reference passes the interruptions as $name', { tags: 'long' }, (profile) => {
  expect(failuresOn(memoryAdapter(profile), profile)).toEqual([]);
});

test.each(sampled(soundVariants, 8))(
  'the variant $name passes them, apart from its conventions',
  { tags: 'long' },
  (variant) => {
    const profile = profiles['documented-3.4'];
    const adapter = variedAdapter(profile, [variant]);
    const accusations = failuresOn(adapter, adapter.inForce ?? profile).filter(({ property, kind }) => {
      const basis = basisOf(properties.find(({ id }) => id === property) ?? {}, kind);
      return basis?.is !== 'convention' || !variant.differs?.includes(property);
    });
    expect(accusations).toEqual([]);
  },
);
