import type { BackendTask, DiskKind, Operation, Place, SlowWrite, Write } from './operations.ts';

/** An operation as it is sent, with what the frontend has added. */
export type Request = (
  | BackendTask
  | Write
  | (SlowWrite & { readonly write: Write })
  | (Place & { readonly do: 'resume' | 'read' })
) & {
  /** The one to publish, read or reach. */
  readonly version?: number;
  /** A write goes to the shadow tablet too. */
  readonly withShadow?: true;
  /** A publication is answered only when its rows can be read (`enable_sync_publish`). */
  readonly isSynchronous?: true;
};

/** What has come of a request. One that is `silent` was not answered in time. */
export interface Answer {
  readonly status: 'ok' | 'failed' | 'held' | 'killed' | 'silent';
  readonly message?: string | undefined;
  /** The versions that the answer claims for replicas. */
  readonly claims?: readonly (Place & { readonly version: number })[] | undefined;
  /** The replicas that have acknowledged a write. */
  readonly stored?: readonly Place[] | undefined;
  /** Of a query, sorted. */
  readonly rows?: readonly string[] | undefined;
  /** How many data files the snapshot of a clone had. */
  readonly files?: number | undefined;
  /** A frontend ignores reports with a lower one from then on. */
  readonly reportVersion?: number | undefined;
}

/** A replica in the report of its backend. */
export interface Reported extends Place {
  readonly version: number;
  /** `min_readable_version` */
  readonly oldest: number;
  readonly hasGap: boolean;
  readonly disk: DiskKind;
  readonly rowsets: number;
  readonly rowCount: number;
  /** It is reported as unusable, or as in an error state. */
  readonly isBroken: boolean;
  /** Of the whole report. */
  readonly reportVersion: number;
}

/** A reported replica, with its answer to a query of the reported version. A shadow that is not filled yet is not queried. */
export interface Seen extends Reported {
  readonly query?: Answer;
}

/** The data files of a replica on one disk. */
export interface Files extends Place {
  readonly disk: DiskKind;
  readonly inData: number;
  /** In snapshots and in the trash. */
  readonly aside: number;
}

/** A request with its answer. */
export interface Exchange {
  readonly request: Request;
  readonly answer: Answer;
  /** How many files of the tablet were on all disks afterwards; only within a `retry`. */
  readonly filesOnDisk?: number;
}

/** An operation that was carried out. */
export interface Step {
  /** Its place in the sequence. */
  readonly index: number;
  readonly operation: Operation;
  readonly exchanges: readonly Exchange[];
  /** All replicas afterwards. */
  readonly replicas: readonly Seen[];
  /** Only after a sweep. */
  readonly files?: readonly Files[];
}
