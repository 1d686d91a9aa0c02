import { backendById } from '../replication/draft.ts';
import { nameOf } from '../replication/names.ts';
import type { Backend, LoadTransaction, State, Table, Tablet } from '../replication/state.ts';
import type { Count } from './counting.ts';

/** `beId:V/LFV/LSV/minReadable:STATE:BESTATE` of every replica (loads.md#planning). */
function replicaInfos(state: State, tablet: Tablet): string {
  return tablet.replicas
    .map((replica) => {
      const backend = backendById(state, replica.backendId);
      const liveness = backend === undefined ? 'NIL' : livenessOf(backend);
      const condition = replica.bad ? 'BAD' : replica.state;
      const versions = `${replica.version}/${replica.lastFailedVersion}/${replica.lastSuccessVersion}/0`;
      return `${replica.backendId}:${versions}:${condition}:${liveness},`;
    })
    .join('');
}

function livenessOf(backend: Backend): string {
  if (!backend.alive) return 'DEAD';
  return backend.decommissioned ? 'DECOMM' : 'ALIVE';
}

/** Why a load is not even planned: too few replicas can be written (loads.md#planning). */
export function lostReplicas(state: State, tablet: Tablet, targets: number, quorum: number): string {
  return (
    `Tablet lost replicas. Check if any backend is down or not. tablet_id: ${tablet.id}, ` +
    `replicas: ${replicaInfos(state, tablet)}. ` +
    `Check quorum number failed(OlapTableSink): BeReplicaSize:${targets}, quorum:${quorum}`
  );
}

/** Why a load fails at commit (loads.md#commit). */
export function quorumFailure(
  state: State,
  table: Table,
  transaction: LoadTransaction,
  counts: readonly Count[],
): string {
  const short = counts.find(({ acknowledged, quorum }) => acknowledged < quorum);
  const backends = short?.replicas.map((replica) => replica.backendId).join(', ') ?? '';
  return (
    `Commit failed. txn: ${transaction.id} table: ${nameOf(table)} tablet: ${short?.tablet.id ?? -1} ` +
    `quorum: ${short?.acknowledged ?? 0}<${short?.quorum ?? 0} ` +
    `errorReplicas: ${short === undefined ? '' : replicaInfos(state, short.tablet)} commitBackends: [${backends}]`
  );
}
