import type { Observation, TabletView } from '../../adapters/adapter.ts';
import type { Profile } from '../../model/profile.ts';
import { replicaStates } from '../../model/replication/decisions/healthFacts.ts';
import type { ResultSet, ShowTablet, ShowTablets } from '../../model/scenario.ts';
import { surplus } from '../../model/util/lists.ts';
import { at } from '../../model/util/vector.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  convention,
  excuses,
  type Property,
  type Say,
  type Step,
  stated,
  Tablets,
} from '../questions/index.ts';
import type { Answer, Shown } from './results.ts';
import { answerTo, isSame, replicaKey, shownKey, shownRows, some, wholeNumber } from './results.ts';

const common = { level: 'must', suite: 'operations', form: 'outcome' } as const;

/** SHOW TABLET in both forms (R18, R20; statements.md#show-tablet-from). */
export const tabletProperties: readonly Property[] = [
  {
    ...common,
    id: 'SQL-11',
    title: 'a page of SHOW TABLET FROM is that part of all rows that match, in the order asked for',
    clauses: ['R18'],
    basis: convention('the page SHOW TABLET', 'the statement takes WHERE, ORDER BY and LIMIT'),
    needs: ['showTablets'],
    on: ['showTablets'],
    judge: judgePage,
  },
  {
    ...common,
    id: 'SQL-12',
    title: 'SHOW TABLET <id> names the place of the tablet, and its DetailCmd lists all replicas of it',
    clauses: ['R20'],
    basis: stated(
      'Check replica status',
      'the answer names database, table and partition, and DetailCmd shows all replicas',
      'R20',
    ),
    needs: ['showTablet'],
    on: ['showTablet'],
    judge: judgeDetail,
  },
  {
    ...common,
    id: 'SQL-18',
    title: 'SHOW TABLET FROM shows each replica with its backend, version and state',
    clauses: ['R18'],
    basis: stated(
      'Check replica status',
      'SHOW TABLET FROM shows the tablets of a table with their versions and states',
      'R18',
    ),
    needs: ['showTablets'],
    on: ['showTablets'],
    judge: judgeCells,
  },
];

/** What may be in the column State, in the documents or in a release (statements.md#what-the-kit-demands). */
const states: readonly string[] = replicaStates;

/** How the columns of SHOW TABLET FROM are called that ADMIN SHOW REPLICA STATUS has, too. */
const shared: ReadonlyMap<string, keyof ReplicaStatusRow> = new Map([
  ['tabletid', 'TabletId'],
  ['replicaid', 'ReplicaId'],
  ['backendid', 'BackendId'],
  ['version', 'Version'],
  ['lstsuccessversion', 'LastSuccessVersion'],
  ['lstfailedversion', 'LastFailedVersion'],
  ['state', 'State'],
]);

interface Page {
  readonly command: ShowTablets;
  readonly rows: readonly Shown[];
  /** All replicas that match the clause WHERE. */
  readonly matching: readonly ReplicaStatusRow[];
}

const isPageOpen = excuses<[Step, ShowTablets, readonly TabletView[]]>({
  // statements.md#show-tablet-from
  'a tablet without replicas may have a row': (_, __, tablets) => tablets.some(({ replicas }) => replicas.length === 0),
  'the backend that is asked for has left': ({ before }, { where: clause }) =>
    clause?.backend !== undefined && Cluster.backendNamed(before, clause.backend) === undefined,
});

/** What was asked and what was shown. */
function pageOf({ before }: Step, { command, tablets, rows }: Answer<'showTablets'>): Page {
  const backend = command.where?.backend;
  const backendId = backend === undefined ? undefined : Cluster.backendNamed(before, backend)?.id;
  return { command, rows, matching: Tablets.rowsOf(tablets).filter((row) => matches(row, command, backendId)) };
}

function matches(row: ReplicaStatusRow, { where: clause = {} }: ShowTablets, backendId: string | undefined): boolean {
  if (clause.version !== undefined && row.Version !== clause.version) return false;
  if (clause.state !== undefined && row.State !== clause.state.toUpperCase()) return false;
  return backendId === undefined || row.BackendId === backendId;
}

function judgePage(step: Step, say: Say): void {
  const answer = answerTo(step, say, 'showTablets');
  if (answer === undefined || isPageOpen(say, step, answer.command, answer.tablets)) return;
  say.exercised();
  const page = pageOf(step, answer);
  const { command, rows, matching } = page;
  const shown = rows.map(shownKey);
  const stray = surplus(shown, matching.map(replicaKey));
  if (stray.length > 0) say.violated('row that does not match', `${asked(command)} shows ${some(stray)}`);
  // Which rows are shown is judged also where their order is not.
  say.endCase?.();
  const { from, to } = boundsOf(page, step.profile);
  if (rows.length !== to - from)
    say.violated(
      'wrong number of rows',
      `${asked(command)} shows ${rows.length} rows, expected ${to - from} of ${matching.length}`,
    );
  else judgeOrder(say, page, from, to);
}

/** An offset alone cannot be said. A release may show all rows when fewer are left than were asked for. */
function boundsOf(
  { command: { limit, offset = 0 }, rows, matching }: Page,
  { pageBeyondEnd }: Profile,
): { readonly from: number; readonly to: number } {
  const count = matching.length;
  const isIgnored = pageBeyondEnd === 'everything' && rows.length === count && offset + (limit ?? 0) > count;
  if (limit === undefined || isIgnored) return { from: 0, to: count };
  const from = Math.min(offset, count);
  return { from, to: Math.min(from + limit, count) };
}

function asked({ table, where: clause, orderBy, limit, offset }: ShowTablets): string {
  return `SHOW TABLET FROM ${table} ${JSON.stringify({ where: clause, orderBy, limit, offset })}`;
}

/** Rows that are equal by what was asked may come in any order. */
function judgeOrder(say: Say, { command, rows, matching }: Page, from: number, to: number): void {
  const keys = (command.orderBy ?? []).map(({ column, descending }) => ({
    column: shared.get(column.toLowerCase()),
    descending,
  }));
  if (keys.length === 0) return;
  if (keys.some(({ column }) => column === undefined))
    return void say.skipped?.('no other view has the column that orders the rows');
  const sortedBy = (order: typeof compare): readonly ReplicaStatusRow[] =>
    matching.toSorted((left, right) => {
      for (const { column, descending } of keys) {
        const by = column === undefined ? 0 : order(String(left[column]), String(right[column]));
        if (by !== 0) return descending ? -by : by;
      }
      return 0;
    });
  const byKey = new Map(matching.map((row) => [replicaKey(row), row]));
  const valuesOf = (row: ReplicaStatusRow | undefined): string =>
    keys.map(({ column }) => (column === undefined ? '' : String(row?.[column]))).join(' ');
  const [expected = [], byLife = []] = [compare, compareAsEnum].map((order) =>
    sortedBy(order).slice(from, to).map(valuesOf),
  );
  const shown = rows.map((row) => valuesOf(byKey.get(shownKey(row))));
  if (shown.every((values, nth) => values === byLife[nth])) return;
  const wrong = shown.findIndex((values, nth) => values !== expected[nth]);
  if (wrong >= 0)
    say.violated(
      'wrong order',
      `${asked(command)} shows ${shown[wrong]} in row ${wrong + 1}, expected ${expected[wrong]}`,
    );
}

function compare(left: string, right: string): number {
  if (!isNumber(left) || !isNumber(right)) return Number(left > right) - Number(left < right);
  return Number(BigInt(left) > BigInt(right)) - Number(BigInt(left) < BigInt(right));
}

/** Nothing says how states are ordered. A release goes by the order in which it declares them, not by their letters. */
function compareAsEnum(left: string, right: string): number {
  const declared = ['NORMAL', 'ROLLUP', 'SCHEMA_CHANGE', 'CLONE', 'ALTER', 'DECOMMISSION'];
  const [one, other] = [declared.indexOf(left), declared.indexOf(right)];
  return one < 0 || other < 0 ? compare(left, right) : one - other;
}

function isNumber(text: string): boolean {
  return /^-?\d+$/.test(text);
}

function judgeCells(step: Step, say: Say): void {
  const { tablets = [], rows = [] } = answerTo(step, say, 'showTablets') ?? {};
  const byKey = new Map(Tablets.rowsOf(tablets).map((row) => [replicaKey(row), row]));
  for (const row of rows) {
    const replica = byKey.get(shownKey(row));
    if (replica === undefined) continue;
    say.exercised();
    judgeReplica(say, row, replica);
  }
}

/** Whether a row about a replica says the same as ADMIN SHOW REPLICA STATUS. */
function judgeReplica(say: Say, row: Shown, replica: ReplicaStatusRow): void {
  const name = `replica ${replicaKey(replica)}`;
  if (row.cell('BackendId') !== replica.BackendId)
    about(say, replica).violated(
      'wrong backend',
      `${name} is shown on backend ${row.cell('BackendId')}, not ${replica.BackendId}`,
    );
  if (wholeNumber(row.cell('Version')) !== replica.Version)
    about(say, replica).violated(
      'wrong version',
      `${name} is shown with version ${row.cell('Version')}, not ${replica.Version}`,
    );
  if (!states.includes(row.cell('State')) || row.cell('State') !== replica.State)
    about(say, replica).violated(
      'wrong state',
      `${name} is shown with state ${row.cell('State')}, not ${replica.State}`,
    );
}

function judgeDetail({ command, outcome, before, after }: Step, say: Say): void {
  const tablet = command.do === 'showTablet' ? askedTablet(before, command) : undefined;
  if (command.do !== 'showTablet' || tablet === undefined) return;
  if (!isSame(tablet, at(after.tablets, tablet.index))) return void say.skipped?.('the tablet has changed meanwhile');
  say.exercised();
  if (outcome.kind === 'listed') return void judgePlace(say, command, tablet, outcome.results);
  const text = outcome.kind === 'refused' ? `: ${outcome.message}` : '';
  about(say, tablet).violated('no detail', `${Tablets.describe(tablet)} and its DetailCmd are not shown${text}`);
}

function judgePlace(say: Say, command: ShowTablet, tablet: TabletView, [place, detail]: readonly ResultSet[]): void {
  const [row, ...more] = place === undefined ? [] : shownRows(place);
  if (row === undefined || more.length > 0) {
    about(say, tablet).violated(
      'not one row',
      `SHOW TABLET ${tablet.tabletId} shows ${more.length + Number(row !== undefined)} rows`,
    );
    return;
  }
  const { table, partition } = command;
  // A qualified name belongs to another database than the scenario's.
  const tableName = table.slice(table.indexOf('.') + 1);
  if (row.cell('TableName') !== tableName || row.cell('PartitionName') !== partition)
    about(say, tablet).violated(
      'wrong place',
      `${Tablets.describe(tablet)} is shown in ${row.cell('TableName')}.${row.cell('PartitionName')}`,
    );
  if (detail !== undefined) judgeReplicas(say, tablet, shownRows(detail));
  else
    about(say, tablet).violated(
      'no detail',
      `DetailCmd of ${Tablets.describe(tablet)} cannot be run: ${row.cell('DetailCmd').slice(0, 200)}`,
    );
}

function judgeReplicas(say: Say, tablet: TabletView, rows: readonly Shown[]): void {
  const ids = tablet.replicas.map((replica) => replica.ReplicaId);
  const shown = rows.map((row) => row.cell('ReplicaId'));
  const wrong = [...surplus(ids, shown), ...surplus(shown, ids)];
  if (wrong.length > 0)
    about(say, tablet).violated(
      'other replicas',
      `DetailCmd of ${Tablets.describe(tablet)} lists ${some(shown)}, expected ${some(ids)}`,
    );
  for (const row of rows) {
    const replica = tablet.replicas.find(({ ReplicaId }) => ReplicaId === row.cell('ReplicaId'));
    if (replica === undefined) continue;
    judgeReplica(say, row, replica);
    if (row.cell('IsBad').toLowerCase() !== replica.IsBad.toLowerCase())
      about(say, replica).violated(
        'wrong flag',
        `replica ${replicaKey(replica)} is shown with IsBad ${row.cell('IsBad')}`,
      );
  }
}

function askedTablet(seen: Observation, { table, partition, bucket }: ShowTablet): TabletView | undefined {
  return Cluster.tabletsIn(seen, table, [partition])?.[bucket];
}
