import type { Copy } from '../../model/replication/state.ts';
import { type Fitting, flag, integer, listOf, oneOf, record, words } from '../../model/util/schema.ts';

const whole = integer();
const replica = record({
  id: whole,
  backendId: whole,
  state: words,
  version: whole,
  lastFailedVersion: whole,
  isBad: flag,
});
const tablet = record({ id: whole, bucket: whole, replicas: listOf(replica) });
const partition = record({
  id: whole,
  name: words,
  table: record({ id: whole, database: words, name: words, state: words, group: words, writeQuorum: words }),
  place: oneOf(['LIVE', 'TEMPORARY', 'RECYCLED', 'ERASED']),
  replicationNum: whole,
  visibleVersion: whole,
  tablets: listOf(tablet),
  shadowTablets: listOf(tablet),
});
const versions = listOf(record({ partitionId: whole, version: whole }));
const load = record({ id: whole, label: words, status: words, versions });

/** The form of a {@link Catalog}. */
export const catalogSchema = record({ partitions: listOf(partition), loads: listOf(load) });

/** What the leader believes. */
export type Catalog = Fitting<typeof catalogSchema>;
/** A physical partition. One that is `ERASED` waits in the recycle bin, but cannot be recovered. */
export type ListedPartition = Fitting<typeof partition>;
/** A tablet of any index. */
export type ListedTablet = Fitting<typeof tablet>;
/** A replica as the leader records it. */
export type ListedReplica = Fitting<typeof replica>;
/** A transaction. Its versions mean something once it is committed. */
export type ListedLoad = Fitting<typeof load>;

/** What a backend holds of a tablet. The `loads` of its rowsets are the rows, each as a text. */
export interface HeldCopy {
  readonly copy: Pick<Copy, 'version' | 'rowsets'>;
  /** The transactions whose rows are written, but not published. */
  readonly pending: Pick<ReadonlySet<number>, 'has'>;
}

/** A backend that the leader knows. */
export interface Member {
  /** As the scenario names it. */
  readonly name: string;
  readonly isAlive: boolean;
  readonly isDecommissioned: boolean;
  /** By the leader's index of tablets. */
  readonly replicaCount: number;
  /** Its process runs, whatever the leader believes. */
  readonly isUp: boolean;
  /** By the ids of their tablets. */
  readonly copies: ReadonlyMap<number, HeldCopy>;
  /** What a fault delays there. */
  readonly late: readonly ('reports' | 'tasks' | 'answers')[];
}

/** A task of the scheduler. */
export interface ScheduledTask {
  readonly tabletId: number;
  /** `lost` if its tablet is registered, but in neither queue. */
  readonly state: 'pending' | 'running' | 'lost';
  readonly isMove: boolean;
}

/** What the leader believes at one moment, beside what the backends hold. */
export interface Inventory {
  readonly catalog: Catalog;
  /** By their ids. */
  readonly members: ReadonlyMap<number, Member>;
  readonly tasks: readonly ScheduledTask[];
  /** The tasks that have ended, as they were last read. */
  readonly ended: readonly Readonly<Record<'TabletId' | 'ErrMsg', string>>[];
}
