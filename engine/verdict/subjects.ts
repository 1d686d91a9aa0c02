import { type SubjectName, subjectNames } from '../../properties/questions/index.ts';
import { isInSuites, subjectDefinitions } from '../../properties/subjects.ts';
import { bugsExposed } from './goals.ts';
import type { CampaignResult, PropertyResult } from './types.ts';

/** `known`: nothing has failed but known deviations. `unknown`: a main promise was not checked. `not checked`: it was not part of the run. */
export const subjectVerdicts = ['pass', 'fail', 'known', 'unknown', 'not checked'] as const;

/** What a run says of one of the five subjects. */
export interface SubjectResult {
  readonly subject: SubjectName;
  readonly verdict: (typeof subjectVerdicts)[number];
  /** How many of its properties were part of the run. */
  readonly properties: number;
  /** How many of those have passed or failed. */
  readonly checked: number;
  /** Those that have failed, known deviations aside. */
  readonly failed: readonly string[];
  /** Its main promises that have neither passed nor failed, whether or not the user has left them out. */
  readonly unchecked: readonly string[];
  /** The bugs that this run would have caught; absent when it claims none. */
  readonly wouldCatch?: readonly string[];
}

/** The verdict on each of the five subjects. */
export function subjectResults({
  properties,
  goals = [],
}: Pick<CampaignResult, 'properties' | 'goals'>): readonly SubjectResult[] {
  return subjectNames.map((subject) => {
    const own = partOf(subject, properties);
    const checked = own.filter(({ verdict }) => verdict === 'pass' || verdict === 'fail');
    const failed = checked.filter(({ verdict, tolerated }) => verdict === 'fail' && !tolerated).map(({ id }) => id);
    const unchecked = subjectDefinitions[subject].main.filter((id) => !checked.some((each) => each.id === id));
    const counts = { properties: own.length, checked: checked.length, failed, unchecked };
    const passed = own.filter(({ verdict }) => verdict === 'pass').map(({ id }) => id);
    const wouldCatch = bugsExposed(goals, subjectDefinitions[subject].main, passed);
    return { subject, verdict: subjectVerdict(own, counts), ...counts, ...(wouldCatch.length > 0 && { wouldCatch }) };
  });
}

/** Subjects share properties. One that the run has only met through those of another was not part of it. */
function partOf(subject: SubjectName, properties: readonly PropertyResult[]): readonly PropertyResult[] {
  const own = properties.filter((each) => isInSuites(each, [subject]));
  const others = subjectNames.filter((each) => each !== subject);
  const isCovered = (other: SubjectName): boolean =>
    subjectDefinitions[other].main.every((id) => properties.some((each) => each.id === id));
  return own.every((each) => isInSuites(each, others.filter(isCovered))) ? [] : own;
}

/** The verdict on a subject with these properties. */
export function subjectVerdict(
  own: readonly Pick<PropertyResult, 'verdict'>[],
  { failed, unchecked }: Pick<SubjectResult, 'failed' | 'unchecked'>,
): SubjectResult['verdict'] {
  if (own.length === 0) return 'not checked';
  if (failed.length > 0) return 'fail';
  if (unchecked.length > 0) return 'unknown';
  return own.some(({ verdict }) => verdict === 'fail') ? 'known' : 'pass';
}
