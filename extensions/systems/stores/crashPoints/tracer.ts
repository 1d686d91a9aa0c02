/**
 * Has a store's servers started under strace, and turns the trace files into the list of file operations on each
 * server's folder. The fault `crash-points` builds its crash states from these lists.
 */

import { chownSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { makeFolders } from '../../../../adapters/folders.ts';
import {
  bootWords,
  Folder,
  type Image,
  interpret,
  readCalls,
  straceWords,
  type Trace,
  type TraceOptions,
  Watcher,
} from '../../../host/fileSystem/index.ts';
import type { Machine } from '../../../host/machine.ts';

/** What is recorded of one folder. */
interface Tape {
  readonly before: Image;
  /** One for each program that was started. */
  readonly files: string[];
  readonly watchers: Watcher[];
}

/** Boot ids by the names of servers. */
export type Boots = ReadonlyMap<string, string>;

/** The folders of some servers, by the names under which the driver starts them. */
export class Tracer {
  /** When the last server was started. The folders are all known only from then on. */
  sinceMs = 0;
  /** The boot ids that programs see in place of the real one. */
  #boots: Boots = new Map();
  #optionsFor: ((name: string, nth: number) => TraceOptions) | undefined;
  readonly #folders = new Map<string, Folder>();
  readonly #tapes = new Map<string, Tape>();
  #files: string[] = [];

  constructor(
    private readonly machine: Machine,
    readonly names: readonly string[],
  ) {}

  /** Whether the call that is to fail has done so. */
  get hasSeenFailure(): boolean {
    return [...this.#tapes.values()].some(({ watchers }) => watchers.some(({ hasSeenFailure }) => hasSeenFailure));
  }

  /** A driver that replaces a node removes its folder. */
  folder(name: string): Folder {
    const folder = this.#folders.get(name) ?? new Folder(this.machine.member(name).folder);
    this.#folders.set(name, folder);
    makeFolders(folder.path, 0o700);
    return folder;
  }

  /**
   * Records each program that is started from now on. No server may be running.
   * @param optionsFor also gets how many programs were started in that folder before this one.
   */
  begin(optionsFor: (name: string, nth: number) => TraceOptions): void {
    this.discard();
    for (const name of this.names) this.#rewind(name);
    this.#optionsFor = optionsFor;
    this.#wrapPrograms();
  }

  get boots(): Boots {
    return this.#boots;
  }

  set boots(boots: Boots) {
    this.#boots = boots;
    this.#wrapPrograms();
  }

  /** The words before a program of this server that show it its boot id. */
  bootWordsOf(name: string): readonly string[] {
    const id = this.#boots.get(name);
    return id === undefined ? [] : bootWords(id);
  }

  /** Ends the recording. No program may be running. */
  end(): ReadonlyMap<string, Trace> {
    const traces = [...this.#tapes].map(([name, { before, files, watchers }]) => {
      const { path } = this.folder(name);
      const directory = realpathSync(path);
      const trace = interpret(readCalls(files), {
        ...{ before, after: this.folder(name).read(), paths: [directory, path], directory },
        snapshotAt: (call) => watchers.flatMap((watcher) => watcher.snapshotAt(call) ?? [])[0],
      });
      // A server may open its own output again, as /dev/stderr.
      const isData = (file: string): boolean => !(file.endsWith('.log') && dirname(file) === dirname(directory));
      return [name, { ...trace, syncedElsewhere: trace.syncedElsewhere.filter(isData) }] as const;
    });
    this.discard();
    return new Map(traces);
  }

  /** Ends the recording without reading it. */
  discard(): void {
    this.#optionsFor = undefined;
    this.#wrapPrograms();
    this.#tapes.clear();
    for (const file of this.#files) rmSync(file, { force: true });
    this.#files = [];
  }

  #wrapPrograms(): void {
    const isPlain = this.#optionsFor === undefined && this.#boots.size === 0;
    this.machine.wrapperFor = isPlain
      ? undefined
      : (name, { isServer }) => [...this.bootWordsOf(name), ...this.#straceWordsOf(name, isServer)];
  }

  #straceWordsOf(name: string, isServer: boolean): readonly string[] {
    if (this.#optionsFor === undefined || !this.names.includes(name)) return [];
    if (isServer) this.#rewind(name);
    const options = this.#optionsFor(name, this.#tapes.get(name)?.files.length ?? 0);
    return straceWords(this.#newFile(name, options), options);
  }

  /** What the driver has put into a folder before it starts the server counts as synced. */
  #rewind(name: string): void {
    this.#tapes.set(name, { before: this.folder(name).read(), files: [], watchers: [] });
    this.sinceMs = Date.now();
  }

  #newFile(name: string, { stopsAtSyncs, injection, fileSizeLimit }: TraceOptions): string {
    const { path } = this.folder(name);
    const file = `${path}+trace${this.#files.length}`;
    // strace runs as the program's user, who cannot create files there.
    const { uid, gid } = statSync(path);
    writeFileSync(file, '', { mode: 0o600 });
    if (process.getuid?.() === 0) chownSync(file, uid, gid);
    this.#files.push(file);
    this.#tapes.get(name)?.files.push(file);
    if (stopsAtSyncs || injection || fileSizeLimit !== undefined)
      this.#tapes.get(name)?.watchers.push(new Watcher(file, stopsAtSyncs ? realpathSync(path) : undefined));
    return file;
  }
}
