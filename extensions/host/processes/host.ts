/**
 * Declares `Host`, the hooks that the helper `Processes` calls when a driver creates a folder or starts a program.
 * `../machine.ts` implements them, so that the kit can add faults of the network and the disks to that driver.
 */

import type { ChildProcess } from 'node:child_process';

/** Names of faults, or `all` or `none`. */
export type Nemesis = string | readonly string[];

/** What a host needs of `Processes`. */
export interface HostedProcesses {
  switchOff(node: string): Disposable;
  stop(node: string): Promise<void>;
  freeze(node: string, on: boolean): Promise<void>;
  terminate(node: string, timeoutMs: number): Promise<boolean>;
  exits(): readonly { readonly node: string; readonly text: string }[];
}

/** A program that `Processes` is about to start in the folder of a node. */
export interface Program {
  /** As the driver has named it. */
  readonly name: string;
  readonly args: readonly string[];
  /** The variables that the driver has given. */
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly isServer: boolean;
  readonly isUnprivileged: boolean;
}

/** What a host changes in the start of a program. */
export interface Launching {
  readonly group?: number | undefined;
  /** A command that gets the program and its arguments as further arguments, and keeps its process id. */
  readonly wrapper?: readonly string[] | undefined;
  /** The node of a simulated world whose clock and network it has. By default that is the name under which it is started. */
  readonly machine?: string | undefined;
}

/** Where `Processes` lets the kit add faults. */
export interface Host {
  /** The driver asks for faults. This may throw, to have the system opened again with them. */
  ask(nemesis: Nemesis): void;
  /** The driver reaches beyond the local processes, such as by containers. */
  leave(means: string): void;
  /** A folder exists. It may be known already. */
  addFolder(processes: HostedProcesses, node: string, folder: string): void;
  /** Calls `spawn`. */
  launch(node: string, program: Program, spawn: (launching: Launching) => ChildProcess): ChildProcess;
  /** Empties a folder that is mounted; undefined for any other. */
  wipe(node: string): Promise<void> | undefined;
  /** Unmounts the folders. */
  release(processes: HostedProcesses): Promise<void>;
}
