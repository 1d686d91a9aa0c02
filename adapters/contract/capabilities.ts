import { denseKinds } from '../../model/commands/denseCommands.ts';
import { faultsWith } from '../../model/commands/faults.ts';
import { isSwitchKind } from '../../model/commands/switches.ts';
import { laterKinds } from '../../model/editions.ts';
import type { CommandKind } from '../../model/scenario.ts';

/**
 * What a target can do: the commands it takes; `laws` when it answers pure decisions; `choices` when it lets the
 * scenario decide what the specification leaves open; `virtualTime` when time passes only when it is told to;
 * `exclusive` when nobody but the kit uses or changes it while it is judged; `localFiles` when its machines have the files that a
 * scenario names, such as the JAR of a function.
 */
export type Capability = CommandKind | 'laws' | 'choices' | 'virtualTime' | 'exclusive' | 'localFiles';

/** Commands after which a lost answer leaves nothing open but their outcome. */
export const mayStayOpen: ReadonlySet<CommandKind> = new Set<CommandKind>([
  'load',
  'commitLoad',
  'query',
  'readReplica',
  'advance',
  'writeTable',
  'readTable',
]);

/** Commands that only show something: they decide nothing, and their outcome is what they showed. */
export const showKinds: readonly CommandKind[] = [
  'showReplicaStatus',
  'showReplicaDistribution',
  'showTablets',
  'showTablet',
  'showStatistic',
  'showProc',
];

/** Commands that a frontend hands on to backends. */
export const backendKinds: readonly CommandKind[] = ['load', 'beginLoad', 'commitLoad', 'query', 'readReplica'];

/** Commands that affect nothing but the tables of their own scenario. */
export const ownTableKinds: readonly CommandKind[] = [
  'createTable',
  'dropTable',
  'alterWriteQuorum',
  'alterReplicationNum',
  'load',
  'query',
  'readReplica',
  'setReplicaStatus',
  'repairTable',
  'cancelRepair',
  ...showKinds,
  'advance',
];

/** Switches that simulated backends can keep to the tablets of one scenario. */
export const ownFaultKinds = faultsWith('scope', 'tablets').filter(isSwitchKind);

/** Commands that affect every scenario on a cluster. */
export const clusterKinds: readonly CommandKind[] = [
  ...faultsWith('scope', 'cluster'),
  'addBackend',
  'dropBackend',
  'decommissionBackend',
  'cancelDecommission',
  'changeLeader',
  'setConfig',
  'heal',
];

/** Statements about the volumes, objects and rows of a cluster with shared data. */
export const catalogKinds: readonly CommandKind[] = [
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
];

/** Every command that a scenario may hold by the default profile. Those of later editions are `laterKinds`, and those of stepped frontends `denseKinds`. */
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
  ...showKinds,
  'setConfig',
  'advance',
  'heal',
  'enableSnapshots',
  'disableSnapshots',
  'createSnapshot',
  ...catalogKinds,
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

/** Everything that a target may be able to do; the reference can. */
export const allCapabilities: readonly Capability[] = [
  ...commandKinds,
  ...laterKinds,
  ...denseKinds,
  'laws',
  'choices',
  'virtualTime',
  'exclusive',
  'localFiles',
];

/** All that a stored run may name: a stepped frontend can do more than the reference. */
export const storedCapabilities: readonly Capability[] = [...allCapabilities, 'unmodelled'];
