import type { TabletCommand } from '../../../model/scenario.ts';
import type { Weights } from '../walking/alphabet.ts';

/**
 * How often each kind of command is drawn. For `replication`: loads and faults, and reads of single replicas, by which copies are
 * judged. For `operations`: damage to be shown, tasks that wait, and the statements themselves. For `balancing`: disks that fill,
 * backends that come, long times, and little else.
 */
const table = {
  advance: [27, 28, 38],
  load: [18, 10, 12],
  query: [7, 1, 2],
  readReplica: [8, 1, 6],
  beginLoad: [6, 2, 3],
  commitLoad: [8, 3, 5],
  abortLoad: [2, 1, 1],
  createTable: [4, 5, 6],
  alterWriteQuorum: [3, 1, 0],
  alterReplicationNum: [3, 3, 1],
  beginSchemaChange: [2, 1, 1],
  endSchemaChange: [3, 3, 4],
  dropTable: [1, 1, 1],
  crashBackend: [7, 5, 2],
  restartBackend: [7, 5, 5],
  addBackend: [2, 3, 6],
  dropBackend: [2, 3, 2],
  decommissionBackend: [2, 2, 1],
  cancelDecommission: [2, 1, 2],
  failWrites: [6, 5, 1],
  failClones: [3, 4, 1],
  stallClones: [4, 4, 2],
  stallPublish: [2, 1, 1],
  repeatReports: [1, 0, 1],
  loseReplica: [3, 4, 3],
  compact: [6, 1, 0],
  setReplicaStatus: [3, 5, 3],
  failDisk: [1, 1, 1],
  replaceDisk: [2, 2, 3],
  changeLeader: [1, 2, 1],
  setConfig: [2, 3, 9],
  fillDisk: [3, 1, 8],
  repairTable: [0, 10, 0],
  cancelRepair: [0, 5, 0],
  showReplicaStatus: [0, 8, 0],
  showReplicaDistribution: [0, 4, 0],
  showTablets: [0, 9, 0],
  showTablet: [0, 4, 0],
  showStatistic: [0, 4, 0],
  showProc: [0, 6, 0],
  heal: [3, 3, 4],
} as const satisfies Record<TabletCommand['do'], readonly [replication: number, operations: number, balancing: number]>;

export const replicationWeights = column(0);
export const operationsWeights = column(1);
export const balancingWeights = column(2);

function column(nth: 0 | 1 | 2): Weights {
  return Object.fromEntries(Object.entries(table).map(([kind, weights]) => [kind, weights[nth]]));
}
