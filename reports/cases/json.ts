/** Adds to `report.json` what a search on a target with its own kind of case has shown beside its verdicts. */

import type { Totals } from '../../engine/search/index.ts';
import { MESSAGE_LENGTH, type RecordedRun, type Report, runReport } from '../report.ts';
import { clip } from '../text.ts';
import { triedPairs } from './pairs.ts';
import type { CaseReport } from './report.ts';

export function caseJson(report: CaseReport): Report {
  const { record, result, complete, findings, extent, claims, unproven, notTried, changes } = report;
  const { totals } = record.result;
  const notes = findings.filter(({ status }) => status === 'note');
  const common = runReport(
    result,
    complete,
    ({
      found: {
        failure,
        status,
        replay,
        scenario: { size, proof },
      },
    }) => ({
      commands: size,
      path: `${findings.find((each) => each.failure === failure)?.folder}/fixture.json`,
      ...(status === 'violation' && replay && { replay }),
      ...(proof && {
        evidence: { file: proof.file, lines: proof.events.flatMap(({ line, isCited }) => (isCited ? line : [])) },
      }),
      ...(proof?.lost && { lost: proof.lost.length }),
    }),
  );
  return {
    ...common,
    unconfirmed: common.unconfirmed ?? [],
    remarks: [
      extent,
      ...(record.notes ?? []),
      ...notes.map(({ failure, folder }) => `${clip(failure.message, MESSAGE_LENGTH)} (${folder})`),
    ],
    ...(claims.length > 0 && { wouldCatch: claims.map(({ bug }) => bug) }),
    ...(unproven.length > 0 && { notRuledOut: unproven }),
    ...(notTried.length > 0 && { notTried }),
    ...(totals && { recorded: recordedJson(report, totals) }),
    ...(changes && { changes }),
  };
}

function recordedJson({ record, claims }: CaseReport, totals: Totals): RecordedRun {
  const { kit, version: serverVersion, histories = [], result } = record;
  const scenarios = (result.summaries ?? []).map(({ name, purpose, outcome, file, lines, plot, totals: own }) => ({
    ...{ name, purpose, outcome, ms: plot.ms, file, lines },
    ...{ attempted: own.attempted, acknowledged: own.acknowledged, lost: own.lost },
  }));
  const pairs = totals.pairs && { pairs: triedPairs(record.pairs, totals).map(({ id }) => id) };
  return { kit, serverVersion, histories, totals: { ...totals, ...pairs }, claims, scenarios };
}
