import type { CampaignResult, PropertyResult } from '../engine/index.ts';
import { noteLines, skippedText } from './basis.ts';
import { cycleBlocks, cyclesIn } from './cycles.ts';
import { deviationsMarkdown } from './deviations.ts';
import { extentLines, remarkLines } from './extent.ts';
import { type FiledStory, type Findings, knownCauses, newCauses } from './findings.ts';
import { HOW_TO_REPLAY } from './namedTarget.ts';
import { changedStatuses, oldBugBlocks, oldBugSections } from './oldBugs/sections.ts';
import { headlineOf } from './outline/headline.ts';
import { LOSSES, lossLines } from './outline/losses.ts';
import { keptGroups, otherSubjectLines, type PromiseGroup, uncheckedGroups } from './outline/promises.ts';
import { remediesOf } from './remedies.ts';
import { replayFileOf } from './report.ts';
import { sessionLines } from './session.ts';
import { situationsMarkdown } from './situations.ts';
import { type Cause, causeHeading, representativeOf } from './story/causes.ts';
import { harmNote } from './story/harm.ts';
import { commandBlocks, headingOf, storyBlocks } from './story/markdown.ts';
import { untriedRaceLines } from './story/races.ts';
import { subjectsMarkdown } from './subjects.ts';
import { effortLine, issueLine, scopeLine, toldVerdict, verdictLine, warningsOf } from './summary.ts';
import { capitalized, counted, markdown, markdownTable } from './text.ts';
import { toleratedTable } from './tolerated.ts';
import { unconfirmedLines } from './unconfirmed.ts';

/**
 * `report.md`: the headline, the violations by cause, the promises that were kept or not checked, and every property; what is known comes last. Whatever came from the target shows as plain text.
 *
 * @param earlier how many counterexamples of earlier runs are kept in the same folder.
 */
export function reportMarkdown(findings: Findings, earlier: number): string {
  const { result, complete } = findings;
  return [
    `# ${markdown(headlineOf(findings))}`,
    `${markdown(verdictLine(result))}; ${markdown(effortLine(result))}.`,
    `${markdown(issueLine(findings))}.`,
    ...extentLines(result).map((line) => `This run: ${markdown(line)}.`),
    ...(result.log === undefined
      ? []
      : [`The log of the system is [${markdown(result.log)}](${encodeURIComponent(result.log)}).`]),
    ...(complete ? [] : ['This run has not ended: it goes on, or it was killed.']),
    ...interruption(result),
    ...sessionLines(result).map((line) => markdown(line)),
    ...newCauses(findings).flatMap(causeBlocks),
    ...listBlocks(LOSSES, lossLines(result)),
    ...oldBugBlocks(oldBugSections(result), '##'),
    ...keptBlocks(keptGroups(result)),
    ...uncheckedBlocks(uncheckedGroups(result), [
      ...remediesOf(result),
      ...untriedRaceLines(result),
      ...otherSubjectLines(result),
    ]),
    '## Subjects',
    subjectsMarkdown(result),
    ...listBlocks('Unconfirmed', unconfirmedLines(result)),
    ...listBlocks('Notes', noteLines(result)),
    ...cycleBlocks(cyclesIn(result)),
    ...listBlocks('Remarks', remarkLines(result)),
    ...situationsMarkdown(result),
    '## Properties',
    propertyTable(result),
    ...toleratedBlocks(result),
    ...deviationsMarkdown(result),
    ...knownBlocks(knownCauses(findings).flat()),
    ...earlierRuns(earlier),
    '',
  ].join('\n\n');
}

/** GitHub drops a summary of more than a mebibyte. */
const MOST_CAUSES = 10;
const BLOCK_LENGTH = 10_000;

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
    `## ${markdown(headlineOf(findings))}`,
    `tabletproof: ${markdown(verdictLine(result))}.`,
    `Target: ${markdown(scopeLine(result))}.`,
    ...[...extentLines(result), ...warningsOf(result)].map(markdown),
    ...told,
    ...(causes.length > 0 ? [HOW_TO_REPLAY] : []),
    ...(causes.length > MOST_CAUSES ? [`The report has ${counted(causes.length - MOST_CAUSES, 'more cause')}.`] : []),
    ...listBlocks(LOSSES, lossLines(result), '###'),
    ...oldBugBlocks(oldBugSections(result, changedStatuses), '###'),
    '### Subjects',
    subjectsMarkdown(result),
    `${markdown(issueLine(findings))}.`,
    '',
  ].join('\n\n');
}

function toleratedBlocks(result: CampaignResult): readonly string[] {
  const rows = toleratedTable.rowsOf(result).map((row) => row.map((cell) => markdown(cell)));
  const head = toleratedTable.head.map((each) => each.toLowerCase());
  return rows.length === 0 ? [] : [`## ${toleratedTable.title}`, markdownTable(head, rows)];
}

/** The section "Promises kept"; nothing if there are none. */
export function keptBlocks(groups: readonly PromiseGroup[]): readonly string[] {
  return groups.length === 0 ? [] : ['## Promises kept', ...groups.flatMap(groupBlocks)];
}

/** The section "Not checked": groups of promises, and then sentences. Nothing if both are empty. */
export function uncheckedBlocks(groups: readonly PromiseGroup[], sentences: readonly string[]): readonly string[] {
  const blocks = [...groups.flatMap(groupBlocks), ...sentences.map((sentence) => markdown(capitalized(sentence)))];
  return blocks.length === 0 ? [] : ['## Not checked', ...blocks];
}

function groupBlocks({ heading, promises }: PromiseGroup): readonly string[] {
  const list = promises.map(({ id, title }) => `- ${markdown(`${title} (${id})`)}`).join('\n');
  return heading === undefined ? [list] : [`${markdown(heading)}:`, list];
}

/** A section that is a list of lines; nothing without any. */
export function listBlocks(heading: string, lines: readonly string[], level = '##'): readonly string[] {
  return lines.length === 0 ? [] : [`${level} ${heading}`, lines.map((line) => `- ${markdown(line)}`).join('\n')];
}

function earlierRuns(count: number): readonly string[] {
  if (count === 0) return [];
  return [
    '## Earlier runs',
    `Runs before this one have found ${counted(count, 'other counterexample')}. They are kept in [earlier](earlier), also when the ` +
      'bug is gone, until you delete them.',
  ];
}

function interruption({ interrupted }: CampaignResult): readonly string[] {
  if (interrupted === undefined) return [];
  return [`The target broke off (${markdown(interrupted.fault)}): ${markdown(interrupted.message)}`];
}

function propertyTable({ properties, interrupted }: CampaignResult): string {
  const head = ['property', 'clauses', 'level', 'verdict', 'exercised', 'what it promises'];
  return markdownTable(
    head,
    properties.map((each) => propertyCells(each, interrupted?.message)),
  );
}

/** A reason that stands above the table, or in a finding, is not repeated. */
function propertyCells(property: PropertyResult, told: string | undefined): readonly string[] {
  const { id, clauses, level, exercised, title, reason } = property;
  const verdict = toldVerdict(property);
  const why = reason === undefined || reason === told || property.verdict === 'fail' ? '' : ` (${markdown(reason)})`;
  const shown = verdict === 'pass' ? verdict : `**${verdict}**`;
  return [
    markdown(id),
    clauses.map(markdown).join(', '),
    level,
    shown,
    String(exercised),
    `${markdown(title + skippedText(property))}${why}`,
  ];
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
