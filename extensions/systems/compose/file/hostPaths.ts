/**
 * Inspects a path of the host that a compose file mounts into a container: its size, and whether it holds sockets,
 * pipes or devices through which the container could act on the host. Nothing here writes.
 */

import { lstatSync, readdirSync, type Stats, statSync } from 'node:fs';
import { join } from 'node:path';
import { codeOf } from '../../../../fixtures/errors.ts';

const MOST_ENTRIES = 200_000;

/** What lies below a folder of the host. */
export interface Survey {
  readonly bytes: number;
  /** The first thing through which a container could act on the host even in a read-only mount, as a phrase. */
  readonly danger: string | undefined;
}

/** Undefined if there is nothing at this path. */
export function statOf(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes(codeOf(error) ?? '')) return undefined;
    throw error;
  }
}

/** A phrase for a socket, a pipe or a device. A read-only mount does not keep a container from using those. */
export function specialKind(stats: Stats): string | undefined {
  if (stats.isSocket()) return 'a socket';
  if (stats.isFIFO()) return 'a pipe';
  return stats.isBlockDevice() || stats.isCharacterDevice() ? 'a device' : undefined;
}

/** Whether a path belongs to the running system of a host. The engine's host may be a virtual machine that the kit cannot see. */
export function isSystemPath(path: string): boolean {
  return /^\/(var|(proc|sys|dev|run|var\/run|var\/lib\/docker)(\/.*)?)?$/.test(path) || path.endsWith('.sock');
}

/** Walks a folder until it finds a danger. No link is followed, since a container resolves links within itself. */
export function survey(folder: string): Survey {
  const { dev } = statSync(folder);
  const paths = readdirSync(folder).map((name) => join(folder, name));
  let bytes = 0;
  // The loop also visits what it adds.
  for (const path of paths) {
    const stats = lstatSync(path);
    const kind = stats.isDirectory() && stats.dev !== dev ? 'another file system' : specialKind(stats);
    if (kind !== undefined) return { bytes, danger: `has ${kind} at ${path}` };
    if (paths.length > MOST_ENTRIES) return { bytes, danger: `has more than ${MOST_ENTRIES} files to check` };
    if (stats.isDirectory()) for (const name of readdirSync(path)) paths.push(join(path, name));
    else bytes += stats.size;
  }
  return { bytes, danger: undefined };
}
