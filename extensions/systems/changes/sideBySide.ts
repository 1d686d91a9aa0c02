/** Puts the comparison of two stores into words: its verdict, and their tables side by side. */

import {
  checked,
  fold,
  type Incident,
  notJudged,
  type PromiseRecord,
  rowId,
  titleInPart,
  violated,
  WHOLE_RUN,
} from '../../../engine/search/index.ts';
import { grouped } from '../../../model/util/lists.ts';
import { type Both, type Side, sides } from '../../../model/util/sides.ts';
import { cellsOf, columnsOf, foldedRows, incidentsIn, type Table } from '../../../reports/cases/incidents.ts';
import type { CaseReport } from '../../../reports/cases/report.ts';
import { listed } from '../../../reports/outline/sentences.ts';
import { counted } from '../../../reports/text.ts';
import { version as kit } from '../../../reports/version.ts';
import { type Differences, isConfirmed, isShared, isUnacceptable, type OneSided, ROUNDS } from './comparison.ts';
import { CLIENTS, latencyText, medianOf, rateText, type Speed } from './price.ts';
import type { StoreComparison } from './storeComparison.ts';

const changeOf = (worse: Side | undefined): string =>
  worse === undefined ? '' : worse === 'base' ? 'better' : 'worse';

function incidentRows(reports: Both<CaseReport>, { cells }: Differences, columns: readonly string[]): Table[1] {
  const folded = { base: foldedRows(reports.base.record), target: foldedRows(reports.target.record) };
  const ids = new Set(sides.flatMap((side) => incidentsIn(reports[side].record).map(rowId)));
  const differing = (id: string) => cells.filter(({ row }) => row === id);
  const placeOf = (side: Side, id: string): number =>
    folded[side].findIndex(({ incidents }) => incidents.some((each) => rowId(each) === id));
  const keyOf = (id: string): string => (differing(id).length > 0 ? id : sides.map((side) => placeOf(side, id)).join());
  const rows = [...grouped(ids, keyOf).values()].map((same) => {
    const own = (side: Side): readonly Incident[] =>
      incidentsIn(reports[side].record).filter((each) => same.includes(rowId(each)));
    const textOf = (side: Side): string =>
      cellsOf(reports[side].record, own(side), columns).slice(1).filter(Boolean).join('; ') || 'no such row';
    const once = (own('base').length > 0 ? own('base') : own('target')).map((each) => ({ ...each, times: 1 }));
    const [name = ''] = cellsOf(reports.base.record, once, []);
    const change = differing(same[0]).map(({ column, worse }) => `${changeOf(worse)}: ${column}`);
    return [titleInPart(once[0]?.part, name), textOf('base'), textOf('target'), change.join('; ')];
  });
  return rows.toSorted((one, other) => Number(other.at(-1) !== '') - Number(one.at(-1) !== ''));
}

function speedRows({ speeds, slower }: Differences): Table[1] {
  const row = (name: string, key: keyof Speed, textOf: (value: number) => string): readonly string[] => {
    const medians = sides.map((side) => medianOf(speeds[side].map((speed) => speed[key])));
    return [
      name,
      ...medians.map((value) => (value === undefined ? 'not measured' : textOf(value))),
      changeOf(slower[key]),
    ];
  };
  if (speeds.base.length + speeds.target.length === 0) return [];
  return [
    row('a write takes', 'latencyMs', latencyText),
    row(`writes a second, ${CLIENTS} clients`, 'perSecond', rateText),
  ];
}

function promiseText(reports: Both<CaseReport>, promise: OneSided): string {
  const { property, brokenBy, failures } = promise;
  const { findings, result } = reports[brokenBy];
  const named = `"${result.properties.find(({ id }) => id === property)?.title}" (${property})`;
  const finding = findings.find(({ failure, status }) => failure.property === property && status === 'violation');
  if (isShared(promise)) return `Both break ${named}, though the search has seen that only on the ${brokenBy}.`;
  if (isConfirmed(promise)) return `Only the ${brokenBy} breaks ${named}: ${finding?.failure.message.split('\n')[0]}`;
  return `The ${brokenBy} broke ${named}, but ${counted(failures[brokenBy], 'time')} in ${ROUNDS} repeats does not show that the other keeps it.`;
}

function remarksOn(reports: Both<CaseReport>, differences: Differences): readonly string[] {
  const failedIn = (side: Side) =>
    reports[side].result.properties.flatMap(({ id, verdict }) => (verdict === 'fail' ? id : []));
  const shared = failedIn('base').filter((id) => failedIn('target').includes(id));
  const dropped = reports.base.result.properties.filter(
    ({ id, verdict }) =>
      verdict === 'pass' &&
      !reports.target.result.properties.some((each) => each.id === id && ['pass', 'fail'].includes(each.verdict)),
  );
  return [
    ...differences.promises.map((promise) => promiseText(reports, promise)),
    ...(shared.length > 0 ? [`Both break ${listed(shared)}.`] : []),
    ...(dropped.length > 0
      ? [`The base keeps ${listed(dropped.map(({ id }) => id))}, but the target has no verdict there.`]
      : []),
  ];
}

/** What the search on each side has shown, and why it cannot be said that the target is no worse. */
function searchRecords(reports: Both<CaseReport>, { promises, obstacle }: Differences): readonly PromiseRecord[] {
  const ofSides = sides.flatMap((side) => {
    const { verdict, causeOfUnknown, record } = reports[side];
    const { interrupted } = record.result;
    if (verdict !== 'unknown' && interrupted === undefined) return checked(side, 1);
    const why = interrupted?.message ?? causeOfUnknown;
    return notJudged(side, 'interrupted', `the ${side} has no verdict: ${why}`);
  });
  const rare = promises.filter((each) => each.brokenBy === 'target' && !isShared(each));
  return [
    ...ofSides,
    ...(obstacle === undefined ? [] : [notJudged(WHOLE_RUN, 'interrupted', obstacle)]),
    ...rare.map(({ property }) =>
      notJudged(property, 'unconfirmed', `the target broke ${property} too rarely to tell it from the base`),
    ),
  ];
}

const comparisonVerdicts = { pass: 'no worse', vacuous: 'unknown', unknown: 'unknown', fail: 'violates' } as const;

/** The headline and the last line for a target that is worse. */
function wordsForViolation(reports: Both<CaseReport>, broken: readonly string[], rows: readonly string[]) {
  const base = reports.base.record.target;
  const { record } = reports.target;
  if (broken.length > 0)
    return [
      `Violation: ${record.target} breaks ${listed(broken)}, which ${base} keeps.`,
      `violates: ${listed(broken)}`,
    ];
  const worse = incidentsIn(record).filter((row) => rows.includes(rowId(row)));
  const [when] = cellsOf(
    record,
    worse.map((row) => ({ ...row, times: 1 })),
    [],
  );
  return [`Violation: ${record.target} does more harm than ${base} when ${when}.`, `violates: more harm when ${when}`];
}

/** The verdict on two stores, with all that is shown of it. */
export function storeComparison(reports: Both<CaseReport>, differences: Differences): StoreComparison {
  const base = reports.base.record.target;
  const target = reports.target.record.target;
  const confirmed = differences.promises.filter(isConfirmed);
  const broken = confirmed.flatMap(({ brokenBy, property }) => (brokenBy === 'target' ? property : []));
  const count = confirmed.length + differences.cells.length + Object.values(differences.slower).filter(Boolean).length;
  // The repeats check all promises, also those that `--suite` has left out.
  const unacceptable = reports.target.verdict === 'violates' ? differences.cells.filter(isUnacceptable) : [];
  const moreHarm = unacceptable.map(({ row, column }) => ({ row, column }));
  const folded = fold([
    ...[...broken, ...moreHarm.map(({ row }) => row)].map((id) => violated(id)),
    ...searchRecords(reports, differences),
  ]);
  const verdict = comparisonVerdicts[folded.verdict];
  const columns = columnsOf(sides.flatMap((side) => incidentsIn(reports[side].record)));
  const found = count === 0 ? 'no difference' : counted(count, 'difference');
  const words = {
    violates: wordsForViolation(
      reports,
      broken,
      moreHarm.map(({ row }) => row),
    ),
    unknown: [`No verdict on ${target} beside ${base}.`, `unknown: ${folded.decisive?.text}`],
    'no worse': [
      `${target} breaks no promise that ${base} keeps.`,
      `no promise is newly broken; ${found} beyond the noise`,
    ],
  } as const;
  const [headline = '', verdictLine = ''] = words[verdict];
  return {
    kind: 'tabletproof-store-comparison',
    version: 1,
    kit,
    base,
    target,
    verdict,
    broken,
    moreHarm,
    differences: count,
    headline,
    legend: `A cell lists: ${columns.join('; ')}. Only what ${ROUNDS} repeats on each side bear out is marked.`,
    table: [
      ['what happened', 'base', 'target', 'the target is'],
      [...incidentRows(reports, differences, columns), ...speedRows(differences)],
    ],
    remarks: remarksOn(reports, differences),
    verdictLine,
  };
}
