import type { Observation, TabletView } from '../../adapters/adapter.ts';
import { SCENARIO_DATABASE } from '../../model/replication/names.ts';
import { memoizedLatest } from '../../model/util/memo.ts';
import { statisticView } from '../../model/views/replication.ts';
import { Cluster, excuses, type Say, type Step, stated, type TabletProperty, Tablets } from '../questions/index.ts';
import { isSame, resultsOf, type Shown, shownRows, some, wholeNumber } from './results.ts';

const common = {
  level: 'must',
  suite: 'operations',
  needs: ['showStatistic'],
  on: ['showStatistic'],
} as const;

/** SHOW PROC '/statistic' and '/statistic/<DbId>' (R15, R16; statements.md#show-proc-statistic). */
export const statisticProperties: readonly TabletProperty[] = [
  {
    ...common,
    form: 'outcome',
    id: 'SQL-9',
    title: 'the statistic counts tables, tablets, replicas and unhealthy tablets of each database and of all',
    clauses: ['R15'],
    basis: stated(
      'Check replica status',
      "'/statistic' counts tables, tablets, replicas and unhealthy tablets by database and in total",
      'R15',
    ),
    judge: (step, say) => {
      const [result] = resultsOf(step);
      if (result === undefined) return;
      say.exercised();
      const rows = shownRows(result);
      judgeTotal(say, rows, result.columns);
      const row = databaseRow(rows);
      if (row === undefined) {
        const isExpected = tabletsOfDatabase(step.before).length > 0;
        if (isExpected) say.violated('database not shown', `no row is about database ${SCENARIO_DATABASE}`);
      } else judgeNumbers(step, say, row);
    },
  },
  {
    ...common,
    form: 'outcome',
    id: 'SQL-10',
    title: 'the statistic of a database lists the tablets that were counted as unhealthy and as inconsistent',
    clauses: ['R16'],
    basis: stated('Check replica status', 'UnhealthyTablets has the ids of the unhealthy tablets of a database', 'R16'),
    judge: (step, say) => {
      const [result, detail] = resultsOf(step);
      const row = result === undefined ? undefined : databaseRow(shownRows(result));
      if (row === undefined) return;
      say.exercised();
      const [lists] = detail === undefined ? [] : shownRows(detail);
      if (lists === undefined) say.violated('no lists', `the statistic of database ${row.cell('DbId')} has no row`);
      else judgeLists(step, say, row, lists);
    },
  },
];

/** Some releases put the name of the cluster before that of the database (statements.md#show-proc-statistic). */
function databaseRow(rows: readonly Shown[]): Shown | undefined {
  return rows.find((row) => row.cell('DbName').split(':').at(-1) === SCENARIO_DATABASE && row.cell('DbId') !== 'Total');
}

/** A qualified name belongs to another database. */
function isOfDatabase({ table }: TabletView): boolean {
  return !table.includes('.');
}

const tabletsOfDatabase = memoizedLatest((observation: Observation): readonly TabletView[] =>
  Cluster.allTablets(observation).filter(isOfDatabase),
);

const counted = Object.keys(statisticView.columns).filter((column) => column.endsWith('Num'));

/** Whether the row of all databases is the sum of the others. */
export function judgeTotal(say: Say, rows: readonly Shown[], columns: readonly string[]): void {
  const totals = rows.filter((row) => row.cell('DbId') === 'Total');
  const [total] = totals;
  if (total === undefined || totals.length > 1) {
    say.violated('not one total', `${totals.length} rows are called Total`);
    return;
  }
  for (const column of counted.filter((name) => columns.includes(name))) {
    const sum = rows
      .filter((row) => row !== total)
      .reduce((before, row) => before + (wholeNumber(row.cell(column)) ?? Number.NaN), 0);
    const shown = wholeNumber(total.cell(column));
    // Releases count the clones of dropped databases. That has its own kind, so that tolerating it hides no other wrong total.
    const kind = column === 'CloningTabletNum' && (shown ?? 0) > sum ? 'clones of no database' : 'wrong total';
    if (shown !== sum)
      say.violated(kind, `the column ${column} sums up to ${sum}, but the total is ${total.cell(column)}`);
  }
}

function judgeNumbers({ before, after }: Step, say: Say, row: Shown): void {
  const tablets = tabletsOfDatabase(before);
  if (hasChanged(say, before, after)) return;
  const tables = before.tables.filter(({ name }) => !name.includes('.'));
  const exact = {
    TableNum: tables.length,
    PartitionNum: tables.reduce((sum, { partitions }) => sum + partitions.length, 0),
    TabletNum: tablets.length,
    ReplicaNum: tablets.reduce((sum, { replicas }) => sum + replicas.length, 0),
  };
  for (const [column, count] of Object.entries(exact)) {
    if (wholeNumber(row.cell(column)) !== count)
      say.violated('wrong count', `${column} is ${row.cell(column)}, expected ${count}`);
  }
  const unhealthy = wholeNumber(row.cell('UnhealthyTabletNum')) ?? Number.NaN;
  const least = tablets.filter((tablet) => isSurelyUnhealthy(before, tablet)).length;
  const most = tablets.filter((tablet) => !Tablets.isHealthy(tablet, before)).length;
  if (!(unhealthy >= least && unhealthy <= most))
    say.violated('wrong count of unhealthy', `${unhealthy} tablets count as unhealthy, of ${least} to ${most}`);
}

const hasChanged = excuses<[before: Observation, after: Observation]>({
  'the tablets have changed meanwhile': (before, after) =>
    (before.tablets !== after.tablets || before.tables !== after.tables) &&
    !isSame(tabletsOfDatabase(before), tabletsOfDatabase(after)),
  'a backend has changed meanwhile': (before, after) => !Cluster.hasSameBackends(before, after),
});

/**
 * Whether too few replicas are complete by any reading. What has replicas to spare, or no backend for another one, may be
 * called redundant instead (health.md#decision-table, statements.md#show-proc-statistic).
 */
function isSurelyUnhealthy(observation: Observation, tablet: TabletView): boolean {
  const { replicas, replicationNum } = tablet;
  const alive = observation.backends.filter((backend) => backend.alive).length;
  const complete = Tablets.completeRows(tablet).filter(
    (row) => Cluster.backendWithId(observation, row.BackendId) !== undefined,
  );
  return complete.length < replicationNum && replicas.length <= replicationNum && replicas.length < alive;
}

function judgeLists(step: Step, say: Say, row: Shown, lists: Shown): void {
  for (const kind of ['Unhealthy', 'Inconsistent']) {
    const text = lists.cell(`${kind}Tablets`);
    const ids = /^\[\s*(?:\d+(?:\s*,\s*\d+)*)?\s*\]$/.test(text) ? (text.match(/\d+/g) ?? []) : undefined;
    const count = wholeNumber(row.cell(`${kind}TabletNum`));
    if (ids === undefined || new Set(ids).size !== ids.length || ids.length !== count)
      say.violated('count and list differ', `${kind}TabletNum is ${count}, the list is ${text.slice(0, 200)}`);
    judgeMembers(step, say, kind, ids ?? []);
  }
}

function judgeMembers({ before, after }: Step, say: Say, kind: string, ids: readonly string[]): void {
  const tablets = tabletsOfDatabase(before);
  if (hasChanged(say, before, after)) return;
  const known = new Map(tablets.map((tablet) => [tablet.tabletId, tablet]));
  const strays = ids.filter((id) => !known.has(id));
  if (strays.length > 0) say.violated('other tablets listed', `${some(strays)} is no tablet of the database`);
  if (kind !== 'Unhealthy') return;
  const healthy = ids.filter((id) => {
    const tablet = known.get(id);
    return tablet !== undefined && Tablets.isHealthy(tablet, before);
  });
  if (healthy.length > 0) say.violated('healthy tablets listed', `${some(healthy)} is healthy and listed as unhealthy`);
  const absent = tablets.filter((tablet) => isSurelyUnhealthy(before, tablet) && !ids.includes(tablet.tabletId));
  if (absent.length > 0)
    say.violated('unhealthy tablets not listed', `${some(absent.map(({ tabletId }) => tabletId))} is not listed`);
}
