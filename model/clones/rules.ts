import { type Cited, cited } from '../clauses.ts';
import type { Profile } from '../profile.ts';
import { cloneTimeoutMs } from '../replication/decisions/cloneTimeout.ts';
import {
  type Backend,
  type CloneKind,
  isAvailable,
  isHealthy,
  type Replica,
  type Task,
  type TaskState,
} from '../replication/state.ts';

/** Decisions about clones: their source, destination, content and report. */
export interface CloneRules {
  /** How a lagging replica is repaired. */
  cloneKind(replica: Replica): CloneKind;
  /** The newest version that a clone of this kind brings, if its source holds it. */
  clonesUpTo(task: Task, upTo: Profile['repairsUpTo']): number;
  /** Those of the lagging replicas that may be repaired before the others. */
  repairsFirst(lagging: readonly Replica[]): readonly Replica[];
  /** The version that the source of a repair must hold, so that the lagging replica gets further. */
  versionToCopy(visibleVersion: number, lagging: Replica): number;
  /** Whether a clone may copy from this replica. */
  isSource(replica: Replica, backend: Backend | undefined, version: number): boolean;
  /** Whether a clone may run between two backends. */
  mayClone(sourceBackendId: number, destinationBackendId: number): boolean;
  /** Whether a new replica may be put on this backend. */
  isDestination(backend: Backend, holds: boolean): boolean;
  /** Whether the disk has room for a tablet of this size. */
  fits(freeBytes: number, tabletBytes: number): boolean;
  /** Whether a running clone has to be given up. */
  timesOut(nowMs: number, startedMs: number, timeoutMs: number): boolean;
  /** Whether the FE believes a clone's report. */
  acceptsReport(reportedVersion: number, taskVersion: number): boolean;
  /** How long a clone of so many bytes may take. */
  timeoutMs(bytes: number, minMs: number, maxMs: number): number;
  /** How a clone ends from or to a backend that has left the cluster. */
  endOfClone(): TaskState;
}

export const referenceCloneRules: Cited<CloneRules> = {
  cloneKind: cited(['R07', 'R08'], (replica) => (replica.tooFarBehind ? 'full' : 'incremental')),
  clonesUpTo: cited(['R10', 'R14'], ({ clone, visibleVersion, committedVersion }, upTo) =>
    clone === 'incremental' && upTo === 'visible' ? visibleVersion : Math.max(visibleVersion, committedVersion),
  ),
  // Interpretation 8: one that misses each load must not keep those from their repair that are further behind.
  repairsFirst: cited(['R07', 'R14'], (lagging) => {
    const least = Math.min(...lagging.map(({ version }) => version));
    return lagging.filter(({ version }) => version === least);
  }),
  versionToCopy: cited(['R07', 'R14'], (visibleVersion, lagging) => Math.max(visibleVersion, lagging.version + 1)),
  isSource: cited(['R10'], isHealthy),
  mayClone: cited(['R10'], (source, destination) => source !== destination),
  isDestination: cited(['R01', 'R08'], (backend, holds) => isAvailable(backend) && !holds),
  fits: cited(['R08'], (freeBytes, tabletBytes) => freeBytes >= tabletBytes),
  timesOut: cited(['R11', 'R14'], (nowMs, startedMs, timeoutMs) => nowMs - startedMs > timeoutMs),
  acceptsReport: cited(['R10', 'R11'], (reportedVersion, taskVersion) => reportedVersion >= taskVersion),
  timeoutMs: cited(['R28'], cloneTimeoutMs),
  endOfClone: cited(['R28'], () => 'CANCELLED'),
};
