import { type Cited, cited } from '../clauses.ts';
import { isUnfinished } from './jobRules.ts';
import type { SnapshotProfile } from './profile.ts';
import { keptFinished } from './shownRules.ts';
import type { Job, SnapshotManager } from './state.ts';

/** What a vacuum knows of an old version of a table; times are on the clock by which garbage is measured. */
export interface VersionFacts {
  readonly committedMs: number;
  /** When the version after it was committed. */
  readonly supersededMs: number;
  /** Only what was superseded, or dropped, before this may go. */
  readonly boundaryMs: number;
  readonly nowMs: number;
  readonly isFull: boolean;
}

/** What the recycle bin knows of a dropped table. */
export interface RecycledFacts {
  readonly droppedMs: number;
  readonly boundaryMs: number;
  readonly nowMs: number;
  readonly withDatabase: boolean;
}

/** What publishing finds in the bucket under the key of the version that it is about to write. */
export interface FoundVersion {
  readonly gtid: number;
}

/** The decisions about rows, versions and garbage (S10, S11). */
export interface DataRules {
  /** What was superseded or dropped before this moment may go (storage.md#kept-data). */
  safeDeletionTime(manager: SnapshotManager, profile: SnapshotProfile): number;
  /** Whether a vacuum removes a version that is not visible any more. */
  mayVacuum(facts: VersionFacts, profile: SnapshotProfile): boolean;
  /** Whether a table has an object in the bucket before its first load. */
  storesEmptyTables(): boolean;
  /** Whether the recycle bin gives a table up. */
  mayErase(facts: RecycledFacts): boolean;
  /** Whether what lies under the key of a version is the load that is being published (storage.md#restored-state). */
  isPublishedAlready(found: FoundVersion, gtid: number): boolean;
  /** The version of a table that is read, given the FE's and the newest in the bucket. */
  versionRead(visible: number, newestStored: number): number;
  /** Whether a table can be read, given the groups of shards that StarMgr knows and the partitions that it has. */
  hasShards(groups: number, partitions: number): boolean;
}

const SNAPSHOTS_WITH_DATA: readonly Job['state'][] = ['FINISHED', 'EXPIRED', 'DELETED'];

/** The oldest snapshot that stays needs nothing that was superseded before the job before it began, and that one's end may be near. */
function boundary({ volume, jobs }: SnapshotManager, profile: SnapshotProfile): number {
  const { beforeFirstSnapshot } = profile;
  if (volume === undefined) return Number.POSITIVE_INFINITY;
  const [live] = keptFinished(jobs, profile);
  if (live === undefined) return beforeFirstSnapshot === 'keepAll' ? 0 : beforeFirst(jobs);
  const predecessor = jobs.findLast(({ id, state }) => id < live.id && SNAPSHOTS_WITH_DATA.includes(state));
  if (predecessor !== undefined) return predecessor.startedMs;
  return beforeFirstSnapshot === 'keepAll' ? 0 : live.startedMs;
}

/** A job that is under way may be the first snapshot; what it captures is not older than itself. */
function beforeFirst(jobs: readonly Job[]): number {
  return jobs.findLast(isUnfinished)?.startedMs ?? Number.POSITIVE_INFINITY;
}

export const referenceDataRules: Cited<DataRules> = {
  safeDeletionTime: cited(['S11'], boundary),
  mayVacuum: cited(
    ['S11'],
    ({ committedMs, supersededMs, boundaryMs, nowMs, isFull }, { fullVacuumKeepsSnapshots }) => {
      const graceMs = Math.min(nowMs + 1, boundaryMs);
      return isFull && !fullVacuumKeepsSnapshots ? committedMs < graceMs : supersededMs < graceMs;
    },
  ),
  storesEmptyTables: cited(['S05', 'S11'], () => true),
  mayErase: cited(['S11'], ({ droppedMs, boundaryMs }) => droppedMs < boundaryMs),
  isPublishedAlready: cited(['S10'], (found, gtid) => found.gtid === gtid),
  versionRead: cited(['S10'], (visible) => visible),
  hasShards: cited(['S10'], (groups, partitions) => groups >= partitions),
};
