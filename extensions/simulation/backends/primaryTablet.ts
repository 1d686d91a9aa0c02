import { missingVersions } from '../../../model/replication/copies.ts';
import type { Copy } from '../../../model/replication/state.ts';
import { type Disk, type Snapshot, Tablet } from './tablet.ts';

/**
 * A tablet with primary keys (storage/tablet_updates.cpp). It keeps a history of versions, which outlasts compactions and restarts. Its
 * rows are the upserts and deletes as they were loaded, and a reader applies them in that order.
 */
export class PrimaryTablet extends Tablet {
  /** The versions after this one can be cloned singly. */
  #wholeUpTo = this.copy.version;
  #compactedAt = 0;
  override oldest = this.copy.version;

  override copiedTo(disk: Disk, copy: Copy): Tablet {
    return new PrimaryTablet(this.identity, disk, copy);
  }

  /** A clone takes all that its source has, whatever version it was told (get_missing_version_ranges). */
  override missing(_version: number, source: Tablet | undefined): readonly number[] {
    return missingVersions(this.copy, source?.copy.version ?? this.newest + 1);
  }

  /** get_rowsets_for_incremental_snapshot. Versions beyond a gap are left out. */
  override snapshot(missing?: readonly number[]): Snapshot {
    const { version, rowsets } = this.copy;
    const isFull = missing === undefined || missing.some((each) => each <= this.#wholeUpTo);
    const taken = rowsets.filter(({ last }) => (isFull ? last <= version : missing?.includes(last)));
    return { isFull, copy: { ...this.copy, version: isFull ? version : 0, rowsets: taken } };
  }

  /** load_snapshot */
  override load({ isFull, copy }: Snapshot): void {
    if (isFull) this.fill(copy);
    else this.add(copy);
  }

  override fill(base: Copy): void {
    if (base.version <= this.copy.version) return;
    this.add(base);
    this.oldest = base.version;
    this.#wholeUpTo = base.version;
  }

  /** compaction_for_size_tiered leaves one rowset with rows and one without as they are. Deleted rows count too, but are not known here. */
  override merge(): void {
    const { version, rowsets } = this.copy;
    const since = rowsets.filter(({ last }) => last > Math.max(1, this.#compactedAt) && last <= version);
    const empty = since.filter(({ loads }) => loads.length === 0).length;
    if (empty > 1 || since.length - empty + Math.sign(this.#compactedAt) > 1) this.#compactedAt = version;
  }

  /** remove_expired_versions keeps the last entry of the history, which is a load or a compaction. */
  override expire(): void {
    this.oldest = this.copy.version;
    this.#wholeUpTo = Math.max(this.#wholeUpTo, this.#compactedAt, this.oldest - 1);
  }

  override reload(): void {}

  protected override isReadable(version: number): boolean {
    return this.hasMetadata && version >= this.oldest;
  }
}
