/** Finds libfaketime, the library by which a program sees another date, and tells which programs it cannot reach. */

import { closeSync, existsSync, openSync, readSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';

const TRIPLETS: Readonly<Record<string, string>> = { x64: 'x86_64-linux-gnu', arm64: 'aarch64-linux-gnu' };
/** The note by which the linker of Go marks a program: its type, and its owner. */
const GO_NOTE = Buffer.from('\x04\0\0\0Go\0\0', 'latin1');

/** The path of the library, if it is installed where distributions put it, or beside a folder of the PATH. */
export function findLibfaketime(): string | undefined {
  const beside = (process.env.PATH ?? '').split(delimiter).filter((folder) => existsSync(join(folder, 'faketime')));
  const prefixes = [...beside.map((folder) => join(folder, '..')), '/usr', '/usr/local'];
  const folders = [`lib/${TRIPLETS[process.arch]}/faketime`, 'lib/faketime', 'lib64/faketime'];
  return prefixes
    .flatMap((prefix) => folders.map((folder) => join(prefix, folder, 'libfaketime.so.1')))
    .find(existsSync);
}

/** Whether a program asks the kernel for the time by itself, as one does that is written in Go or linked statically. */
export function bypassesLibraries(path: string): boolean {
  // Python starts it to find libraries.
  if (basename(path) === 'ldconfig') return false;
  const head = Buffer.alloc(8192);
  try {
    const file = openSync(path, 'r');
    readSync(file, head);
    closeSync(file);
  } catch {
    // The job has made this program for one run, or may only execute it.
    return false;
  }
  return head.toString('latin1', 1, 4) === 'ELF' && (head.includes(GO_NOTE) || !head.includes('/ld-'));
}
