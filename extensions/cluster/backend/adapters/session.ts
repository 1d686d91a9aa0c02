import type { Kill, TableKind } from '../model/operations.ts';
import type { Answer, Files, Reported, Request } from '../model/steps.ts';

/** The backends, as far as one tablet and its shadow are concerned. */
export interface TabletSession {
  /** Sends the requests so far apart, without waiting for their answers. */
  send(requests: readonly Request[], gapMs?: number): Promise<readonly Answer[]>;
  /** A report that the backend makes after this call. */
  report(on: number): Promise<readonly Reported[]>;
  /** Sends the requests, kills the backend while they run, and starts it again. */
  kill(kill: Kill, during: readonly Request[]): Promise<readonly Answer[]>;
  sweep(): Promise<void>;
  /** Looks at all disks. */
  files(): Promise<readonly Files[]>;
  /** Drops the tablets. */
  close(): Promise<void>;
}

/** Three backends without a frontend. */
export interface BackendGroup {
  /** What they call their release. */
  readonly version: string;
  /**
   * Gives each table a session. They run side by side, and wait for each other at every kill and sweep.
   * @throws BackendCrash when a backend ends by itself; the next call gets new ones
   */
  withSessions<Table extends TableKind, Result>(
    tables: readonly Table[],
    use: (session: TabletSession, table: Table) => Promise<Result>,
  ): Promise<readonly Result[]>;
  close(): Promise<void>;
}

/** A backend has ended by itself. The message has the end of its log. */
export class BackendCrash extends Error {}
