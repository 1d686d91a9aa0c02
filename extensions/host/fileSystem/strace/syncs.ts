/**
 * Interprets the system calls that sync and map files. The two belong together, since what a program has written through
 * `mmap` shows only in the copy that is taken at a sync.
 */

import { grouped } from '../../../../model/util/lists.ts';
import type { Pages } from '../pages.ts';
import { type Image, type Operation, pathsIn, type Writeback } from '../recording.ts';
import type { Call } from './calls.ts';
import type { Described, OperationLog, Subject } from './log.ts';
import { MappedFiles } from './mappings.ts';
import type { OpenFile } from './threads.ts';
import type { Snapshot } from './watcher.ts';

/** What a trace shows of mapped files. */
export interface Mappings {
  /**
   * The files that were mapped and shared, and for each whether the program has synced the mapping or its descriptor.
   * Any other sync may be that of a server which syncs its whole folder when it starts.
   */
  readonly mapped: ReadonlyMap<string, { readonly isSynced: boolean }>;
  /** The files that were mapped for writing. Each has the names of the calls that have synced it. */
  readonly writablyMapped: ReadonlyMap<string, ReadonlySet<string>>;
  /**
   * The files that may have had a write through `mmap` at a sync of which there is no copy. The trace shows such a write too late,
   * so a crash state in between would lack what the program had synced.
   */
  readonly syncedUnseen: readonly string[];
}

/** The syncs and mappings of one trace. */
export class Syncs {
  private readonly log: OperationLog;
  private readonly snapshotAt: (call: Call) => Snapshot | undefined;
  readonly writebacks: Writeback[] = [];
  readonly #mappings: (Described & { readonly from: number; readonly to: number })[] = [];
  readonly #mappedFiles: MappedFiles;
  readonly #syncedFiles = new Set<OpenFile>();
  /** By inode: how many operations there were after the first sync without a copy, since the last one that had a copy. */
  readonly #uncopied = new Map<number, number>();
  readonly #syncedUnseen = new Set<string>();

  constructor(log: OperationLog, snapshotAt: (call: Call) => Snapshot | undefined) {
    this.log = log;
    this.snapshotAt = snapshotAt;
    this.#mappedFiles = new MappedFiles(log.tree.inodes, log.operations);
  }

  get mappings(): Mappings {
    const syncsOf = (inode: number): readonly Operation[] =>
      this.log.operations.filter((each) => each.kind === 'sync' && (each.inode ?? inode) === inode);
    const writable = new Map(
      this.#mappings.flatMap(({ inode, path }) => (this.#mappedFiles.has(inode) ? [[inode, path]] : [])),
    );
    return {
      mapped: new Map(
        [...grouped(this.#mappings, ({ path }) => path)].map(([path, all]) => [
          path,
          { isSynced: all.some(({ file }) => this.#syncedFiles.has(file)) },
        ]),
      ),
      writablyMapped: new Map(
        [...writable].map(([inode, path]) => [path, new Set(syncsOf(inode).map(({ place }) => place.call))]),
      ),
      syncedUnseen: [...this.#syncedUnseen],
    };
  }

  /** Takes `fsync` and `fdatasync`, and says whether the file lies in the folder. */
  sync(call: Call): boolean {
    const described = this.log.described(call);
    if (described === undefined) return false;
    this.#syncedFiles.add(described.file);
    this.#addSync(call, described);
    return true;
  }

  /** Takes `sync_file_range`. */
  writeBack(call: Call): void {
    const described = this.log.described(call);
    if (described)
      this.writebacks.push({ after: this.log.operations.length, inode: described.inode, path: described.path });
  }

  /** `msync` also syncs what `write` has put into a file, and so counts for a mapping that is only read. */
  map(call: Call): void {
    const [address, length, flags = '', sharing = '', descriptor] = call.args;
    if (call.name === 'mmap') {
      const described = sharing.includes('MAP_SHARED') ? this.log.described(call, descriptor) : undefined;
      const from = Number.parseInt(call.result, 16);
      if (described) this.#mappings.push({ ...described, from, to: from + Number(length) });
      if (described && flags.includes('PROT_WRITE')) this.#mappedFiles.add(described.inode);
      return;
    }
    const mapping = this.#mappings.findLast(({ from, to }) => from <= Number(address) && Number(address) < to);
    if (!flags.includes('MS_SYNC')) return;
    if (mapping) this.#syncedFiles.add(mapping.file);
    // The kernel knows better, since `mremap` moves a mapping unseen.
    const { inode, path = '' } = this.log.tree.locate(this.snapshotAt(call)?.path ?? '/') ?? mapping ?? {};
    if (inode !== undefined) this.#addSync(call, { inode, path });
  }

  /** @param last the last call of the trace, whose time the writes get. */
  takeUnsyncedMappings(last: Call, folder: string, after: Image): void {
    for (const [path, number] of pathsIn(after)) {
      const inode = this.log.tree.locate(`${folder}/${path}`)?.inode;
      const pages = after.get(number)?.pages;
      if (inode !== undefined && pages && this.#mappedFiles.has(inode)) this.#writeMapped(last, { inode, path }, pages);
    }
  }

  /** What a copy shows is known only by the end of the sync, which therefore counts as having begun then. */
  #addSync(call: Call, { inode, path }: Subject): void {
    const copy = this.#mappedFiles.has(inode) ? this.snapshotAt(call) : undefined;
    if (copy) this.#writeMapped(call, { inode, path }, copy.pages);
    const timed = copy ? { ...call, beganMs: call.endedMs } : call;
    this.log.add(timed, path, path, { kind: 'sync', inode, isDataOnly: call.name !== 'fsync' });
    if (this.#mappedFiles.has(inode) && copy === undefined && !this.#uncopied.has(inode))
      this.#uncopied.set(inode, this.log.operations.length);
  }

  #writeMapped(call: Call, { inode, path }: Subject, copy: Pages): void {
    const seen = { ...call, beganMs: call.endedMs, place: { ...call.place, call: 'mmap' } };
    const writes = this.#mappedFiles.writesFor(inode, copy);
    // A kill may come before the copy of the very last sync is taken. The program has then acknowledged nothing of that sync.
    const hasGoneOn = (this.#uncopied.get(inode) ?? Number.POSITIVE_INFINITY) < this.log.operations.length;
    if (writes.length > 0 && hasGoneOn) this.#syncedUnseen.add(path);
    this.#uncopied.delete(inode);
    for (const write of writes)
      this.log.add(seen, path, `${path}, ${write.data.length} bytes at ${write.offset}`, write, 'write through mmap');
  }
}
