/** What a frontend can send to backends about one tablet, and what can befall them. Backends are numbered from 1. */

import { type DiskFault, diskFaults } from '../../../../model/commands/unmodelled.ts';

/** The kinds of tables. `persistent` has primary keys, and their index on disk. */
export const keyKinds = ['duplicate', 'primary', 'persistent'] as const;
/** How a schema change fills its tablet: it links the files, converts a column, or sorts the rows anew. */
export const changeKinds = ['link', 'convert', 'sort'] as const;
/** Each backend has one disk of each medium. */
export const diskKinds = ['HDD', 'SSD'] as const;
export type DiskKind = (typeof diskKinds)[number];
/** The backends of every sequence. */
export const backendNumbers: readonly number[] = [1, 2, 3];

/** A replica: of the tablet, or with `shadow` of the one that a schema change makes from it. */
export interface Place {
  readonly on: number;
  readonly shadow?: true | undefined;
}

/** Writes the rows of a load. Each row has its key, and the number of the load as its value. */
export interface Write {
  readonly do: 'write';
  readonly load: number;
  /** The first has the primary replica, which passes the rows on. */
  readonly to: readonly number[];
  readonly keys: readonly number[];
  /** Only with primary keys. A key that is also written is deleted. */
  readonly deletes?: readonly number[] | undefined;
  /** Each replica gets the rows itself, as with `replicated_storage = false`. */
  readonly direct?: true | undefined;
}

/** Copies the tablet, or what the replica lacks of it. */
export interface Clone extends Place {
  readonly do: 'clone';
  readonly from: number;
  /** For a new replica; `HDD` when absent. */
  readonly disk?: DiskKind | undefined;
  /** The task is late: it asks for a version so far below the last committed one. */
  readonly behind?: number | undefined;
  /** After the snapshot is taken, the download waits for `resume`, or finds no room for its last file. */
  readonly download?: 'held' | 'fails' | undefined;
}

/** A task for one backend. The first publication of a load commits it, with the next version. */
export type BackendTask =
  | Clone
  | (Place & { readonly do: 'create' | 'compact' })
  | (Place & { readonly do: 'drop'; readonly force?: true | undefined })
  | (Place & { readonly do: 'migrate'; readonly disk: DiskKind; readonly asClone?: true | undefined })
  | { readonly do: 'publish' | 'abort'; readonly on: number; readonly load: number }
  | { readonly do: 'alter'; readonly on: number };

/** A further replica of a load that is slower than the quorum: its writer is opened, and later gets the rows and is closed. */
export interface SlowWrite {
  readonly do: 'open' | 'close';
  readonly on: number;
  readonly load: number;
}

/** `kill -9`, and a restart. */
export interface Kill {
  readonly do: 'kill';
  readonly on: number;
  /** It loses power, or its disks are full from before `during` until the restart. */
  readonly by?: DiskFault | undefined;
  /** Just before a power loss, Linux or a load into another tablet syncs this disk. */
  readonly synced?: DiskKind | undefined;
  readonly during?: BackendTask | Write | undefined;
  /** The backend is killed when this percentage of the tasks that were sent together has ended. */
  readonly at?: number | undefined;
}

/** One step. A `sweep` lets all backends delete what is replaced or dropped, and a `retry` sends a clone again while it fails. */
export type Operation =
  | BackendTask
  | Write
  | SlowWrite
  | Kill
  | (Place & { readonly do: 'resume' })
  | (Place & { readonly do: 'read'; readonly behind?: number | undefined })
  | { readonly do: 'race'; readonly between: readonly (BackendTask | Write)[]; readonly gapMs?: number | undefined }
  | { readonly do: 'retry'; readonly clone: Clone }
  | { readonly do: 'sweep' };

/** The table that the tablet belongs to. */
export interface TableKind {
  readonly keys: (typeof keyKinds)[number];
  readonly change: (typeof changeKinds)[number];
}

/** The life of one tablet. Any list of operations is valid: those that no frontend would send at that point are left out. */
export interface Sequence extends TableKind {
  readonly operations: readonly Operation[];
}

/** For example `b2` or `b2 (shadow)`. */
export function placeName({ on, shadow }: Place): string {
  return shadow ? `b${on} (shadow)` : `b${on}`;
}

/** Whether both are the same replica. */
export function isAt(one: Place, other: Place): boolean {
  return one.on === other.on && one.shadow === other.shadow;
}

/** Whether it befalls all tablets of a backend, so that sequences which run side by side must share it. */
export function isShared(operation: Operation): boolean {
  return operation.do === 'kill' || operation.do === 'sweep';
}

/** Whether its outcome depends on the moment of a race or a kill. */
export function dependsOnTiming({ operations }: Sequence): boolean {
  return operations.some(
    (each) => each.do === 'race' || (each.do === 'kill' && each.during !== undefined && each.at !== 100),
  );
}

/** The fault of a disk that an operation is, if any. */
export function diskFaultOf(operation: Operation): DiskFault | undefined {
  return operation.do === 'kill' ? operation.by : undefined;
}

/** The faults of disks that these sequences have. */
export function diskFaultsOf(sequences: readonly Sequence[]): readonly DiskFault[] {
  const found = sequences.flatMap(({ operations }) => operations.map(diskFaultOf));
  return diskFaults.filter((fault) => found.includes(fault));
}
