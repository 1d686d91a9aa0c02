import { has, type Row, rowsWith, type Sheet } from './sheets.ts';

/** What `SHOW PROC '/statistic'` and the paths below it tell. */
export interface Statistic {
  /** The rows of databases, or that of the sums where it stands alone; empty when it was not shown. */
  readonly rows: readonly Row[];
  /** Of all databases; undefined unless all were shown. */
  readonly tablets: number | undefined;
  readonly replicas: number;
  readonly unhealthy: number;
  /** Those that were named. */
  readonly unhealthyIds: ReadonlySet<number>;
}

/** By the latest answers. */
export function statisticIn(sheets: readonly Sheet[]): Statistic {
  const sheet = sheets.findLast((each) => has(each, 'UnhealthyTabletNum'));
  const shown = sheet?.rows ?? [];
  const [total, databases] = [shown.filter(isTotal), shown.filter((row) => !isTotal(row))];
  const sum = (name: string): number =>
    Math.max(...[total, databases].map((rows) => rows.reduce((all, row) => all + (row.id(name) ?? 0), 0)));
  const isLegible = (row: Row): boolean => row.id('UnhealthyTabletNum') !== undefined;
  const hasAll = total.some(isLegible) || (sheet?.isComplete === true && shown.length > 0 && shown.every(isLegible));
  const lists = new Map(rowsWith(sheets, 'UnhealthyTablets').map((row) => [row.sheet.path ?? row.sheet.line, row]));
  const named = [...lists.values()].flatMap((row) => row.text('UnhealthyTablets')?.match(/\d{1,15}/g) ?? []);
  return {
    rows: databases.length > 0 ? databases : total,
    tablets: hasAll ? sum('TabletNum') : undefined,
    replicas: sum('ReplicaNum'),
    unhealthy: Math.max(sum('UnhealthyTabletNum'), sheet === undefined ? named.length : 0),
    unhealthyIds: new Set(named.map(Number)),
  };
}

function isTotal(row: Row): boolean {
  return row.text('DbId') === 'Total';
}
