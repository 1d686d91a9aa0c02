import type { Row, Subject } from './types.ts';

type Cell = string | number | boolean | undefined;

/** A row without its empty cells. */
export function row(subject: Subject, name: string, owners: readonly string[], cells: Record<string, Cell>): Row {
  const filled = Object.entries(cells).filter(([, value]) => value !== undefined && value !== '');
  return { subject, name, owners, cells: Object.fromEntries(filled.map(([column, value]) => [column, String(value)])) };
}

/** A time as a cell. */
export function seconds(ms: number | null): string | undefined {
  return ms === null ? undefined : `${Math.round(ms / 100) / 10} s`;
}
