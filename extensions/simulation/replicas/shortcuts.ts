import { showKinds } from '../../../model/commands/kinds.ts';
import type { CommandKind } from '../../../model/scenario.ts';

/** The views of backends, disks and load statistics, which take more than half of the time of an observation. */
export const viewsOfBackends = /^SHOW PROC '\/(backends|cluster_balance\/cluster_load_stat)/;

/** Commands that change none of those views by themselves. Heartbeats, reports and rounds of the scheduler do. */
export const sparesBackends: ReadonlySet<CommandKind> = new Set<CommandKind>([
  ...(['load', 'beginLoad', 'prepareLoad', 'commitLoad', 'abortLoad', 'query', 'readReplica'] as const),
  ...(['setReplicaStatus', 'repairTable', 'cancelRepair', 'alterWriteQuorum', 'alterReplicationNum'] as const),
  ...showKinds,
]);

/** The views that an audit does not need. */
export const unauditedViews =
  /^SHOW PROC '\/(backends\/|cluster_balance\/(cluster_load_stat|history|working|priority))/;
