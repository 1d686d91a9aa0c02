/**
 * The rows that a system in TypeScript shows. They are those of the wire, with states and statuses as literal types. On the wire
 * these are free text, since a property judges an unknown one; here the compiler can refuse a misspelling before any run.
 */

import type { ReplicaState, TabletStatus } from '../../model/replication/decisions/healthFacts.ts';
import type { TaskState } from '../../model/replication/state.ts';
import type {
  WireObservation,
  WirePartition,
  WireReplica,
  WireSharedDataObservation,
  WireTable,
  WireTablet,
  WireTask,
} from '../stdio/wireTypes.ts';

/** A replica of a tablet. */
export interface PlainReplica extends WireReplica {
  readonly State: ReplicaState;
}

/** A task of the scheduler: a clone, a move or a removal. */
export interface PlainTask extends WireTask {
  readonly State: TaskState;
  readonly Status: TabletStatus;
}

interface PlainTablet extends WireTablet {
  readonly replicas: readonly PlainReplica[];
}

interface PlainPartition extends WirePartition {
  readonly tablets: readonly PlainTablet[];
}

interface PlainTable extends WireTable {
  readonly partitions: readonly PlainPartition[];
}

/** What a client sees of a cluster with replicas at one moment. */
export interface PlainObservation extends WireObservation {
  readonly tables: readonly PlainTable[];
  readonly pending: readonly PlainTask[];
  readonly running: readonly PlainTask[];
  readonly history: readonly PlainTask[];
}

/** What a client sees of either kind of cluster. */
export type PlainShown = PlainObservation | WireSharedDataObservation;
