import { compacted, loadsAt, missingVersions, withRowset } from '../../../model/replication/copies.ts';
import type { Copy } from '../../../model/replication/state.ts';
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

/** What a row takes on a disk, unless a scenario says otherwise. */
export const ROW_BYTES = 1024;

/** `pending_data_expire_time_sec`: only a transaction that is this old is reported (storage/txn_manager.cpp, build_expire_txn_map). */
const EXPIRED_MS = 1_800_000;

/** What one backend holds of a tablet (storage/tablet.cpp). The `loads` of its rowsets are the rows, each as a text. */
export class Tablet {
  readonly identity: Identity;
  disk: Disk;
  copy: Copy;
  rowBytes = ROW_BYTES;
  /** False from its creation for a schema change or rollup until its rows are converted (`TABLET_NOTREADY`). */
  isReady = true;
  /** Rows that are written but not published, by their transaction. They outlast a crash. */
  readonly pending = new Map<number, { readonly rows: readonly string[]; ageMs(): number }>();
  /** Queries can still read what a compaction has replaced (`tablet_rowset_stale_sweep_time_sec`). */
  readonly #stale: Copy[] = [];

  constructor(identity: Identity, disk: Disk, copy: Copy) {
    this.identity = identity;
    this.disk = disk;
    this.copy = copy;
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
    if (written !== undefined)
      this.copy = withRowset(this.copy, { first: version, last: version, loads: written.rows });
    return this.pending.delete(transactionId);
  }

  /** As if its unpublished rows had been written long ago. */
  expirePending(): void {
    for (const [id, { rows }] of this.pending) this.pending.set(id, { rows, ageMs: () => EXPIRED_MS + 1 });
  }

  /** Merges all versions below the first gap, so long ago that no clone gets them singly any more (`inc_rowset_expired_sec`). */
  compact(): void {
    this.#stale.push(this.copy);
    this.copy = compacted(this.copy, this.copy.version);
  }

  /** Compacts, so long ago that the merged versions cannot be read any more (delete_expired_stale_rowset). */
  sweep(): void {
    if (this.isReady) this.compact();
    this.#stale.length = 0;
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
    this.#stale.length = 0;
  }

  /**
   * The rows of exactly this version (storage/tablet.cpp, capture_consistent_versions).
   * @throws Refusal when a version up to it is missing, or merged with a later one
   */
  rowsAt(version: number): readonly string[] {
    const endsThere = (copy: Copy): boolean =>
      version <= copy.version && copy.rowsets.some(({ last }) => last === version);
    const readable = [this.copy, ...this.#stale].find(endsThere);
    if (readable !== undefined) return loadsAt(readable, version);
    const place = `tablet_id: ${this.identity.tabletId}, version: ${version} tablet_max_version:${this.copy.version}`;
    throw version > this.newest || missingVersions(this.copy, version).length > 0
      ? new Refusal(`version not found. ${place}`, statusCodes.notFound)
      : new Refusal(`version already been compacted. ${place}`, statusCodes.versionAlreadyMerged);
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
      minReadableVersion: (this.#stale[0] ?? this.copy).rowsets[0]?.last,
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
