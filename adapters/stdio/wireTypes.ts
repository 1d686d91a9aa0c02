import type { Departures } from '../../model/design.ts';
import type { Medium, Outcome } from '../../model/scenario.ts';
import type { HintRow, LoadRow, ReplicaStatusRow, SlotsRow, TaskRow } from '../../model/views/replication.ts';
import type { BucketView, CatalogView, SharedDataView, SharedTableView } from '../../model/views/sharedData.ts';
import type { Capability, DiskView } from '../adapter.ts';

/** The version of the protocol that `stdio-answer.schema.json` and `stdio-request.schema.json` describe. */
export const PROTOCOL_VERSION = 1;

/** A replica as a program shows it: what follows from its tablet, or what nobody judges, is left out. */
export type WireReplica = Pick<
  ReplicaStatusRow,
  'ReplicaId' | 'BackendId' | 'Version' | 'LastFailedVersion' | 'LastSuccessVersion' | 'State' | 'Status'
> & {
  readonly IsBad: boolean;
  /** Its backend runs again, but it takes no loads or queries yet. */
  readonly IsJoining?: boolean;
};

/** Columns of tasks that nobody judges. */
type UnjudgedColumn = 'Rate' | 'FailedRunning' | 'LstAdjPrio' | 'VisibleVerHash' | 'CmtVer' | 'CmtVerHash';

export type WireTask = Omit<TaskRow, UnjudgedColumn | 'FailedSched'> & { readonly FailedSched?: number };

export type WireSlots = Omit<SlotsRow, 'AvgRate'>;

export type WireLoad = Omit<LoadRow, 'Cluster' | 'BackendDiskBalanceStat'>;

export interface WireTablet {
  readonly id: string;
  readonly replicas: readonly WireReplica[];
}

export interface WirePartition {
  readonly name: string;
  readonly visibleVersion: number;
  readonly replicationNum: number;
  readonly tablets: readonly WireTablet[];
}

export interface WireTable {
  readonly name: string;
  readonly replicationNum: number;
  readonly writeQuorum: string;
  readonly medium: Medium;
  readonly altering?: boolean;
  readonly partitions: readonly WirePartition[];
}

export interface WireBackend {
  readonly name: string;
  readonly id: string;
  readonly alive: boolean;
  readonly decommissioned: boolean;
  readonly disks: readonly DiskView[];
}

/** What a client sees of the cluster at one moment, as plain JSON. */
export interface WireObservation {
  readonly nowMs: number;
  readonly backends: readonly WireBackend[];
  readonly tables: readonly WireTable[];
  readonly pending: readonly WireTask[];
  readonly running: readonly WireTask[];
  readonly history: readonly WireTask[];
  readonly scheduled: readonly string[];
  readonly slots: readonly WireSlots[];
  readonly hints?: readonly HintRow[];
  readonly load?: Readonly<Partial<Record<Medium, readonly WireLoad[]>>>;
}

type SharedDataOption =
  'isUp' | 'clockMs' | 'followerSnapshots' | 'followerJobs' | 'frontends' | 'computeNodes' | 'restoreState';

/** A cluster with shared data as plain JSON: what is left out is empty, or as in a cluster at rest. */
export type WireSharedData = Omit<SharedDataView, SharedDataOption | 'catalog' | 'bucket' | 'retentionMs'> &
  Partial<Pick<SharedDataView, SharedDataOption>> & {
    readonly catalog?: Partial<Omit<CatalogView, 'tables'>> & {
      readonly tables?: readonly (Omit<SharedTableView, 'loads'> & Partial<Pick<SharedTableView, 'loads'>>)[];
    };
    readonly bucket: Pick<BucketView, 'folders'> &
      Partial<Pick<BucketView, 'strays'>> & { readonly data?: Readonly<Record<string, string>> };
  };

/** What a client sees of a cluster with shared data at one moment, as plain JSON. */
export interface WireSharedDataObservation {
  readonly nowMs: number;
  readonly sharedData: WireSharedData;
}

/** Either kind of cluster. */
export type WireShown = WireObservation | WireSharedDataObservation;

/** A single replica group. */
export interface WireGroup {
  /** How many writes are committed. */
  readonly writes: number;
  /** Each member under its name in the topology, with the number of those writes that it has stored without a gap. */
  readonly nodes: readonly { readonly name: string; readonly alive: boolean; readonly writes: number }[];
}

/** What a client sees of a system that is a single replica group. */
export interface WireGroupObservation {
  readonly nowMs: number;
  readonly group: WireGroup;
}

/** All that a system may show. */
export type WireAnyShown = WireShown | WireGroupObservation;

/** How a command ended. A single replica group answers a query with the loads whose rows it has read. */
export type WireOutcome = Outcome | { readonly kind: 'read'; readonly loads: readonly string[] };

/** The fields of an observation that differ from the one before. */
export type WireChanges = Partial<WireObservation & WireSharedDataObservation & WireGroupObservation>;

/** What a program answers, by the definition of `stdio-answer.schema.json` that the answer must fit. */
export interface Answers {
  readonly hello: {
    readonly name: string;
    readonly capabilities: readonly Capability[];
    readonly takesSkew?: boolean;
    readonly design?: Departures;
    readonly config?: Readonly<Record<string, number>>;
  };
  readonly done: { readonly observation?: WireAnyShown };
  readonly applied: {
    readonly outcome: WireOutcome;
    readonly observation?: WireAnyShown;
    readonly changes?: WireChanges;
  };
  readonly observed: { readonly observation: WireAnyShown };
  readonly decided: { readonly answer: unknown };
  readonly failed: { readonly error: string };
}
