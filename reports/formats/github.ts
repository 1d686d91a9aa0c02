import { gateVerdict } from '../../engine/index.ts';
import { extentLines } from '../extent.ts';
import { type Findings, newCauses } from '../findings.ts';
import { HOW_TO_REPLAY } from '../namedTarget.ts';
import { changedStatuses, oldBugBlocks, oldBugSections } from '../oldBugs/sections.ts';
import { causeHeading, representativeOf } from '../story/causes.ts';
import { commandBlocks, headingOf, storyBlocks } from '../story/markdown.ts';
import { storyText } from '../story/plainText.ts';
import { subjectsMarkdown } from '../subjects.ts';
import { scopeLine, verdictLine, warningsOf } from '../summary.ts';
import { counted, markdown, plain } from '../text.ts';
import { locationOf } from './location.ts';

/** GitHub shows ten errors of a step, and drops a summary of more than a mebibyte. */
const MOST_CAUSES = 10;
const BLOCK_LENGTH = 10_000;

/** What a job shows: workflow commands, and Markdown. */
export interface JobReport {
  readonly annotations: readonly string[];
  readonly summary: string;
}

/** Workflow commands that make an annotation of each cause, or of a run that fails without a finding. */
export function annotations(findings: Findings, root: string): readonly string[] {
  const { result } = findings;
  const causes = newCauses(findings).slice(0, MOST_CAUSES);
  if (causes.length === 0 && gateVerdict(result) !== 'conforms') {
    return [
      annotation(
        'error',
        { title: 'tabletproof' },
        [verdictLine(result), ...warningsOf(result)].map((line) => plain(line)).join('\n'),
      ),
    ];
  }
  return causes.map((cause) => {
    const [story] = cause;
    return annotation(
      'error',
      { file: locationOf(story, findings, root), title: plain(headingOf(story)) },
      cause.length === 1 ? storyText(story) : `${causeHeading(cause)}\n${storyText(story)}`,
    );
  });
}

/** A workflow command that shows a message in the checks of a commit. */
export function annotation(
  level: 'error' | 'warning' | 'notice',
  properties: Readonly<Record<string, string>>,
  message: string,
): string {
  const pairs = Object.entries(properties).map(
    ([name, value]) => `${name}=${value.replace(/[%\r\n:,]/g, encodeURIComponent)}`,
  );
  return `::${level} ${pairs.join(',')}::${message.replace(/[%\r\n]/g, encodeURIComponent)}`;
}

/** `summary.md`: the summary of a job. */
export function jobSummary(findings: Findings): string {
  const { result } = findings;
  const causes = newCauses(findings);
  const told = causes
    .slice(0, MOST_CAUSES)
    .flatMap((cause) => [
      `### ${markdown(headingOf(cause[0]))}`,
      ...(cause.length === 1 ? [] : [`Probable consequences: ${markdown(cause.slice(1).map(headingOf).join('; '))}`]),
      ...storyBlocks(representativeOf(cause)).filter(({ length }) => length <= BLOCK_LENGTH),
      ...commandBlocks(cause[0]),
    ]);
  return [
    `## tabletproof: ${markdown(verdictLine(result))}`,
    `Target: ${markdown(scopeLine(result))}.`,
    ...[...extentLines(result), ...warningsOf(result)].map(markdown),
    ...told,
    ...(causes.length > 0 ? [HOW_TO_REPLAY] : []),
    ...(causes.length > MOST_CAUSES ? [`The report has ${counted(causes.length - MOST_CAUSES, 'more cause')}.`] : []),
    ...oldBugBlocks(oldBugSections(result, changedStatuses), '###'),
    '### Subjects',
    subjectsMarkdown(result),
    '',
  ].join('\n\n');
}
