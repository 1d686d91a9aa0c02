/** The folder in which a job runs. Relative paths find what they would beside its file, but a clean-up deletes only copies. */
import { copyFileSync, lstatSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Each fresh system needs a copy, and the job's folder may be a whole project. */
const most = { entries: 1000, bytes: 10 * 2 ** 20 };
const neverCopied = /\/(node_modules|\.git|tabletproof-report)$/;

/** Copies a folder to its own path below `scratch`, and gives that. What is too large, or lies above it, is linked. */
export function mirror(folder: string, scratch: string): string {
  const link = (path: string): void => symlinkSync(path, join(scratch, path));
  mkdirSync(join(scratch, folder), { recursive: true });
  for (let inner = folder; inner !== dirname(inner); inner = dirname(inner))
    for (const path of pathsIn(dirname(inner))) if (path !== inner) link(path);
  const queue = [...pathsIn(folder)];
  for (const path of queue) {
    const children = copy(path, join(scratch, path), most.entries - queue.length);
    if (children === undefined) link(path);
    else queue.push(...children);
  }
  return join(scratch, folder);
}

/** Copies a file, or makes an empty folder and gives what belongs into it. Undefined if it does neither. */
function copy(path: string, to: string, room: number): readonly string[] | undefined {
  try {
    const entry = lstatSync(path);
    if (entry.isFile() && entry.size <= most.bytes) {
      copyFileSync(path, to);
      return [];
    }
    const children = entry.isDirectory() && !neverCopied.test(path) ? pathsIn(path) : undefined;
    if (children === undefined || children.length > room) return undefined;
    mkdirSync(to);
    return children;
  } catch {
    return undefined;
  }
}

/** None if the folder cannot be read. */
export function pathsIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder).map((name) => join(folder, name));
  } catch {
    return [];
  }
}
