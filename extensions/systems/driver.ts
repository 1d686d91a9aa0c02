/** What users implement. The kit does all waiting, retrying and timing out. */

/** What every driver has. */
export interface SystemDriver {
  /** The longest that a start, an election or a catch-up may take. It costs time only where something is wrong. */
  readonly settleMs: number;
  /** Promises that the design does not make: the id of each property, with the reason. Reports show them as such. */
  readonly notPromised?: Readonly<Record<string, string>>;
  /** The system's release, for the certificate. */
  readonly serverVersion?: string;
  /** How many systems may be open at once without `--jobs`. 1 when absent, which suits fixed ports. */
  readonly jobs?: number;
  /** Ends all processes, also frozen ones, and removes their data. */
  close(): Promise<unknown>;
}

/** The default export of a driver's file. Each call opens a new, empty system, which need not be ready yet. */
export type OpenSystem<Driver extends SystemDriver = SystemDriver> = () => Driver | Promise<Driver>;

/** `failed` means certainly not stored, now or later. In doubt say `unknown`; a rejection counts as that. */
export type Answer = 'ok' | 'failed' | 'unknown';

/** A cluster that stores a set of ids. */
export interface Store extends SystemDriver {
  readonly nodes: readonly string[];
  /** Adds an id. It is called while other writes are under way, and never twice with one id. */
  write(id: string): Promise<Answer>;
  /** All ids, read as the application reads. Rejects if it cannot. */
  read(): Promise<readonly string[]>;
  /** Crashes a node. Its process has ended when this resolves. */
  stop(node: string): Promise<unknown>;
  /** Launches a stopped node on its old data. It need not have joined. */
  start(node: string): Promise<unknown>;
}

/** A cluster in which each node holds all ids. */
export interface Replicated extends Store {
  /** How many nodes, the leader included, hold a write when it is answered `ok`. */
  readonly quorum: number;
  /** Without failover: the node without which no write need succeed. */
  readonly fixedLeader?: string;
  /** Declares that `read` may lag. It must then have every acknowledged write only once the system has settled. */
  readonly staleReads?: boolean;
  /** How long writes, or a read, are watched without a quorum. By default `settleMs`, but at most 12 s. */
  readonly writeTimeoutMs?: number;
  /** With failover: the node that leads now, so that faults can aim at it. */
  leader?(): Promise<string | undefined>;
  /** The copy of this very node, however stale. Rejects if it cannot be read. */
  readNode?(node: string): Promise<readonly string[]>;
  /** Suspends or resumes a node. Its connections stay open, but it stores nothing. */
  freeze?(node: string, on: boolean): Promise<unknown>;
  /** Starts a stopped follower with an empty disk, as an operator would. */
  replace?(node: string): Promise<unknown>;
  /** Lets the system discard the log that it thinks it no longer needs. A follower may be down meanwhile. */
  compact?(): Promise<unknown>;
  /** How many full copies this node has received since the system was opened. */
  fullCopies?(node: string): Promise<number>;
}
