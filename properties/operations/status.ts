import type { Observation, TabletView } from '../../adapters/adapter.ts';
import type { Command } from '../../model/scenario.ts';
import { concatMap, surplus } from '../../model/util/lists.ts';
import { at } from '../../model/util/vector.ts';
import {
  about,
  Cluster,
  convention,
  implied,
  type Say,
  type Step,
  stated,
  type TabletProperty,
  Tablets,
} from '../questions/index.ts';
import { answerTo, replicaKey, type Shown, shownKey, some, wholeNumber } from './results.ts';

const common = { level: 'must', suite: 'operations' } as const;

/** ADMIN SHOW REPLICA STATUS (R17; statements.md#admin-show-replica-status). */
export const statusProperties: readonly TabletProperty[] = [
  {
    ...common,
    id: 'SQL-3',
    title: 'a filter by status shows the replicas with that status and no others',
    clauses: ['R17'],
    basis: stated('Check replica status', 'WHERE selects the replicas with a certain STATUS', 'R17'),
    needs: ['showReplicaStatus'],
    conclusive: ['filter ignored'],
    form: 'outcome',
    on: ['showReplicaStatus'],
    judge: judgeFilter,
  },
  {
    ...common,
    id: 'SQL-4',
    title: 'ADMIN SHOW REPLICA STATUS has a row for every replica, and for each replica that is missing',
    clauses: ['R17'],
    basis: implied(
      'Check replica status',
      'the statement shows the replicas of a table, and MISSING is one of their statuses',
    ),
    needs: ['showReplicaStatus'],
    form: 'outcome',
    on: ['showReplicaStatus'],
    judge: judgeNumbers,
  },
  {
    ...common,
    id: 'SQL-5',
    title: 'a replica is shown as OK exactly when it is complete, not bad and on a living backend',
    clauses: ['R17'],
    basis: implied(
      'Check replica status',
      'the statuses are for finding failed replicas: dead, behind or corrupted ones',
    ),
    basisOfKinds: {
      'shown as OK behind a committed load': convention(
        'MetadataViewer',
        'any failed version gives VERSION_ERROR, even one that is not visible',
      ),
    },
    needs: ['showReplicaStatus'],
    form: 'outcome',
    on: ['showReplicaStatus'],
    witness: () => judgeLook,
    judge: judgeStatuses,
  },
  {
    ...common,
    id: 'SQL-6',
    title: 'a statement covers exactly the partitions that it names, or the whole table if it names none',
    clauses: ['R17', 'R18'],
    basis: stated(
      'Check replica status',
      'the status can be checked for one table or for some of its partitions',
      'R17',
    ),
    needs: [],
    form: 'outcome',
    on: ['showReplicaStatus', 'showTablets'],
    judge: judgePartitions,
  },
];

/** Each replica with its status, and each tablet once for each replica that it lacks. */
function statusesOf(tablets: readonly TabletView[]): { readonly key: string; readonly status: string }[] {
  return concatMap(tablets, (tablet) => [
    ...tablet.replicas.map((row) => ({ key: replicaKey(row), status: row.Status })),
    ...Array.from({ length: tablet.missing }, () => ({ key: `${tablet.tabletId}/missing`, status: 'MISSING' })),
  ]);
}

function statusKey(row: Shown): string {
  return row.cell('Status') === 'MISSING' ? `${row.cell('TabletId')}/missing` : shownKey(row);
}

function filterOf(command: Command) {
  return command.do === 'showReplicaStatus' ? command.status : undefined;
}

function judgeFilter(step: Step, say: Say): void {
  const status = filterOf(step.command);
  const answer = status && answerTo(step, say, 'showReplicaStatus');
  if (status === undefined || answer === undefined) return;
  const { tablets, rows } = answer;
  say.exercised();
  const wanted = status.value.toUpperCase();
  const expected = statusesOf(tablets).filter((row) => (row.status === wanted) === (status.operator === '='));
  const text = `WHERE STATUS ${status.operator} ${status.value}`;
  const stray = rows.find((row) => (row.cell('Status') === wanted) !== (status.operator === '='));
  if (stray !== undefined)
    say.violated('filter ignored', `${text} shows replica ${shownKey(stray)} as ${stray.cell('Status')}`);
  const shown = rows.map(statusKey);
  const missing = surplus(
    expected.map(({ key }) => key),
    shown,
  );
  if (missing.length > 0) say.violated('filtered out', `${text} does not show ${some(missing)}`);
  const extra = surplus(
    shown,
    expected.map(({ key }) => key),
  );
  if (extra.length > 0) say.violated('filtered in', `${text} shows ${some(extra)}`);
}

function judgeNumbers(step: Step, say: Say): void {
  const answer = filterOf(step.command) === undefined ? answerTo(step, say, 'showReplicaStatus') : undefined;
  if (answer === undefined) return;
  for (const tablet of answer.tablets) {
    say.exercised();
    const own = answer.rows.filter((row) => row.cell('TabletId') === tablet.tabletId);
    const records = tablet.replicas.map(replicaKey);
    const shown = own.filter((row) => row.cell('Status') !== 'MISSING').map(shownKey);
    const [absent, extra] = [surplus(records, shown), surplus(shown, records)];
    if (absent.length > 0)
      about(say, tablet).violated('replica not shown', `${Tablets.describe(tablet)} has ${some(absent)} without a row`);
    if (extra.length > 0)
      about(say, tablet).violated('replica invented', `${Tablets.describe(tablet)} does not have ${some(extra)}`);
    const expected = Math.max(tablet.replicationNum, tablet.replicas.length);
    if (own.length !== expected)
      about(say, tablet).violated(
        'wrong number of rows',
        `${Tablets.describe(tablet)} has ${own.length} rows, expected ${expected}`,
      );
  }
}

function judgeStatuses(step: Step, say: Say): void {
  for (const row of answerTo(step, say, 'showReplicaStatus')?.rows ?? []) {
    const tablet = Cluster.tabletWithId(step.before, row.cell('TabletId'));
    if (tablet === undefined || row.cell('Status') === 'MISSING') continue;
    say.exercised();
    const isOk = row.cell('Status') === 'OK';
    const flaw = flawOf(step.before, tablet, row);
    if (isOk && flaw !== undefined && flawOf(step.after, tablet, row) !== undefined)
      about(say, tablet).violated(
        missesOnlyInvisible(step, tablet, row) ? 'shown as OK behind a committed load' : 'shown as OK',
        `replica ${shownKey(row)} is shown as OK, but ${flaw}`,
      );
    if (!isOk && isSound(step, tablet, row))
      say.violated(
        'not shown as OK',
        `replica ${shownKey(row)} is shown as ${row.cell('Status')}, but nothing ails it`,
      );
  }
}

/** Each look at a frontend is made of that statement, and meets moments that no command does. */
function judgeLook({ after }: Step, say: Say): void {
  for (const tablet of after.touched.flatMap((index) => at(after.tablets, index) ?? [])) {
    const row = Tablets.completeRows(tablet).find(
      ({ State, Status }) => State === 'NORMAL' && Status === 'VERSION_ERROR',
    );
    if (row === undefined) continue;
    const replica = `replica ${row.ReplicaId} of ${Tablets.describe(tablet)}`;
    say.violated('not shown as OK', `${replica} is shown as VERSION_ERROR, but has missed no version`);
  }
}

/** Health goes by the visible version, so a load that is not visible yet need not count. */
function missesOnlyInvisible({ before }: Step, tablet: TabletView, row: Shown): boolean {
  const replica = Tablets.rowWithId(tablet, row.cell('ReplicaId'));
  const isAlive = Cluster.backendWithId(before, row.cell('BackendId'))?.alive === true;
  const failed = wholeNumber(row.cell('LastFailedVersion')) ?? -1;
  return (
    isAlive && failed > tablet.visibleVersion && replica !== undefined && Tablets.holds(replica, tablet.visibleVersion)
  );
}

/** Why the replica is not OK, or undefined. */
function flawOf(observation: Observation, { visibleVersion }: TabletView, row: Shown): string | undefined {
  const backend = Cluster.backendWithId(observation, row.cell('BackendId'));
  if (backend === undefined) return `backend ${row.cell('BackendId')} is not in the cluster`;
  if (!backend.alive) return `backend ${backend.name} is dead`;
  if (row.cell('IsBad').toLowerCase() === 'true') return 'it is bad';
  const version = wholeNumber(row.cell('Version'));
  if (version !== undefined && version < visibleVersion) return `it has version ${version} of ${visibleVersion}`;
  const failed = wholeNumber(row.cell('LastFailedVersion')) ?? -1;
  return failed > 0 ? `it misses version ${failed}` : undefined;
}

/** Whether nothing speaks against OK: a decommissioned backend or a schema change may. */
function isSound(step: Step, tablet: TabletView, row: Shown): boolean {
  const table = Cluster.table(step.before, tablet.table);
  if (table?.altering !== false || row.cell('State') !== 'NORMAL') return false;
  return [step.before, step.after].every((observation) => {
    const backend = Cluster.backendWithId(observation, row.cell('BackendId'));
    return backend?.alive === true && !backend.decommissioned && flawOf(observation, tablet, row) === undefined;
  });
}

function judgePartitions(step: Step, say: Say): void {
  const answer = isNarrowed(step.command) ? undefined : answerTo(step, say, 'showReplicaStatus', 'showTablets');
  if (answer === undefined) return;
  const { command, tablets, rows } = answer;
  say.exercised();
  const shown = new Set(rows.map((row) => row.cell('TabletId')));
  const asked = new Set(tablets.map(({ tabletId }) => tabletId));
  const stray = [...shown].filter((tabletId) => !asked.has(tabletId));
  const absent = tablets.filter(({ tabletId, replicas }) => replicas.length > 0 && !shown.has(tabletId));
  const names = command.partitions?.join(', ') ?? 'all partitions';
  if (stray.length > 0) say.violated('partition too many', `${names} of ${command.table} do not have ${some(stray)}`);
  if (absent.length > 0)
    say.violated('partition too few', `${names} of ${command.table}: ${some(absent.map(Tablets.describe))} has no row`);
}

/** Whether anything but partitions decides what is shown. */
function isNarrowed(command: Command): boolean {
  return 'status' in command || 'where' in command || 'limit' in command;
}
