import { basisText, declarableLines, designLines } from '../basis.ts';
import type { FiledStory } from '../findings.ts';
import { narrate, narrateOutcome } from '../narrate.ts';
import { type StackForm, stackLines } from '../stacks.ts';
import { plainStyle } from '../style.ts';
import { counted, plain, showable } from '../text.ts';
import { topologyLine } from '../trace.ts';
import { cellsText, differenceText, differs } from './comparison.ts';
import { measuredOf } from './harm.ts';
import { naming } from './names.ts';
import { partingText } from './parting.ts';
import type { Proof } from './proof.ts';
import { raceLines, racesIn, reachedIn } from './races.ts';
import { harmText, notShrunk, type Story, topicOf } from './story.ts';
import { withJoinedWaits } from './waits.ts';

/** Every step of a shrunk scenario has a part in its failure. Of any other only the end is worth reading. */
const stepsShown = { shrunk: 40, unshrunk: 12 };
const ROWS_SHOWN = 6;
const LOG_LINES_SHOWN = 3;

/** A line of text and what it is about; the label is empty where it continues the line before. */
export type Labelled = readonly [label: string, text: string];

/** A finding in a few lines that can be printed anywhere. */
export function storyLines(story: Story, form: StackForm = 'brief'): Labelled[] {
  const { course, counterexample, citations, questions } = story;
  const { evidence, worst, repetition, basis, exceptions = [] } = counterexample;
  const cited = citations.slice(0, basis?.sentences?.length ?? 1);
  const parts: Record<string, readonly string[]> = {
    expected: [story.expected],
    seen: [story.seen],
    cluster:
      form === 'full' && evidence.form === 'scenario' ? [topologyLine(evidence.scenario.topology, plainStyle)] : [],
    steps: stepLines(story),
    timeline: evidence.form === 'law' ? [] : racesIn(evidence).flatMap(raceLines),
    stack: stackLines(counterexample.stacks, form),
    ...Object.fromEntries(measuredOf(counterexample).map(([label, text]) => [label, [text]])),
    basis: basis === undefined ? [] : [basisText(basis), ...declarableLines(basis)],
    design: designLines(counterexample),
    docs: [...cited.map(({ clause, promise }) => `${clause}: ${promise}`), ...new Set(cited.map(({ url }) => url))],
    asked: questions.map(({ law, given }) => `${law}: ${cellsText(given)}`),
    rows: course === undefined ? [] : story.proof.slice(0, ROWS_SHOWN).map(proofText),
    differs:
      course === undefined
        ? story.proof.filter(differs).map(differenceText)
        : [partingText(course, topicOf(story)) ?? []].flat(),
    logged: exceptions.flatMap((exception) => exception.split('\n').slice(0, LOG_LINES_SHOWN)),
    worst: worst === undefined ? [] : [harmText(worst.harm)],
    again: repetition === undefined ? [] : [`in ${repetition.failures} of ${counted(repetition.runs, 'more run')}`],
  };
  return Object.entries(parts).flatMap(([label, lines]) =>
    lines.map((line, nth): Labelled => [nth === 0 ? label : '', plain(line)]),
  );
}

/** The same in full, as one text. */
export function labelledText(story: Story): string {
  return storyLines(story, 'full')
    .map(([label, text]) => label.padEnd(10) + text)
    .join('\n');
}

/** That text, with the command that shows the finding again. */
export function storyText(story: FiledStory): string {
  const commands = story.commands.slice(0, 1).map(({ purpose, line }) => `${purpose}: ${showable(line)}`);
  return [labelledText(story), ...commands].join('\n');
}

/** A row with the columns to look at first, and what these were a moment before. */
function proofText({ name, seen, before, marked }: Proof): string {
  const columns = [...new Set([...marked, ...Object.keys(seen ?? {})])].filter(
    (column) => seen !== undefined && column in seen,
  );
  const now = `${name}: ${cellsText(seen, columns)}`;
  if (before === undefined) return now;
  const { cells } = before;
  if (cells === undefined) return `${now} (new)`;
  return `${now} (before: ${cellsText(
    cells,
    Object.keys(cells).filter((column) => cells[column] !== seen?.[column]),
  )})`.replace(' (before: )', '');
}

function stepLines({ counterexample: { evidence, shrinkExecutions } }: Story): string[] {
  if (evidence.form === 'law') return [];
  const named = naming(evidence.timeline?.aliases ?? []);
  const shown = withJoinedWaits(evidence.scenario.commands).slice(
    -stepsShown[shrinkExecutions > 0 ? 'shrunk' : 'unshrunk'],
  );
  const skipped = shown[0]?.first ?? 0;
  const lines = shown.map(({ first, last, command }) => {
    const step = evidence.trace[last];
    const result = step && (step.outcome.kind === 'done' ? reachedIn(step) : narrateOutcome(step.outcome));
    const ending = result === undefined ? '' : `: ${plain(named(result), 160)}`;
    return `${first === last ? '' : `${first + 1}-`}${last + 1}. ${narrate(command)}${ending}`;
  });
  const notes = [
    ...(skipped === 0 ? [] : [counted(skipped, 'earlier step')]),
    ...(shrinkExecutions === 0 && lines.length > 1 ? [notShrunk] : []),
  ];
  return notes.length === 0 ? lines : [`(${notes.join('; ')})`, ...lines];
}
