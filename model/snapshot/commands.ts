import type { SnapshotInterval } from './interval.ts';

/**
 * The words in which a shared-data cluster is driven: its topology, what clients and operators do to it, and what befalls
 * it. Symbolic like all of a scenario: volumes `v1`, snapshots by the number of their job from 1, loads `l1`.
 */

/** A storage volume as it is when a scenario starts. The first one is the default volume. */
export interface VolumeSpec {
  readonly name: string;
  /** Folder in the object store, for example `s3://bucket/cluster`; with or without a slash at its end. */
  readonly location: string;
}

/** A cluster whose data lies in an object store (S01). */
export interface SharedDataSpec {
  readonly volumes: readonly VolumeSpec[];
  /** Hosts of the FEs; the first one is the leader. */
  readonly frontends: readonly string[];
  readonly computeNodes: readonly string[];
  /** Another cluster has a snapshot in the location of the first volume, under a service id of its own. */
  readonly neighbour?: boolean;
}

/** An object that a snapshot must hold (S10). Names are unique within their kind. */
export type ClusterObject =
  | { readonly kind: 'catalog'; readonly name: string }
  | { readonly kind: 'database'; readonly name: string }
  /** A table lies on a volume: the default one when none is named. */
  | { readonly kind: 'table'; readonly name: string; readonly database: string; readonly volume?: string }
  | { readonly kind: 'view'; readonly name: string; readonly database: string }
  | { readonly kind: 'user'; readonly name: string }
  | { readonly kind: 'role'; readonly name: string }
  /** SELECT on a table, granted to a user. */
  | { readonly kind: 'grant'; readonly user: string; readonly table: string }
  /** A continuous load into a table. */
  | { readonly kind: 'loadJob'; readonly name: string; readonly table: string }
  | { readonly kind: 'resourceGroup'; readonly name: string }
  /** A function whose JAR is a local file: an external dependency that no snapshot holds. */
  | { readonly kind: 'function'; readonly name: string; readonly database: string };

export type ClusterObjectKind = ClusterObject['kind'];

/** A part of a snapshot's folder. */
export const snapshotParts = ['VERSION', 'ROLE', 'feImage', 'checksum', 'starmgrImage'] as const;
export type SnapshotPart = (typeof snapshotParts)[number];

/** What is restored: the snapshot of the nth job, or the `meta` folder of the volume that holds it. */
export interface RestoreSource {
  readonly from: 'snapshot' | 'meta';
  /** Number of the job from 1, in order of creation; of the last one that has a folder when absent. */
  readonly job?: number;
  /** The volume under which it is looked for: the one that the job wrote to when absent. */
  readonly volume?: string;
  readonly trailingSlashes?: number;
}

/** A frontend, compute node or volume as cluster_snapshot.yaml lists it. */
export interface RestoredFrontend {
  readonly host: string;
  readonly type?: 'follower' | 'observer';
}

export interface RestoredVolume {
  readonly name: string;
  readonly location: string;
}

/** Flaws in the file of a restore that must be refused. */
export const restoreFlaws = [
  'unknownVolume',
  'noPath',
  'wrongSuffix',
  'leaderListed',
  'duplicateHost',
  'badPort',
] as const;
export type RestoreFlaw = (typeof restoreFlaws)[number];

/**
 * The leader is stopped and started with `--cluster_snapshot` and a file with these sections (S12 to S16); the other FEs and
 * the compute nodes follow with empty folders. Absent sections are absent from the file. All volumes that the file needs are
 * listed by whoever runs the command, those of `volumes` with other locations.
 */
export interface Restore {
  readonly do: 'restore';
  readonly source: RestoreSource;
  readonly frontends?: readonly RestoredFrontend[];
  readonly computeNodes?: readonly string[];
  readonly volumes?: readonly RestoredVolume[];
  /** A flaw in the file that must be refused before anything is touched. */
  readonly flaw?: RestoreFlaw;
  /** The FE is killed after so many steps of the restore; it is then down until it is restored again. */
  readonly killedAfter?: number;
}

export type NodeRole = 'follower' | 'observer' | 'computeNode';

/** ALTER SYSTEM ADD FOLLOWER, OBSERVER or COMPUTE NODE, with the usual port (S21). */
export interface AddNode {
  readonly do: 'addNode';
  readonly role: NodeRole;
  readonly host: string;
}

export type SnapshotCommand =
  /** ADMIN SET AUTOMATED CLUSTER SNAPSHOT ON [INTERVAL n unit] [STORAGE VOLUME v]; an interval only in the edition 4.0. */
  | { readonly do: 'enableSnapshots'; readonly volume?: string; readonly interval?: SnapshotInterval }
  /** ADMIN ALTER AUTOMATED CLUSTER SNAPSHOT SET INTERVAL n unit (S18). */
  | { readonly do: 'alterSnapshotInterval'; readonly interval: SnapshotInterval }
  /** ADMIN SHOW AUTOMATED CLUSTER SNAPSHOT (S19). */
  | { readonly do: 'showSnapshotStatus' }
  | AddNode
  /** ADMIN SET AUTOMATED CLUSTER SNAPSHOT OFF. */
  | { readonly do: 'disableSnapshots' }
  /** A statement that creates a snapshot by hand; must be refused (S01). */
  | { readonly do: 'createSnapshot' }
  | { readonly do: 'createVolume'; readonly volume: string; readonly location: string }
  | { readonly do: 'alterVolume'; readonly volume: string; readonly comment: string }
  | { readonly do: 'dropVolume'; readonly volume: string }
  | { readonly do: 'setDefaultVolume'; readonly volume: string }
  /** DESC STORAGE VOLUME. */
  | { readonly do: 'describeVolume'; readonly volume: string }
  | { readonly do: 'createObject'; readonly object: ClusterObject }
  /** A dropped table goes to the recycle bin; with a database all that lies in it goes. */
  | {
      readonly do: 'dropObject';
      readonly object: ClusterObject;
      /** For a table that is never recovered: a real frontend truncates it first. The effect must be the same. */
      readonly truncatedFirst?: boolean;
      /** Likewise, a stepped frontend drops its partition first. */
      readonly partitionFirst?: boolean;
      /** For a table that is never named again: a stepped frontend drops only its partition, without which no observation shows it. */
      readonly partitionOnly?: boolean;
      /** For a table or database that is never recovered: a stepped frontend drops it with FORCE. */
      readonly force?: boolean;
    }
  | { readonly do: 'recoverTable'; readonly table: string }
  /** A load into a table: answered when visible, or COMMITTED while publishing is held up. */
  | { readonly do: 'writeTable'; readonly load: string; readonly table: string }
  | { readonly do: 'readTable'; readonly table: string }
  /** Committed loads stay unpublished while on. */
  | { readonly do: 'holdPublish'; readonly on: boolean }
  /** Removes garbage of all tables: what the usual pass may remove, or everything that is not visible (`full`). */
  | { readonly do: 'vacuum'; readonly full: boolean }
  /** Erases what is in the recycle bin as far as that is allowed. */
  | { readonly do: 'eraseRecycleBin' }
  /** A metadata checkpoint outside any snapshot job. */
  | { readonly do: 'checkpoint' }
  /** The n-th request of a kind to the store from now on fails, once. */
  | {
      readonly do: 'failStore';
      readonly request: 'put' | 'delete' | 'list' | 'get';
      readonly nth: number;
      /** The store of a stepped frontend carries the request out, and only the answer is lost. Any other refuses it. */
      readonly timesOut?: boolean;
    }
  /** All requests to the store fail while on. */
  | { readonly do: 'breakStore'; readonly on: boolean }
  /** A part of the folder of the nth job's snapshot is gone or cut short. */
  | {
      readonly do: 'damageSnapshot';
      readonly job: number;
      readonly part: SnapshotPart;
      readonly how: 'remove' | 'truncate';
    }
  /** All objects of a volume are copied to another location, as an operator does before a restore elsewhere. */
  | { readonly do: 'copyVolume'; readonly volume: string; readonly location: string }
  /** The leader FE dies; nothing but `restartFrontend`, `restore` and the passing of time is possible then. */
  | { readonly do: 'crashFrontend' }
  | { readonly do: 'restartFrontend' }
  /** The wall clock of the FE is set forward or back. */
  | { readonly do: 'stepClock'; readonly seconds: number }
  | Restore;
