/** Simulates `opendir`, whose native binding is out of reach, by a listing that is taken at once. */

import fs, { type Dirent } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Caller } from '../calls/caller.ts';
import { list } from '../calls/names.ts';
import { naming } from '../errors.ts';
import { pathBelow } from '../tree.ts';
import { interceptFiles, promised, submit, textOf } from './callers.ts';

const { readdirSync } = fs;

/** What `fs.Dir` needs of a native handle, which gives names and types in turn. */
interface Completion {
  oncomplete(error: unknown, result?: unknown): void;
}

function entriesOf(path: string, options: object, isRecursive: boolean): Dirent[] {
  const entries = readdirSync(path, { ...options, withFileTypes: true, recursive: false });
  const folders = isRecursive ? entries.filter((entry) => entry.isDirectory()) : [];
  return [...entries, ...folders.flatMap(({ name }) => entriesOf(pathBelow(path, textOf(name)), options, true))];
}

/** Node's own class would open the folders below through the real binding, so it only keeps the state of being closed. */
function openFolder(caller: Caller, given: unknown, givenOptions: unknown): fs.Dir {
  const path = given instanceof URL ? fileURLToPath(given) : textOf(given);
  const options = typeof givenOptions === 'string' ? { encoding: givenOptions } : { ...Object(givenOptions) };
  naming(['opendir', path], () => list(caller, path));
  const entries = entriesOf(path, options, options.recursive === true).values();
  const answer = (completion: Completion | undefined, ...result: [] | [null]): null => {
    const done = (): void => completion?.oncomplete(null, ...result);
    if (completion) submit(caller, { file: path, access: 'look', run() {} }, done);
    return null;
  };
  const handle = {
    read: (_: unknown, __: unknown, completion?: Completion) => answer(completion, null),
    close: (completion?: Completion) => answer(completion),
  };
  const folder: fs.Dir = Reflect.construct(fs.Dir, [handle, path, { ...options, recursive: false }]);
  const next = (): Dirent | null => entries.next().value ?? null;
  const [read, readSync] = [folder.read.bind(folder), folder.readSync.bind(folder)];
  async function* all(): AsyncGenerator<Dirent> {
    try {
      for (let entry = await folder.read(); entry; entry = await folder.read()) yield entry;
    } finally {
      await folder.close();
    }
  }
  return Object.assign(folder, {
    read: (callback?: (error: unknown, entry: Dirent | null) => void) =>
      callback ? read((error) => callback(error, next())) : read().then(next),
    readSync: () => readSync() ?? next(),
    entries: all,
    [Symbol.asyncIterator]: all,
  });
}

export function interceptFolders(): void {
  const requestOf = (caller: Caller, [path, options]: readonly unknown[]) =>
    ({ file: path, access: 'look', run: () => openFolder(caller, path, options) }) as const;
  interceptFiles(fs, 'opendirSync', (caller, args) => requestOf(caller, args).run());
  interceptFiles(fs.promises, 'opendir', (caller, args) => promised(caller, requestOf(caller, args)));
  interceptFiles(fs, 'opendir', (caller, args, real) => {
    const callback = args.at(-1);
    if (typeof callback !== 'function') return real(...args);
    return submit(caller, requestOf(caller, args), (...outcome) => callback(...outcome));
  });
}
