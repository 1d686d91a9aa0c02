import type { Disk, Tablet } from './tablet.ts';

/** `vm.dirty_expire_centisecs`: Linux writes a file back once it has been dirty for so long. */
const WRITEBACK_MS = 30_000;

/** A tablet as it was before its first change that is not synced. */
export interface Former {
  readonly tabletId: number;
  readonly disk: Disk;
  /** Gives it that state again; absent where the disk did not have it. */
  readonly restore: (() => Tablet) | undefined;
}

/**
 * What a power loss would take back. Each disk has one log for the metadata of all its tablets. Publications and some writes sync it
 * (storage/txn_manager.cpp), and other tasks do not, unless `sync_tablet_meta` is set (storage/kv_store.cpp).
 */
export class MetadataLog {
  readonly #unsynced = new Map<Disk, { readonly sinceMs: number; readonly formers: Map<number, Former> }>();

  /** Comes before a task changes what a disk has of a tablet, which is `tablet` so far. */
  noteChange(disk: Disk, tabletId: number, tablet: Tablet | undefined, nowMs: number): void {
    this.#writeBack(nowMs);
    const { sinceMs = nowMs, formers = new Map<number, Former>() } = this.#unsynced.get(disk) ?? {};
    if (!formers.has(tabletId)) formers.set(tabletId, { tabletId, disk, restore: tablet?.remember() });
    this.#unsynced.set(disk, { sinceMs, formers });
  }

  /** All that was written to the log of a disk is safe. */
  sync(disk: Disk): void {
    this.#unsynced.delete(disk);
  }

  /** Gives what is not synced, and forgets it. */
  lose(nowMs: number): readonly Former[] {
    this.#writeBack(nowMs);
    const formers = [...this.#unsynced.values()].flatMap(({ formers }) => [...formers.values()]);
    this.#unsynced.clear();
    return formers;
  }

  #writeBack(nowMs: number): void {
    for (const [disk, { sinceMs }] of this.#unsynced) if (nowMs - sinceMs >= WRITEBACK_MS) this.sync(disk);
  }
}
