import { tabletWith, withVersions } from '../replication/change.ts';
import { type Draft, putTablet, tabletAt } from '../replication/draft.ts';
import { suspect } from '../replication/shortcuts/suspects.ts';
import type { LoadTransaction, Replica, Table, Tablet } from '../replication/state.ts';
import { keptOf } from '../util/lists.ts';
import type { Acknowledgements } from './rules.ts';

/** The replicas of one tablet that count towards the quorum of a load. */
export interface Count extends Acknowledgements {
  readonly tablet: Tablet;
  readonly replicas: readonly Replica[];
}

/** How many replicas a tablet should have: `replication_num` of its partition. */
export function replicationNumOf({ planted }: Draft, table: Table, tablet: Tablet): number {
  return planted.replicationNumOf(table.partitions[tablet.partition]?.replicationNum ?? 0, table.replicationNum);
}

/** Counts in each tablet of a load. The quorum is the one that holds now, also if it was another when the load began. */
export function countInTablets(
  draft: Draft,
  table: Table,
  load: LoadTransaction,
  counts: (replica: Replica, hasStored: boolean, tablet: Tablet) => boolean,
): Count[] {
  const found: Count[] = [];
  for (const { ordinal, written } of load.writes) {
    const tablet = tabletAt(draft, ordinal);
    if (tablet === undefined) continue;
    const replicas = keptOf(tablet.replicas, (replica) => counts(replica, written.includes(replica.id), tablet));
    const quorum = draft.rules.quorumSize(replicationNumOf(draft, table, tablet), table.writeQuorum);
    found.push({ tablet, replicas, acknowledged: replicas.length, quorum });
  }
  return found;
}

/** Every replica that was not counted has missed the load, and lags until it is repaired (R05). */
export function markOthersAsLagging(draft: Draft, load: LoadTransaction, { tablet, replicas: counted }: Count): void {
  if (counted.length === tablet.replicas.length) return;
  const version = versionIn(load, tablet);
  const replicas = tablet.replicas.map((replica) =>
    counted.includes(replica) ? replica : withVersions(replica, draft.rules.afterPublish(replica, version, false)),
  );
  putTablet(draft, tabletWith(tablet, { replicas }));
  suspect(draft, tablet.ordinal);
}

/** The version that a committed load has in the partition of a tablet. */
export function versionIn({ partitions, versions }: LoadTransaction, { partition }: Tablet): number {
  return versions[partitions.indexOf(partition)] ?? 0;
}

/** Whether a load has been given its versions. */
export function isCommitted({ versions }: LoadTransaction): boolean {
  return versions.length > 0;
}

/** A load that is visible, refused or aborted is no longer in flight. */
export function forgetLoad(draft: Draft, { id }: LoadTransaction): void {
  draft.state.loads = draft.state.loads.filter((other) => other.id !== id);
}
