import type { ResultSet } from '../../model/scenario.ts';

/** A view with all its columns. An answer that did not change is the same object as before. */
export interface DetailedView {
  /** What each row is about. */
  readonly of: 'backends' | 'databases' | 'groups' | 'loads' | 'partitions' | 'replicas';
  /** Whose partitions they are. */
  readonly table?: string;
  readonly answer: ResultSet;
}

/** Something that the frontend has told a backend to do. */
export interface Order {
  /** Such as `publish` or `write`. */
  readonly verb: string;
  /** Absent for a compute node, since any of them will do. */
  readonly backendId?: string;
  readonly tabletId?: string;
  readonly transactionId?: string;
  /** Its arguments, without ids and without those that are a free choice. */
  readonly terms: Readonly<Record<string, string | number | boolean | undefined>>;
  /** All fields that the build defines for its message, by paths with dots, such as `task.clone_req.timeout_s`. */
  readonly fields?: Readonly<Record<string, string>>;
}

/** What no property reads, but where two builds can differ long before an observation does. */
export interface Details {
  readonly views: readonly DetailedView[];
  /** Since the details before. */
  readonly orders: readonly Order[];
}
