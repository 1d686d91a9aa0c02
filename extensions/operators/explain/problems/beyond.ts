import { allTasks, type Evidence, mayBeSame, type Row, rowsWith } from '../evidence/index.ts';
import { homeOf } from '../questions.ts';

/* What the text shows, and the model has no rules for. No cause is named for it. */

export const ofColocation =
  'The kit does not know them: they have a checker and a balancer of their own, so what it says may not hold for their tablets.';

function groupsIn({ sheets }: Evidence): readonly Row[] {
  return rowsWith(sheets, 'GroupId', 'IsStable');
}

/** Whether anything shows that the cluster has colocate groups. */
export function hasColocation(evidence: Evidence): boolean {
  const columns = ['Create Table', 'TabletBalanceStat', 'BalanceType'];
  const isOfGroup = (row: Row) =>
    row.flag('Balanced') !== true && /colocat(?:e_with|ion)/i.test(row.text(...columns) ?? '');
  return (
    groupsIn(evidence).length > 0 ||
    allTasks(evidence).some(({ status }) => status.startsWith('COLOCATE')) ||
    rowsWith(evidence.sheets, columns.join('|')).some(isOfGroup)
  );
}

/** Whether a backend has a location label. */
export function hasLabels({ backends }: Evidence): boolean {
  return backends.some(({ row }) => row.text('Location')?.includes(':'));
}

/** Tells the tablets that are known to belong to such a group: by their task, or by the id or the definition of their table. */
export function colocatedIn(evidence: Evidence): (tabletId: number) => boolean {
  const { tasks, catalog } = evidence;
  const tableIds = new Set(groupsIn(evidence).flatMap((row) => row.text('TableIds')?.match(/\d+/g)?.map(Number) ?? []));
  const tables = [
    ...catalog.quorums
      .filter(({ row }) => row.text('Create Table')?.includes('"colocate_with"'))
      .map(({ home }) => home),
    ...[...catalog.homes.values()].filter(({ tableId = -1 }) => tableIds.has(tableId)),
  ];
  return (id) => {
    const home = homeOf(evidence, id);
    return (
      tasks.get(id)?.at(-1)?.status.startsWith('COLOCATE') === true ||
      tableIds.has(home.tableId ?? -1) ||
      (home.table !== undefined &&
        tables.some((each) => each.table === home.table && mayBeSame({ database: each.database }, home)))
    );
  };
}
