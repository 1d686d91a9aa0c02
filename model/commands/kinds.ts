/** Lists of the kinds of commands. */

import { laterKinds } from '../editions.ts';
import type { Command, CommandKind, DenseKind } from '../scenario.ts';
import type { Trait } from './definition.ts';
import { definedKinds, definitionOf } from './definitions.ts';
import type { Fault, FaultKind } from './faults.ts';
import { switches, switchKinds } from './switches.ts';

/**
 * Every command that a scenario may hold by the default profile. Those of later editions are
 * `laterKinds`, and those of stepped frontends `denseKinds`.
 */
export const commandKinds: readonly CommandKind[] = [
  'createTable',
  'dropTable',
  'alterWriteQuorum',
  'load',
  'beginLoad',
  'commitLoad',
  'abortLoad',
  'query',
  'crashBackend',
  'restartBackend',
  'addBackend',
  'dropBackend',
  'decommissionBackend',
  'loseReplica',
  'compact',
  'setReplicaStatus',
  'failWrites',
  'failClones',
  'stallClones',
  'stallPublish',
  'repeatReports',
  'alterReplicationNum',
  'repairTable',
  'cancelRepair',
  'beginSchemaChange',
  'endSchemaChange',
  'cancelDecommission',
  'failDisk',
  'replaceDisk',
  'fillDisk',
  'changeLeader',
  'readReplica',
  'showReplicaStatus',
  'showReplicaDistribution',
  'showTablets',
  'showTablet',
  'showStatistic',
  'showProc',
  'setConfig',
  'advance',
  'heal',
  'enableSnapshots',
  'disableSnapshots',
  'createSnapshot',
  'createVolume',
  'alterVolume',
  'dropVolume',
  'setDefaultVolume',
  'describeVolume',
  'createObject',
  'dropObject',
  'recoverTable',
  'writeTable',
  'readTable',
  'holdPublish',
  'vacuum',
  'eraseRecycleBin',
  'checkpoint',
  'failStore',
  'breakStore',
  'damageSnapshot',
  'copyVolume',
  'crashFrontend',
  'restartFrontend',
  'stepClock',
  'restore',
];

/** The kinds of commands that only dense scenarios hold, and `prepareLoad`, which has a source of its own. */
export const denseKinds: readonly DenseKind[] = definedKinds.filter(
  (kind): kind is DenseKind => typeof definitionOf(kind).weight === 'number',
);

/** Whether only dense scenarios hold commands of this name. */
export function isDenseKind(name: string): name is DenseKind {
  return denseKinds.some((kind) => kind === name);
}

/** The kinds that begin and end a schema change. */
export const schemaChangeKinds: readonly CommandKind[] = ['beginSchemaChange', 'endSchemaChange'];

/** The kinds that only a stepped frontend carries out. The reference refuses them. */
export const unmodelledKinds: readonly CommandKind[] = ['unmodelled', 'pause', 'statement'];

/** Whether the model no longer knows what the cluster should hold after this command. A pause changes only when things happen. */
export function isUnmodelled(command: Command): boolean {
  return command.do === 'setConfig' ? command.isUnmodelled === true : ['unmodelled', 'statement'].includes(command.do);
}

/** Every kind, in the order in which messages list them. */
export const allKinds: readonly CommandKind[] = [
  ...commandKinds,
  ...laterKinds,
  ...denseKinds,
  ...unmodelledKinds,
  'monitor',
  'inspection',
];

/** All faults of backends. */
export const faultKinds: readonly FaultKind[] = allKinds.filter(
  (kind): kind is FaultKind => definitionOf(kind).isFault === true,
);

/** Whether the command makes or ends a fault of a backend. */
export function isFault(command: Command): command is Fault {
  return definitionOf(command.do).isFault === true;
}

/** Switches that simulated backends can keep to the tablets of one scenario. */
export const ownFaultKinds = switchKinds.filter((kind) => 'isPerTablet' in switches[kind]);

/** Commands that only let time pass or look at a cluster with backends. */
export const quietKinds = kindsWith('quiet');

/** Commands that change nothing that a client could see at once; for the time there is a trial of its own. */
export const unseenKinds = kindsWith('unseen');

/** Commands after which a lost answer leaves nothing open but their outcome. */
export const mayStayOpen: ReadonlySet<CommandKind> = new Set(kindsWith('mayStayOpen'));

/** Commands that only show something: they decide nothing, and their outcome is what they showed. */
export const showKinds = kindsWith('shows');

/** Commands that a frontend hands on to backends. */
export const backendKinds = kindsWith('reachesBackends');

/** Commands that affect nothing but the tables of their own scenario. */
export const ownTableKinds = kindsWith('ownTables');

/** Commands that affect every scenario on a cluster. */
export const clusterKinds = kindsWith('wholeCluster');

/** Statements about the volumes, objects and rows of a cluster with shared data. */
export const catalogKinds = kindsWith('catalog');

function kindsWith(trait: Trait): readonly CommandKind[] {
  return allKinds.filter((kind) => definitionOf(kind).traits.includes(trait));
}
