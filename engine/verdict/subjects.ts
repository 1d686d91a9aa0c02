import { type SubjectName, subjectNames } from '../../properties/questions/index.ts';
import { isInSuites, isWaivedBy, subjectDefinitions } from '../../properties/subjects.ts';
import { bugsExposed } from './goals.ts';
import type { PropertyResult, RunResult, SubjectScope } from './types.ts';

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

type Judged = Pick<RunResult, 'properties' | 'goals' | 'scopes' | 'design'>;

/** The verdict on each subject. Scenarios of the model have all five. */
export function subjectResults(result: Judged): readonly SubjectResult[] {
  return scopesOf(result).map(({ subject, own: ids, main, notSelected = [] }) => {
    const own = result.properties.filter(({ id }) => ids.includes(id));
    const checked = own.filter(({ verdict }) => verdict === 'pass' || verdict === 'fail');
    const failed = checked.filter(({ verdict, tolerated }) => verdict === 'fail' && !tolerated).map(({ id }) => id);
    const unchecked = main.filter((id) => !checked.some((each) => each.id === id));
    const counts = { properties: new Set([...ids, ...notSelected]).size, checked: checked.length, failed, unchecked };
    const passed = own.filter(({ verdict }) => verdict === 'pass').map(({ id }) => id);
    const wouldCatch = bugsExposed(result.goals ?? [], main, passed);
    const isPart = notSelected.length > 0 || (unchecked.length > 0 ? own : checked).length === 0;
    const verdict = failed.length > 0 ? 'fail' : isPart ? 'not checked' : verdictWithout(unchecked, checked);
    return { subject, verdict, ...counts, ...(wouldCatch.length > 0 && { wouldCatch }) };
  });
}

/** The verdict on a whole subject that has no violation. */
function verdictWithout(unchecked: readonly string[], checked: readonly PropertyResult[]): SubjectResult['verdict'] {
  if (unchecked.length > 0) return 'unknown';
  return checked.some(({ verdict }) => verdict === 'fail') ? 'known' : 'pass';
}

/** Which properties of a run belong to each of its subjects. */
export function scopesOf({ properties, scopes, ...designed }: Judged): readonly SubjectScope[] {
  const scopeOf = (subject: SubjectName): SubjectScope => {
    return {
      subject,
      own: partOf(subject, properties).map(({ id }) => id),
      main: subjectDefinitions[subject].main.filter((id) => !isWaivedBy(designed, id)),
    };
  };
  return scopes ?? subjectNames.map(scopeOf);
}

/** Subjects share properties. One that the run has only met through those of another was not part of it. */
function partOf(subject: SubjectName, properties: readonly PropertyResult[]): readonly PropertyResult[] {
  const own = properties.filter((each) => isInSuites(each, [subject]));
  const others = subjectNames.filter((each) => each !== subject);
  const isCovered = (other: SubjectName): boolean =>
    subjectDefinitions[other].main.every((id) => properties.some((each) => each.id === id));
  return own.every((each) => isInSuites(each, others.filter(isCovered))) ? [] : own;
}
