import type { Command } from '../../../model/scenario.ts';
import type { Both, CanonicalRow, Difference, State } from '../types.ts';
import { isSentField, uncompared } from './state.ts';

/** The column of a row that only one build has. */
export const EXISTS = 'Exists';

/** Causes stand before their effects, and what a client is told before both. */
export const comparedSubjects = [
  ...(['answer', 'cluster', 'backend', 'table', 'tablet', 'job', 'task', 'replica', 'copy'] as const),
  ...(['snapshot', 'folder', 'catalog', 'data', 'hint', 'slots', 'disk', 'score', 'listing'] as const),
  ...(['detail', 'order'] as const),
] as const;
const chiefColumns = [EXISTS, 'Outcome', 'Rows', 'State', 'Type', 'Version', 'Status', 'From', 'To', 'TotalSlots'];

const gaugeSubjects: ReadonlySet<string> = new Set(['listing', 'hint', 'slots', 'score', 'data', 'detail', 'order']);
const gaugeColumns: ReadonlySet<string> = new Set([
  ...['Content', 'Priority', 'OrigPrio', 'Timeout', 'FailedSched', 'FailedRunning', 'VisibleVer', 'CmtVer'],
  ...['UnhealthyReads', 'Used', 'Interval', 'Comment', 'Created', 'Finished'],
]);

/** The value of a cell, as a difference has it. */
export function cellOf(state: State, { name, column }: Pick<Difference, 'name' | 'column'>): string {
  const cells = state.get(name)?.cells;
  if (column === EXISTS) return cells === undefined ? 'no' : 'yes';
  return cells !== undefined && Object.hasOwn(cells, column) ? (cells[column] ?? '') : '';
}

/** The cells in which two states differ, the most telling first. */
export function differencesOf({ base, target }: Both<State>): Difference[] {
  const differences: Difference[] = [];
  for (const { subject, name } of new Map([...base, ...target]).values())
    for (const column of differingColumns(base.get(name), target.get(name)))
      differences.push({
        subject,
        name,
        column,
        base: cellOf(base, { name, column }),
        target: cellOf(target, { name, column }),
      });
  return differences.sort((one, other) => rankOf(one) - rankOf(other) || one.name.localeCompare(other.name, 'en'));
}

/** A column that only the target lists is new, and no change. Nor is a field that only one build defines. */
function differingColumns(base: CanonicalRow | undefined, target: CanonicalRow | undefined): string[] {
  if (base === undefined || target === undefined) return [EXISTS];
  if (base.subject === 'listing' && base.cells.Rows !== target.cells.Rows) return ['Rows'];
  const isView = base.subject === 'listing' || base.subject === 'detail';
  const columns = Object.keys(isView ? base.cells : { ...base.cells, ...target.cells });
  const isShared = (column: string): boolean =>
    !isSentField(column) || (column in base.cells && column in target.cells);
  return columns.filter(
    (column) => base.cells[column] !== target.cells[column] && !uncompared.has(column) && isShared(column),
  );
}

function rankOf(difference: Difference): number {
  const chief = chiefColumns.indexOf(difference.column);
  const place = comparedSubjects.indexOf(difference.subject) + (isGauge(difference) ? comparedSubjects.length : 0);
  return place * (chiefColumns.length + 1) + (chief < 0 ? chiefColumns.length : chief);
}

/** Whether it is only a reading: both builds still have the same replicas, tasks and jobs, so the next steps can be compared. */
export function isGauge({ subject, column }: Difference): boolean {
  return gaugeSubjects.has(subject) || gaugeColumns.has(column);
}

/** What differs, whichever way. A listing shows the same gauges as the other rows. */
export function aspectOf(difference: Difference): string {
  const { subject, column } = difference;
  if (column === 'DynmPrio') return 'Priority';
  return isGauge(difference) && column !== EXISTS ? column : `${subject} ${column}`;
}

/** A difference without names and numbers, such as `load: answer Outcome: refused -> VISIBLE`. */
export function kindOf(difference: Difference, command: Command | undefined): string {
  const { subject, column } = difference;
  const occasion = subject === 'answer' || subject === 'listing' ? `${command?.do}: ` : '';
  return `${occasion}${subject} ${column}: ${directionOf(difference)}`;
}

function directionOf({ base, target }: Difference): string {
  const rise = Number.parseFloat(target) - Number.parseFloat(base);
  if (!Number.isNaN(rise)) return rise > 0 ? 'higher' : 'lower';
  const [from, to] = [base, target].map((value) => (/^[A-Za-z_, ]{0,40}$/.test(value) ? value || 'none' : 'a value'));
  return from === to ? 'another value' : `${from} -> ${to}`;
}
