import type { RunResult } from '../../engine/index.ts';
import type { SubjectName } from '../../properties/questions/index.ts';
import { subjectDefinitions } from '../../properties/subjects.ts';

/** What a run is said to be about. Restores belong to retention, but a system need not have them, so they are named only if checked. */
export function subjectTitle(subject: SubjectName, { properties }: Pick<RunResult, 'properties'>): string {
  const { title } = subjectDefinitions[subject];
  const hasRestores = properties.some(({ suite, exercised }) => suite === 'restore' && exercised > 0);
  return subject === 'retention' && hasRestores ? `${title} and restore` : title;
}
