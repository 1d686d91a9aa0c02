import { balanceStatView, mediaView, shownIndexesView } from '../../../model/operations/views.ts';
import { databasesView, disksView, distributionView, tablesView } from '../../../model/views/catalog.ts';
import * as replication from '../../../model/views/replication.ts';
import { clusterSnapshotJobsView, clusterSnapshotsView, snapshotStatusView } from '../../../model/views/snapshot.ts';
import type { View } from '../../../model/views/view.ts';
import type { Subject } from '../../../properties/operations/index.ts';

/** A view as it is told by its columns. */
export interface KnownView {
  readonly subject: Subject;
  /** The names of its columns, by their spelling in lower case. */
  readonly names: ReadonlyMap<string, string>;
}

/** Those that no check reads are here so that they are not taken for another one. */
const views: readonly (readonly [Subject, View<object>])[] = [
  ['replicaStatus', replication.replicaStatusView],
  ['distribution', distributionView],
  ['tablets', replication.tabletsView],
  ['statistic', replication.statisticView],
  ['tasks', replication.tasksView],
  ['slots', replication.slotsView],
  ['snapshots', clusterSnapshotsView],
  ['snapshotJobs', clusterSnapshotJobsView],
  ['balance', balanceStatView],
  ['balance', mediaView],
  ['balance', replication.loadView],
  ['balance', shownIndexesView],
  ['other', replication.tabletView],
  ['other', replication.replicasView],
  ['other', replication.statisticDetailView],
  ['other', replication.backendsView],
  ['other', replication.partitionsView],
  ['other', replication.hintsView],
  ['other', snapshotStatusView],
  ['other', databasesView],
  ['other', disksView],
  ['other', tablesView],
  ['other', replication.configView],
  ['other', replication.partitionsMetaView],
  ['other', replication.balanceView],
];

const known: readonly KnownView[] = views.map(([subject, { columns }]) => ({
  subject,
  names: new Map(Object.keys(columns).map((name) => [name.toLowerCase(), name])),
}));

/**
 * The views that have most of these columns. People leave columns out, and other releases have more of them, so that half of them
 * will do; several views fit where only common ones are left.
 */
export function viewsWith(columns: readonly string[]): readonly KnownView[] {
  const names = [...new Set(columns.map((name) => name.toLowerCase()))];
  const shared = known.map((view) => names.filter((name) => view.names.has(name)).length);
  const most = Math.max(1, columns.length / 2, ...shared);
  return known.filter((_view, nth) => shared[nth] === most);
}

/** Whether these are names of columns, though nothing else says so. */
export function isKnownHead(columns: readonly string[]): boolean {
  if (columns.length < 2) return false;
  const [view] = viewsWith(columns);
  return view !== undefined && columns.filter((name) => view.names.has(name.toLowerCase())).length >= 2;
}
