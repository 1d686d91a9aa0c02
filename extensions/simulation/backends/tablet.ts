import { cloned, compacted, missingVersions, withRowset } from '../../../model/replication/copies.ts';
import type { Copy, Rowset } from '../../../model/replication/state.ts';
import type { DiskSpec } from '../../../model/scenario.ts';
import { media, type TabletInfo } from '../wire/messages/agent.ts';
import { statusCodes } from '../wire/messages/common.ts';
import { Refusal } from './refusal.ts';

/** A storage path. */
export interface Disk extends DiskSpec {
  readonly path: string;
  readonly pathHash: number;
  /** What other programs take. */
  usedBytes: number;
  /** It counts as the data of tablets. */
  isData: boolean;
  isOnline: boolean;
}

/** What all replicas of a tablet have in common. */
export interface Identity {
  readonly tabletId: number;
  readonly partitionId: number;
  readonly schemaHash: number;
}

/** The rowsets that a clone downloads. */
export interface Snapshot {
  readonly isFull: boolean;
  readonly copy: Copy;
}

/** What a row takes on a disk, unless a scenario says otherwise. */
export const ROW_BYTES = 1024;

/** `pending_data_expire_time_sec`: only a transaction that is this old is reported (storage/txn_manager.cpp, build_expire_txn_map). */
const EXPIRED_MS = 1_800_000;

/** What one backend holds of a tablet (storage/tablet.cpp). The `loads` of its rowsets are the rows, each as a text. */
export class Tablet {
  readonly identity: Identity;
  readonly disk: Disk;
  /** Called with each change of its size. */
  onGrowth: ((bytes: number) => void) | undefined;
  #copy: Copy;
  #rowBytes = ROW_BYTES;
  /** False from its creation for a schema change or rollup until its rows are converted (`TABLET_NOTREADY`). */
  isReady = true;
  /** Before 4.1 a forced drop deletes it. With duplicate keys, a repair that was under way saves it again (revise_tablet_meta). */
  hasMetadata = true;
  /** The clones and schema changes that hold its `_migration_lock`, and the migration that runs. Each ends with its process. */
  readonly users = new Set<{ readonly moves: boolean; readonly signal: AbortSignal }>();
  /** The transactions whose rows are still being written. A crash ends them. */
  readonly writers = new Set<number>();
  /** Rows that are written but not published, by their transaction. They outlast a crash. */
  readonly pending = new Map<number, { readonly rows: readonly string[]; ageMs(): number }>();
  /** Queries can still read what a compaction has replaced (`tablet_rowset_stale_sweep_time_sec`). */
  #stale: readonly Rowset[] = [];
  /** Only versions that were published here can be cloned singly, until they expire (`inc_rowset_expired_sec`). */
  #increments: readonly Rowset[] = [];
  /** A publication does not save the tablet's metadata, so a restart keeps only these of them. */
  #savedIncrements: readonly Rowset[] = [];
  /** Its version in that metadata. A restart adds later publications only after it has set the oldest readable version. */
  #savedVersion: number;
  /** `min_readable_version`, which is -1 until the versions are first swept or loaded anew (storage/version_graph.cpp). */
  oldest = -1;

  constructor(identity: Identity, disk: Disk, copy: Copy) {
    this.identity = identity;
    this.disk = disk;
    this.#copy = copy;
    this.#savedVersion = copy.version;
  }

  get copy(): Copy {
    return this.#copy;
  }

  set copy(copy: Copy) {
    const { bytes } = this;
    this.#copy = copy;
    this.onGrowth?.(this.bytes - bytes);
  }

  get rowBytes(): number {
    return this.#rowBytes;
  }

  set rowBytes(rowBytes: number) {
    this.onGrowth?.((rowBytes - this.#rowBytes) * this.#rows);
    this.#rowBytes = rowBytes;
  }

  /** The highest version that it holds, whatever is missing below. */
  get newest(): number {
    return this.copy.rowsets.at(-1)?.last ?? 0;
  }

  /** What it takes on its disk. */
  get bytes(): number {
    return this.rowBytes * this.#rows;
  }

  get #rows(): number {
    return this.copy.rowsets.reduce((sum, { loads }) => sum + loads.length, 0);
  }

  /**
   * Gives the rows of a transaction their version, also after a gap (storage/txn_manager.cpp, publish_txn).
   * @returns whether it had any part in that transaction
   */
  publish(transactionId: number, version: number): boolean {
    const written = this.pending.get(transactionId);
    if (written === undefined) return false;
    const rowset = { first: version, last: version, loads: written.rows };
    this.copy = withRowset(this.copy, rowset);
    if (this.copy.rowsets.includes(rowset)) this.#increments = [...this.#increments, rowset];
    return this.pending.delete(transactionId);
  }

  /** As if its unpublished rows had been written long ago. */
  expirePending(): void {
    for (const [id, { rows }] of this.pending) this.pending.set(id, { rows, ageMs: () => EXPIRED_MS + 1 });
  }

  /** Gives a function that brings back the versions and unpublished rows that it has now. */
  remember(): () => Tablet {
    const [{ copy, isReady, hasMetadata, oldest }, saved, version] = [this, this.#savedIncrements, this.#savedVersion];
    const pending = [...this.pending];
    return () => {
      this.pending.clear();
      for (const [id, written] of pending) this.pending.set(id, written);
      Object.assign(this, { copy, isReady, hasMetadata, oldest });
      [this.#savedIncrements, this.#savedVersion] = [saved, version];
      return this;
    };
  }

  /** The tablet that a clone or migration makes of these rowsets. */
  copiedTo(disk: Disk, copy: Copy): Tablet {
    const tablet = new Tablet(this.identity, disk, copy);
    tablet.rowBytes = this.rowBytes;
    tablet.reload();
    return tablet;
  }

  /** The versions that a clone asks for. A gap counts as a whole, also beyond the version (calc_missed_versions). */
  missing(version: number, _source: Tablet | undefined): readonly number[] {
    return missingVersions(this.copy, this.copy.rowsets.find(({ last }) => last >= version)?.last ?? version);
  }

  /** Exactly these versions, or else all, unless there is a gap (storage/snapshot_manager.cpp, snapshot_incremental and snapshot_full). */
  snapshot(missing?: readonly number[]): Snapshot | undefined {
    const rowsets = this.#increments.filter(({ last }) => missing?.includes(last));
    if (rowsets.length === missing?.length) return { isFull: false, copy: { ...this.copy, version: 0, rowsets } };
    return this.newest === this.copy.version ? { isFull: true, copy: this.copy } : undefined;
  }

  /**
   * Takes in what a clone has downloaded (storage/task/engine_clone_task.cpp, _clone_incremental_data and _clone_full_data).
   * @throws Refusal when that does not fit to what the tablet has by now
   */
  load({ isFull, copy }: Snapshot, version: number): void {
    if (this.copy.rowsets.some(({ first, last }) => first <= copy.version && copy.version < last))
      throw new Refusal('clone version conflict with local version');
    const isLacking = (wanted: number): boolean => copy.rowsets.every(({ last }) => last !== wanted);
    if (!isFull && this.missing(version, undefined).some(isLacking)) throw new Refusal('version not found');
    if (isFull) this.fill(copy);
    else this.add(copy);
    this.hasMetadata = true;
    this.#save();
    this.reload();
  }

  /** These rowsets replace its own up to their version. */
  fill(base: Copy): void {
    this.#stale = [...this.#stale, ...this.copy.rowsets.filter(({ last }) => last <= base.version)];
    this.copy = this.copy.rowsets.reduce(withRowset, base);
    this.#save();
  }

  /** Adds the rowsets that it lacks. */
  protected add(part: Copy): void {
    this.copy = cloned(this.copy, part, Number.POSITIVE_INFINITY);
  }

  /** A compaction: all versions without a gap between them become one rowset (storage/size_tiered_compaction_policy.cpp). */
  merge(): void {
    const rowsets: Rowset[] = [];
    for (const next of this.copy.rowsets) {
      const before = rowsets.at(-1)?.last === next.first - 1 ? rowsets.pop() : undefined;
      rowsets.push(before ? { ...next, first: before.first, loads: [...before.loads, ...next.loads] } : next);
    }
    if (rowsets.length < this.copy.rowsets.length) this.#replaceBy({ ...this.copy, rowsets });
  }

  /** A sweep finds all that has expired (delete_expired_inc_rowsets and delete_expired_stale_rowset). */
  expire(): void {
    this.oldest = Math.max(this.oldest, ...this.#endsOf(this.#stale));
    this.#stale = [];
    this.#save([]);
  }

  /** It is read from its saved metadata, as after a restart. */
  reload(): void {
    this.#stale = [];
    this.#increments = this.#savedIncrements;
    const merged = this.copy.rowsets.filter(({ first, last }) => first < last && last <= this.#savedVersion);
    this.oldest = Math.max(1, ...this.#endsOf(merged));
  }

  /** Merges all versions below the first gap, so long ago that no clone gets them singly any more. */
  compact(): void {
    this.#replaceBy(compacted(this.copy, this.copy.version));
    this.#save(this.#increments.filter(({ last }) => last > this.copy.version));
  }

  /** Compacts, so long ago that the merged versions cannot be read any more. */
  sweep(): void {
    if (this.isReady) this.compact();
    this.expire();
  }

  #replaceBy(copy: Copy): void {
    this.#stale = [...this.#stale, ...this.copy.rowsets.filter((each) => !copy.rowsets.includes(each))];
    this.copy = copy;
    this.#save();
  }

  #save(increments = this.#increments): void {
    this.#increments = increments;
    this.#savedIncrements = increments;
    this.#savedVersion = this.copy.version;
  }

  /** The last versions of those that lie below the first gap. */
  #endsOf(rowsets: readonly Rowset[]): readonly number[] {
    return rowsets.map(({ last }) => last).filter((last) => last <= this.copy.version);
  }

  /**
   * The newest rowset below the first gap is gone with all later ones, as on a disk that comes back in an older state (storage/data_dir.cpp, load).
   * @throws Refusal when that is its only one
   */
  loseVersion(): void {
    const lost = this.copy.rowsets.find(({ first, last }) => first > 1 && last === this.copy.version);
    if (lost === undefined) throw new Refusal('the replica has no version to lose');
    this.copy = {
      ...this.copy,
      version: lost.first - 1,
      rowsets: this.copy.rowsets.filter(({ last }) => last < lost.first),
    };
    this.#save(this.#savedIncrements.filter(({ last }) => last < lost.first));
    this.reload();
  }

  /**
   * The rows of exactly this version (storage/tablet.cpp, capture_consistent_versions).
   * @throws Refusal when a version up to it is missing, or merged with a later one
   */
  rowsAt(version: number): readonly string[] {
    const isHeld = version <= this.copy.version && this.isReadable(version);
    const rowsets = isHeld ? pathTo(version, [...this.copy.rowsets, ...this.#stale]) : undefined;
    if (rowsets !== undefined) return rowsets.flatMap(({ loads }) => loads);
    const place = `tablet_id: ${this.identity.tabletId}, version: ${version} tablet_max_version:${this.copy.version}`;
    throw version > this.newest || missingVersions(this.copy, version).length > 0
      ? new Refusal(`version not found. ${place}`, statusCodes.notFound)
      : new Refusal(`version already been compacted. ${place}`, statusCodes.versionAlreadyMerged);
  }

  /** Whether a version may be read whose rowsets are there. */
  protected isReadable(_version: number): boolean {
    return true;
  }

  /** How it is reported (storage/tablet.cpp, build_tablet_report_info). */
  info(): TabletInfo {
    const { version, rowsets } = this.copy;
    const { tabletId, partitionId, schemaHash } = this.identity;
    const expired = [...this.pending].flatMap(([id, { ageMs }]) => (ageMs() > EXPIRED_MS ? [id] : []));
    return {
      tabletId,
      partitionId,
      schemaHash,
      version,
      versionHash: 0,
      maxReadableVersion: version,
      minReadableVersion: this.oldest,
      hasGap: this.newest > version || undefined,
      rowsets: rowsets.length,
      rows: this.#rows,
      bytes: this.bytes,
      medium: media.indexOf(this.disk.medium),
      pathHash: this.disk.pathHash,
      expiredTransactions: expired.length > 0 ? expired : undefined,
    };
  }
}

/** Rowsets that have each version up to this one exactly once. */
function pathTo(version: number, rowsets: readonly Rowset[]): readonly Rowset[] | undefined {
  const byLast = new Map<number, Rowset>();
  // A stale rowset can lie beyond a gap that only a merged one covers.
  for (const each of rowsets.toSorted((one, other) => one.last - other.last))
    if (each.first === 1 || byLast.has(each.first - 1)) byLast.set(each.last, each);
  const path: Rowset[] = [];
  for (let next = byLast.get(version); next !== undefined; next = byLast.get(next.first - 1)) path.push(next);
  return path.length > 0 ? path.reverse() : undefined;
}
