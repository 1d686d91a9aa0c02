import type { LawCase } from '../../../fixtures/documents.ts';
import type { Profile } from '../../../model/profile.ts';
import { properties } from '../../../properties/catalog.ts';
import { sample } from '../../../properties/fastCheck.ts';
import type { Suite } from '../../../properties/questions/index.ts';
import { isInSuites } from '../../../properties/subjects.ts';

/** The laws that say of a single answer whether it is right, with the number of samples that a pack has of each. */
const samples: Readonly<Record<string, number>> = {
  ...{ 'WQ-1': 8, 'LB-1': 8, 'TH-2': 8, 'TH-3': 4, 'SC-4': 3 },
  ...{ 'YM-1': 6, 'YM-2': 3, 'YM-3': 3, 'YM-4': 4, 'YM-11': 4 },
};

/** Questions about the laws of these suites, each with its name. The same seed gives the same ones. */
export function lawExercises(
  profile: Profile,
  seed: number,
  suites: readonly Suite[],
): readonly { readonly id: string; readonly law: LawCase }[] {
  return properties.flatMap((property) => {
    const { id, title, clauses } = property;
    const numRuns = samples[id];
    if (property.form !== 'law' || numRuns === undefined || !isInSuites(property, suites)) return [];
    return sample(property.questions(profile), { seed, numRuns }).map((calls, nth) => ({
      id: `exercise-law-${id}-${nth + 1}`,
      law: {
        ...{ kind: 'tabletproof-law', version: 1, property: id, title, clauses, profile: profile.name },
        ...{ divergence: 'law broken', message: 'drawn questions, which stand for no fault', calls },
      },
    }));
  });
}
