/** What the kernel knows of a process that uses files, and the one way by which that process changes a disk. */

import { posix } from 'node:path';
import type { SimulatedProcess } from '../../../../adapters/simulator/process.ts';
import { contentOf, currentPlaces, type Place } from '../../../../adapters/simulator/trace.ts';
import type { Change } from '../../fileSystem/recording.ts';
import { fail } from '../errors.ts';
import type { File, FileTree, PathLocation } from '../tree.ts';

/** Far above any real descriptor, so that one which strays into native code names no real file. */
const FIRST_DESCRIPTOR = 2 ** 30;

/** What stands behind a file such as `/dev/null`. */
export interface Device {
  read(into: Uint8Array): number;
  write(data: Uint8Array): void;
}

/** What a descriptor refers to. */
export interface FileDescription extends File {
  readonly flags: number;
  readonly device: Device | undefined;
  position: number;
}

/** How a call began that has taken a while. */
export interface Beginning {
  readonly stampMs: number;
  readonly places: readonly Place[] | undefined;
}

/** A file's path as recordings and traces show it. */
export function shownPath({ disk, path }: Pick<File, 'disk' | 'path'>): string {
  return disk.folder === '/' ? path : path.slice(disk.folder.length + 1) || '.';
}

export class Caller {
  readonly process: SimulatedProcess;
  readonly tree: FileTree;
  readonly openFiles = new Map<number, FileDescription>();
  umask = 0o022;
  /** Set while a call ends that was begun in an earlier turn. */
  beginning: Beginning | undefined;

  constructor(process: SimulatedProcess, tree: FileTree) {
    this.process = process;
    this.tree = tree;
  }

  /** Files get their times from the node's own clock. */
  get nowMs(): number {
    return this.process.node.clock.wallMs;
  }

  get node(): string {
    return this.process.node.name;
  }

  /** Leaves `..` in place, since it may follow a link. */
  absolute(path: string): string {
    return path === '' || posix.isAbsolute(path) ? path : `${process.cwd()}/${path}`;
  }

  find(path: string, followsLast = true): File {
    return this.tree.find(this.absolute(path), followsLast);
  }

  locate(path: string, followsLast = false): PathLocation {
    return this.tree.locate(this.absolute(path), followsLast);
  }

  /** Gives the lowest free descriptor to a file. */
  add(file: FileDescription): number {
    let descriptor = FIRST_DESCRIPTOR;
    while (this.openFiles.has(descriptor)) descriptor += 1;
    this.openFiles.set(descriptor, file);
    return descriptor;
  }

  described(descriptor: number): FileDescription {
    return this.openFiles.get(descriptor) ?? fail('EBADF');
  }

  /**
   * Changes or syncs a disk. A fault may kill the process at this very operation. Its code cannot be stopped, so it gets
   * an error then, as it does for all further changes.
   */
  perform(name: string, file: File, change: Change, shown = shownPath(file)): void {
    const { disk, volume } = file;
    this.#demandLife();
    if (volume !== disk.volume) fail('EIO');
    volume.apply(change, this.nowMs);
    const operation = disk.record({ name, path: shownPath(file), shown, beganMs: this.beginning?.stampMs }, change);
    this.process.world.trace?.record({
      node: this.node,
      kind: 'file',
      text: operation.text,
      ...(change.kind === 'write' && { content: contentOf(change.data) }),
      places: this.beginning?.places ?? currentPlaces(),
    });
    const { writtenOutside } = this.tree;
    if (change.kind === 'write' && disk.folder === '/')
      writtenOutside.set(this.node, (writtenOutside.get(this.node) ?? new Set<string>()).add(file.path));
    for (const watcher of this.tree.watchers) watcher(file, change);
    disk.count(operation);
    this.#demandLife();
  }

  /** Ends a call that a fault has hit. The model wants the inode only of a sync. */
  refuse(name: string, file: File, error: string, inode?: number): never {
    this.perform(name, file, { kind: 'failure', error, ...(inode !== undefined && { inode }) });
    return fail(error);
  }

  #demandLife(): void {
    if (!this.process.isAlive) throw new Error('the simulated process has ended');
  }
}
