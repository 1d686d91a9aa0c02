import { HOW_TO_REPLAY } from '../../../reports/namedTarget.ts';
import { stackBlocks } from '../../../reports/stacks.ts';
import { codeBlock, counted, markdown, markdownTable, plain } from '../../../reports/text.ts';
import { madeBy } from '../../../reports/version.ts';
import type { ComparisonResult } from '../index.ts';
import { type Entry, LONGEST_MESSAGE, OTHERS, otherLines } from './entries.ts';
import { SCOPE, scopeLines, verdictLine } from './words.ts';

/** GitHub takes comments of up to 65,536 characters. */
const ROOM_FOR_ENTRIES = 50_000;

/** `comparison.md`, for a comment on a pull request. */
export function comparisonMarkdown(result: ComparisonResult, entries: readonly Entry[]): string {
  const all = entries.map(entryMarkdown);
  const shown = all.filter((_, nth) => all.slice(0, nth + 1).join('').length <= ROOM_FOR_ENTRIES);
  const rest =
    shown.length < all.length ? [`See comparison.html for ${counted(all.length - shown.length, 'more change')}.`] : [];
  const scope = [...(all.length > 0 ? [HOW_TO_REPLAY, `### ${SCOPE}`] : []), list(scopeLines(result))];
  return `${[`## tabletproof: ${markdown(verdictLine(result))}`, ...shown, ...rest, ...scope, madeBy].join('\n\n')}\n`;
}

function entryMarkdown(entry: Entry): string {
  const { heading, steps, table, promises, others, commands } = entry;
  const [heads, ...rows] = table.map((cells) => cells.map(markdown));
  const blocks = [
    `### ${markdown(heading)}`,
    list(entry.summary),
    steps.map((step, nth) => `${nth + 1}. ${markdown(step)}`).join('\n'),
    heads && markdownTable(heads, rows),
    ...[...promises, ...entry.messages].map((text) => plain(text, LONGEST_MESSAGE).split(' ').map(markdown).join(' ')),
    ...stackBlocks(entry.stacks),
    others.length > 0 && `${OTHERS}:\n\n${list(otherLines(entry))}`,
    commands.length > 0 &&
      codeBlock(
        'sh',
        commands.map(({ line }) => line),
      ),
  ];
  return blocks.filter(Boolean).join('\n\n');
}

function list(lines: readonly string[]): string {
  return lines.map((line) => `- ${markdown(line)}`).join('\n');
}
