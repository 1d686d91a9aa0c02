/**
 * Plans, path by path, how `overlay.ts` shows the machine's files to a backup job without letting the job change them.
 * An overlay mount covers one file system, and a user namespace may not cover a folder that has a mount below it. So
 * such a folder is rebuilt entry by entry, down to folders without mounts.
 */

import { lstatSync, readFileSync, type Stats } from 'node:fs';
import { isWithin, pathsIn } from './mirror.ts';

/** How one path of the machine is shown. */
export interface Part {
  readonly path: string;
  readonly mode: number;
  readonly how: 'overlay' | 'new folder' | 'link' | 'copy' | 'read-only';
}

/** The job gets its own, which `kernelFolders.ts` fills. */
const OF_THE_KERNEL = ['/dev', '/proc', '/sys'];
/** Container engines keep thousands of mounts here, and a job has no business with them. */
const OF_CONTAINERS = /^\/(var\/lib|run)\/(docker|containerd|containers|kubelet|netns)$/;
const LARGEST_COPY = 2 ** 20;

/**
 * The parts of the job's root, each after the folder in which it lies.
 * @param hidden folders that are shown empty, whatever the machine has there.
 */
export function partsOfRoot(hidden: readonly string[]): readonly Part[] {
  const boundaries = [...mountPoints(), ...hidden];
  const partsAt = (path: string): readonly Part[] => {
    const entry = entryAt(path);
    if (entry === undefined) return [];
    const part = (how: Part['how']): Part => ({ path, mode: entry.mode & 0o7777, how });
    if (entry.isSymbolicLink()) return [part('link')];
    if (entry.isFile()) return [part(entry.size <= LARGEST_COPY ? 'copy' : 'read-only')];
    if (!entry.isDirectory()) return [];
    if (OF_THE_KERNEL.includes(path) || hidden.includes(path) || OF_CONTAINERS.test(path)) return [part('new folder')];
    if (!boundaries.some((each) => each !== path && isWithin(each, path))) return [part('overlay')];
    return [part('new folder'), ...pathsIn(path).flatMap(partsAt)];
  };
  return pathsIn('/').flatMap(partsAt);
}

function mountPoints(): readonly string[] {
  const unescaped = (field: string): string =>
    field.replace(/\\([0-7]{3})/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 8)));
  const lines = readFileSync('/proc/self/mountinfo', 'utf8').trim().split('\n');
  return lines.map((line) => unescaped(line.split(' ')[4] ?? ''));
}

/** Undefined if there is none, or the user may not see it. */
export function entryAt(path: string): Stats | undefined {
  try {
    return lstatSync(path, { throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}
