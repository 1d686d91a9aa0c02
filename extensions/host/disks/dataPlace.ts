/**
 * Finds out whether a server keeps its acknowledged writes in the folder that the kit gave it, by looking at its files.
 * A simulated power loss of that folder's disk proves something only if the data lies there.
 */

import { closeSync, constants, openSync, readdirSync, readFileSync, readlinkSync, readSync, statSync } from 'node:fs';
import { dirname, relative } from 'node:path';
import { durations } from '../durations.ts';
import { unlessGone } from '../processes/processTree.ts';
import { dataFiles } from './damage.ts';

/** A node that lags, or holds only some shards, still has one of so many writes. */
const RECENT_WRITES = 2000;
const CHUNK = 2 ** 20;
const zeros = Buffer.alloc(CHUNK);

/** A file that a server has open for writing. */
export interface WritableFile {
  readonly path: string;
  /** Its writes pass the page cache by, but nothing makes the disk flush its own. */
  readonly isDirect: boolean;
}

/** The regular files that running processes have open for writing. */
export function writableFiles(processes: readonly number[]): readonly WritableFile[] {
  const fileAt = (id: number, descriptor: string): readonly WritableFile[] => {
    const info = readFileSync(`/proc/${id}/fdinfo/${descriptor}`, 'utf8');
    const flags = Number.parseInt(/^flags:\s*(\d+)/m.exec(info)?.[1] ?? '0', 8);
    const link = `/proc/${id}/fd/${descriptor}`;
    if ((flags & (constants.O_WRONLY | constants.O_RDWR)) === 0 || !statSync(link).isFile()) return [];
    const isDirect = (flags & (constants.O_DIRECT | constants.O_DSYNC)) === constants.O_DIRECT;
    return [{ path: readlinkSync(link), isDirect }];
  };
  return processes.flatMap((id) =>
    unlessGone(() => readdirSync(`/proc/${id}/fd`)).flatMap((descriptor) => unlessGone(() => fileAt(id, descriptor))),
  );
}

/** What shows that the data lies in a folder, or else why that is in doubt. Either is a clause. */
export type DataPlace = { readonly evidence: string } | { readonly doubt: string };

/** The latest writes that a store has acknowledged. */
export class RecentWrites {
  /** By id: when the write was called. */
  readonly #calledMs = new Map<string, number>();

  /** The driver's `write`, observed. */
  watching(write: (id: string, ...rest: unknown[]) => unknown): (id: string, ...rest: unknown[]) => Promise<unknown> {
    return async (id, ...rest) => {
      const calledMs = Date.now();
      const answer = await write(id, ...rest);
      if (answer === 'ok') this.#calledMs.set(id, calledMs);
      const [oldest] = this.#calledMs.keys();
      if (this.#calledMs.size > RECENT_WRITES && oldest !== undefined) this.#calledMs.delete(oldest);
      return answer;
    };
  }

  /**
   * Looks for those writes in the folder of a stopped server. A store may encode its ids, and then it must do that a
   * file in the folder has changed with the writes, and none elsewhere.
   *
   * @param open what the server had open before it was stopped.
   */
  placeOf(folder: string, open: readonly WritableFile[]): DataPlace {
    const sinceMs = Math.min(...this.#calledMs.values()) - durations.host.fileClockTickMs;
    const hasChanged = (path: string): boolean => unlessGone(() => [statSync(path).mtimeMs >= sinceMs])[0] === true;
    // The server's output goes to a file beside its folder.
    const elsewhere = open.map(({ path }) => path).filter((path) => !path.startsWith(folder) && hasChanged(path));
    const stray = elsewhere.find((path) => this.#idIn(path) !== undefined);
    if (stray !== undefined) return { doubt: `acknowledged writes lie in ${stray}, outside the node's folder` };
    const changed = dataFiles(folder, (changedMs) => changedMs >= sinceMs);
    const shown = (path: string): string => relative(dirname(folder), path);
    for (const path of changed) {
      const id = this.#idAmong(relative(folder, path)) ?? this.#idIn(path);
      if (id !== undefined) return { evidence: `the acknowledged ${id} was in ${shown(path)}` };
    }
    const [written] = changed.filter((path) => elsewhere.length === 0 && open.some((file) => file.path === path));
    if (written !== undefined)
      return { evidence: `${shown(written)} had changed with the writes, and no file elsewhere` };
    return {
      doubt: "no file in the node's folder holds an acknowledged write; keep the data in processes.folder(node)",
    };
  }

  #idAmong(text: string): string | undefined {
    return text.match(/w\d+/g)?.findLast((id) => this.#calledMs.has(id));
  }

  #idIn(path: string): string | undefined {
    const [id] = unlessGone(() => {
      const handle = openSync(path, 'r');
      try {
        const chunk = Buffer.allocUnsafe(CHUNK);
        for (let length = readSync(handle, chunk); length > 0; length = readSync(handle, chunk)) {
          const found = chunk.equals(zeros) ? undefined : this.#idAmong(chunk.toString('latin1', 0, length));
          if (found !== undefined) return [found];
        }
        return [];
      } finally {
        closeSync(handle);
      }
    });
    return id;
  }
}
