/**
 * Has a store's servers started under strace, and turns the trace files into the list of file operations on each
 * server's folder. The fault `crash-points` builds its crash states from these lists.
 */

import { chownSync, mkdirSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import {
  Folder,
  type Image,
  interpret,
  readCalls,
  straceWords,
  type Trace,
  type TraceOptions,
} from '../../../host/fileSystem/index.ts';
import type { Machine } from '../../../host/machine.ts';
import type { Program } from '../../../host/processes/host.ts';

/** What is recorded of one folder. */
interface Tape {
  readonly before: Image;
  /** One for each program that was started. */
  readonly files: string[];
}

/** The folders of some servers, by the names under which the driver starts them. */
export class Tracer {
  /** When the last server was started. The folders are all known only from then on. */
  sinceMs = 0;
  readonly #folders = new Map<string, Folder>();
  readonly #tapes = new Map<string, Tape>();
  #files: string[] = [];

  constructor(
    private readonly machine: Machine,
    readonly names: readonly string[],
  ) {}

  /** A driver that replaces a node removes its folder. */
  folder(name: string): Folder {
    const folder = this.#folders.get(name) ?? new Folder(this.machine.member(name).folder);
    this.#folders.set(name, folder);
    mkdirSync(folder.path, { recursive: true, mode: 0o700 });
    return folder;
  }

  /** Records each program that is started from now on. No server may be running. */
  begin(optionsFor: (name: string) => TraceOptions): void {
    this.discard();
    for (const name of this.names) this.#rewind(name);
    this.machine.wrapperFor = (name, program) =>
      this.names.includes(name) ? straceWords(this.#newFile(name, program), optionsFor(name)) : undefined;
  }

  /** Ends the recording. No program may be running. */
  end(): ReadonlyMap<string, Trace> {
    const traces = [...this.#tapes].map(([name, { before, files }]) => {
      const { path } = this.folder(name);
      const directory = realpathSync(path);
      const trace = interpret(readCalls(files), { before, paths: [directory, path], directory });
      // A server may open its own output again, as /dev/stderr.
      const isData = (file: string): boolean => !(file.endsWith('.log') && dirname(file) === dirname(directory));
      return [name, { ...trace, syncedElsewhere: trace.syncedElsewhere.filter(isData) }] as const;
    });
    this.discard();
    return new Map(traces);
  }

  /** Ends the recording without reading it. */
  discard(): void {
    this.machine.wrapperFor = undefined;
    this.#tapes.clear();
    for (const file of this.#files) rmSync(file, { force: true });
    this.#files = [];
  }

  /** What the driver has put into a folder before it starts the server counts as synced. */
  #rewind(name: string): void {
    this.#tapes.set(name, { before: this.folder(name).read(), files: [] });
    this.sinceMs = Date.now();
  }

  #newFile(name: string, { isServer }: Program): string {
    if (isServer) this.#rewind(name);
    const { path } = this.folder(name);
    const file = `${path}+trace${this.#files.length}`;
    // strace runs as the program's user, who cannot create files there.
    const { uid, gid } = statSync(path);
    writeFileSync(file, '', { mode: 0o600 });
    if (process.getuid?.() === 0) chownSync(file, uid, gid);
    this.#files.push(file);
    this.#tapes.get(name)?.files.push(file);
    return file;
  }
}
