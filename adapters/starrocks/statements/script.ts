import { isSwitch } from '../../../model/commands/faults.ts';
import { SCENARIO_DATABASE } from '../../../model/replication/names.ts';
import type { Command, OnReplica, TabletRef } from '../../../model/scenario.ts';
import { TargetError } from '../../adapter.ts';
import { chaosCall, doubleQuoted, quoted, quotedText, switchText, tableOf, tableText } from './quoting.ts';
import { type SharedPlaces, sharedDataStatement } from './sharedData.ts';
import { replicaStatusStatement, tableAndPartitions, tabletsStatement } from './shows.ts';
import { alterReplicationNumStatement, createTableStatement, insertStatement, recycleStatements } from './tables.ts';

/** What the symbolic names of a scenario stand for in a target. */
export interface Places {
  /** The database in which the tables of the scenario are. */
  readonly home: string;
  /** Stands before the name of a load in its label, where labels must differ between databases. */
  readonly labelPrefix?: string;
  /** The id of a backend. */
  backendId(name: string): string;
  /** The id of a backend that the cluster has now; 0, which is nobody's, when it has left. */
  presentBackendId(name: string): string;
  /** `host:port` of a backend's heartbeat service. */
  backendAddress(name: string): string;
  /** The id of a tablet. */
  tabletId(ref: TabletRef): string;
  /** The id of the replica that a tablet has on a backend; -1 when it has none there. */
  replicaId(ref: TabletRef, backend: string): string;
  /** The keys (p, k) of the rows that a load puts into these partitions, so that every bucket gets one. */
  keys(table: string, partitions: readonly string[]): readonly (readonly [p: number, k: number])[];
}

/** The SQL of a command, without semicolons. A load that was begun goes on in the session that began it. */
export interface Script {
  /** What must work first. */
  readonly before: readonly string[];
  /** The command itself: it takes the decisions, and its answer is the command's outcome. */
  readonly statement: string;
  /** What must work once the command was done. */
  readonly after: readonly string[];
}

/**
 * The SQL of a command. Of a command that shows two result sets it is the first statement, whose answer leads to the
 * second.
 * @param command what is to happen
 * @param places what its names stand for
 */
export function scriptOf(command: Command, places: Places): Script {
  return { before: beforeOf(command), statement: statementOf(command, places), after: afterOf(command, places) };
}

/** The SQL of a command that every kind of cluster takes; undefined for those that only one with backends takes. */
export function sharedPlainStatement(command: Command): string | undefined {
  switch (command.do) {
    case 'setConfig':
    case 'advance':
    case 'heal':
    case 'changeLeader':
      return plainStatement(command);
    default:
      return undefined;
  }
}

type PlainCommand = Extract<Command, { do: 'setConfig' | 'advance' | 'heal' | 'changeLeader' }>;

function plainStatement(command: PlainCommand): string {
  switch (command.do) {
    case 'setConfig':
      return `ADMIN SET FRONTEND CONFIG (${doubleQuoted(command.name)} = ${doubleQuoted(command.value)})`;
    case 'advance':
      return chaosCall(command.do, command.seconds);
    case 'heal':
    case 'changeLeader':
      return chaosCall(command.do);
  }
}

function dropStatement({ table, withDatabase }: Extract<Command, { do: 'dropTable' }>, { home }: Places): string {
  return withDatabase === true ? `DROP DATABASE ${quoted(home)} FORCE` : `DROP TABLE ${tableOf(table, home)} FORCE`;
}

function beforeOf(command: Command): readonly string[] {
  return command.do === 'beginLoad' ? ['BEGIN'] : [];
}

function afterOf(command: Command, { home }: Places): readonly string[] {
  if (command.do === 'recycle')
    return [chaosCall('advance', command.seconds), recycleStatements(command, home).recover];
  if (command.do === 'dropTable' && command.withDatabase === true) return [`CREATE DATABASE ${quoted(home)}`];
  if (command.do !== 'createTable' || command.rowBytes === undefined) return [];
  const procedure = command.isSkewed === true ? 'set_skewed_row_bytes' : 'set_row_bytes';
  return [`CALL chaos.${procedure}(${tableText(command.table)}, ${command.rowBytes})`];
}

/** What names of shared data stand for where there is none. */
const nowhere: SharedPlaces = {
  databaseOf: () => SCENARIO_DATABASE,
  location: (location) => location,
  snapshotName: (job) => `no-job-${job}`,
  restore: ({ do: _, ...command }) => ({ file: '', command: JSON.stringify(command) }),
};

function statementOf(command: Command, places: Places): string {
  if (isSwitch(command)) return chaosCall(command.do, places.backendId(command.backend), switchText(command.on));
  switch (command.do) {
    case 'createTable':
      return createTableStatement(command, places.home);
    case 'dropTable':
      return dropStatement(command, places);
    case 'alterWriteQuorum':
      return `ALTER TABLE ${tableOf(command.table, places.home)} SET ("write_quorum" = ${doubleQuoted(command.writeQuorum)})`;
    case 'alterReplicationNum':
      return alterReplicationNumStatement(command, places.home);
    case 'load':
    case 'beginLoad':
      return insertStatement(command, places.keys(command.table, command.partitions), places.home, places.labelPrefix);
    case 'prepareLoad':
      return chaosCall(command.do);
    case 'commitLoad':
      return 'COMMIT';
    case 'abortLoad':
      return 'ROLLBACK';
    case 'query':
      return `SELECT p, k, v FROM ${tableOf(command.table, places.home)}`;
    case 'readReplica':
      return readReplica(command, places);
    case 'crashBackend':
    case 'restartBackend':
      return chaosCall(command.do, places.backendId(command.backend));
    case 'addBackend':
      return `ALTER SYSTEM ADD BACKEND ${doubleQuoted(places.backendAddress(command.backend))}`;
    case 'dropBackend':
      return `ALTER SYSTEM DROP BACKEND ${doubleQuoted(places.backendAddress(command.backend))} FORCE`;
    case 'dropBackendWithoutForce':
      return `ALTER SYSTEM DROP BACKEND ${doubleQuoted(places.backendAddress(command.backend))}`;
    case 'recycle':
      return recycleStatements(command, places.home).drop;
    case 'decommissionBackend':
      return `ALTER SYSTEM DECOMMISSION BACKEND ${doubleQuoted(places.backendAddress(command.backend))}`;
    case 'cancelDecommission':
      return `CANCEL DECOMMISSION BACKEND ${doubleQuoted(places.backendAddress(command.backend))}`;
    case 'loseReplica':
    case 'loseVersion':
    case 'compact':
      return chaosCall(command.do, places.tabletId(command), places.backendId(command.backend));
    case 'setReplicaStatus':
      return setReplicaStatus(places.tabletId(command), places.backendId(command.backend), command.status);
    case 'failDisk':
    case 'replaceDisk':
      return chaosCall(command.do, places.backendId(command.backend), command.disk);
    case 'fillDisk':
      return chaosCall(command.do, places.backendId(command.backend), command.disk, command.usedBytes);
    case 'repairTable':
      return `ADMIN REPAIR TABLE ${tableAndPartitions(command, places.home)}`;
    case 'cancelRepair':
      return `ADMIN CANCEL REPAIR TABLE ${tableAndPartitions(command, places.home)}`;
    case 'beginSchemaChange':
    case 'endSchemaChange':
      return chaosCall(command.do, tableText(command.table));
    case 'showReplicaStatus':
      return replicaStatusStatement(command, places.home);
    case 'showReplicaDistribution':
      return `ADMIN SHOW REPLICA DISTRIBUTION FROM ${tableAndPartitions(command, places.home)}`;
    case 'showTablets':
      return tabletsStatement(command, places.home, (name) => places.presentBackendId(name));
    case 'showTablet':
      return `SHOW TABLET ${places.tabletId(command)}`;
    case 'showStatistic':
      return "SHOW PROC '/statistic'";
    case 'showBalance':
      return "SHOW PROC '/cluster_balance/balance_stat'";
    case 'showProc':
      return `SHOW PROC ${quotedText(command.path)}`;
    case 'setConfig':
    case 'advance':
    case 'heal':
    case 'changeLeader':
      return plainStatement(command);
    case 'inspection':
    case 'monitor':
    case 'statement':
      throw new TargetError('unable', `only a stepped frontend takes the command ${command.do}`);
    case 'pause':
      throw new TargetError('unable', 'only a stepped frontend can hold a thread');
    case 'unmodelled':
      throw new TargetError('unable', `only a stepped frontend can ${command.action}`);
    default:
      // A cluster with backends refuses all of them, whatever their names stand for (S01).
      return sharedDataStatement(command, nowhere);
  }
}

/** The hints that make a query read one tablet from one of its replicas. */
function readReplica(command: OnReplica<'readReplica'>, places: Places): string {
  const tablet = places.tabletId(command);
  const replica = places.replicaId(command, command.backend);
  return `SELECT p, k, v FROM ${tableOf(command.table, places.home)} TABLET(${tablet}) REPLICA(${replica})`;
}

function setReplicaStatus(tabletId: string, backendId: string, status: string): string {
  const properties = `"tablet_id" = "${tabletId}", "backend_id" = "${backendId}", "status" = ${doubleQuoted(status)}`;
  return `ADMIN SET REPLICA STATUS PROPERTIES(${properties})`;
}
