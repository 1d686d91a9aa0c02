import { type RunResult, type SubjectResult, subjectResults } from '../engine/index.ts';
import { type Block, tableSection } from './document/blocks.ts';
import { subjectTitle } from './outline/subjectTitle.ts';
import { plain } from './text.ts';

type Judged = Pick<RunResult, 'properties' | 'goals' | 'scopes'>;

/** So many failed properties are named in the line of a subject. */
const MOST_NAMED = 3;

/** How much of a subject was checked, and what stands against it. */
export function subjectExtent({ verdict, properties, checked, failed, unchecked }: SubjectResult): string {
  if (verdict === 'not checked') return '';
  const extent = `${checked} of ${properties} properties checked`;
  const more = failed.length > MOST_NAMED ? ` and ${failed.length - MOST_NAMED} more` : '';
  if (verdict === 'fail') return `${extent}; failed: ${failed.slice(0, MOST_NAMED).join(', ')}${more}`;
  return verdict === 'unknown' ? `${extent}, but not its main promise (${unchecked.join(', ')})` : extent;
}

/** The bugs of a subject that the run would have caught; nothing for a subject that was not part of it. */
function wouldCatchText({ verdict, wouldCatch }: SubjectResult): string {
  return verdict === 'not checked' ? '' : plain(wouldCatch?.join('; ') ?? 'nothing ruled out');
}

/** Only the fixed scenarios of the model say which bugs they would expose. */
function namesBugs({ scopes }: Judged): boolean {
  return scopes === undefined;
}

/** One line for each subject of the run that has not failed, with the bugs that the run would have caught. */
export function wouldCatchLines(result: Judged): readonly string[] {
  if (!namesBugs(result)) return [];
  const told = subjectResults(result).filter(({ verdict }) => verdict !== 'not checked' && verdict !== 'fail');
  const lines = told.map((each) => `${each.subject.padEnd(10)} ${wouldCatchText(each)}`);
  return lines.length === 0 ? [] : ['this run would have caught:', ...lines];
}

/** One line for each subject, in columns. */
export function subjectLines(result: Judged): readonly string[] {
  return subjectResults(result).map(subjectLine);
}

/** The same without the subjects that were no part of the run. */
export function testedSubjectLines(result: Judged): readonly string[] {
  return subjectResults(result)
    .filter(({ verdict }) => verdict !== 'not checked')
    .map(subjectLine);
}

function subjectLine(result: SubjectResult): string {
  return `${result.subject.padEnd(10)} ${result.verdict.padEnd(8)} ${subjectExtent(result)}`.trimEnd();
}

/** The same as a table, with the bugs that the run would have caught. */
export function subjectSection(result: Judged): Block {
  const rows = subjectResults(result).map((each) => [
    each.subject,
    subjectTitle(each.subject, result),
    each.verdict,
    subjectExtent(each),
    ...(namesBugs(result) ? [wouldCatchText(each)] : []),
  ]);
  return tableSection(
    'Subjects',
    ['subject', 'about', 'verdict', 'coverage', ...(namesBugs(result) ? ['would have caught'] : [])],
    rows,
  );
}
