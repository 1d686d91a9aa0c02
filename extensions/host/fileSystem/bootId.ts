/**
 * Lets a program see another boot of the machine than the real one. Some stores, such as libmdbx and lmdb-js, trust their
 * unsynced data for as long as the kernel's boot id is the same, and no real power loss keeps that id.
 */

import { spawnSync } from 'node:child_process';

/** Where Linux shows the id of its boot. */
export const BOOT_ID = '/proc/sys/kernel/random/boot_id';

const MOUNT = `id=$(mktemp -p /tmp) && echo "$0" >"$id" && mount --bind "$id" ${BOOT_ID} && rm "$id"`;

/** Anybody but root may mount only as the root of a user namespace, and gets the own ids back in a second one. */
const IN_OWN_MOUNTS = `[ "$(id -u)" != 0 ] || exec unshare --mount sh -c '${MOUNT} && exec "$@"' "$0" "$@"
exec unshare --map-root-user --mount sh -c '${MOUNT} && exec "$@"' "$0" unshare --map-user="$(id -u)" --map-group="$(id -g)" "$@"`;

/** The words to put before a command, so that it reads this boot id. The command keeps its process id. */
export function bootWords(id: string): [string, ...string[]] {
  return ['/bin/sh', '-c', IN_OWN_MOUNTS, id];
}

/** Whether the programs of a user can be shown another boot id. */
export function allowsBootId(user: { readonly uid: number; readonly gid: number }): boolean {
  const [program, ...args] = bootWords('another');
  const asUser = process.getuid?.() === 0 ? { uid: user.uid, gid: user.gid } : {};
  return spawnSync(program, [...args, 'cat', BOOT_ID], { ...asUser, encoding: 'utf8' }).stdout === 'another\n';
}
