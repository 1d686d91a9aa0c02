/** Tells the findings of a campaign of scenarios in a terminal. */

import { join } from 'node:path';
import { newNoteLines, noteNames } from '../basis.ts';
import type { Block, Blocks, Paint } from '../document/blocks.ts';
import type { Printing, ScreenParts } from '../document/document.ts';
import { paragraph } from '../document/screen.ts';
import { extentPhrases } from '../extent.ts';
import { type FiledStory, type Findings, newCauses } from '../findings.ts';
import { type Cause, causeHeading, causeText, representativeOf } from '../story/causes.ts';
import { harmNote } from '../story/harm.ts';
import { headingOf } from '../story/markdown.ts';
import { type Labelled, storyLines } from '../story/plainText.ts';
import { effortLine, issueLine, targetText, verdictLine } from '../summary.ts';
import { counted, plain, showable } from '../text.ts';
import { wrapped, wrappedCommand } from '../wrapping.ts';

/** Without `--verbose`, so many causes are told in full. */
const CAUSES_TOLD = 5;

/** A new note is cut here, so that it stays one line. */
const NOTE_LENGTH = 84;

/** The violations by their causes, and the verdict. */
export function screenParts(findings: Findings, printing: Printing): ScreenParts {
  const { result } = findings;
  const { verbose, quiet, page, shardLine } = printing;
  const verdict = shardLine ?? verdictLine(result);
  return {
    findings: newCauses(findings).map((cause, nth): Block => {
      const inFull = verbose ? cause.length : Number(nth < CAUSES_TOLD);
      return { is: 'figure', terminal: (paint) => failureText(cause, inFull, page !== undefined, paint) };
    }),
    closing:
      quiet && !verbose
        ? { is: 'verdict', text: `${verdict} on ${targetText(result.target)}` }
        : [{ is: 'verdict', text: verdict, indent: 2 }, closingLines(findings, printing)],
  };
}

/** The lines below the verdict. Names and paths are not broken, so that they can be copied. */
function closingLines(findings: Findings, { page, verbose, earlier = 0 }: Printing): Blocks {
  const { result, out } = findings;
  const counts = [
    ...extentPhrases(result),
    ...(earlier === 0 ? [] : [`${counted(earlier, 'counterexample')} kept from earlier runs`]),
  ];
  return [
    counts.length > 0 && paragraph([counts.join('; ')]),
    !verbose && paragraph(noteNames(result)),
    { is: 'lines', lines: newNoteLines(result).map((line) => plain(line, NOTE_LENGTH)) },
    paragraph([plain(effortLine(result))]),
    { is: 'lines', lines: [plain(issueLine(findings)), ...(page === undefined ? [] : [`report: ${join(out, page)}`])] },
  ];
}

/**
 * @param inFull how many of its findings are told; the others are named.
 * @param isSaved whether the files exist that its command would replay.
 */
function failureText(cause: Cause<FiledStory>, inFull: number, isSaved: boolean, paint: Paint): string {
  const isAlone = cause.length === 1 && inFull > 0;
  const summary = inFull > 0 ? causeHeading(cause) : causeText(cause);
  const head = wrapped(plain(isAlone ? headingOf(cause[0]) : summary, 300), 11);
  const others = cause
    .slice(inFull)
    .map(
      (story, nth): Labelled => [
        nth === 0 && inFull > 0 ? 'also' : '',
        plain(headingOf(story) + harmNote(story.counterexample)),
      ],
    );
  const line = ([label, text]: Labelled): string => `  ${paint('dim', label.padEnd(9))} ${wrapped(text, 12)}`;
  const told = (inFull === 1 ? [representativeOf(cause)] : cause.slice(0, inFull)).flatMap((story) => [
    ...(isAlone ? [] : [`\n  ${paint('bold', wrapped(plain(headingOf(story))))}`]),
    ...storyLines(story).map(line),
    ...story.commands.slice(0, isSaved ? 1 : 0).map((command) => paint('cyan', wrappedCommand(showable(command.line)))),
  ]);
  return [`${paint(['red', 'bold'], 'Violation:')} ${head}`, ...told, ...others.map(line)].join('\n');
}
