/** What the user sees of a search on a target with its own kind of case, while it runs and when it has ended. */
import { join } from 'node:path';
import { type CasePlace, type CaseResult, findingKey, type RunOptions } from '../../engine/search/index.ts';
import type { HistoryPlaces } from '../../reports/cases/histories.ts';
import { incidentTables } from '../../reports/cases/incidents.ts';
import type { CaseKind } from '../../reports/cases/kind.ts';
import type { CaseRecord } from '../../reports/cases/record.ts';
import { type CaseReport, caseReport } from '../../reports/cases/report.ts';
import { findingText, listTexts, noteText, propertyTable } from '../../reports/cases/text.ts';
import { caseView, writeCaseReport } from '../../reports/cases/view.ts';
import { alignedTable } from '../../reports/formats/alignedTable.ts';
import { counted, plain } from '../../reports/text.ts';
import { inert, wrapped } from '../../reports/wrapping.ts';
import { throttled } from '../certifying/throttle.ts';
import type { Io } from '../context.ts';
import { exitOf } from '../exits.ts';
import { UNLIMITED_RUNS } from '../options.ts';
import type { SearchProgress } from '../progress.ts';
import { announce, formatFiles, type ReportingOptions } from '../reporting.ts';
import { colorsOf } from '../terminal.ts';

const phaseWords = {
  search: 'searching',
  shrink: 'shrinking',
  confirm: 'confirming',
  replay: 'replaying on a fresh system',
};
/** A quicker run shows its table only at its end. */
const SLOW_SECONDS = 20;
const verdictColors = { conforms: 'green', violates: 'red', unknown: 'yellow' } as const;

/** Shows progress, names each violation at once, and saves the report when a finding changes, so that a kill loses none. */
export function followSearch(
  kind: CaseKind,
  recorded: (result: CaseResult) => CaseRecord,
  out: string,
  progress: SearchProgress,
) {
  progress.show(phaseWords.search);
  const named = new Set<string>();
  const save = throttled((soFar: CaseResult) =>
    writeCaseReport(caseReport(kind, recorded(soFar), { out, complete: false })),
  );
  let saved: readonly unknown[] | undefined;
  let scenario: string | undefined;
  return {
    begin: ({ number, total, name }: CasePlace): void => {
      scenario = `${number}${total < UNLIMITED_RUNS ? `/${total}` : ''}: ${name}`;
      progress.show(`${scenario}, ${counted(named.size, 'finding')}`);
    },
    /** The rest of a slow run takes many minutes more. */
    measured: (soFar: CaseResult): void => {
      save.call(soFar);
      if (progress.seconds < SLOW_SECONDS) return;
      const heading = 'the table is full; the run goes on to a verdict, and Ctrl-C ends it with a report';
      for (const table of incidentTables(caseReport(kind, recorded(soFar), { out, complete: false })))
        progress.sayAbove(heading, alignedTable(...table));
    },
    update: (soFar: CaseResult, phase: RunOptions['purpose']): void => {
      const state = soFar.findings.flatMap(({ status, scenario }) => [status, scenario]);
      if (saved === undefined || state.some((each, nth) => each !== saved?.[nth])) save.call(soFar);
      saved = state;
      for (const { status, failure } of soFar.findings) {
        const key = findingKey(failure);
        if (status === 'untried') progress.say(`a case will run again, to decide whether this counts: ${key}`);
        if (status !== 'violation' || named.has(key)) continue;
        named.add(key);
        progress.say(`found after ${progress.seconds} s: ${failure.kind} (${failure.property})`);
      }
      const steps = `${phaseWords[phase]}: ${counted(soFar.steps, kind.stepNoun ?? 'step')}`;
      progress.show(`${(phase === 'search' && soFar.totals && scenario) || steps}, ${counted(named.size, 'finding')}`);
    },
    end: save.cancel,
  };
}

/** Writes the report in the chosen formats, prints it, and gives the exit code of its verdict. */
export async function publishRecord(
  kind: Pick<CaseKind, 'stepNoun' | 'extent'>,
  record: CaseRecord,
  options: ReportingOptions,
  io: Io,
  histories?: HistoryPlaces,
): Promise<number> {
  const report = caseReport(kind, record, { out: options.out, complete: true });
  const view = caseView(report);
  try {
    writeCaseReport(report, await formatFiles(view, options, io), histories);
  } finally {
    // A full disk must not cost the findings.
    announce(view, options, io, () => inert(terminalText(report, options, io)));
  }
  return exitOf(report.verdict);
}

function terminalText(report: CaseReport, { quiet, verbose, out }: ReportingOptions, io: Io): string {
  const colors = colorsOf(io);
  const verdict = colors[verdictColors[report.verdict]](plain(report.verdictLine));
  if (quiet) return verdict;
  return [
    colors.bold(wrapped(plain(report.headline), 0)),
    ...incidentTables(report).map((table) => alignedTable(...table)),
    ...report.findings.map((each) =>
      verbose || ['violation', 'unconfirmed', 'untried'].includes(each.status)
        ? findingText(each)
        : each.status === 'note'
          ? noteText(each)
          : plain(each.heading),
    ),
    ...listTexts(report, verbose ? Number.POSITIVE_INFINITY : undefined),
    ...(verbose && report.properties.length > 0 ? [alignedTable(...propertyTable(report))] : []),
    [...[report.extent, ...report.facts].map((line) => plain(line)), `report: ${join(out, 'report.html')}`].join('\n'),
    verdict,
  ].join('\n\n');
}
