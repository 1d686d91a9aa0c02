/*
 * Follows the file that strace is writing, and does what strace cannot do while the program runs:
 *
 * - It copies a file when a sync of it begins, since only its contents show what was written through `mmap`. The thread
 *   cannot get ahead of the copy, because `stopsAtSyncs` stops it when the sync returns. The watcher lets it continue.
 * - It notes that a call has failed, and lifts `fileSizeLimit` once a write has failed by it, as when a full disk
 *   has room again.
 */

import { spawnSync } from 'node:child_process';
import { closeSync, fstatSync, openSync, readFileSync, readSync, statSync } from 'node:fs';
import { durations } from '../../durations.ts';
import { unlessGone } from '../../processes/processTree.ts';
import { CHUNK, type Pages, readPages } from '../pages.ts';
import { type Call, textOf } from './calls.ts';

const SYNC_BEGINS = /^(\d+) +[\d.]+ (msync|fsync|fdatasync)\((?:0x([0-9a-f]+),|(\d+<[^>]*>))/;
const STOPPED = /^(\d+) +[\d.]+ --- stopped by SIGSTOP/;
const FAILED = / = -1 (EIO|ENOSPC|EFBIG) /;

/** What a file held when a sync of it began. */
export interface Snapshot {
  /** Its absolute path at that time. */
  readonly path: string;
  readonly pages: Pages;
}

function fileMappedAt(thread: string, address: bigint): string | undefined {
  for (const line of readFileSync(`/proc/${thread}/maps`, 'utf8').split('\n')) {
    const [, from, to, path] = /^(\w+)-(\w+) (?:\S+ ){4} *(\/.*)$/.exec(line) ?? [];
    if (path !== undefined && BigInt(`0x${from}`) <= address && address < BigInt(`0x${to}`)) return path;
  }
  return undefined;
}

/** Watches the trace of one program, from now until its file is removed. */
export class Watcher {
  private readonly folder: string | undefined;
  /** Whether a call of the program has failed as by a full or broken disk. */
  hasSeenFailure = false;
  readonly #handle: number;
  readonly #timer: NodeJS.Timeout;
  readonly #buffer = Buffer.allocUnsafe(CHUNK);
  readonly #counts = new Map<string, number>();
  readonly #snapshots = new Map<string, Snapshot>();
  readonly #latest = new Map<string, Pages>();
  /** strace prints the beginning of a call's line at once, and the rest when the call returns. */
  #begun = '';
  #hasSeenBegun = false;

  /** @param folder whose files are copied at their syncs, without symbolic links in its path. None are when absent. */
  constructor(file: string, folder?: string) {
    this.folder = folder;
    this.#handle = openSync(file, 'r');
    this.#timer = setInterval(() => this.#poll(), durations.host.straceLogPollMs).unref();
  }

  /** The copy that was taken at a sync. */
  snapshotAt({ thread, name, place }: Call): Snapshot | undefined {
    return this.#snapshots.get(`${thread} ${name} ${place.nth}`);
  }

  #poll(): void {
    if (fstatSync(this.#handle).nlink === 0) {
      clearInterval(this.#timer);
      closeSync(this.#handle);
      return;
    }
    for (let length = CHUNK; length === CHUNK;) {
      length = readSync(this.#handle, this.#buffer);
      const lines = this.#buffer.toString('latin1', 0, length).split('\n');
      for (const [nth, part] of lines.entries()) {
        this.#begun += part;
        this.#hasSeenBegun ||= this.#takeBeginning(this.#begun);
        if (nth < lines.length - 1) this.#takeEnd();
      }
    }
  }

  /** Says whether a sync has begun. */
  #takeBeginning(line: string): boolean {
    const [, thread, name, address, descriptor] = SYNC_BEGINS.exec(line) ?? [];
    if (thread === undefined || this.folder === undefined) return false;
    const nth = (this.#counts.get(`${thread} ${name}`) ?? 0) + 1;
    this.#counts.set(`${thread} ${name}`, nth);
    const [snapshot] = unlessGone(() =>
      this.#copy(address === undefined ? textOf(descriptor) : fileMappedAt(thread, BigInt(`0x${address}`))),
    );
    if (snapshot) this.#snapshots.set(`${thread} ${name} ${nth}`, snapshot);
    return true;
  }

  #copy(path: string | undefined): readonly Snapshot[] {
    if (!path?.startsWith(`${this.folder}/`) || !statSync(path).isFile()) return [];
    const pages = readPages(path, this.#latest.get(path));
    this.#latest.set(path, pages);
    return [{ path, pages }];
  }

  #takeEnd(): void {
    const line = this.#begun;
    const thread = Number.parseInt(line, 10);
    [this.#begun, this.#hasSeenBegun] = ['', false];
    if (this.folder !== undefined && STOPPED.test(line)) unlessGone(() => [process.kill(thread, 'SIGCONT')]);
    const error = FAILED.exec(line.slice(-100))?.[1];
    this.hasSeenFailure ||= error !== undefined;
    if (error === 'EFBIG') spawnSync('prlimit', [`--pid=${thread}`, '--fsize=unlimited:']);
  }
}
