import type { Evidence } from '../evidence/evidence.ts';
import { mayBeSame } from '../evidence/homes.ts';
import { type Row, rowsWith } from '../evidence/sheets.ts';

/* What the text shows, and the model has no rules for. No cause is named for it. */

export const ofColocation =
  'The kit does not know them: they have a checker and a balancer of their own, so what it says may not hold for their tablets.';

function groupsIn({ sheets }: Evidence): readonly Row[] {
  return rowsWith(sheets, 'GroupId', 'IsStable');
}

/** Whether anything shows that the cluster has colocate groups. */
export function hasColocation(evidence: Evidence): boolean {
  const { sheets, tasks } = evidence;
  return (
    groupsIn(evidence).length > 0 ||
    [...tasks.values()].flat().some(({ status }) => status.startsWith('COLOCATE')) ||
    rowsWith(sheets, 'Create Table|TabletBalanceStat').some((row) =>
      /"colocate_with"|COLOCATION_GROUP/.test(row.text('Create Table', 'TabletBalanceStat') ?? ''),
    ) ||
    rowsWith(sheets, 'BalanceType').some(
      (row) => row.flag('Balanced') === false && /colocat/i.test(row.text('BalanceType') ?? ''),
    )
  );
}

/** Whether a backend has a location label. */
export function hasLabels({ backends }: Evidence): boolean {
  return backends.some(({ row }) => row.text('Location')?.includes(':'));
}

/** Tells the tablets that are known to belong to such a group: by their task, or by the id or the definition of their table. */
export function colocatedIn(evidence: Evidence): (tabletId: number) => boolean {
  const { tasks, tablets, catalog } = evidence;
  const tableIds = new Set(groupsIn(evidence).flatMap((row) => row.text('TableIds')?.match(/\d+/g)?.map(Number) ?? []));
  const tables = [
    ...catalog.quorums
      .filter(({ row }) => row.text('Create Table')?.includes('"colocate_with"'))
      .map(({ home }) => home),
    ...[...catalog.homes.values()].filter(({ tableId = -1 }) => tableIds.has(tableId)),
  ].map(({ database, table }) => ({ database, table }));
  return (id) => {
    const home = catalog.homes.get(id) ?? tablets.get(id)?.home ?? {};
    return (
      tasks.get(id)?.at(-1)?.status.startsWith('COLOCATE') === true ||
      tableIds.has(home.tableId ?? -1) ||
      (home.table !== undefined && tables.some((each) => each.table === home.table && mayBeSame(each, home)))
    );
  };
}
