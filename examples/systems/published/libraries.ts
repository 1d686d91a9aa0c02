// Libraries with settings that lose data at a power loss, each beside a safe one.
import { fileURLToPath } from 'node:url';
import { commandStore } from 'tabletproof/systems';

const file = fileURLToPath(new URL('libraries.yaml', import.meta.url));
const library = (...settings: string[]) => commandStore(file, { env: { LIBRARY: settings.join(' ') } })();

/** SQLite's default does not sync the removal of the journal, so the last commit may be rolled back. */
export const sqliteFull = () => library('sqlite', 'delete', 'full');
export const sqliteOff = () => library('sqlite', 'delete', 'off');
export const sqliteExtra = () => library('sqlite', 'delete', 'extra');

/** With a write-ahead log, NORMAL syncs only at a checkpoint. */
export const sqliteWalNormal = () => library('sqlite', 'wal', 'normal');
export const sqliteWalFull = () => library('sqlite', 'wal', 'full');

export const leveldb = () => library('leveldb', 'nosync');
export const leveldbSync = () => library('leveldb', 'sync');

export const lmdbNoSync = () => library('lmdb', 'nosync');
export const lmdb = () => library('lmdb', 'sync');

/** It writes through mmap. */
export const lmdbWriteMap = () => library('lmdb', 'writemap');

/** gzip removes the original before it has synced the archive. */
export const gzip = () => library('gzip');
export const gzipSynchronous = () => library('gzip', '--synchronous');

const notPromised = { 'second-process': 'each writer replaces the whole file, and takes no lock' };

/** write-file-atomic does not sync the folder after its rename. Needs: npm install --save-dev write-file-atomic */
export const writeFileAtomic = () =>
  commandStore(file, {
    write: 'node writeFileAtomic.cjs',
    read: 'cat "$DATA/ids" || :',
    valueBytes: 16,
    notPromised,
  })();
export const atomicwrites = () => commandStore(file, { env: { LIBRARY: 'atomicwrites' }, notPromised })();
