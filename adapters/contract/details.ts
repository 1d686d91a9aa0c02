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

/** Where the replicas of a cluster stand, in a few numbers. */
export interface Census {
  /** How many replicas tablets lack. */
  readonly lacking: number;
  /** How many lie on decommissioned backends. */
  readonly leaving: number;
  /** From the emptiest disk of a medium to the fullest, in percentage points. */
  readonly diskSpread: number;
  /** From the backend with the fewest replicas to that with the most. */
  readonly replicaSpread: number;
  /** Since the start. Repairs are no moves. */
  readonly moves: number;
  /** The moves to a place that the tablet had left. */
  readonly returns: number;
  /** What moves and repairs have copied. */
  readonly bytes: number;
}

/** What no property reads, but where two builds can differ long before an observation does. */
export interface Details {
  readonly views: readonly DetailedView[];
  /** Since the details before. */
  readonly orders: readonly Order[];
  /** Of the other calls, by their method: the fields that have got a new value since then, each with all its values so far. */
  readonly requests?: Readonly<Record<string, NonNullable<Order['fields']>>>;
  /** Only of a cluster that is too large to be observed tablet by tablet. */
  readonly census?: Census;
}
