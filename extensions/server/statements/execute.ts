import { checkIsUp, type SharedCluster } from '../clusters/sharedData.ts';
import type { Reply } from '../protocol/index.ts';
import { analyzing, type Refusal, refusal } from '../replies/index.ts';
import type { Session } from '../session/session.ts';
import { setNames, setVariables } from '../session/variables.ts';
import type { StatementKind, StatementOf } from '../sql/index.ts';
import { alterTable, modifyPartitions } from './alterTable.ts';
import { changeBackends, modifyBackend } from './backends.ts';
import { executeCall } from './call.ts';
import { setConfig, showConfig } from './config.ts';
import { createTable, dropTable } from './createTable.ts';
import { createDatabase, dropDatabase, showCreateDatabase, showDatabases, useDatabase } from './databases.ts';
import { showListing, showStatus, showVariables } from './listings.ts';
import { beginTransaction, commitTransaction, executeInsert, rollbackTransaction } from './loads.ts';
import { showBackendBlacklist, showBackends, showComputeNodes, showFrontends } from './nodes.ts';
import { executeOnBackend, updateBackendConfigs } from './onBackend.ts';
import { recoverTable } from './recycleBin.ts';
import { changeHints, checkTablets } from './repairs.ts';
import { setReplicaStatus, showReplicaDistribution, showReplicaStatus } from './replicas.ts';
import { executeSelect } from './select.ts';
import { kill, showProcesslist } from './sessions.ts';
import { addNodes, alterSnapshotInterval, showSnapshotStatus } from './sharedData/edition.ts';
import * as objects from './sharedData/objects.ts';
import * as shows from './sharedData/shows.ts';
import * as sharedDataTables from './sharedData/tables.ts';
import { changeVolume, describeVolume, showVolumes, switchSnapshots } from './sharedData/volumes.ts';
import { describe, showColumns, showCreateTable, showIndexes, showTableStatus, showTables } from './tables.ts';
import { showPartitions, showProc, showTablet, showTablets } from './tablets.ts';

/** What a statement does in a cluster that keeps its data on backends, and in one with shared data; where it does nothing it is refused. */
interface Execution<Kind extends StatementKind> {
  readonly replicated?: (session: Session, statement: StatementOf<Kind>) => Reply;
  readonly sharedData?: (session: Session, statement: StatementOf<Kind>, shared: SharedCluster) => Reply;
}

/** Both kinds of clusters do the same. */
function both<Kind extends StatementKind>(
  run: (session: Session, statement: StatementOf<Kind>) => Reply,
): Execution<Kind> {
  return { replicated: run, sharedData: run };
}

/** Every statement that the server understands. */
const executions: { readonly [Kind in StatementKind]: Execution<Kind> } = {
  use: both(useDatabase),
  setVariables: both(setVariables),
  setNames: both(setNames),
  kill: both(kill),
  call: both(executeCall),
  showProcesslist: both(showProcesslist),
  showVariables: both(showVariables),
  showStatus: both(showStatus),
  showListing: both(showListing),

  createDatabase: both(createDatabase),
  dropDatabase: both(dropDatabase),
  showDatabases: both(showDatabases),
  showCreateDatabase: both(showCreateDatabase),
  createTable: { replicated: createTable, sharedData: sharedDataTables.createTable },
  dropTable: { replicated: dropTable, sharedData: sharedDataTables.dropTable },
  recoverTable: { replicated: recoverTable, sharedData: sharedDataTables.recoverTable },
  alterTableSet: { replicated: alterTable },
  alterTableModifyPartitions: { replicated: modifyPartitions },
  showTables: both(showTables),
  showFullTables: both(showTables),
  showTableStatus: both(showTableStatus),
  showColumns: both(showColumns),
  showFullColumns: both(showColumns),
  showIndexes: both(showIndexes),
  showCreateTable: both(showCreateTable),
  describe: both(describe),
  showPartitions: { replicated: showPartitions, sharedData: shows.showPartitions },

  insert: { replicated: executeInsert, sharedData: sharedDataTables.insert },
  select: { replicated: executeSelect, sharedData: sharedDataTables.select },
  begin: { replicated: beginTransaction },
  commit: { replicated: commitTransaction },
  rollback: { replicated: rollbackTransaction },

  adminShowReplicaStatus: { replicated: showReplicaStatus },
  adminShowReplicaDistribution: { replicated: showReplicaDistribution },
  adminSetReplicaStatus: { replicated: setReplicaStatus },
  adminRepairTable: { replicated: changeHints },
  adminCancelRepairTable: { replicated: changeHints },
  adminCheckTablet: { replicated: checkTablets },
  adminExecute: { replicated: executeOnBackend },
  update: { replicated: updateBackendConfigs },
  showTablet: { replicated: showTablet },
  showTablets: { replicated: showTablets },
  showProc: { replicated: showProc },

  adminSetFrontendConfig: both(setConfig),
  adminShowFrontendConfig: both(showConfig),
  showFrontends: both(showFrontends),
  showComputeNodes: both(showComputeNodes),
  showBackends: { replicated: showBackends },
  showBackendBlacklist: { replicated: showBackendBlacklist },
  addBackends: { replicated: changeBackends },
  dropBackends: { replicated: changeBackends },
  decommissionBackends: { replicated: changeBackends },
  cancelDecommissionBackends: { replicated: changeBackends },
  modifyBackend: { replicated: modifyBackend },

  snapshotsOn: { sharedData: switchSnapshots },
  snapshotsOff: { sharedData: switchSnapshots },
  alterSnapshotInterval: { sharedData: alterSnapshotInterval },
  showSnapshotStatus: { sharedData: showSnapshotStatus },
  addNodes: { sharedData: addNodes },
  createVolume: { sharedData: changeVolume },
  alterVolume: { sharedData: changeVolume },
  dropVolume: { sharedData: changeVolume },
  setDefaultVolume: { sharedData: changeVolume },
  describeVolume: { sharedData: describeVolume },
  showVolumes: { sharedData: showVolumes },

  createNamed: { sharedData: objects.createNamed },
  dropNamed: { sharedData: objects.dropNamed },
  grantSelect: { sharedData: objects.changePrivilege },
  revokeSelect: { sharedData: objects.changePrivilege },
  showCatalogs: { sharedData: shows.showCatalogs },
  showUsers: { sharedData: shows.showUsers },
  showRoles: { sharedData: shows.showRoles },
  showGrants: { sharedData: shows.showGrants },
  showFunctions: { sharedData: shows.showFunctions },
  showRoutineLoads: { sharedData: shows.showRoutineLoads },
  showResourceGroups: { sharedData: shows.showResourceGroups },
  showRecycleBin: { sharedData: shows.showRecycleBin },
};

/** Runs a statement; throws a Refusal when it is refused. */
export function execute<Kind extends StatementKind>(session: Session, statement: StatementOf<Kind>): Reply {
  const { kind } = statement;
  const { replicated, sharedData } = executions[kind];
  const { shared } = session.cluster;
  if (shared === undefined) {
    if (replicated === undefined) throw withoutSharedData(kind);
    return replicated(session, statement);
  }
  // Procedures stand for what befalls a cluster from outside, whether its FE runs or not.
  if (kind !== 'call') checkIsUp(shared);
  if (sharedData === undefined) throw withoutBackends(kind);
  return sharedData(session, statement, shared);
}

/** The refusal of what only a cluster with shared data has (S01; snapshots.md#refusals). */
function withoutSharedData(kind: StatementKind): Refusal {
  return kind === 'snapshotsOn' || kind === 'snapshotsOff'
    ? analyzing('Automated snapshot only support share data mode')
    : refusal('This cluster keeps its data on backends; only one with shared data has this on this server');
}

/** The refusal of what only a cluster with backends has. */
function withoutBackends(kind: StatementKind): Refusal {
  const isTransaction = kind === 'begin' || kind === 'commit' || kind === 'rollback';
  const what = isTransaction ? 'transactions of several statements' : `tablets with replicas, which '${kind}' is about`;
  return refusal(`This cluster has shared data and no backends: it has no ${what}`);
}
