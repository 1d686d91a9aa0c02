import { join } from 'node:path';
import { type ComparisonResult, isUnchecked } from '../../extensions/compare/index.ts';
import { entriesOf } from '../../extensions/compare/reports/entries.ts';
import { entryText } from '../../extensions/compare/reports/plainText.ts';
import { scopeLines, verdictLine } from '../../extensions/compare/reports/words.ts';
import type { Paint } from '../../reports/document/blocks.ts';
import { plain, showable } from '../../reports/text.ts';
import { inert, wrapped, wrappedCommand } from '../../reports/wrapping.ts';

const tones = { unchanged: 'green', changed: 'yellow', violates: 'red', unknown: 'yellow' } as const;

/** A comparison for the terminal: the changes, and the verdict last. */
export function comparisonText(result: ComparisonResult, out: string, paint: Paint): string {
  const changes = entriesOf(result, out).flatMap((entry) => [
    entryText(entry),
    ...entry.commands.slice(0, 1).map(({ line }) => wrappedCommand(showable(line))),
  ]);
  const accepting = `to accept changes, keep their entries of ${join(out, 'accept.yaml')} in a file, and pass it with --accept`;
  const lines = [
    ...scopeLines(result),
    `report: ${join(out, 'comparison.html')}`,
    ...(result.verdict === 'changed' ? [accepting] : []),
  ];
  const verdict = paint(isUnchecked(result) ? 'yellow' : tones[result.verdict], wrapped(plain(verdictLine(result))));
  return inert([...changes, lines.map((line) => wrapped(plain(line))).join('\n'), verdict].join('\n\n'));
}
