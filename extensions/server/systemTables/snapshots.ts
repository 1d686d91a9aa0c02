import type { Profile } from '../../../model/profile.ts';
import { jobRows, snapshotRows } from '../../../model/snapshot/look.ts';
import { clusterSnapshotJobsView, clusterSnapshotsView } from '../../../model/views/snapshot.ts';
import { columnsIn, encodeRow, type RowOf, type View } from '../../../model/views/view.ts';
import type { SharedCluster } from '../clusters/sharedData.ts';
import type { Cell } from '../protocol/index.ts';
import { type SystemTable, type SystemType, systemDefinition } from './systemTable.ts';

/** cluster_snapshots; a cluster without shared data has none (snapshots.md#refusals). */
export function snapshotsTable(profile: Profile, shared?: SharedCluster): SystemTable {
  const rows = shared === undefined ? [] : snapshotRows(shared.rules, shared.state, shared.state.meta.manager);
  return tableOf(clusterSnapshotsView, profile, rows);
}

/** cluster_snapshot_jobs, likewise. */
export function jobsTable(profile: Profile, shared?: SharedCluster): SystemTable {
  const rows = shared === undefined ? [] : jobRows(shared.rules, shared.state.meta.manager);
  return tableOf(clusterSnapshotJobsView, profile, rows);
}

/** The documents print the headers in small letters, releases define them in capitals (snapshots.md#reading-the-views). */
function tableOf<C extends object>(of: View<C>, profile: Profile, rows: readonly RowOf<View<C>>[]): SystemTable {
  const columns = columnsIn(of, profile);
  const cased = (name: string): string => (profile.columns === 'main' ? name : name.toLowerCase());
  const types = Object.fromEntries(columns.map(({ name, kind }) => [cased(name), typeOf(kind)]));
  const isTime = columns.map(({ kind }) => kind === 'time');
  return {
    definition: systemDefinition(types),
    rows: rows.map((row) =>
      encodeRow(of, row, profile).map((cell, nth) => (isTime[nth] === true ? moment(cell) : cell)),
    ),
  };
}

function typeOf(kind: ReturnType<typeof columnsIn>[number]['kind']): SystemType {
  if (kind === 'id' || kind === 'int') return 'bigint';
  return kind === 'time' ? 'datetime' : 'varchar';
}

/** What has not come yet is NULL in a table (snapshots.md#view-cluster_snapshot_jobs). */
function moment(cell: Cell): Cell {
  return cell === 'N/A' ? null : cell;
}
