import { bySwitch, type FaultSwitch } from '../commands/switches.ts';

/** A load that was begun and neither committed nor aborted. */
export interface LoadInFlight {
  readonly table: string;
  readonly partitions: readonly string[];
  /** The finished replicas on living backends that there were when it was written. */
  readonly replicas: ReadonlySet<string>;
  /** All finished replicas of that moment, whatever their backends: only these were written to. */
  readonly present: ReadonlySet<string>;
  /** Those that were about to be removed already then. */
  readonly leaving: ReadonlySet<string>;
  /** Backends that could not store their part when it was written. */
  readonly unreachable: ReadonlySet<string>;
  /** Whether anything but time happened to the system since then. */
  disturbed: boolean;
  /** Whether its quorum has been checked ahead of the commit. */
  isPrepared?: true;
  /** When that was answered. */
  preparedMs?: number;
  /** Whether it has been prepared for so long that the system may have aborted it. */
  mayHaveExpired?: true;
  /** Whether another FE has become the leader before it was prepared, so that it may have ended with the former one. */
  sawLeaderChange?: true;
  /** Whether a clone has ended on one of the unreachable backends since then, which may have brought its data there. */
  mayBeCloned?: true;
}

/** The version from which on a partition shows a committed load. */
export interface DueVersion {
  readonly partition: string;
  readonly version: number;
}

/** When a hint was given, in milliseconds of the target's clock; whether a second time renews it is left open. */
export interface HintGiven {
  readonly firstMs: number;
  readonly latestMs: number;
  /** Only where the target has listed no hint for it: the ids of the tablets that needed repair when the latest was given. */
  readonly unlistedFor?: readonly string[];
}

/** What commands may have left behind in a real system, where no view shows it. */
export interface Residue {
  /** Whether the scheduler has had tasks ever since balancing was last on. */
  mayHaveMoved: boolean;
  /** How many tablets belong to tables that the leader may have begun to create, and has given up. */
  abandonedTablets: number;
  /** When a crashed backend was last started again. */
  restartedMs?: number;
  /** The labels of the loads that were begun while a restarted backend may still have been on the blocklist. */
  begunAfterRestart?: readonly string[];
  /** The loads that were begun while one of their replicas could not write, on a backend that counted as alive. */
  begunOnFailing?: readonly string[];
  /** Tablet and backend of each primary-key replica whose record is gone. Its files may still be there. */
  leftovers?: Set<string>;
  /** When the leader last changed. */
  electedMs?: number;
  /** When tablet reports were last being delayed. */
  delayedMs?: number;
  /** When a backend was last seen to have left. */
  leftMs?: number;
  /** The replicas that were set bad while a clone to them ran. */
  readonly markedInClone: Set<string>;
  /** The replicas whose bad marks a new leader lacked. The journal still has them. */
  readonly unmarked: Set<string>;
  /** The replicas that have lagged, and have last gained on the others without a clone. The journal need not say so. */
  readonly caughtUp: Set<string>;
  /** The replicas that have lost a version, and whether this leader had that version in a tablet report. */
  readonly lostVersions: Map<string, boolean>;
  /** The tables of which a partition went to the recycle bin while a load may have been committed and not visible. */
  readonly droppedUnderLoad: Set<string>;
  /** The versions of the copies that backends have not been told to drop, by tablet and backend. The catalog may lack them. */
  readonly copies: Map<string, number>;
  /** The tablets and backends for which a clone was ordered although the copy had its version. */
  readonly needlessClones: Set<string>;
  /** When a clone was last seen to have succeeded, by tablet and backend. */
  readonly clonedMs: Map<string, number>;
  /** The paths that have had clones ever since their slots were not listed, or their disk was offline. */
  unlistedPaths: readonly string[];
  /** The sizes of each backend's disks, by its id, as a former leader knew them. A new one shows 1 TiB free until they are reported. */
  formerDisks?: ReadonlyMap<string, readonly { readonly totalBytes: number; readonly freeBytes: number }[]>;
}

/**
 * What the kit itself has done to the system so far: faults in force, loads and how they ended. It holds nothing that a
 * target has claimed except the outcomes that it answered. For each switch it has the backends on which that is on: `faults.ts` reads them.
 */
export interface Ledger extends Readonly<Record<FaultSwitch, Set<string>>> {
  readonly crashed: Set<string>;
  readonly dropped: Set<string>;
  /** Replicas whose data the kit has destroyed, or may have with a disk, as `table/partition/bucket/backend`. */
  readonly lost: Set<string>;
  /** The ids that those replicas had. One that is made later in the same place has lost nothing. */
  readonly lostIds?: Set<string>;
  /** Tablets of which some replica was compacted, as `table/partition/bucket`. */
  readonly compacted: Set<string>;
  /** For each of those the highest version that may have been merged with the earlier ones. */
  readonly mergedUpTo?: Map<string, number>;
  /** Backends of which a disk has ever failed. The built-in properties go by `spoiledBytes`; those of users may read this. */
  readonly disturbedBackends: Set<string>;
  /** How much of a disk the kit has made useless, in bytes, as `backend/disk`: all of it when it has failed. */
  readonly spoiledBytes?: Map<string, number>;
  /** Partitions as `table/partition`, with the loads that were acknowledged as visible, in order. */
  readonly acknowledged: Map<string, string[]>;
  /** Partitions as `table/partition`, with every load that was answered as committed or visible, in order of commit. */
  readonly committed: Map<string, string[]>;
  /** Loads that were refused, aborted or never committed: nobody may ever see them. */
  readonly failed: Set<string>;
  /** Loads that were answered COMMITTED or indefinitely and that no reader has found yet, with their table. */
  readonly waiting: Map<string, string>;
  /** For those of them whose place in the order of commits is known, the versions with which they are visible. */
  readonly dueVersions?: Map<string, readonly DueVersion[]>;
  readonly inFlight: Map<string, LoadInFlight>;
  readonly labels: Set<string>;
  /** Tables whose schema is being changed. */
  readonly altering: Set<string>;
  /** Partitions as `table/partition` with the replicas that the client has asked for. */
  readonly replicationNums: Map<string, number>;
  /** The replication number that each table was created with. */
  readonly createdWith?: Map<string, number>;
  /** What a row of a load weighs, by table, as far as the client has said so. */
  readonly rowBytes: Map<string, number>;
  /** The tables in which only the first bucket has rows of that weight. */
  readonly skewed?: Set<string>;
  /** Repair hints that were given and neither withdrawn nor lost with the leader, by `table/partition`. */
  readonly hints: Map<string, HintGiven>;
  /** Each row of the list of hints, with the partitions of which it is for one. `ListedHints` answers questions about it. */
  readonly listedHints?: Map<string, readonly string[]>;
  /** Partitions as `table/partition` of which a replica was set bad or ok: a release takes that for a hint as well. */
  readonly statusSet: Set<string>;
  /** Configuration that was set, by name. */
  readonly config: Map<string, string>;
  /** Unfinished replicas that there were when the leader changed; whether they are kept nobody has promised. */
  readonly orphans: Set<string>;
  /** How often another FE became the leader. */
  leaderChanges: number;
  /** Whether the number of clone slots was lowered, and more clones may still run than it allows. */
  slotsLowered: boolean;
  /** How many backends were last shown as dead, and when one last came back, by a command or in the views. */
  revival?: { readonly shownDead: number; readonly atMs: number | undefined };
  /** Only of a real system. */
  residue?: Residue;
}

/** The ledger of a run that has not begun. */
export function newLedger(): Ledger {
  return {
    crashed: new Set(),
    dropped: new Set(),
    ...bySwitch(() => new Set<string>()),
    lost: new Set(),
    lostIds: new Set(),
    compacted: new Set(),
    mergedUpTo: new Map(),
    disturbedBackends: new Set(),
    spoiledBytes: new Map(),
    acknowledged: new Map(),
    committed: new Map(),
    failed: new Set(),
    waiting: new Map(),
    dueVersions: new Map(),
    inFlight: new Map(),
    labels: new Set(),
    altering: new Set(),
    replicationNums: new Map(),
    createdWith: new Map(),
    rowBytes: new Map(),
    skewed: new Set(),
    hints: new Map(),
    listedHints: new Map(),
    statusSet: new Set(),
    config: new Map(),
    orphans: new Set(),
    leaderChanges: 0,
    slotsLowered: false,
  } satisfies Required<Omit<Ledger, 'residue' | 'revival'>>;
}
