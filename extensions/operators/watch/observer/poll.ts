import type { Observation } from '../../../../adapters/adapter.ts';
import type { Profile } from '../../../../model/profile.ts';
import type { Overview } from '../../../../model/views/overview.ts';
import type { Unlisted } from '../../../../model/views/unlisted.ts';

/** What one poll of a running system showed. */
export interface Poll {
  /** What was seen at the look before; nothing when that was another leader, or there was none. */
  readonly before: Observation;
  readonly after: Observation;
  /** What was seen of all tables together, where there are replicated ones. */
  readonly overview?: { readonly before?: Overview; readonly after: Overview };
  /** Finished snapshots that no view lists, where data is shared. */
  readonly unlisted?: Unlisted;
  readonly health: Health;
  /** What the system is judged by: the nearest known profile, with the numbers that are in force. */
  readonly profile: Profile;
}

/** Numbers that tell an operator how the system is. */
export type Health = TabletHealth | SnapshotHealth;

/** How a cluster is that keeps replicated tablets. */
export interface TabletHealth {
  readonly tablets: number;
  readonly unhealthyTablets: number;
  readonly inconsistentTablets: number;
  readonly pendingTasks: number;
  readonly runningTasks: number;
  readonly backends: number;
  readonly aliveBackends: number;
}

/** How a cluster with shared data is, by its views of snapshots. */
export interface SnapshotHealth {
  /** Snapshots that are listed. */
  readonly snapshots: number;
  readonly unfinishedJobs: number;
  readonly failedJobs: number;
  /** Folders of snapshots that lie in the bucket; absent when nobody looks there. */
  readonly snapshotsInBucket?: number;
}

/** Reads the views for as long as one leader lasts. */
export interface LeaderReader {
  /** Looks, and compares with the look before. `again`: in place of the latest look, with the same one before it. */
  look(again: boolean): Promise<Poll>;
}
