import type { Medium, Scenario } from '../scenario.ts';
import { copyOfMap } from '../util/lists.ts';
import { pairKey } from '../util/pairKey.ts';
import type { Mutable } from './change.ts';
import type { Decisions } from './rules.ts';
import type { Disk, Partition, Replica, State, Tablet } from './state.ts';

/** What accounting needs of a step in the making. */
interface Draft {
  readonly rules: Decisions;
  readonly state: Mutable<State>;
  readonly own: Record<'usedBytes' | 'replicaCounts', Map<string, number> | undefined>;
}

/** What the rows of a load weigh when a table does not say. */
export const DEFAULT_ROW_BYTES = 1024;

/** How the numbers of replicas are kept by backend and medium. */
export function countKey(backendId: number, medium: Medium): string {
  return pairKey(backendId, medium);
}

/** What a replica of this version takes on its disk: a version is a load, the first one is empty. */
export function bytesAt(version: number, rowBytes: number): number {
  return version > 1 ? (version - 1) * rowBytes : 0;
}

/** The size of the largest replica, by which a clone's time is measured (scheduler.md#clone-timeout). */
export function largestBytes({ replicas, rowBytes }: Tablet): number {
  return replicas.reduce((most, { version }) => Math.max(most, bytesAt(version, rowBytes)), 0);
}

/** The room that a new replica needs: for one load more than there are, so that a full disk takes not even an empty one. */
export function bytesToPlace({ rowBytes }: Tablet, { visibleVersion }: Pick<Partition, 'visibleVersion'>): number {
  return rowBytes * visibleVersion;
}

/** Enters a tablet's new replicas in place of the old ones into the use of paths and the numbers of replicas. */
export function account(draft: Draft, before: Tablet | undefined, after: Tablet | undefined): void {
  const old = before?.replicas ?? none;
  const current = after?.replicas ?? none;
  const rowBytes = (after ?? before)?.rowBytes ?? 0;
  const medium = (after ?? before)?.medium ?? 'HDD';
  for (let nth = 0; nth < Math.max(old.length, current.length); nth += 1) {
    const was = old[nth];
    const is = current[nth];
    if (was === is) continue;
    if (was !== undefined && is !== undefined && was.pathHash === is.pathHash) {
      addBytes(draft, is.pathHash, bytesAt(is.version, rowBytes) - bytesAt(was.version, rowBytes));
      continue;
    }
    if (was !== undefined) enter(draft, was, medium, -1, rowBytes);
    if (is !== undefined) enter(draft, is, medium, 1, rowBytes);
  }
}

const none: readonly Replica[] = [];

function enter(draft: Draft, replica: Replica, medium: Medium, sign: 1 | -1, rowBytes: number): void {
  addBytes(draft, replica.pathHash, sign * bytesAt(replica.version, rowBytes));
  draft.own.replicaCounts ??= copyOfMap(draft.state.replicaCounts);
  draft.state.replicaCounts = draft.own.replicaCounts;
  add(draft.own.replicaCounts, countKey(replica.backendId, mediumCounted(draft, replica, medium)), sign);
}

/** The medium under which a replica is counted and moved, given the one that its table asks for. */
export function mediumCounted({ rules, state }: Draft, { backendId, pathHash }: Replica, asked: Medium): Medium {
  if (rules.countsUnder() === 'table') return asked;
  const disks = state.backends.find(({ id }) => id === backendId)?.disks;
  return disks?.find((disk) => disk.pathHash === pathHash)?.medium ?? asked;
}

function addBytes(draft: Draft, pathHash: string, bytes: number): void {
  if (bytes === 0) return;
  draft.own.usedBytes ??= copyOfMap(draft.state.usedBytes);
  draft.state.usedBytes = draft.own.usedBytes;
  add(draft.own.usedBytes, pathHash, bytes);
}

function add(map: Map<string, number>, key: string, difference: number): void {
  const sum = (map.get(key) ?? 0) + difference;
  if (sum === 0) map.delete(key);
  else map.set(key, sum);
}

/** Bytes of a disk that nothing took when load statistics were last made: what a client is told. */
export function reportedFreeBytes(state: State, disk: Disk): number {
  return Math.max(0, disk.totalBytes - disk.usedBytes - (state.statistics.usedBytes.get(disk.pathHash) ?? 0));
}

/** The used part of a disk, 0 when it has no capacity. */
export function usedShareOf(state: State, { totalBytes, usedBytes, pathHash }: Disk): number {
  return totalBytes === 0 ? 0 : (usedBytes + (state.usedBytes.get(pathHash) ?? 0)) / totalBytes;
}

/** How much a disk still takes within the profile's limit (scheduler.md#choosing-a-destination). */
export function roomOf(state: State, disk: Disk): number {
  if (!disk.online) return -1;
  const free = disk.totalBytes - disk.usedBytes - (state.usedBytes.get(disk.pathHash) ?? 0);
  return roomWithin(state.config.diskLimit, free, disk.totalBytes);
}

/** How much a disk still takes within a limit; less than nothing when it is beyond both of its parts. */
export function roomWithin({ share, reserveBytes }: State['config']['diskLimit'], free: number, total: number): number {
  return Math.max(free - reserveBytes, free - (1 - share) * total);
}

/** What a tablet's replica takes on a backend; nothing where there is none. */
export function bytesOn(tablet: Tablet, backendId: number): number {
  const replica = tablet.replicas.find((other) => other.backendId === backendId);
  return replica === undefined ? 0 : bytesAt(replica.version, tablet.rowBytes);
}

/** What the row of a load weighs in one bucket of a table. */
export function rowBytesIn(bucket: number, rowBytes: number, isSkewed = false): number {
  return isSkewed ? Math.ceil(rowBytes / (bucket + 1)) : rowBytes;
}

/** Whether a scenario asks for tablets of unequal sizes. */
export function hasUnequalTablets({ commands }: Scenario): boolean {
  return commands.some((command) => command.do === 'createTable' && command.isSkewed === true);
}
