import {
  type ClusterObject,
  type RestoredFrontend,
  type RestoredVolume,
  type RestoreSource,
  restoreFlaws,
  type SnapshotCommand,
  snapshotParts,
} from '../../model/snapshot/commands.ts';
import type { SnapshotInterval } from '../../model/snapshot/interval.ts';
import {
  between,
  type Cases,
  definition,
  flag,
  listOf,
  matching,
  named,
  oneOf,
  optional,
  tagged,
} from '../../model/util/schema.ts';
import { host, location, name, word } from './words.ts';

const ordinal = between(1, 100_000);

const objects: Cases<ClusterObject, 'kind'> = {
  catalog: ['An external catalog.', { name }],
  database: ['A database.', { name }],
  table: ['A table, on the default volume when none is named.', { name, database: name, volume: optional(name) }],
  view: ['A view.', { name, database: name }],
  user: ['A user.', { name }],
  role: ['A role.', { name }],
  grant: ['SELECT on a table, granted to a user.', { user: name, table: name }],
  loadJob: ['A continuous load into a table.', { name, table: name }],
  resourceGroup: ['A resource group.', { name }],
  function: ['A function whose JAR is a local file.', { name, database: name }],
};

const clusterObject = named(
  'clusterObject',
  'An object that a snapshot must hold (S10).',
  tagged<ClusterObject, 'kind'>('kind', objects),
);

const interval = definition<SnapshotInterval>(
  'interval',
  'The time between two snapshots. A system takes a positive number of SECOND, MINUTE, HOUR, DAY or WEEK (S17).',
  { value: between(0, 1_000_000), unit: matching('^[A-Za-z]{1,16}$') },
);

const restoreSource = definition<RestoreSource>(
  'restoreSource',
  'What is restored: a snapshot, or the newest one in a meta folder.',
  {
    from: oneOf(['snapshot', 'meta']),
    job: optional(ordinal),
    volume: optional(name),
    trailingSlashes: optional(between(0, 64)),
  },
);

const restoredFrontend = definition<RestoredFrontend>(
  'restoredFrontend',
  'A frontend as cluster_snapshot.yaml lists it.',
  { host, type: optional(oneOf(['follower', 'observer'])) },
);

const restoredVolume = definition<RestoredVolume>(
  'restoredVolume',
  'A storage volume as cluster_snapshot.yaml lists it.',
  { name, location },
);

/** The form of each command for a cluster with shared data. */
export const snapshotCommands: Cases<SnapshotCommand, 'do'> = {
  enableSnapshots: [
    'Turns automated snapshots on, on the default volume when none is named (S02, S03).',
    { interval: optional(interval), volume: optional(name) },
  ],
  disableSnapshots: ['Turns automated snapshots off (S07).', {}],
  createSnapshot: ['Creates a snapshot by hand, which must be refused (S01).', {}],
  createVolume: ['Creates a storage volume.', { volume: name, location }],
  alterVolume: ['Changes the comment of a storage volume.', { volume: name, comment: word }],
  dropVolume: ['Drops a storage volume.', { volume: name }],
  setDefaultVolume: ['Makes a storage volume the default one.', { volume: name }],
  describeVolume: ['Describes a storage volume, as DESC STORAGE VOLUME does.', { volume: name }],
  createObject: ['Creates an object that a snapshot must hold (S10).', { object: clusterObject }],
  dropObject: [
    'Drops an object, and with a database all that lies in it.',
    {
      object: clusterObject,
      truncatedFirst: optional('For a table that is never recovered: a real frontend truncates it first.', flag),
      partitionFirst: optional('Likewise, a stepped frontend drops its partition first.', flag),
      partitionOnly: optional(
        'For a table that is never named again: a stepped frontend drops only its partition.',
        flag,
      ),
      force: optional('For a table or database that is never recovered: a stepped frontend drops it with FORCE.', flag),
    },
  ],
  recoverTable: ['Recovers a table from the recycle bin.', { table: name }],
  writeTable: ['A load into a table.', { load: name, table: name }],
  readTable: ['Reads a table.', { table: name }],
  holdPublish: ['Committed loads stay unpublished, or no longer.', { on: flag }],
  vacuum: [
    'Removes garbage of all tables: what the usual pass may remove, or all that is not visible.',
    { full: flag },
  ],
  eraseRecycleBin: ['Erases what is in the recycle bin as far as that is allowed.', {}],
  checkpoint: ['Makes a checkpoint of the metadata outside any snapshot job.', {}],
  failStore: [
    'Lets the n-th request of a kind to the store from now on fail, once.',
    {
      request: oneOf(['put', 'delete', 'list', 'get']),
      nth: ordinal,
      timesOut: optional('The store of a stepped frontend carries the request out, and only the answer is lost.', flag),
    },
  ],
  breakStore: ['All requests to the store fail, or no longer.', { on: flag }],
  damageSnapshot: [
    'Removes or cuts a part of the snapshot of the nth job.',
    { job: ordinal, part: oneOf(snapshotParts), how: oneOf(['remove', 'truncate']) },
  ],
  copyVolume: ['Copies all objects of a storage volume to another location.', { volume: name, location }],
  crashFrontend: ['The leader FE dies.', {}],
  restartFrontend: ['The leader FE is started again.', {}],
  stepClock: ['Sets the wall clock of the FE forward or back.', { seconds: between(-31_536_000, 31_536_000) }],
  restore: [
    'Restores the cluster with a cluster_snapshot.yaml that has these sections (S12 to S16).',
    {
      source: restoreSource,
      frontends: optional(listOf(restoredFrontend, 64)),
      computeNodes: optional(listOf(host, 256)),
      volumes: optional(listOf(restoredVolume, 64)),
      flaw: optional('A flaw in the file that must be refused before anything is touched.', oneOf(restoreFlaws)),
      killedAfter: optional('The FE is killed after so many steps of the restore.', between(0, 100_000)),
    },
  ],
  alterSnapshotInterval: ['Changes the interval of automated snapshots (S18).', { interval }],
  showSnapshotStatus: ['Shows the status of automated snapshots (S19).', {}],
  addNode: [
    'Adds a node to a cluster with shared data (S21).',
    { role: oneOf(['follower', 'observer', 'computeNode']), host: name },
  ],
};
