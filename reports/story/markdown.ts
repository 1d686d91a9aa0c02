import type { Witness } from '../../engine/index.ts';
import { basisSentence, designLines } from '../basis.ts';
import type { FiledStory } from '../findings.ts';
import { stackBlocks } from '../stacks.ts';
import { markdownStyle } from '../style.ts';
import { capitalized, codeBlock, counted, markdown, markdownTable } from '../text.ts';
import { traceBlocks } from '../trace.ts';
import type { Citation } from './citations.ts';
import { type Cells, cellsText } from './comparison.ts';
import { isCompared } from './course.ts';
import { measuredOf } from './harm.ts';
import { failureTitle, kindIdLines } from './kinds.ts';
import { partingCaveat, partingText, weighing } from './parting.ts';
import type { Proof } from './proof.ts';
import { sidesOf } from './sides.ts';
import { harmText, originText, type Story, topicOf } from './story.ts';

/** For example `slot not released (SL-4)`. */
export function headingOf({ counterexample, questions: [question] }: Story): string {
  if (question === undefined) return failureTitle(counterexample);
  return `wrong answer of ${question.law} (${counterexample.property})`;
}

/** `trace.md`: the whole story of a finding. It names no path, so that it stays right wherever its folder goes. */
export function traceMarkdown(story: Story): string {
  const { counterexample, course } = story;
  const { worst } = counterexample;
  const steps = (heading: string, witness: Witness): string[] => [
    `## ${heading}`,
    ...traceBlocks({ form: 'scenario', ...witness }, markdownStyle),
  ];
  return [
    `# Violation: ${markdown(headingOf(story))}`,
    ...claimBlocks(story),
    ...kindIdLines(counterexample).map(markdown),
    ...exceptionBlocks(story),
    ...proofBlocks(story),
    '## On the target',
    originText(counterexample),
    ...traceBlocks(counterexample.evidence, markdownStyle, weighing(course, topicOf(story))),
    ...(course === undefined || !isCompared(course) ? [] : steps('On the reference', course.expected)),
    ...(worst === undefined ? [] : steps(`Worst case: ${harmText(worst.harm)}`, worst)),
    '',
  ].join('\n\n');
}

/** A finding in short: what was expected and seen, the steps, and then the proof. */
export function storyBlocks(story: Story): string[] {
  const { evidence, worst } = story.counterexample;
  return [
    expectedAndSeen(story),
    ...(evidence.form === 'law' ? [] : ['**Steps**']),
    ...traceBlocks(evidence, { ...markdownStyle, changes: 10 }, weighing(story.course, topicOf(story))),
    ...basisBlocks(story),
    ...exceptionBlocks(story),
    ...proofBlocks(story),
    originText(story.counterexample),
    ...(worst === undefined
      ? []
      : [`Worst case: ${harmText(worst.harm)}, in ${counted(worst.scenario.commands.length, 'command')}.`]),
  ];
}

/** Expected and seen, and what the documentation promises. */
export function claimBlocks(story: Story): string[] {
  return [expectedAndSeen(story), ...basisBlocks(story)];
}

function expectedAndSeen({ expected, seen }: Story): string {
  return markdownTable(['expected', 'seen'], [[markdown(expected), markdown(seen)]]);
}

function basisBlocks({ citations, counterexample }: Story): string[] {
  const { basis } = counterexample;
  return [
    ...(basis === undefined ? [] : [markdown(basisSentence(basis))]),
    ...designLines(counterexample).map((line) => markdown(line)),
    ...citations.map(citationMarkdown),
    ...measuredOf(counterexample).map(([label, text]) => `**${capitalized(label)}:** ${markdown(text)}`),
  ];
}

/** A promise, with the link to where it is made. */
export function citationMarkdown({ clause, promise, heading, url }: Citation): string {
  return `${clause}: ${markdown(promise)} ([${heading}](${url}))`;
}

/** The stacks of a finding, and what the system has logged shortly before it. */
export function exceptionBlocks({ counterexample: { stacks, exceptions = [] } }: Story): string[] {
  const blocks = exceptions.map((exception) => codeBlock('text', exception.split('\n')));
  return [
    ...stackBlocks(stacks),
    ...(blocks.length === 0 ? [] : ['Logged by the system when it first showed:', ...blocks]),
  ];
}

/** The commands of a finding as a block for a shell. */
export function commandBlocks({ commands }: FiledStory): string[] {
  return commands.length === 0
    ? []
    : [
        codeBlock(
          'sh',
          commands.flatMap(({ purpose, line }) => [`# ${purpose}`, line]),
        ),
      ];
}

function proofBlocks(story: Story): string[] {
  const { proof, course } = story;
  const sides = sidesOf(proof, isCompared(course));
  const rows = proof.map((row) => [markdown(row.name), ...sides.map(([, cells]) => side(cells(row), row))]);
  const parting = course && partingText(course, topicOf(story));
  return [
    ...(rows.length === 0 ? [] : [markdownTable(['what', ...sides.map(([head]) => head.toLowerCase())], rows)]),
    ...(parting === undefined ? [] : [`**First difference.** ${markdown(parting)} ${partingCaveat}`]),
  ];
}

function side(cells: Cells | undefined, { marked }: Proof): string {
  if (cells === undefined) return '**not there**';
  const shown = (column: string): string => markdown(cellsText(cells, [column]));
  return Object.keys(cells)
    .map((column) => (marked.includes(column) ? `**${shown(column)}**` : shown(column)))
    .join(', ');
}
