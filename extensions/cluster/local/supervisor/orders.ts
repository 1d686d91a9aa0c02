import type { DiskSpec } from '../../../../model/scenario.ts';
import type { SwitchName } from '../../../simulation/backends/switches.ts';
import type { FileCount } from './disks.ts';

/** What a supervisor is started with. */
export interface SupervisorFiles {
  /** The release or build, with `fe` and `be`. */
  readonly folder: string;
  /** Any folder. Inside the supervisor's namespace it is covered by the homes of the nodes. */
  readonly mountPoint: string;
  /** Where the logs stay; none are kept when absent. */
  readonly logFiles?: readonly [frontends: string, backends: string] | undefined;
  /** The least time that a clone takes. */
  readonly cloneMs: number;
  /** The data of each node lies on disks that can lose power and run full. That needs root. */
  readonly hasDiskFaults?: boolean | undefined;
}

/** A frontend or a backend. */
export interface NodeSpec {
  readonly kind: 'fe' | 'be';
  readonly name: string;
  readonly host: string;
  readonly disks: readonly DiskSpec[];
  /** Lines of its configuration file. */
  readonly configuration: readonly string[];
  /** For its start script. */
  readonly flags: readonly string[];
}

/** How a shell script has ended. */
export interface ScriptRun {
  /** Null if it was ended at its time limit. */
  readonly exitCode: number | null;
  readonly output: string;
}

/** The requests that a supervisor takes. Nodes are named by their hosts. */
export interface Orders {
  /** Gives a node its network, home and disks unless it has them, and starts it. */
  start(node: NodeSpec): null;
  kill(host: string): null;
  freeze(node: { readonly host: string; readonly on: boolean }): null;
  /** Kills a node, and frees its disks. */
  remove(host: string): null;
  /** Kills nodes at one instant, and discards what they have not synced. Says whether an unsynced test write is gone too. */
  cutPower(hosts: readonly string[]): boolean;
  /** Takes or frees all room on the disks of a node. Says whether a test write then fails. */
  fillDisks(node: { readonly host: string; readonly on: boolean }): boolean;
  /** Writes back the page cache: of all nodes, or of one disk. */
  syncDisks(disk: { readonly host: string; readonly nth: number } | null): null;
  /** From now on exactly these pairs of hosts or subnets cannot reach each other. */
  partition(pairs: readonly (readonly [string, string])[]): null;
  turn(fault: {
    readonly host: string;
    readonly name: SwitchName;
    readonly on: boolean;
    readonly tabletIds?: readonly number[] | undefined;
  }): null;
  lastWords(host: string): string;
  /** The connection comes with the answer. */
  connect(place: { readonly host: string; readonly port: number }): null;
  /** Opens a port of the router. The server comes with the answer. */
  listen(port: number): null;
  /** Waits until the backend on a host begins to sweep. */
  awaitSweep(host: string): null;
  /** How many data files of these tablets are on each disk of a host. */
  countFiles(of: { readonly host: string; readonly tabletIds: readonly number[] }): readonly (readonly FileCount[])[];
  /** Runs a script for bash, which may kill and start nodes. `$RSH HOST COMMAND` runs a command on one. */
  runScript(script: {
    readonly text: string;
    readonly variables: Readonly<Record<string, string>>;
    readonly limitMs: number;
  }): ScriptRun;
}

export type OrderName = keyof Orders;
export type Given<Name extends OrderName> = Parameters<Orders[Name]>[0];
export type Result<Name extends OrderName> = ReturnType<Orders[Name]>;

/** A message from the kit. */
export interface Order<Name extends OrderName = OrderName> {
  readonly id: number;
  readonly name: Name;
  readonly given: Given<Name>;
}

/** The answer to an order. The result is JSON. */
export type Reply = { readonly id: number; readonly result: string } | { readonly id: number; readonly error: string };

/** A message from the supervisor: an answer, or that a node has ended by itself. */
export type Message = Reply | { readonly host: string; readonly death: Ending };

/** Why a cluster is gone. */
export interface Ending {
  readonly why: string;
  /** Whether a node has ended by itself. One that the kernel has killed for its memory has not crashed. */
  readonly isCrash: boolean;
}
