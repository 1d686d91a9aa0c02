import { type Cited, cited } from '../clauses.ts';
import type { TabletStatus } from '../replication/decisions/health.ts';
import { replicaStates } from '../replication/decisions/healthFacts.ts';
import type { Backend, Database, Partition, RepairHint, Replica, Tablet, Task } from '../replication/state.ts';
import type { StatusFilter } from '../scenario.ts';
import { concatMap, sumOf } from '../util/lists.ts';
import type { ReplicaStatusRow, TabletRow } from '../views/replication.ts';
import { graphLength, percentText } from './distributionText.ts';
import { compareCells } from './sorting.ts';

/** A cell of an answer, as text; null is SQL's NULL. */
export type Cell = string | null;
export type ShownStatus = ReplicaStatusRow['Status'];

/** What a statement can name that is not there. */
export type Unknown = 'database' | 'table' | 'partition' | 'status' | 'state' | 'column' | 'path';

/** The ids that lead to a tablet. */
export interface TabletAddress {
  readonly databaseId: number;
  readonly tableId: number;
  readonly partitionId: number;
  readonly indexId: number;
  readonly tabletId: number;
}

/** Every decision that the answers of operator statements take (R15 to R22, R28), one function each. */
export interface OperationRules {
  /** What becomes of a statement that names what is not there. */
  onUnknown(what: Unknown): 'refuse' | 'ignore';
  /** The partitions that a clause with these names is about; all without a clause. */
  choosesPartitions(partitions: readonly Partition[], names: readonly string[] | undefined): readonly Partition[];
  /** IsBad of a replica. */
  shownBad(replica: Replica): boolean;
  /** State of a replica. */
  shownState(replica: Replica): string;
  /** Version of a replica. */
  shownVersion(replica: Replica, visibleVersion: number): number;

  /** How many MISSING rows a tablet has. */
  missingRows(replicationNum: number, records: number): number;
  /** The cells of a MISSING row under these columns. */
  missingCells(tabletId: string, columns: readonly string[]): readonly Cell[];
  /** Whether a replica is DEAD; a release says so of decommissioned backends, too. */
  isShownDead(replica: Replica, backend: Backend | undefined, decommissionedIsDead: boolean): boolean;
  /** Whether a replica has a VERSION_ERROR. */
  isShownBehind(replica: Replica, visibleVersion: number): boolean;
  /** Status of a replica that is dead or behind, or both. */
  shownStatus(dead: boolean, behind: boolean): ShownStatus;
  /** Whether a client may filter by this text. */
  isStatus(text: string): boolean;
  /** Whether a row with this status passes WHERE STATUS. */
  passesStatus(status: ShownStatus, filter: StatusFilter): boolean;

  /** How many replicas of these tablets a backend has. */
  replicasOn(tablets: readonly Tablet[], backendId: number): number;
  /** What percentages are parts of. */
  distributionTotal(counts: readonly number[]): number;
  /** Percent, without the sign. */
  percentText(part: number, whole: number): string;
  /** How many signs long the Graph is. */
  graphLength(count: number, backends: number, total: number, round: 'down' | 'up'): number;

  /** The databases in the order of their rows. */
  listedDatabases(databases: readonly Database[]): readonly Database[];
  /** Whether a tablet of this health is counted and listed as unhealthy. */
  countsAsUnhealthy(status: TabletStatus): boolean;
  /** A number of the row Total. */
  sum(values: readonly number[]): number;
  /** The second cell of the row Total. */
  totalName(databases: number): string;
  /** The database whose id a path ends with. */
  databaseOfId(databases: readonly Database[], id: string): Database | undefined;

  /** Whether a row passes WHERE VERSION. */
  matchesVersion(row: TabletRow, version: number): boolean;
  /** Whether a row passes WHERE BACKENDID. */
  matchesBackend(row: TabletRow, backendId: string): boolean;
  /** Whether a row passes WHERE STATE. */
  matchesState(row: TabletRow, state: string): boolean;
  /** Whether a client may filter by this text. */
  isState(text: string): boolean;
  /** The position of the column that ORDER BY names, or -1. */
  columnNamed(columns: readonly string[], name: string): number;
  /** Negative when a row with the first cell goes before one with the second. */
  compareCells(left: Cell, right: Cell): number;
  /** The comparison of a column whose order may be turned round. */
  directed(order: number, descending: boolean): number;
  /** The positions of the columns that decide between rows that are equal by ORDER BY. */
  tieBreakers(): readonly number[];
  /** The rows of a page. */
  page<Row>(rows: readonly Row[], offset: number, limit: number): readonly Row[];

  /** The path in DetailCmd. */
  detailPath(address: TabletAddress): string;
  /** DetailCmd around that path. */
  detailCommand(path: string): string;

  /** The tasks of a list that have a row. */
  listedTasks(tasks: readonly Task[], most: number): readonly Task[];
  /** What balance_stat claims of a type of balance for which so many moves wait, run or are still needed. */
  isCalledBalanced(moves: number): boolean;
  /** The hints that have a row. */
  listedHints(hints: readonly RepairHint[], nowMs: number): readonly RepairHint[];
  /** RemainingTimeMs of a hint. */
  remainingMs(untilMs: number, nowMs: number): number;
}

/** Accepted in WHERE STATUS; no row has the status BAD (statements.md#admin-show-replica-status). */
const statuses: readonly string[] = ['OK', 'DEAD', 'VERSION_ERROR', 'SCHEMA_ERROR', 'MISSING', 'BAD'];
/** What a missing replica has no value for (statements.md#missing-replicas). */
const nullWhenMissing: readonly string[] = ['IsBad', 'IsSetBadForce', 'State'];
/** A tablet that only has a replica too many is not unhealthy (statements.md#show-proc-statistic). */
const notUnhealthy: readonly TabletStatus[] = ['HEALTHY', 'REDUNDANT', 'COLOCATE_REDUNDANT', 'NEED_FURTHER_REPAIR'];

/** The documents' own answers. */
export const referenceOperationRules: Cited<OperationRules> = {
  onUnknown: cited(['R15', 'R16', 'R17', 'R18', 'R19', 'R20'], () => 'refuse'),
  choosesPartitions: cited(['R17', 'R18', 'R19'], choosesPartitions),
  shownBad: cited(['R17', 'R20'], (replica) => replica.bad),
  shownState: cited(['R17', 'R18', 'R20'], (replica) => replica.state),
  shownVersion: cited(['R17', 'R18', 'R20'], (replica) => replica.version),

  missingRows: cited(['R17'], (replicationNum, records) => Math.max(0, replicationNum - records)),
  missingCells: cited(['R17'], (tabletId, columns) => columns.map((column) => missingCell(tabletId, column))),
  isShownDead: cited(
    ['R17'],
    (replica, backend, decommissionedIsDead) =>
      backend?.alive !== true || replica.bad || (decommissionedIsDead && backend.decommissioned),
  ),
  isShownBehind: cited(
    ['R17'],
    (replica, visibleVersion) => replica.version < visibleVersion || replica.lastFailedVersion >= 0,
  ),
  shownStatus: cited(['R17'], (dead, behind) => (dead ? 'DEAD' : behind ? 'VERSION_ERROR' : 'OK')),
  isStatus: cited(['R17'], (text) => statuses.includes(text.toUpperCase())),
  passesStatus: cited(
    ['R17'],
    (status, { operator, value }) => (status === value.toUpperCase()) === (operator === '='),
  ),

  replicasOn: cited(['R19'], replicasOn),
  distributionTotal: cited(['R19'], (counts) => sumOf(counts)),
  percentText: cited(['R19'], percentText),
  graphLength: cited(['R19'], graphLength),

  listedDatabases: cited(['R15'], (databases) =>
    [...databases].sort((left, right) => (left.name < right.name ? -1 : 1)),
  ),
  countsAsUnhealthy: cited(['R15', 'R16'], (status) => !notUnhealthy.includes(status)),
  sum: cited(['R15'], sumOf),
  totalName: cited(['R15'], (databases) => String(databases)),
  databaseOfId: cited(['R16'], (databases, id) => databases.find((database) => String(database.id) === id)),

  matchesVersion: cited(['R18'], (row, version) => row.Version === version),
  matchesBackend: cited(['R18'], (row, backendId) => row.BackendId === backendId),
  matchesState: cited(['R18'], (row, state) => row.State === state.toUpperCase()),
  isState: cited(['R18'], (text) => replicaStates.some((state) => state === text.toUpperCase())),
  columnNamed: cited(['R18'], (columns, name) =>
    columns.findIndex((column) => column.toLowerCase() === name.toLowerCase()),
  ),
  compareCells: cited(['R18'], compareCells),
  directed: cited(['R18'], (order, descending) => (descending ? -order : order)),
  tieBreakers: cited(['R18'], () => [0, 1]),
  page: cited(['R18'], (rows, offset, limit) => rows.slice(offset, offset + limit)),

  detailPath: cited(
    ['R20'],
    ({ databaseId, tableId, partitionId, indexId, tabletId }) =>
      `/dbs/${databaseId}/${tableId}/partitions/${partitionId}/${indexId}/${tabletId}`,
  ),
  detailCommand: cited(['R20'], (path) => `SHOW PROC '${path}';`),

  listedTasks: cited(['R28'], (tasks, most) => tasks.slice(0, most)),
  isCalledBalanced: cited(['R28', 'R32'], (moves) => moves === 0),
  listedHints: cited(['R21'], (hints, nowMs) => hints.filter((hint) => hint.untilMs > nowMs)),
  remainingMs: cited(['R21'], (untilMs, nowMs) => untilMs - nowMs),
};

/** A name that is given twice is listed twice (statements.md#admin-show-replica-status). */
function choosesPartitions(
  partitions: readonly Partition[],
  names: readonly string[] | undefined,
): readonly Partition[] {
  if (names === undefined) return partitions;
  return concatMap(names, (name) => partitions.filter((partition) => partition.name === name));
}

/**
 * Tablets, not records, are counted: two of a tablet on one backend are one
 * (statements.md#admin-show-replica-distribution).
 */
function replicasOn(tablets: readonly Tablet[], backendId: number): number {
  return tablets.filter((tablet) => tablet.replicas.some((replica) => replica.backendId === backendId)).length;
}

function missingCell(tabletId: string, column: string): Cell {
  if (column === 'TabletId') return tabletId;
  if (column === 'Status') return 'MISSING';
  return nullWhenMissing.includes(column) ? null : '-1';
}
