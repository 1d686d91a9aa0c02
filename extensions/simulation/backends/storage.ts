import { crc32 } from 'node:zlib';
import type { DiskSpec } from '../../../model/scenario.ts';
import { type DiskInfo, media, type TabletInfo } from '../wire/messages/agent.ts';
import { HeldTablets } from './heldTablets.ts';
import { MetadataLog } from './metadataLog.ts';
import { Refusal } from './refusal.ts';
import type { Disk, Tablet } from './tablet.ts';

/** `storage_flood_stage_usage_percent` and `storage_flood_stage_left_capacity_bytes`: a disk beyond both takes nothing. */
const flood = { share: 0.95, leftBytes: 100 * 2 ** 30 };
/** `storage_high_usage_disk_protect_ratio`: a disk that is so much fuller than the average gets no new tablet. */
const PROTECTED_SHARE = 0.1;

/** A frontend has taken in one of so many reports. */
const HEARD_REPORTS = 2;
/** Backends in real time outlive their scenarios, so the trash forgets the oldest beyond so many. */
const MOST_TRASH = 1_000;

/** The disks of a backend and the tablets on them (storage/storage_engine.cpp). They outlast a crash. */
export class Storage {
  disks: readonly Disk[];
  readonly tablets = new HeldTablets();
  /** Those that cannot be used any more, but are reported until the frontend has them dropped (storage/tablet.h, is_used). */
  readonly ruins = new Map<number, { readonly tablet: Tablet; reports: number }>();
  /** A dropped tablet answers queries until the next sweep (storage/tablet_manager.cpp, `_shutdown_tablets`). */
  readonly dropped = new Map<number, { readonly tablet: Tablet; readonly isForced: boolean }>();
  /** What was dropped without force. It takes no room here, while a real one does until its disk is nearly full. */
  readonly trash: Tablet[] = [];
  readonly log = new MetadataLog();
  #turn = 0;

  /** @param host tells the hashes of its paths from those of other backends (storage/data_dir.cpp) */
  constructor(host: string, disks: readonly DiskSpec[]) {
    this.disks = disks.map(({ medium, totalBytes, usedBytes = 0 }, nth) => {
      const path = `/data${nth + 1}`;
      return { path, pathHash: crc32(host + path), medium, totalBytes, usedBytes, isData: false, isOnline: true };
    });
  }

  /** How its disks are reported (agent/task_worker_pool.cpp, ReportDiskStateTaskWorkerPool). */
  diskInfos(): readonly DiskInfo[] {
    return this.disks.map((disk) => ({
      ...disk,
      medium: media.indexOf(disk.medium),
      dataBytes: this.tablets.bytesOn(disk) + (disk.isData ? disk.usedBytes : 0),
      freeBytes: this.freeBytes(disk),
    }));
  }

  /**
   * The disk for a new tablet. A backend with one medium takes any, and among equals it draws lots (get_stores_for_create_tablet).
   * @throws Refusal when there is none
   */
  diskFor(medium = 0): Disk {
    const online = this.disks.filter(({ isOnline }) => isOnline);
    const isAny = new Set(online.map((disk) => disk.medium)).size === 1;
    const fit = online.filter((disk) => (isAny || disk.medium === media[medium]) && this.hasRoom(disk, 0));
    const average = fit.reduce((sum, disk) => sum + this.#share(disk, 0), 0) / fit.length;
    const preferred = fit.filter((disk) => this.#share(disk, 0) <= average + PROTECTED_SHARE);
    this.#turn += 1;
    const disk = preferred[lot(this.disks, this.#turn) % preferred.length];
    if (disk === undefined) throw new Refusal('there is no available disk that can be used to create tablet');
    return disk;
  }

  /**
   * The disk that the frontend has named (obtain_shard_path).
   * @throws Refusal when there is none that works
   */
  diskAt(pathHash: number | undefined): Disk {
    const disk = this.disks.find((each) => each.pathHash === pathHash && each.isOnline);
    if (disk === undefined) throw new Refusal(`Fail to get store. path_hash: ${pathHash}`);
    return disk;
  }

  /** Whether a disk takes so many bytes (storage/data_dir.cpp, capacity_limit_reached). */
  hasRoom(disk: Disk, bytes: number): boolean {
    const isFull = this.#share(disk, bytes) >= flood.share && this.freeBytes(disk) - bytes <= flood.leftBytes;
    return disk.isOnline && !isFull;
  }

  /** Drops a tablet, whose files stay for now. */
  drop(tablet: Tablet, isForced: boolean): void {
    const { tabletId } = tablet.identity;
    this.purge(tabletId);
    this.tablets.delete(tabletId);
    this.dropped.set(tabletId, { tablet, isForced });
  }

  /** Deletes the files of a dropped tablet, or moves them to the trash (delete_shutdown_tablet). */
  purge(tabletId: number): void {
    const dropped = this.dropped.get(tabletId);
    if (dropped?.isForced === false && this.trash.push(dropped.tablet) > MOST_TRASH) this.trash.shift();
    this.dropped.delete(tabletId);
  }

  /** The same for all of them (start_trash_sweep). */
  sweep(): void {
    for (const tabletId of this.dropped.keys()) this.purge(tabletId);
  }

  /** The tablet that a query reads. */
  readable(tabletId: number): Tablet | undefined {
    return this.tablets.get(tabletId) ?? this.dropped.get(tabletId)?.tablet;
  }

  /** A backend that starts reads its tablets from their metadata, which a forced drop may have deleted (storage/data_dir.cpp, load). */
  reload(): void {
    for (const tablet of this.tablets.values()) {
      tablet.writers.clear();
      tablet.reload();
    }
    for (const [tabletId, { tablet }] of this.dropped) {
      tablet.reload();
      if (tablet.hasMetadata) this.dropped.set(tabletId, { tablet, isForced: false });
      else this.dropped.delete(tabletId);
    }
  }

  /** Comes before a task or load creates, fills, moves or drops a tablet on a disk. */
  willChange(disk: Disk, tabletId: number, nowMs: number): void {
    const tablet = this.tablets.get(tabletId);
    this.log.noteChange(disk, tabletId, tablet?.disk === disk ? tablet : undefined, nowMs);
  }

  /** The backend has lost power, and with it the changes that were not synced. Of two copies it loads the newer. */
  cutPower(nowMs: number): void {
    const formers = this.log.lose(nowMs);
    for (const { tabletId, disk } of formers) {
      if (this.tablets.get(tabletId)?.disk === disk) this.tablets.delete(tabletId);
      if (this.dropped.get(tabletId)?.tablet.disk === disk) this.dropped.delete(tabletId);
    }
    for (const tablet of formers.flatMap(({ restore }) => restore?.() ?? [])) {
      const { tabletId } = tablet.identity;
      if (tablet.newest > (this.tablets.get(tabletId)?.newest ?? 0)) this.tablets.set(tabletId, tablet);
    }
  }

  /** The data of a tablet is destroyed. */
  lose(tablet: Tablet, leavesRuin: boolean): void {
    this.tablets.delete(tablet.identity.tabletId);
    this.dropped.delete(tablet.identity.tabletId);
    if (leavesRuin) this.ruins.set(tablet.identity.tabletId, { tablet, reports: 0 });
  }

  /** The fault has passed, and gives back the ruins that the frontend has heard of and has kept. */
  recover(): readonly Tablet[] {
    const known = [...this.ruins].filter(([id, { reports }]) => reports >= HEARD_REPORTS && !this.tablets.has(id));
    for (const [id, { tablet }] of known) {
      this.ruins.delete(id);
      this.tablets.set(id, tablet);
    }
    return known.map(([, { tablet }]) => tablet);
  }

  /** How its tablets are reported. */
  tabletInfos(): readonly TabletInfo[] {
    const ruins = [...this.ruins].filter(([id]) => !this.tablets.has(id));
    for (const [, ruin] of ruins) ruin.reports += 1;
    const unusable = ruins.map(([, { tablet }]) => ({ ...tablet.info(), isUsable: false }));
    return [...[...this.tablets.values()].map((tablet) => tablet.info()), ...unusable];
  }

  /** A disk breaks, and the backend goes on without its tablets, as with `max_percentage_of_error_disk = 100` (_start_disk_stat_monitor). */
  fail(disk: Disk): void {
    disk.isOnline = false;
    for (const [id, tablet] of this.tablets) if (tablet.disk === disk) this.tablets.delete(id);
    for (const gone of [this.ruins, this.dropped])
      for (const [id, { tablet }] of gone) if (tablet.disk === disk) gone.delete(id);
  }

  /**
   * The last disk leaves `storage_root_path`, with its tablets.
   * @throws Refusal when that is the only one
   */
  removeDisk(): void {
    const [last, ...others] = this.disks.toReversed();
    if (last === undefined || others.length === 0) throw new Refusal('the backend has only one disk');
    this.fail(last);
    this.disks = others.reverse();
  }

  #share(disk: Disk, bytes: number): number {
    return (disk.totalBytes - this.freeBytes(disk) + bytes) / disk.totalBytes;
  }

  /** What is left on a disk. */
  freeBytes(disk: Disk): number {
    return Math.max(0, disk.totalBytes - disk.usedBytes - this.tablets.bytesOn(disk));
  }
}

/** The same backend draws the same lots. A checksum is linear in its lowest bits, so those are left out. */
function lot(disks: readonly Disk[], turn: number): number {
  return Math.imul(crc32(`${disks[0]?.pathHash} ${turn}`), 0x9e3779b1) >>> 16;
}
