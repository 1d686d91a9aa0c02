import { join, posix } from 'node:path';
import { plain } from '../../../reports/text.ts';
import { version as kit } from '../../../reports/version.ts';
import type { CheckView, FindingView, ReportView, TraceView } from '../../../reports/view.ts';
import { ANSWER, type ComparisonResult, isUnchecked, statesOf } from '../index.ts';
import { type Entry, entriesOf, type SymptomText } from './entries.ts';
import { comparisonMarkdown } from './markdown.ts';
import { comparisonPage } from './page.ts';
import { entryText } from './plainText.ts';
import { scopeLines, verdictLine, verdictTone } from './words.ts';

const levels = { violation: 'error', change: 'warning', fix: 'notice' } as const;

const rules = [
  { id: 'violation', title: 'The target breaks a promise that the base keeps.' },
  { id: 'change', title: 'The target behaves differently from the base.' },
  { id: 'fix', title: 'The target keeps a promise that the base breaks.' },
];

/** As in `schemas/comparison.schema.json`. */
export interface ComparisonDocument extends ComparisonResult {
  readonly kind: 'tabletproof-comparison';
  readonly version: 1;
  /** The version of the kit that wrote it. Absent in older files. */
  readonly kit?: string;
}

/** The view of a comparison, whose report is in the folder `out`. */
export function comparisonView(result: ComparisonResult, out: string): ReportView {
  const entries = entriesOf(result, out);
  const line = plain(verdictLine(result));
  const scope = scopeLines(result).map((each) => plain(each));
  const level = result.verdict === 'unknown' ? 'error' : isUnchecked(result) ? 'warning' : undefined;
  return {
    name: 'comparison',
    verdict: {
      tone: verdictTone(result),
      line,
      scope: 'compare',
      isConclusive: result.reason === undefined,
      problem: level && { level, text: line },
      properties: { summary: [line, ...scope] },
    },
    suites: [{ name: 'compare', checks: [...runChecks(result, scope), ...entries.map(changeCheck)] }],
    rules,
    findings: entries.map((entry) => findingView(entry, out)),
    document: (): ComparisonDocument => ({ kind: 'tabletproof-comparison', version: 1, kit, ...result }),
    page: () => comparisonPage(result, entries),
    summary: () => comparisonMarkdown(result, entries),
    traces: () => entries.flatMap((entry) => [entry, ...entry.others]).flatMap(targetTrace),
  };
}

function runChecks(result: ComparisonResult, scope: readonly string[]): CheckView[] {
  const run = { name: 'the builds were compared', output: scope.join('\n') };
  return [
    result.reason === undefined
      ? { ...run, status: 'passed' }
      : { ...run, status: 'error', type: 'unknown', message: plain(result.reason) },
    ...(isUnchecked(result) ? [{ name: plain(verdictLine(result)), status: 'skipped' } as const] : []),
  ];
}

function changeCheck(entry: Entry): CheckView {
  const { heading, severity: type, sentence } = entry;
  return { name: plain(heading), status: 'failed', type, message: plain(sentence), details: entryText(entry, 'full') };
}

function findingView(entry: Entry, out: string): FindingView {
  const { severity, heading, symptom, file = 'comparison.json' } = entry;
  const text = entryText(entry);
  return {
    ...{ level: levels[severity], rule: severity, title: plain(heading), message: text, annotation: text },
    path: join(out, file),
    identity: { property: (symptom.breaks[0] ?? symptom.fixes[0])?.property ?? severity, kind: symptom.kind },
  };
}

function targetTrace({ file, sentence, symptom: { example } }: SymptomText): TraceView[] {
  if (file === undefined || example === undefined) return [];
  const states = statesOf(example.target.timeline).map((rows, step) => {
    return { step, rows, command: example.scenario.commands[step - 1], outcome: rows.get(ANSWER)?.cells.Outcome };
  });
  return [{ folder: posix.dirname(file), description: sentence, states }];
}
