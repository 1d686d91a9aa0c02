/** The table with which a report begins: a row for each thing that has happened to the target, and what it has cost. */
import type { Cost, Incident } from '../../engine/search/index.ts';
import { figure } from './figures.ts';
import type { CaseReport } from './report.ts';

const FIRST_HEAD = 'what happened';

function columnsOf(incidents: readonly Incident[]): readonly string[] {
  return [...new Set(incidents.flatMap(({ costs }) => costs.map(({ column }) => column)))];
}

function costIn({ costs }: Incident, column: string): Cost | undefined {
  return costs.find((each) => each.column === column);
}

/** The most harmful come first, by the first column in which two differ. */
export function incidentsIn({ record }: CaseReport): readonly Incident[] {
  const incidents = record.result.totals?.incidents ?? [];
  const columns = columnsOf(incidents);
  const harm = (incident: Incident, column: string): number => Math.max(0, costIn(incident, column)?.harm ?? 0);
  return incidents.toSorted(
    (one, other) => columns.map((column) => harm(other, column) - harm(one, column)).find(Boolean) ?? 0,
  );
}

function cellsOf(incident: Incident, columns: readonly string[]): readonly string[] {
  const { happened, times } = incident;
  const name = times === 1 ? happened : `${happened} (${figure(times)} times)`;
  return [name, ...columns.map((column) => costIn(incident, column)?.text ?? '')];
}

/** The table as text. There is none if the target records no incidents. */
export function incidentTables(report: CaseReport): readonly (readonly [readonly string[], (readonly string[])[]])[] {
  const incidents = incidentsIn(report);
  const columns = columnsOf(incidents);
  return incidents.length === 0 ? [] : [[[FIRST_HEAD, ...columns], incidents.map((each) => cellsOf(each, columns))]];
}
