import { constants, existsSync, statfsSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { isAllowed, isPlainPath } from '../../supervisor/home.ts';
import { GIB, gibText } from '../../supervisor/memory.ts';
import { FOLDER_PREFIX, socketsIn } from '../../supervisor/orders.ts';
import type { Choice } from './choice.ts';

/** The journal of a frontend refuses to write with less than 5 GiB free, and a run writes a little itself. */
export const JOURNAL_BYTES = 5.5 * GIB;

/** On macOS. Linux allows four more. */
const SOCKET_PATH_BYTES = 103;

/**
 * The folders that could hold the sockets of a supervisor and the home of its frontend.
 * @param folders `/var/tmp` is on a disk where `/tmp` is in memory
 */
export function temporaryFolders(neededBytes: number, folders = [tmpdir(), '/tmp', '/var/tmp']): Choice {
  return {
    what: 'temporary folder',
    candidates: folders.map((folder) => resolve(folder)),
    flawOf: (folder) => flawOf(folder, neededBytes),
    cure: `set TMPDIR to one with a short path${neededBytes > 0 ? ` and ${gibText(neededBytes)} free` : ''}`,
  };
}

function flawOf(folder: string, neededBytes: number): string | undefined {
  if (!existsSync(folder)) return 'does not exist';
  if (!statSync(folder).isDirectory()) return 'is not a folder';
  if (!isAllowed(folder, constants.W_OK | constants.X_OK)) return 'is not writable';
  if (!isPlainPath(folder)) return 'has a space or another character that start_fe.sh cannot take';
  const sockets = Object.values(socketsIn(join(folder, `${FOLDER_PREFIX}XXXXXX`)));
  if (sockets.some((path) => path.length > SOCKET_PATH_BYTES)) return 'is too long for the path of a socket';
  const { bavail, bsize } = statfsSync(folder);
  return bavail * bsize < neededBytes ? `has only ${gibText(bavail * bsize)} free` : undefined;
}
