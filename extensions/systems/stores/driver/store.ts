/**
 * Declares the interfaces of a driver: the object that a user writes so that the kit can write to a store, read from
 * it, and stop and start its nodes. The kit does all waiting, retrying and timing out.
 */

import type { Link } from '../../history/events.ts';
import type { SystemDriver } from '../../scenarios/driver.ts';
import type { Budget } from './budget.ts';
import type { CallCrashPoints } from './crashPoints.ts';
import type { LibraryMembers } from './library.ts';
import type { Operator } from './procedures.ts';
import type { Restarts } from './restarts.ts';

/** `failed` means certainly not stored, now or later. In doubt say `unknown`; a rejection counts as that. */
export type Answer = 'ok' | 'failed' | 'unknown';

/** What came of killing a node during its first starts. */
export interface InterruptedStarts {
  /** As the other faults of the machines give it. */
  readonly proof: unknown;
  readonly failure?: FailedFirstStart;
}

/** What came of giving all nodes new containers. */
export interface Recreation {
  /** As the other faults of the machines give it. */
  readonly proof: unknown;
  /** Says which data has gone with the old containers, such as "no volume holds /data of queue". */
  readonly unheld?: string;
}

/** A node that has not got over such a kill. */
export interface FailedFirstStart {
  /** When it was killed, such as "when it had printed ...". */
  readonly moment: string;
  /** What keeps it from serving since it was started again. */
  readonly problem: string;
}

/**
 * Faults of the machines. The kit supplies them to a driver that uses `Processes`. Each resolves with a sentence that
 * proves its effect, such as "37 packets were dropped", or with nothing if it had none.
 */
export interface MachineFaults {
  /** Drops the packets in exactly these directions. An empty list heals, and may give the proof of the cut that ends. */
  cutLinks?(links: readonly Link[]): Promise<unknown>;
  /** Kills nodes at one instant, and discards what they have not synced. `stop` is then called for each. */
  cutPower?(nodes: readonly string[]): Promise<unknown>;
  /** Syncs all files of nodes that are new and have joined. It needs no proof. */
  syncDisks?(nodes: readonly string[]): Promise<unknown>;
  /** Uses up the room on the disk of a node, or frees it. */
  fillDisk?(node: string, on: boolean): Promise<unknown>;
  /** Damages a data file of a stopped node. `pick`, from 0 to 9999, chooses the file and the place. */
  damageFile?(node: string, how: 'flip' | 'truncate', pick: number): Promise<unknown>;
  /** Asks a node to shut down, and waits until it has. `stop` is then called. */
  stopGracefully?(node: string): Promise<unknown>;
  /** Starts a stopped node on empty disks, kills it meanwhile, and starts it again. Only the kit supplies it. */
  interruptFirstStart?(node: string): Promise<InterruptedStarts>;
  /** Shuts all nodes down, and gives them new containers, which are not started. Only the kit supplies it. */
  recreate?(): Promise<Recreation>;
  /** Starts those containers, and repeats as much of the setup as they need. Only the kit supplies it. */
  bringUp?(): Promise<unknown>;
  /** Records and rebuilds the folders of the nodes. Only the kit supplies it. */
  readonly crashPoints?: CallCrashPoints;
}

/**
 * From which file operation a crash is counted. `new file` is the first that makes, renames, cuts or removes a file.
 * `message` counts the messages to other nodes instead, and `answer` only those to a node that has just been heard.
 */
export const countedFrom = ['now', 'new file', 'start', 'message', 'answer'] as const;

/** One of {@link countedFrom}. */
export type CountedFrom = (typeof countedFrom)[number];

/** A node that has been killed, and a sentence that says when. */
export interface AimedCrash {
  readonly node: string;
  readonly text: string;
}

/** The faults that only a simulation supplies. Each is ended by a call with no nodes or with its neutral value. */
export interface SimulatedFaults {
  /** Lets packets in exactly these directions arrive up to `ms` late: each on its own, or because its link stalls. */
  delayLinks?(links: readonly Link[], ms: number, areStalls?: boolean): Promise<unknown>;
  /** Resets the connections of exactly these nodes, just before or after so many in a hundred messages arrive. */
  resetConnections?(nodes: readonly string[], percent: number, onlyClients?: boolean): Promise<unknown>;
  slowDisk?(node: string, ms: number): Promise<unknown>;
  /** Fails so many of the next calls of this sort. */
  failDisk?(node: string, call: 'write' | 'sync', times: number): Promise<unknown>;
  /** Sets the time of day off by `jumpMs`, and lets all clocks of the node run at this speed. */
  skewClock?(node: string, jumpMs: number, percent: number): Promise<unknown>;
  /** Kills the first of the nodes that has made so many file operations or messages, and names the last. It gives up after `ms`. */
  crashAmid?(nodes: readonly string[], after: number, from: CountedFrom, ms: number): Promise<AimedCrash | undefined>;
}

/** A cluster that stores a set of ids. It is checked for lost, stale and invented data, and for serving again after faults. */
export interface Store extends SystemDriver, MachineFaults, SimulatedFaults, Operator, LibraryMembers {
  /** The nodes with which it is opened. */
  readonly nodes: readonly string[];
  /** Adds an id. It is called while other writes are under way, and never twice with one id. */
  write(id: string, value?: string): Promise<Answer>;
  /** All ids, read as the application reads. Rejects if it cannot. */
  read(): Promise<readonly string[]>;
  /**
   * The value of an id, read as the application reads: `undefined` if the store says that there is none, and a rejection
   * if it cannot be read. With this method, `write` gets ASCII text to store under each id, and `read` only lists the ids.
   */
  readValue?(id: string): Promise<string | Uint8Array | undefined>;
  /** The length of those values; 1,000 when absent. */
  readonly valueBytes?: number;
  /** With it, some values have other lengths, from none up to this. */
  readonly largestValueBytes?: number;
  /** Only one id in so many gets a value, which keeps the load fast. 1 when absent. */
  readonly valueEvery?: number;
  /** Crashes a node. Its process has ended when this resolves. */
  stop(node: string): Promise<unknown>;
  /** Launches a stopped node on its old data. It need not have joined. */
  start(node: string): Promise<unknown>;
  /** Which nodes are started again without an operator where the store is deployed. That is unknown when absent. */
  readonly restarts?: Restarts;
  /** Set where the kit restores the backup of a compose file in the same run, which then says what a lost disk costs. */
  readonly hasBackup?: boolean;
  /** The copy of this very node, however stale. Rejects if it cannot be read. */
  readNode?(node: string): Promise<readonly string[]>;
  /** Suspends or resumes a node. Its connections stay open, but it stores nothing. */
  freeze?(node: string, on: boolean): Promise<unknown>;
  /** Starts a stopped node with an empty disk, as an operator would. It may have been the leader until just now. */
  replace?(node: string): Promise<unknown>;
  /** Starts a further, empty node, makes it a member, and gives its name. */
  addNode?(): Promise<string>;
  /** Takes a running node out of the cluster for good, as an operator would. It resolves when the others need nothing from it. */
  removeNode?(node: string): Promise<unknown>;
  /** What an operator does to bring all nodes up to date, once faults are over. It resolves when the repair is complete. */
  repair?(): Promise<unknown>;
  /** Lets the system discard the log that it thinks it no longer needs. Any fault may meet it, and it may then fail. `false` says that the log has stayed. */
  compact?(): Promise<unknown>;
  /** For how long each search of `crash-points` goes on beyond its required states. With it, all searches run, as if the fault were named. */
  readonly crashPointsMs?: number;
  /** Lets `crash-points` try all that POSIX allows, and not only what ext4, XFS or btrfs do. */
  readonly strictPosix?: boolean;
  /** How much a fault may lose, and for how long it may stall writes. */
  readonly budget?: Budget;
  /** Declares that a read closes the store's writer, which then saves. The load before a measured fault has no reads then. */
  readonly readsEndWriter?: boolean;
  /** Declares that `read` may lag. It must then have every acknowledged write only once the system has settled. */
  readonly staleReads?: boolean;
  /** How long writes, or a read, are watched without a quorum. By default `settleMs`, but at most 12 s. */
  readonly writeTimeoutMs?: number;
  /**
   * How long a node is away in a long outage: by default 20 s, or four times `settleMs` if that is less. If it is given,
   * a fault of the table that the store does not answer also lasts this long, and not for `settleMs`.
   */
  readonly outageMs?: number;
  /** Promises that no data is harmed when clocks jump or drift. Only a simulation tries that. */
  readonly survivesClockFaults?: boolean;
  /** Promises that what a read has once returned stays, even if its write was never acknowledged. */
  readonly monotonicReads?: boolean;
  /** Lets writes of one key overlap, and follow one whose outcome is unknown. Any order of such writes passes. */
  readonly concurrentKeyWrites?: boolean;
  /** Sets a key, apart from the ids. The value is no longer than `largestValueBytes` or else `valueBytes`, and short without both. */
  putKey?(key: string, value: string): Promise<Answer>;
  deleteKey?(key: string): Promise<Answer>;
  /** Only the kit supplies it, for a store file whose `write` can delete. */
  deleteId?(id: string): Promise<Answer>;
  /** All keys with their values: as the application reads them, or with a node as its own copy has them. */
  readKeys?(node?: string): Promise<Readonly<Record<string, string>>>;
  /** Adds a key that the store removes by itself, but not before `ttlMs` have passed. That is a multiple of 1,000. */
  writeExpiring?(key: string, ttlMs: number): Promise<Answer>;
  /** Those keys: as the application reads them, or with a node as its own copy has them. */
  readExpiring?(node?: string): Promise<readonly string[]>;
  /** In one transaction, reads the lists of ids in these rows, and writes each back with this id added. A new row has none. */
  transact?(id: string, rows: readonly string[]): Promise<Answer>;
  /** All rows with their ids: as the application reads them, or with a node as its own copy has them. */
  readRows?(node?: string): Promise<Readonly<Record<string, readonly string[]>>>;
  /** The isolation level of `transact`. Naming one promises that transactions on the same rows lose no update. */
  readonly isolation?: string;
}

/** A store in which each node holds all ids, or its share of each. Its quorum adds the checks of acknowledgements and of catching up. */
export interface Replicated extends Store {
  /** How many nodes, the leader included, hold a write when it is answered `ok`. */
  readonly quorum: number;
  /** Whether writes need a majority of the last membership, and not of all nodes. By default true only without any leader. */
  readonly dynamicQuorum?: boolean;
  /** Declares that servers beside the nodes decide on a failover, as Sentinel does. One of two nodes must then do. */
  readonly outsideVoters?: boolean;
  /** The numbers of nodes with which `open` may be called, such as `[3, 5]`. Random scenarios use them all. */
  readonly clusterSizes?: readonly number[];
  /** Without failover: the node without which no write need succeed. */
  readonly fixedLeader?: string;
  /** Declares that a node may lack what it has missed for as long as it likes. `repair` is then called only around the loss of a disk. */
  readonly lazyRepair?: boolean;
  /** With failover: the node that leads now, so that faults can aim at it. */
  leader?(): Promise<string | undefined>;
  /** What an operator does if all nodes were started and still no write succeeds, such as bootstrapping the newest. */
  restoreQuorum?(): Promise<unknown>;
  /** How many full copies this node has received since the system was opened. The count may include those of other nodes. */
  fullCopies?(node: string): Promise<number>;
  /** Whether a full copy is on its way to this node, so that faults can hit it. */
  isReceivingCopy?(node: string): Promise<boolean>;
  /** Like `readValue`, but from the copy of this very node. */
  readNodeValue?(node: string, id: string): Promise<string | Uint8Array | undefined>;
}
