/** The table with which a report begins: a row for each thing that has happened to the target, and what it has cost. */
import { type Cost, type Incident, idInPart } from '../../engine/search/index.ts';
import { grouped, sumOf } from '../../model/util/lists.ts';
import { figure } from './figures.ts';
import type { Searched } from './kind.ts';
import { inOwnWords } from './ownWords.ts';
import { partOfFinding, searchOfPart, violatingParts } from './parts.ts';
import type { CaseRecord } from './record.ts';

/** Heads and rows as text. */
export type Table = readonly [heads: readonly string[], rows: readonly (readonly string[])[]];

/** Rows that are shown as one. */
export interface FoldedRow {
  /** The most harmful first. */
  readonly incidents: readonly Incident[];
  readonly cells: readonly string[];
}

/** The head of the column that counts the lost writes of a store. */
export const WRITES_LOST = 'acknowledged writes lost';

/** The head of the column that says for how long a store took no write. */
export const WRITES_STALLED = 'writes stalled';

const FIRST_HEAD = 'what happened';

/** The head of the column that names the store, if there are several. */
const PART_HEAD = 'service';

/** Times fold into one row only if the same two of these lie around them, so that a hiccup is not shown as an outage. */
const ORDERS_MS = [3000, 30_000];

/** The heads of the costs, the gravest first. */
export function columnsOf(incidents: readonly Incident[]): readonly string[] {
  const fullestFirst = incidents.toSorted((one, other) => other.costs.length - one.costs.length);
  return [...new Set(fullestFirst.flatMap(({ costs }) => costs.map(({ column }) => column)))];
}

/** The cell of a row in this column. */
export function costIn({ costs }: Incident, column: string): Cost | undefined {
  return costs.find((each) => each.column === column);
}

/** How many acknowledged writes a row shows as lost. */
export function writesLostIn({ costs }: Incident): number {
  return sumOf(costs.map(({ writes }) => writes?.atLeast ?? 0));
}

/**
 * A loss may show where no row is measured, such as without any fault, or only in the replay of an earlier finding.
 * The table must not say "none" above it, nor charge only faults with a loss that needs none.
 */
function rowsOfFindings({ result }: Searched, measured: readonly Incident[]): readonly Incident[] {
  const hasLoss = measured.some((row) => row.times > 0 && (costIn(row, WRITES_LOST)?.harm ?? 0) >= 1);
  return result.findings.flatMap(({ status, source = 'the steps of a finding', scenario: { proof, isFaultless } }) => {
    if (hasLoss && !isFaultless) return [];
    const lost = proof?.lost?.length ?? 0;
    if (status !== 'violation' || proof === undefined || lost === 0) return [];
    const events = proof.events.filter(({ isCited }) => isCited);
    const evidence = { situation: source, file: proof.file, lines: events.map(({ line }) => line), events };
    const cost = { column: WRITES_LOST, text: figure(lost), harm: lost, writes: { atLeast: lost }, evidence };
    return { happened: isFaultless ? 'no fault' : source, times: 1, costs: [cost] };
  });
}

/** Where writes go without any fault, nobody can tell which of those that a row has missed are the work of its fault. */
function notCharged(row: Incident): Incident {
  if (row.fault === undefined) return row;
  const costs = row.costs.map((cost) =>
    cost.column === WRITES_LOST && cost.harm >= 1 ? { ...cost, text: `${cost.text}; maybe not by this fault` } : cost,
  );
  return { ...row, costs };
}

function rowsOfPart(whole: Searched, part: string | undefined): readonly Incident[] {
  const record = searchOfPart(whole, part);
  const measured = record.result.totals?.incidents ?? [];
  const losesAnyway = record.result.findings.some(
    ({ status, scenario }) => status === 'violation' && scenario.isFaultless,
  );
  const further = rowsOfFindings(record, measured).map((row) =>
    part === undefined ? row : { ...row, part, id: idInPart(part, row.happened) },
  );
  return [...(losesAnyway ? measured.map(notCharged) : measured), ...further];
}

/**
 * The most harmful come first, by the first column in which two differ. The rows of one store stay together, and the
 * stores with a violation come before the others.
 */
export function incidentsIn(record: Searched): readonly Incident[] {
  const { totals, findings } = record.result;
  const parts = new Set([...(totals?.incidents ?? []).map(({ part }) => part), ...findings.map(partOfFinding)]);
  const incidents = [...parts].flatMap((part) => rowsOfPart(record, part));
  const columns = columnsOf(incidents);
  const harm = (incident: Incident, column: string): number => Math.max(0, costIn(incident, column)?.harm ?? 0);
  const sorted = incidents.toSorted(
    (one, other) => columns.map((column) => harm(other, column) - harm(one, column)).find(Boolean) ?? 0,
  );
  const worstFirst = new Set([...violatingParts(record), ...sorted.map(({ part }) => part)]);
  return [...worstFirst].flatMap((part) => sorted.filter((row) => row.part === part));
}

/** Whether nothing was lost or damaged, and the target is known to have come back. Such a row has cost only time. */
function isHarmless({ costs }: Incident): boolean {
  const times = costs.flatMap(({ ms }) => ms ?? []);
  const costsOnlyTime = costs.every(({ harm, ms, writes }) => harm <= 0 || (ms !== undefined && !writes?.atLeast));
  return costsOnlyTime && (times.length === 0 || times.at(-1)?.atMost !== undefined);
}

/**
 * Whether a long stall in the table rests on a single fault. Such a stall is the work of a timeout, which may be drawn at random, or may
 * count from the last renewal of a lease. One fault meets only one point of that timer.
 */
export function hasStallTimedOnce(record: Searched): boolean {
  return incidentsIn(record).some(
    (row) => row.times === 1 && (costIn(row, WRITES_STALLED)?.ms?.atMost ?? 0) >= Math.min(...ORDERS_MS),
  );
}

/** Two cells have the same result if they differ only in their figures, and those are of one order. */
function resultOf(cost: Cost | undefined): string {
  if (cost?.ms === undefined) return cost?.text ?? '';
  const ms = cost.ms.atMost ?? cost.ms.atLeast;
  const order = ORDERS_MS.filter((border) => ms >= border).length;
  return `${order} ${cost.text.replace(/\d[\d.,]*( (ms|s|min)\b)?/g, '')}`;
}

/** Rows that are folded take the shortest of their names. */
function nameOf(record: CaseRecord, incidents: readonly Incident[]): string {
  const { happened = '', times = 1 } =
    incidents.toSorted((one, other) => one.happened.length - other.happened.length)[0] ?? {};
  const name = inOwnWords(record, happened);
  if (incidents.length > 1) return `${name}, and ${incidents.length - 1} more like it`;
  return times <= 1 ? name : `${name} (${figure(times)} times)`;
}

/** The cells of some rows as those of one, each with the worst case of its column. */
export function cellsOf(record: CaseRecord, incidents: readonly Incident[], columns: readonly string[]): string[] {
  const worstIn = (column: string): string =>
    incidents.flatMap((each) => costIn(each, column) ?? []).sort((one, other) => other.harm - one.harm)[0]?.text ?? '';
  return [nameOf(record, incidents), ...columns.map((column) => inOwnWords(record, worstIn(column)))];
}

/** Most owners come for these rows, so none stands under the name of another fault. */
function isPowerLoss({ fault }: Incident): boolean {
  return fault === 'power';
}

/** The rows of the first screen, on which those with the same harmless result are one. */
export function foldedRows(record: CaseRecord): readonly FoldedRow[] {
  const all = incidentsIn(record);
  const columns = columnsOf(all);
  const keyOf = (incident: Incident): unknown =>
    isHarmless(incident)
      ? [incident.part, isPowerLoss(incident), ...columns.map((column) => resultOf(costIn(incident, column)))].join(
          '\n',
        )
      : incident;
  return [...grouped(all, keyOf).values()].map((incidents) => ({
    incidents,
    cells: cellsOf(record, incidents, columns),
  }));
}

/** The heads of the table without that of the stores, which a page names above their rows. */
export function headsOf(record: CaseRecord): readonly string[] {
  return [FIRST_HEAD, ...columnsOf(incidentsIn(record))];
}

/** The table as text, with the name of each store at the first of its rows. There is none if the target records no incidents. */
export function incidentTables(record: CaseRecord, extent: 'folded' | 'whole'): readonly Table[] {
  const all = incidentsIn(record);
  if (all.length === 0) return [];
  const columns = columnsOf(all);
  const rows: readonly FoldedRow[] =
    extent === 'folded'
      ? foldedRows(record)
      : all.map((each) => ({ incidents: [each], cells: cellsOf(record, [each], columns) }));
  if (record.parts === undefined) return [[headsOf(record), rows.map(({ cells }) => cells)]];
  const groups = [...grouped(rows, ({ incidents }) => incidents[0]?.part)];
  const named = groups.flatMap(([part, own]) => own.map(({ cells }, nth) => [nth === 0 ? part : '', ...cells]));
  return [[[PART_HEAD, ...headsOf(record)], named]];
}
