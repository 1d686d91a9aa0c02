/** Declares the recordings of a store's disks, and one instant of all of them at which a crash comes. */

import type { Crash, DiskModel } from '../../../host/fileSystem/index.ts';

/** The recording of one server's folder. */
export interface RecordedDisk {
  /** What the disk stands for in forms, such as `leader`. */
  readonly role: string;
  readonly model: DiskModel;
}

/** One instant of all disks. */
export interface ClusterState {
  /** One for each disk. */
  readonly crashes: readonly Crash[];
  /** The index of the disk whose state this is about. */
  readonly focus: number;
  readonly others: 'killed' | 'lose power';
  readonly withoutLeader: boolean;
  /** The writes that were acknowledged before this time must be there. */
  readonly untilMs: number;
  /** Whether a write was acknowledged while the disk could have fallen back to this state. */
  readonly spansAcknowledgement: boolean;
  readonly form: string;
}
