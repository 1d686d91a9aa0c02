/**
 * Has a store's servers started under strace, and turns the trace files into the list of file operations on each
 * server's folder. The fault `crash-points` builds its crash states from these lists.
 */

import { chownSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { makeFolders } from '../../../../adapters/folders.ts';
import { sumOf } from '../../../../model/util/lists.ts';
import {
  bootWords,
  continued,
  differences,
  Folder,
  type Image,
  interpret,
  type Recording,
  readCalls,
  SyncCounter,
  straceWords,
  type Trace,
  type TraceOptions,
  Watcher,
} from '../../../host/fileSystem/index.ts';
import type { Machine } from '../../../host/machine.ts';
import type { RecordedWork } from '../driver/crashPoints.ts';

/** What is recorded of one folder. */
interface Tape {
  readonly before: Image;
  /** One for each program that was started. */
  readonly files: string[];
  readonly watchers: Watcher[];
  readonly counters: SyncCounter[];
  /** What a killed process had done, if that has left `before`. */
  readonly killed?: Recording | undefined;
  /** Whether only the calls on one path are recorded. */
  isPartial?: boolean;
}

/** A state that a kill has left in a folder. */
export interface Killed {
  readonly image: Image;
  readonly recording: Recording;
}

/** The start of a program takes about as long as so many syncs. */
const SYNCS_PER_START = 10;

/** Boot ids by the names of servers. */
export type Boots = ReadonlyMap<string, string>;

/** The folders of some servers, by the names under which the driver starts them. */
export class Tracer {
  private readonly machine: Machine;
  readonly names: readonly string[];
  /** When the last server was started. The folders are all known only from then on. */
  sinceMs = 0;
  /** The boot ids that programs see in place of the real one. */
  #boots: Boots = new Map();
  #optionsFor: ((name: string, nth: number) => TraceOptions) | undefined;
  readonly #folders = new Map<string, Folder>();
  readonly #tapes = new Map<string, Tape>();
  #files: string[] = [];

  constructor(machine: Machine, names: readonly string[]) {
    this.machine = machine;
    this.names = names;
  }

  /** Whether the call that is to fail has done so. */
  get hasSeenFailure(): boolean {
    return [...this.#tapes.values()].some(({ watchers }) => watchers.some(({ hasSeenFailure }) => hasSeenFailure));
  }

  /** The most that was recorded of any folder so far. */
  measureWork(): RecordedWork {
    const most = (measure: (counter: SyncCounter) => number): number =>
      Math.max(0, ...this.#tapes.values().map(({ counters }) => sumOf(counters.map(measure))));
    return { syncs: most((counter) => SYNCS_PER_START + counter.count()), bytes: most(({ bytes }) => bytes) };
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
   * @param killed for each folder, the kill whose recording is continued, if there is one.
   */
  begin(optionsFor: (name: string, nth: number) => TraceOptions, killed: readonly (Killed | undefined)[] = []): void {
    this.discard();
    for (const [nth, name] of this.names.entries()) this.#rewind(name, killed[nth]);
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
    const traces = [...this.#tapes].map(([name, { before, files, watchers, killed, isPartial = false }]) => {
      const { path } = this.folder(name);
      const directory = realpathSync(path);
      const own = interpret(readCalls(files), {
        ...{ before, after: this.folder(name).read(), paths: [directory, path], directory, isPartial },
        snapshotAt: (call) => watchers.flatMap((watcher) => watcher.snapshotAt(call) ?? [])[0],
      });
      const trace = killed ? continued(killed, own) : own;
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
    if (isServer) this.#rewind(name, this.#stillUnsynced(name));
    const options = this.#optionsFor(name, this.#tapes.get(name)?.files.length ?? 0);
    return straceWords(this.#newFile(name, options), options);
  }

  /** The kill that a recording continues, unless a program has made a sync since. */
  #stillUnsynced(name: string): Killed | undefined {
    const tape = this.#tapes.get(name);
    if (tape?.killed === undefined || tape.counters.some((counter) => counter.count() > 0)) return undefined;
    return { image: tape.before, recording: tape.killed };
  }

  /** What the driver has put into a folder before it starts the server counts as synced. */
  #rewind(name: string, killed?: Killed): void {
    const found = this.folder(name).read();
    const isAsLeft = killed !== undefined && differences(killed.image, found).length === 0;
    const start = isAsLeft ? { before: killed.image, killed: killed.recording } : { before: found };
    this.#tapes.set(name, { ...start, files: [], watchers: [], counters: [] });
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
    const tape = this.#tapes.get(name);
    if (tape === undefined) return file;
    tape.files.push(file);
    tape.counters.push(new SyncCounter(file));
    tape.isPartial ||= injection?.path !== undefined;
    if (stopsAtSyncs || injection || fileSizeLimit !== undefined)
      tape.watchers.push(new Watcher(file, stopsAtSyncs ? realpathSync(path) : undefined));
    return file;
  }
}
