import type { Obeys } from '../commands/switches.ts';
import { suffers } from '../replication/backendFaults.ts';
import { partitionWith, replicaWith, tabletWith, withVersions } from '../replication/change.ts';
import { withRowset } from '../replication/copies.ts';
import { hasPublished } from '../replication/decisions/versions.ts';
import { backendById, copyOn, type Draft, putPartition, putTablet, tableById, tabletAt } from '../replication/draft.ts';
import type { LoadTransaction, Replica, Table, TabletWrite } from '../replication/state.ts';
import { keptOf, updated } from '../util/lists.ts';
import { type Count, countInTablets, forgetLoad, isCommitted, markOthersAsLagging, versionIn } from './counting.ts';

/** What switches do to publications. */
export type Obeyed = Obeys<'publish' | 'publishAnswer', { 'publish stalls': true; 'publish answers lost': true }>;

/** Tries again to publish every committed load. The clock calls this while time passes. */
export function publishCommitted(draft: Draft): void {
  for (const load of draft.state.loads) if (isCommitted(load)) publish(draft, load);
}

/** Tries to make a committed load visible (R02), and says whether it is. If not, it waits; it never fails. */
export function publish(draft: Draft, load: LoadTransaction): boolean {
  const table = tableById(draft.state, load.tableId);
  if (table === undefined || !isNextInOrder(draft, table, load)) return false;
  for (const write of load.writes) publishOnBackends(draft, load, write);
  const holders = holdersOf(draft, table, load);
  if (!areEnough(draft, load, holders)) return false;
  raiseVisibleVersions(draft, table, load);
  for (const count of holders) showTablet(draft, load, count);
  forgetLoad(draft, load);
  return true;
}

/** Versions become visible in order, so a load waits for the one before it in each of its partitions. */
function isNextInOrder({ rules, planted }: Draft, table: Table, { partitions, versions }: LoadTransaction): boolean {
  return partitions.every(
    (index, nth) =>
      !planted.publicationCovers('order', nth) ||
      rules.mayPublish(table.partitions[index]?.visibleVersion ?? 0, versions[nth] ?? 0),
  );
}

/**
 * Each backend that has stored the rows puts them in place, whether or not the others can. The FE then raises the version of
 * the replica, unless it lacks an earlier one.
 */
export function publishOnBackends(draft: Draft, load: LoadTransaction, { ordinal, written }: TabletWrite): void {
  const tablet = tabletAt(draft, ordinal);
  if (tablet === undefined) return;
  const version = versionIn(load, tablet);
  const rowset = { first: version, last: version, loads: [load.label] };
  let { copies } = tablet;
  const replicas = updated(tablet.replicas, (replica) => {
    const copy = copyOn(tablet, replica.backendId);
    if (copy === undefined || !written.includes(replica.id) || !canPublish(draft, replica)) return replica;
    copies = updated(copies, (other) => (other.backendId === copy.backendId ? withRowset(copy, rowset) : other));
    const rises = hasAllBefore(draft, replica, version) && !hasPublished(replica, version);
    return rises ? withVersions(replica, draft.rules.afterPublish(replica, version, true)) : replica;
  });
  if (replicas !== tablet.replicas || copies !== tablet.copies)
    putTablet(draft, tabletWith(tablet, { replicas, copies }));
}

function canPublish({ state, planted }: Draft, { backendId }: Replica): boolean {
  const backend = backendById(state, backendId);
  if (backend?.running !== true || suffers(backend, 'publish stalls')) return false;
  // A tablet report makes up for a lost answer, and takes no time here.
  return !suffers(backend, 'publish answers lost') || planted.learnsFromReports();
}

/** A replica that stands right before this version lacks nothing so far, even if it has missed a later load. */
function hasAllBefore({ rules }: Draft, replica: Replica, version: number): boolean {
  return rules.countsAsSuccess(replica.version === version - 1 ? ignoringMissedLoads(replica) : replica);
}

/**
 * The replicas that hold the version of a load. One that got it by a clone counts too, so the loss of a backend does not hold
 * the load up for good. So does one that has missed a later load, except in releases.
 */
export function holdersOf(draft: Draft, table: Table, load: LoadTransaction): Count[] {
  const { rules, state, planted } = draft;
  return countInTablets(
    draft,
    table,
    load,
    (replica, hasStored, tablet) =>
      hasPublished(replica, versionIn(load, tablet)) &&
      isInCluster(draft, replica) &&
      rules.countsAsSuccess(state.config.publishedBy === 'holders' ? ignoringMissedLoads(replica) : replica) &&
      planted.countsForPublication(hasStored),
  );
}

/** Every tablet needs its quorum of holders, and must stay readable. */
function areEnough(draft: Draft, { partitions }: LoadTransaction, holders: readonly Count[]): boolean {
  const counts = keptOf(holders, ({ tablet }) =>
    draft.planted.publicationCovers('quorum', partitions.indexOf(tablet.partition)),
  );
  return draft.rules.loadSucceeds(counts) && !counts.some((count) => wouldAllLag(draft, count));
}

/**
 * Every holder has missed a later load, and the replicas that have missed nothing have not published yet. If the load became
 * visible now, those would lag as well, and none would be left to read or to clone from.
 */
function wouldAllLag(draft: Draft, { tablet, replicas: holders }: Count): boolean {
  const hasMissedNothing = (replica: Replica): boolean =>
    replica.lastFailedVersion < 0 && !replica.bad && replica.state !== 'CLONE' && isInCluster(draft, replica);
  return holders.length > 0 && !holders.some(hasMissedNothing) && tablet.replicas.some(hasMissedNothing);
}

/** A load becomes visible in all its partitions at once. */
function raiseVisibleVersions(draft: Draft, table: Table, { partitions, versions }: LoadTransaction): void {
  let current = table;
  partitions.forEach((index, nth) => {
    const partition = current.partitions[index];
    const visibleVersion = versions[nth];
    if (partition === undefined || visibleVersion === undefined) return;
    if (!draft.planted.publicationCovers('version', nth)) return;
    current = putPartition(draft, current, index, partitionWith(partition, { visibleVersion }));
  });
}

/** Clients see the new version now. A replica that does not hold it lags from here on, even if it has stored the rows. */
export function showTablet(draft: Draft, load: LoadTransaction, holders: Count): void {
  draft.touched.add(holders.tablet.ordinal);
  draft.changes += 1;
  markOthersAsLagging(draft, load, holders);
}

function isInCluster({ state }: Draft, { backendId }: Replica): boolean {
  return backendById(state, backendId) !== undefined;
}

function ignoringMissedLoads(replica: Replica): Replica {
  return replica.lastFailedVersion === -1 ? replica : replicaWith(replica, { lastFailedVersion: -1 });
}
