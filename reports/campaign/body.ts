import { newNoteLines } from '../basis.ts';
import { type Blocks, onPage, paragraphs, section } from '../document/blocks.ts';
import type { ArticleParts } from '../document/document.ts';
import { extentLines } from '../extent.ts';
import { type FiledStory, type Findings, knownCauses, newCauses } from '../findings.ts';
import { clauseOverview } from '../html/clauses.ts';
import { findingList } from '../html/findingList.ts';
import { HOW_TO_REPLAY } from '../namedTarget.ts';
import { replayFileOf } from '../report.ts';
import { sessionLines } from '../session.ts';
import { type Cause, causeHeading, representativeOf } from '../story/causes.ts';
import { harmNote } from '../story/harm.ts';
import { commandBlocks, headingOf, storyBlocks } from '../story/markdown.ts';
import { effortLine, issueLine, verdictLine, warningsOf } from '../summary.ts';
import { counted, markdown } from '../text.ts';

/** The findings by their causes. */
export function articleParts(findings: Findings): ArticleParts {
  const { baseline } = findings.result;
  const [fresh, known] = [newCauses(findings), knownCauses(findings)];
  return {
    lead: leadOf(findings),
    findings: {
      is: 'figure',
      page: () => findingList(baseline ? 'New violations' : 'Violations', fresh, findings),
      markdown: () => fresh.flatMap(causeBlocks),
    },
    details: onPage(() => clauseOverview(findings)),
    known: {
      is: 'figure',
      page: () => findingList(baseline ? 'Old failures' : 'Known findings', known, findings),
      markdown: () => knownBlocks(known.flat()),
    },
    footer: paragraphs(
      ['The promises are told in the words of tabletproof, and rest on the documentation of StarRocks.'],
      'aside',
    ),
  };
}

function leadOf(findings: Findings): Blocks {
  const { result, complete } = findings;
  const remarks = [
    ...(complete ? [] : ['This run has not ended: it goes on, or it was killed.']),
    ...sessionLines(result),
    ...extentLines(result),
    ...newNoteLines(result),
    ...warningsOf(result),
  ];
  return [
    paragraphs([`${verdictLine(result)}; ${effortLine(result)}`, issueLine(findings)]),
    result.log !== undefined && { is: 'link', lead: 'The log of the system is', path: result.log },
    paragraphs(remarks),
  ];
}

/** GitHub drops a summary of more than a mebibyte. */
const MOST_CAUSES = 10;
const BLOCK_LENGTH = 10_000;

/** The same without links to the files of the report. */
export function summaryParts(findings: Findings): ArticleParts {
  const { log: _, ...result } = findings.result;
  const causes = newCauses(findings);
  const told = causes.slice(0, MOST_CAUSES).map((cause) =>
    section(
      headingOf(cause[0]),
      cause.length > 1 && paragraphs([`Probable consequences: ${cause.slice(1).map(headingOf).join('; ')}`]),
      {
        is: 'figure',
        markdown: () => [
          ...storyBlocks(representativeOf(cause)).filter(({ length }) => length <= BLOCK_LENGTH),
          ...commandBlocks(cause[0]),
        ],
      },
    ),
  );
  const blocks: Blocks = [
    told,
    causes.length > 0 && { is: 'figure', markdown: () => [HOW_TO_REPLAY] },
    causes.length > MOST_CAUSES &&
      paragraphs([`The report has ${counted(causes.length - MOST_CAUSES, 'more cause')}.`]),
  ];
  return { lead: leadOf({ ...findings, result }), findings: blocks };
}

/** A release has dozens of known bugs. Their folders tell their stories. */
function knownBlocks(stories: readonly FiledStory[]): readonly string[] {
  return stories.length === 0 ? [] : ['## Known findings', storyList(stories)];
}

function storyList(stories: readonly FiledStory[]): string {
  return stories
    .map((story) => `- ${linkTo(story)}${harmNote(story.counterexample)}: ${markdown(story.seen)}`)
    .join('\n');
}

function linkTo(story: FiledStory): string {
  return `[${markdown(headingOf(story))}](${story.folder}/trace.md)`;
}

function causeBlocks(cause: Cause<FiledStory>): readonly string[] {
  const [clearest, ...others] = cause;
  const file = `${clearest.folder}/${replayFileOf(clearest.counterexample)}`;
  return [
    `## Violation: ${linkTo(clearest)}`,
    ...storyBlocks(representativeOf(cause)),
    `Replay it from [${markdown(file)}](${file}).`,
    ...(others.length === 0
      ? []
      : ['### Probable consequences', `${causeHeading(cause)}. The others are:`, storyList(others)]),
  ];
}
