import type { Order, Write } from '../../../adapters/adapter.ts';
import type { Address, Network } from '../wire/network.ts';
import { callThrift, type ThriftMethod } from '../wire/thriftCalls.ts';
import type { Clock } from './clock.ts';
import type { Protocols, Worker } from './computeNodes/worker.ts';
import type { Storage } from './storage.ts';
import type { Switches } from './switches.ts';
import type { Snapshot } from './tablet.ts';
import type { Witness } from './witness.ts';

/** A backend as its own tasks and the other backends see it. */
export interface Machine {
  readonly host: string;
  /** As the last heartbeat has reported it. */
  readonly id: number | undefined;
  readonly isUp: boolean;
  readonly storage: Storage;
  readonly switches: Switches;
  /** Present on a compute node, whose tablets lie in an object store. */
  readonly worker?: Worker | undefined;
}

/** What all backends share. They hand each other rows and rowsets in memory. */
export interface BackendContext {
  readonly network: Network;
  readonly clock: Clock;
  /** Of compute nodes; gRPC and S3 when absent. */
  readonly protocols?: Protocols;
  /** All backends, by their hosts. */
  readonly peers: ReadonlyMap<string, Machine>;
  readonly witness: Witness;
  /** The release whose backends they follow, such as `3.4.3-a01aa59`. `dropRulesOf` says what depends on it. */
  readonly version?: string | undefined;
  /** How long a clone takes. */
  readonly cloneMs: number;
  /** How often a backend reports by itself. */
  readonly reportMs: number;
  /** How often those reports include disks and tablets; always when absent. */
  readonly inventoryMs?: number;
  log(line: string): void;
  /** Called with all that the frontend asks of them. */
  onOrder?(order: Order): void;
  /** Called with the rows of each load that they have stored. */
  onWrite?(write: Write): void;
  /** Called for each snapshot that a clone begins to download. */
  onSnapshot?(snapshot: Snapshot): void;
  /** Called for each plan and task that was refused because the backends do not know it. */
  onNotOffered(what: string): void;
}

/** One run of a backend's process, from its start to its crash. */
export interface Life {
  readonly machine: Machine;
  readonly context: BackendContext;
  /** Comes with the crash. */
  readonly signal: AbortSignal;
  /** Calls the frontend at this address, or the leader. */
  call<Argument, Result>(
    method: ThriftMethod<{ readonly argument: Argument }, Result>,
    argument: Argument,
    frontend?: Address,
  ): Promise<Result>;
}

/** No call of a backend waits longer (`txn_commit_rpc_timeout_ms`). */
const CALL_MS = 60_000;

/** Makes a call on a connection of its own, so that a restart of the frontend needs no care. */
export async function callOn<Argument, Result>(
  clock: Clock,
  connection: ReturnType<Network['connect']>,
  method: ThriftMethod<{ readonly argument: Argument }, Result>,
  argument: Argument,
): Promise<Result> {
  const cancel = clock.after(CALL_MS, () => connection.destroy(new Error(`${method.name}: no answer`)));
  try {
    return await callThrift(connection, method, { argument });
  } finally {
    cancel();
  }
}

/** Listeners for what a node does. */
export type Listeners = Pick<BackendContext, 'log' | 'onNotOffered' | 'onOrder' | 'onWrite'>;
