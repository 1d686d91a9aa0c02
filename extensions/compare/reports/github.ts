import { annotation, type JobReport } from '../../../reports/formats/github.ts';
import { plain } from '../../../reports/text.ts';
import { type ComparisonResult, isUnchecked } from '../index.ts';
import { entriesOf } from './entries.ts';
import { comparisonMarkdown } from './markdown.ts';
import { entryText } from './plainText.ts';
import { verdictLine } from './words.ts';

const levels = { violation: 'error', change: 'warning', fix: 'notice' } as const;

/** A comparison for GitHub Actions: an annotation for each entry, and one if there is no verdict or the change was not checked. */
export function comparisonJobReport(result: ComparisonResult, out: string): JobReport {
  const entries = entriesOf(result, out);
  const annotations = [
    ...(result.verdict === 'unknown'
      ? [annotation('error', { title: 'tabletproof' }, plain(verdictLine(result)))]
      : []),
    ...(isUnchecked(result) ? [annotation('warning', { title: 'tabletproof' }, plain(verdictLine(result)))] : []),
    ...entries.map((entry) => annotation(levels[entry.severity], { title: plain(entry.heading) }, entryText(entry))),
  ];
  return { annotations, summary: comparisonMarkdown(result, entries) };
}
