/**
 * Builds recordings of file operations for the tests of the crash simulation in `fileSystem/`, either by running a shell
 * script under strace or from lines such as `create a` and `sync a`.
 */

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { Folder, interpret, readCalls, straceWords, type TraceOptions } from '../fileSystem/index.ts';
import { pageIn } from '../fileSystem/pages.ts';
import { type Change, emptyInode, type Image, PAGE, pathsIn, type Recording, ROOT } from '../fileSystem/recording.ts';

/** The variables with which the tools of file systems are found. */
export const mountingEnv = { ...process.env, PATH: `${process.env.PATH}:/usr/sbin:/sbin` };

/** Whether a test can make and mount a file system such as `XFS`, in a mount namespace of its own. */
export function canMount(name: string): boolean {
  const kind = name.toLowerCase();
  const probe = `which xfs_io mkfs.${kind}; grep -qw ${kind} /proc/filesystems`;
  if (process.getuid?.() !== 0 || !existsSync('/dev/loop-control')) return false;
  return spawnSync('unshare', ['--mount', 'sh', '-ec', probe], { env: mountingEnv }).status === 0;
}

/** A new folder in which a script has run. */
export function folderWith(script: string): Folder {
  const path = join(realpathSync(tempFolder()), 'data');
  mkdirSync(path);
  spawnSync('bash', ['-ec', script], { cwd: path, stdio: 'inherit' });
  return new Folder(path);
}

/** Runs a script in a folder under strace. */
export function traced(folder: Folder, script: string, options?: TraceOptions, withEnd = false) {
  const before = folder.read();
  const file = join(tempFolder(), 'trace');
  const [program, ...args] = straceWords(file, options);
  const { status, stderr } = spawnSync(program, [...args, 'bash', '-ec', script], {
    cwd: folder.path,
    encoding: 'utf8',
  });
  const trace = interpret(readCalls([file]), {
    before,
    ...(withEnd && { after: folder.read() }),
    paths: [folder.path],
    directory: folder.path,
    isPartial: options?.injection?.path !== undefined,
  });
  return { trace, status, stderr };
}

/** Each file of an image with the first byte of each of its pages: `0` for a zero. */
export function sketchOf(image: Image): Readonly<Record<string, string>> {
  const files = [...pathsIn(image)].flatMap(([path, number]) => {
    const file = image.get(number);
    if (file?.kind !== 'file') return [];
    const bytes = Array.from({ length: Math.ceil(file.size / PAGE) }, (_, page) => file.pages.get(page)?.[0] || 48);
    return [[path, String.fromCharCode(...bytes)] as const];
  });
  return Object.fromEntries(files.sort(([one], [other]) => one.localeCompare(other)));
}

/** All bytes of a file in an image, with `0` for a zero; undefined if there is no such file. */
export function contentsOf(image: Image, path: string): string | undefined {
  const file = image.get(pathsIn(image).get(path) ?? -1);
  if (file === undefined) return undefined;
  const pages = Array.from({ length: Math.ceil(file.size / PAGE) }, (_, page) => pageIn(file.pages, page));
  return Buffer.concat(pages).toString('latin1', 0, file.size).replaceAll('\0', '0');
}

/**
 * A recording from lines such as `create a`, `mkdir d`, `write a 0 xy` (two pages from page 0), `rename a d/b`,
 * `append a 100 x` (100 bytes, in a file that gets nothing but appends),
 * `remove a`, `truncate a 1`, `sync a`, `fdatasync a`, `sync .`, `sync`, and `fail a` for a sync that fails.
 * `sync a 2` is a sync that began two operations earlier. Lines that do not apply are left out.
 */
export function recordingOf(...lines: readonly string[]): Recording {
  const before = new Map([[ROOT, emptyInode('folder', 0o700, 0)]]);
  const names = new Map([['.', ROOT]]);
  const lengths = new Map<number, number>();
  const entryOf = (path: string) => ({ folder: names.get(dirname(path)) ?? ROOT, name: basename(path) });
  const changeOf = ([verb, name = '', first = '', letters = '']: readonly string[]): Change | undefined => {
    const inode = names.get(name);
    if (verb === 'create' || verb === 'mkdir') {
      if (inode !== undefined) return undefined;
      const created = before.size;
      names.set(name, created);
      before.set(created, emptyInode(verb === 'mkdir' ? 'folder' : 'file', 0o700, 0));
      return { kind: 'names', inode: created, entries: [{ ...entryOf(name), inode: created }] };
    }
    if (verb === 'sync' && name === '') return { kind: 'sync' };
    if (inode === undefined) return undefined;
    if (verb === 'sync') return { kind: 'sync', inode };
    if (verb === 'fdatasync') return { kind: 'sync', inode, isDataOnly: true };
    if (verb === 'fail') return { kind: 'failure', error: 'EIO', inode };
    if (verb === 'truncate') return { kind: 'resize', inode, size: PAGE * Number(first) };
    if (verb === 'append') {
      const offset = lengths.get(inode) ?? 0;
      lengths.set(inode, offset + Number(first));
      return { kind: 'write', inode, offset, data: Buffer.from(letters.repeat(Number(first))) };
    }
    if (verb === 'write') {
      const data = Buffer.from([...letters].map((letter) => letter.repeat(PAGE)).join(''));
      return { kind: 'write', inode, offset: PAGE * Number(first), data };
    }
    if (verb !== 'remove' && verb !== 'rename') return undefined;
    names.delete(name);
    if (verb === 'remove') return { kind: 'names', inode, entries: [entryOf(name)] };
    const replaces = names.has(first);
    names.set(first, inode);
    return { kind: 'names', inode, entries: [entryOf(name), { ...entryOf(first), inode }], replaces };
  };
  const operations = lines.flatMap((line, index) => {
    const words = line.split(' ');
    const [call = '', name = '.', first = '0'] = words;
    const change = changeOf(words);
    const path = call === 'rename' ? first : name;
    const endedMs = index + 1;
    const beganMs = endedMs - 0.5 - (call === 'sync' ? Number(first) : 0);
    const text = `${call}(${words.slice(1).join(', ')})`;
    return change
      ? { ...change, beganMs, endedMs, path, text, place: { program: 0, call, path, nth: 1, nthOnPath: 1 } }
      : [];
  });
  return { before, operations };
}
