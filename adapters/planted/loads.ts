import { partitionWith } from '../../model/replication/change.ts';
import { type Draft, putPartition, tabletAt } from '../../model/replication/draft.ts';
import type { Effects } from '../../model/replication/faultPoints/effects.ts';
import type { LoadTransaction, Table, TabletWrite } from '../../model/replication/state.ts';
import { acknowledgementsOf, targetsOf } from '../../model/writeQuorum/loads.ts';
import { lostReplicas } from '../../model/writeQuorum/messages.ts';
import { holdersOf, publishOnBackends, showTablet } from '../../model/writeQuorum/publication.ts';

/** Loads that are refused earlier than the reference refuses them, or that show although they have failed. */
export const loadEffects: Effects<Draft> = {
  quorumForUnknown: ({ planted }) => planted.unknownWriteQuorum(),
  refusalOfWrite: ({ state, planted }, tablet, written, quorum) =>
    planted.awaitsCommit(written, quorum) ? undefined : lostReplicas(state, tablet, written, quorum),
  refusalOfLoad: (draft, { writeQuorum }, writes) =>
    draft.planted.toleratesFailures(failedBackends(draft, writes), writeQuorum)
      ? undefined
      : 'intolerable failure of a backend',
  afterFailedCommit: publishInPart,
};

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
