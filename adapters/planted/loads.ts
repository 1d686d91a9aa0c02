import { partitionWith, withVersions } from '../../model/replication/change.ts';
import { type Draft, putPartition, putReplica, tabletAt } from '../../model/replication/draft.ts';
import type { Effects } from '../../model/replication/faultPoints/effects.ts';
import type { LoadTransaction, Table, Tablet, TabletWrite } from '../../model/replication/state.ts';
import { versionIn } from '../../model/writeQuorum/counting.ts';
import { acknowledgementsOf, commitLoad, targetsOf } from '../../model/writeQuorum/loads.ts';
import { lostReplicas } from '../../model/writeQuorum/messages.ts';
import { holdersOf, publishOnBackends, showTablet } from '../../model/writeQuorum/publication.ts';

/** Loads that are refused earlier than the reference refuses them, or that show where they must not. */
export const loadEffects: Effects<Draft> = {
  quorumForUnknown: ({ planted }) => planted.unknownWriteQuorum(),
  refusalOfWrite: ({ state, planted }, tablet, written, quorum) =>
    planted.awaitsCommit(written, quorum) ? undefined : lostReplicas(state, tablet, written, quorum),
  refusalOfLoad: (draft, { writeQuorum }, writes) =>
    draft.planted.toleratesFailures(failedBackends(draft, writes), writeQuorum)
      ? undefined
      : 'intolerable failure of a backend',
  afterFailedCommit: publishInPart,
  afterPrepare(draft, label) {
    if (draft.planted.commitsWhenPrepared()) commitLoad(draft, label);
  },
  afterVisibleCommit: creditLatecomers,
};

/** Only the records change: no backend gets the rows. Ids rise, so a replica that came later has a higher one than the load. */
function creditLatecomers(draft: Draft, load: LoadTransaction, former: Tablet): void {
  if (load.preparedMs === undefined) return;
  for (const replica of former.replicas.filter(({ id }) => id > load.id)) {
    const clone = draft.state.history.find(({ replicaId, state }) => replicaId === replica.id && state === 'FINISHED');
    const versions = draft.planted.versionsOfLatecomer(replica, versionIn(load, former), clone?.type);
    const tablet = tabletAt(draft, former.ordinal);
    if (versions !== undefined && tablet !== undefined) putReplica(draft, tablet, withVersions(replica, versions));
  }
}

function failedBackends(draft: Draft, writes: readonly TabletWrite[]): number {
  const failed = new Set<number>();
  for (const { ordinal, written } of writes) {
    const tablet = tabletAt(draft, ordinal);
    for (const { id, backendId } of tablet === undefined ? [] : targetsOf(draft, tablet)) {
      if (!written.includes(id)) failed.add(backendId);
    }
  }
  return failed.size;
}

/** Some tablets of a load that has failed become visible all the same. */
function publishInPart(draft: Draft, table: Table, load: LoadTransaction): void {
  const shown = acknowledgementsOf(draft, table, load).filter((count) => draft.planted.publishesFailedLoad(count));
  if (shown.length === 0) return;
  const partitions = [...new Set(shown.map(({ tablet }) => tablet.partition))];
  let current = table;
  const versions = partitions.map((index) => {
    const partition = current.partitions[index];
    const version = (partition?.committedVersion ?? 0) + 1;
    const raised = partition && partitionWith(partition, { committedVersion: version, visibleVersion: version });
    if (raised !== undefined) current = putPartition(draft, current, index, raised);
    return version;
  });
  const writes = load.writes.filter(({ ordinal }) => shown.some(({ tablet }) => tablet.ordinal === ordinal));
  const part = { ...load, partitions, versions, writes };
  for (const write of writes) publishOnBackends(draft, part, write);
  for (const holders of holdersOf(draft, current, part)) showTablet(draft, part, holders);
}
