import type { ChildProcess } from 'node:child_process';

/** Names of faults, or `all` or `none`. */
export type Nemesis = string | readonly string[];

/** What a host needs of `Processes`. */
export interface HostedProcesses {
  stop(node: string): Promise<void>;
  freeze(node: string, on: boolean): Promise<void>;
  terminate(node: string, timeoutMs: number): Promise<boolean>;
}

/** Where `Processes` lets the kit add faults. */
export interface Host {
  /** The driver asks for faults. This may throw, to have the system opened again with them. */
  ask(nemesis: Nemesis): void;
  /** The driver reaches beyond the local processes, such as by containers. */
  leave(means: string): void;
  /** A folder exists. It may be known already. */
  addFolder(processes: HostedProcesses, node: string, folder: string): void;
  /** Calls `spawn`, with a group id if the program needs one. */
  launch(node: string, program: string, isServer: boolean, spawn: (group?: number) => ChildProcess): ChildProcess;
  /** Empties a folder that is mounted; undefined for any other. */
  wipe(node: string): Promise<void> | undefined;
  /** Unmounts the folders. */
  release(processes: HostedProcesses): Promise<void>;
}
