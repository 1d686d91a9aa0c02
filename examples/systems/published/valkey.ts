// Settings of Valkey that lose data.
import open from '../valkey.ts';

/** The default of the append-only file: it is synced once a second. */
export const everysec = (size?: number) => open(size, () => ['--appendfsync everysec']);

/** Only the replicas persist. A primary that restarts is empty, and they copy it. */
export const volatilePrimary = (size?: number) => open(size, (node) => (node === 'a' ? ['--appendonly no'] : []));

/** Only the replicas have the command that deletes renamed, so they skip the primary's deletions. */
export const renamedDelete = (size?: number) =>
  open(size, (node) => (node === 'a' ? [] : ['--rename-command HDEL HIDDEN']));
