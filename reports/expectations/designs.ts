/** Cases for a declared design. They are those written for StarRocks, as far as they still say something true, and some of its own. */

import { memoryAdapter } from '../../adapters/memory.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { fittedToDesign, newJudge, runSync } from '../../engine/index.ts';
import type { Fixture } from '../../fixtures/documents.ts';
import { designOf } from '../../model/design.ts';
import type { Profile } from '../../model/profile.ts';
import { properties } from '../../properties/catalog.ts';

/** The case for the design of the profile; undefined if the design has no room for it, or if its bug does not show there. */
export function forDesign(fixture: Fixture, profile: Profile): Fixture | undefined {
  if (profile.design === undefined) return fixture;
  const scenario = fittedToDesign(fixture.scenario, profile);
  const mutant = mutantNamed(fixture.mutant ?? '');
  if (scenario === undefined) return undefined;
  const own = properties.filter(({ id }) => fixture.properties.includes(id));
  const judge = newJudge(own, profile);
  if (mutant !== undefined) runSync(memoryAdapter(profile, { ...mutant, design: profile.design }), scenario, judge);
  const title = own[0]?.titleFor?.(designOf(profile)) ?? fixture.title;
  return mutant !== undefined && judge.failures.length === 0 ? undefined : { ...fixture, title, scenario };
}
