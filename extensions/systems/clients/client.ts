/**
 * Declares the options and the interface that the built-in clients for MySQL, PostgreSQL, Redis, etcd and S3 share. A
 * client gives a driver its methods to write and read, and knows nothing of how the servers are started.
 */

import type { Replicated } from '../stores/driver/store.ts';
import type { Credentials } from './application.ts';
import type { Settings } from './settings/tuning.ts';

/** A port on 127.0.0.1, or `host:port`. MySQL and PostgreSQL also take the absolute path of a socket. */
export type Address = number | string;

/** Where the servers are, and which of them the application talks to. */
export interface ClientOptions {
  /** The nodes that speak the protocol. It may be empty if there is an `entry`. */
  readonly nodes: readonly string[];
  /** By the names in `nodes` and `entry`. Further names are ignored, so the result of `ports` fits. */
  readonly addresses: Readonly<Record<string, Address>>;
  /** Proxies or gateways through which the application writes and reads. */
  readonly entry?: readonly string[] | undefined;
  /** Without failover: the node that takes the writes. */
  readonly leader?: string | undefined;
  /**
   * Whether the client asks the nodes which of them leads, or a function that it asks before each call.
   * With neither this nor `leader`, calls go to any node.
   */
  readonly failover?: boolean | (() => Promise<string | undefined>) | undefined;
  /** Whether a node gets calls now. A procedure may add or remove nodes. */
  readonly isInUse?: ((server: string) => boolean) | undefined;
  /** For S3, the access key. */
  readonly user?: string | undefined;
  /** For S3, the secret key. It is kept out of reports. */
  readonly password?: string | undefined;
  /** The account that writes, if it is another than the one that reads and inspects the servers. etcd has none. */
  readonly writer?: Credentials | undefined;
  /** The isolation level of the application's transactions, such as `repeatable read`. S3 has none. */
  readonly isolation?: string | undefined;
  /** How long a call may take before its outcome counts as unknown. */
  readonly timeoutMs?: number | undefined;
}

/** The members of a driver that write and read. */
export type Operations = Pick<Replicated, 'write' | 'read' | 'readNode' | 'putKey' | 'deleteKey' | 'readKeys'> &
  Pick<Replicated, 'readValue' | 'readNodeValue' | 'valueEvery' | 'largestValueBytes' | 'concurrentKeyWrites'> &
  Pick<Replicated, 'writeExpiring' | 'readExpiring' | 'transact' | 'readRows' | 'isolation'> &
  Pick<Replicated, 'fixedLeader' | 'leader' | 'serverVersion'>;

/** The members of a driver that tell and decide how a node catches up. `unavailable` has the reason for each that is absent. */
export type CatchUp = Pick<Replicated, 'fullCopies' | 'isReceivingCopy' | 'compact' | 'unavailable'>;

/** The longest value that a built-in client stores. */
export const LARGEST_VALUE_BYTES = 300_000;

/** The values of a database. Each is fetched from every node, so only some ids get one. */
export const someValues = { valueEvery: 32, largestValueBytes: LARGEST_VALUE_BYTES };

/** A client of a whole cluster. It connects on demand, and the kit closes it with the driver that opened it. */
export interface Client {
  /**
   * Waits until the cluster answers, and creates the tables or the bucket. Spread the result into the driver.
   * @param timeoutMs a minute when absent.
   */
  prepare(timeoutMs?: number): Promise<Operations>;
  /** After `prepare`: the means to count full copies and to discard the log, as far as the servers and the login allow. */
  catchUp?(): Promise<CatchUp>;
  /** Whether this node says that it takes writes as a primary. Rejects if it does not answer. */
  leads(node: string): Promise<boolean>;
  /** The right for lack of which `leads` has taken a node for a primary just because it is writable, if it has. */
  missingRight?(): string | undefined;
  /** The settings of a node that decide loss and downtime, as its server tells them. */
  settingsOf?(node: string): Promise<Settings>;
  /** Drops all connections. */
  close(): Promise<void>;
}

/** A client whose protocol shows how nodes catch up. */
export interface ReplicationClient extends Client {
  catchUp(): Promise<CatchUp>;
}

/** The rejection of `leads` for a server that answers, but is not yet a member of any cluster. */
export class NoRole extends Error {}

/** The options of a client do not fit the servers, which no waiting will cure. */
export class Misfit extends Error {}
