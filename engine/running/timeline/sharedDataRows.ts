import type { BucketView, CatalogView, SharedDataView, SnapshotFolderView } from '../../../model/views/sharedData.ts';
import type { ClusterSnapshotJobRow, ClusterSnapshotRow } from '../../../model/views/snapshot.ts';
import { Folders } from '../../../properties/questions/index.ts';
import type { Aliases } from './aliases.ts';
import { row, seconds } from './row.ts';
import type { Row } from './types.ts';

/** The rows of a shared-data cluster and its bucket. */
export function sharedDataRows(seen: SharedDataView, names: Aliases): Row[] {
  return [
    ...clusterRows(seen),
    ...seen.jobs.map((job) => jobRow(job, names)),
    ...seen.snapshots.map((snapshot) => snapshotRow(snapshot, names)),
    ...seen.bucket.folders.map((folder) => folderRow(folder, names)),
    ...dataRows(seen.bucket),
    ...catalogRows(seen.catalog),
  ];
}

function clusterRows(seen: SharedDataView): Row[] {
  const { isUp, restoreState, frontends, computeNodes } = seen;
  const agree =
    JSON.stringify([seen.snapshots, seen.jobs]) === JSON.stringify([seen.followerSnapshots, seen.followerJobs]);
  const State = isUp ? (restoreState === 'restoring' ? 'restoring' : 'up') : 'down';
  return [
    row('cluster', 'leader FE', [], { State, Interval: seconds(seen.intervalMs) }),
    ...(agree ? [] : [row('cluster', 'other FEs', [], { State: 'out of step' })]),
    ...listRows({ frontends: frontends.map(({ host, role }) => `${host} (${role})`), 'compute nodes': computeNodes }),
  ];
}

function jobRow(job: ClusterSnapshotJobRow, names: Aliases): Row {
  return row('job', names.of('job', job.JOB_ID), [names.of('snapshot', job.SNAPSHOT_NAME)], {
    State: job.STATE,
    Created: seconds(job.CREATED_TIME),
    Finished: seconds(job.FINISHED_TIME),
    Error: job.ERROR_MESSAGE,
  });
}

function snapshotRow(snapshot: ClusterSnapshotRow, names: Aliases): Row {
  const name = names.of('snapshot', snapshot.SNAPSHOT_NAME);
  return row('snapshot', `row of ${name}`, [name], {
    Volume: snapshot.STORAGE_VOLUME,
    JournalIds: `${snapshot.FE_JOURNAL_ID} and ${snapshot.STARMGR_JOURNAL_ID}`,
    Path: snapshot.STORAGE_PATH,
  });
}

function folderRow(folder: SnapshotFolderView, names: Aliases): Row {
  const name = names.of('snapshot', folder.name);
  return row('folder', `folder of ${name} on ${folder.volume}`, [name], {
    State: Folders.isRestorable(folder) ? 'intact' : 'incomplete',
    Files: folder.files.map(({ path }) => path).join(' '),
  });
}

function dataRows({ data, strays }: BucketView): Row[] {
  return Object.entries({ 'data objects': data.size, 'stray objects': strays.length })
    .filter(([, Count]) => Count > 0)
    .map(([name, Count]) => row('data', name, [], { Count }));
}

function catalogRows({ tables, volumes, loadJobs, resourceGroups, recycled, ...lists }: CatalogView): Row[] {
  return [
    ...tables.map(({ name, volume, loads }) =>
      row('table', `table ${name}`, [name], {
        Rows: loads === undefined ? 'unreadable' : loads.join(', ') || 'none',
        Volume: volume,
      }),
    ),
    ...volumes.map(({ name, location, isDefault, comment }) =>
      row('catalog', `volume ${name}`, [name], {
        Location: location,
        Default: isDefault || undefined,
        Comment: comment,
      }),
    ),
    ...listRows({ ...lists, 'load jobs': loadJobs, 'resource groups': resourceGroups, 'recycle bin': recycled }),
  ];
}

function listRows(lists: Readonly<Record<string, readonly string[]>>): Row[] {
  return Object.entries(lists)
    .filter(([, members]) => members.length > 0)
    .map(([name, members]) => row('catalog', name, [], { Members: members.join(', ') }));
}
