import { designExercises, exerciseFamilies, seeded } from '../../../engine/index.ts';
import type { Fixture } from '../../../fixtures/documents.ts';
import { offersQuorum } from '../../../model/design.ts';
import type { Profile } from '../../../model/profile.ts';

/** All exercises as fixtures. The same seed gives the same ones. */
export function exercises(profile: Profile, seed: number): readonly Fixture[] {
  return exerciseFamilies
    .flatMap((family) => family(seeded(seed)))
    .concat(designExercises(profile))
    .filter(({ writeQuorums = [] }) => writeQuorums.every((quorum) => offersQuorum(profile, quorum)))
    .map(({ id, title, suite, clauses, commands, design, writeQuorums: _, ...topology }) => ({
      ...{ kind: 'tabletproof-fixture', version: 1, id: `exercise-${id}`, title, clauses, properties: [] },
      scenario: { profile: profile.name, suite, topology, commands, choices: [], ...(design && { design }) },
      expect: 'pass',
    }));
}
