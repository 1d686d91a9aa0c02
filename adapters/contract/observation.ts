import type { Medium } from '../../model/scenario.ts';
import type { Vector } from '../../model/util/vector.ts';
import type { HintRow, LoadRow, ReplicaStatusRow, SlotsRow, TaskRow } from '../../model/views/replication.ts';
import type { SharedDataView } from '../../model/views/sharedData.ts';
import type { Interleaving } from './interleaving.ts';

/** A storage path as SHOW PROC '/backends/<id>' shows it. */
export interface DiskView {
  readonly pathHash: string;
  readonly medium: Medium;
  readonly totalBytes: number;
  readonly freeBytes: number;
  readonly online: boolean;
}

/** A backend as SHOW PROC '/backends' shows it; `name` is the scenario's. */
export interface BackendView {
  readonly name: string;
  readonly id: string;
  readonly alive: boolean;
  readonly decommissioned: boolean;
  readonly freeBytes: number;
  readonly disks: readonly DiskView[];
  /** How many replicas of other tablets than the scenario's it has; absent where a cluster is the scenario's alone. */
  readonly foreignReplicas?: number;
}

/** A partition as SHOW PARTITIONS shows it; its tablets are `first` up to `first + buckets - 1`. */
export interface PartitionView {
  readonly name: string;
  readonly visibleVersion: number;
  readonly replicationNum: number;
  readonly first: number;
  readonly buckets: number;
}

/** A table as SHOW CREATE TABLE and SHOW PARTITIONS show it. */
export interface TableView {
  readonly name: string;
  readonly replicationNum: number;
  readonly writeQuorum: string;
  readonly medium: Medium;
  /** A schema change is under way. */
  readonly altering: boolean;
  /** Absent unless the target shows one. */
  readonly hasPrimaryKey?: boolean;
  readonly partitions: readonly PartitionView[];
}

/** A tablet as ADMIN SHOW REPLICA STATUS shows it. `missing` counts its MISSING rows. */
export interface TabletView {
  readonly index: number;
  readonly table: string;
  readonly partition: string;
  readonly bucket: number;
  readonly tabletId: string;
  readonly replicationNum: number;
  readonly visibleVersion: number;
  readonly replicas: readonly ReplicaStatusRow[];
  readonly missing: number;
}

/** Something that a backend has seen of one tablet, where the kit plays the backends. */
export type Sighting = {
  readonly tabletId: string;
  readonly backendId: string;
} /** `version` has no gap below it, and `newest` may have. Older recordings lack that. */ & (
  | { readonly saw: 'holds'; readonly version: number; readonly newest?: number }
  | { readonly saw: 'read' | 'recovered'; readonly version: number }
  | { readonly saw: 'cloneOrder'; readonly version: number; readonly sourceId: string }
  /** `version` is what is left, and `reported` what the leader last had in a tablet report. */
  | { readonly saw: 'lostVersion'; readonly version: number; readonly reported: number }
  | { readonly saw: 'cloned' | 'dropped' }
);

/** What a client sees of the system at one moment. What did not change is the same object as before. */
export interface Observation {
  /** The target's clock in milliseconds since the scenario's start. */
  readonly nowMs: number;
  readonly backends: readonly BackendView[];
  readonly tables: readonly TableView[];
  /** By index; undefined once the table was dropped. */
  readonly tablets: Vector<TabletView | undefined>;
  /** The index of each tablet by its id; dropped ones may remain. */
  readonly indices: ReadonlyMap<string, number>;
  /** Indices of the tablets that may differ from the observation before. */
  readonly touched: readonly number[];
  readonly pending: readonly TaskRow[];
  readonly running: readonly TaskRow[];
  /** Ids of the tablets that have a task, as SHOW PROC '/cluster_balance/all_tablets' lists them. */
  readonly scheduled: readonly string[];
  /** Those of them whose task a running scheduler was working on, so that no list showed it. The kit works this out. */
  readonly inHand?: readonly string[];
  /** Rows of the history that the observation before did not have. */
  readonly ended: readonly TaskRow[];
  /** How often so far the whole history of a shared cluster was replaced between two readings. When this grows, `ended` may lack rows. */
  readonly historyGaps?: number;
  readonly slots: readonly SlotsRow[];
  /** Repair hints in force, as SHOW PROC '/cluster_balance/priority_repair' lists them. */
  readonly hints: readonly HintRow[];
  /** Load statistics by medium, as SHOW PROC '/cluster_balance/cluster_load_stat/<medium>' shows them. */
  readonly load: Readonly<Record<Medium, readonly LoadRow[]>>;
  /**
   * What the backends have seen since the observation before, in order, and until after the views were read. Absent unless they are the
   * kit's own.
   */
  readonly witnessed?: readonly Sighting[];
  /**
   * Where a stepped system was also observed within a wait: what was seen at the end of each part of it, each since the part before. The
   * last one shows the same moment as this observation.
   */
  readonly parts?: readonly Observation[];
  /** The views could not be read, since a thread is held or hangs with its locks. They are those of an earlier moment. */
  readonly isStale?: true;
  /** It ends a part of a wait that goes on. */
  readonly isInterim?: true;
  /** The next command began before all had answered. This is what was seen before the first of them. */
  readonly isOverlapped?: true;
  /** After the last of commands that overlapped, or after one during which the system's own timers changed something. */
  readonly interleaving?: Interleaving<Observation>;
  /** What is seen of a shared-data cluster; everything above but the time is empty then. */
  readonly sharedData?: SharedDataView;
}
