/** Interprets the system calls that create, link, rename and remove the names of a folder. */

import { type Call, modeIn, numberIn, textOf } from './calls.ts';
import type { OperationLog } from './log.ts';
import type { Location } from './tree.ts';

function addName(
  log: OperationLog,
  call: Call,
  { folder, name, path }: Location,
  inode: number,
  shown: string,
  verb = call.name,
): void {
  log.add(call, path, shown, { kind: 'names', inode, entries: [{ folder, name, inode }] }, verb);
}

/** Opening a file may create or empty it. */
export function openFile(log: OperationLog, call: Call): void {
  const flags = call.name === 'creat' ? 'O_CREAT|O_TRUNC' : call.args.join();
  const { files, context } = log.threads.of(call);
  // The result has the path as the kernel has resolved it.
  const location = log.tree.locate(textOf(call.result) ?? '/');
  let inode = location?.inode;
  if (location && inode === undefined && /O_CREAT|O_TMPFILE/.test(flags)) {
    inode = log.tree.create('file', modeIn(call) & ~context.umask, call.endedMs);
    if (!flags.includes('O_TMPFILE')) addName(log, call, location, inode, location.path, 'create');
  } else if (location && inode !== undefined && flags.includes('O_TRUNC') && log.tree.sizeOf(inode) > 0) {
    log.add(call, location.path, `${location.path}, O_TRUNC`, { kind: 'resize', inode, size: 0 });
  }
  const file = { inode, position: 0, appends: flags.includes('O_APPEND'), syncsWrites: /O_D?SYNC/.test(flags) };
  files.set(numberIn(call.result), file);
}

/** Makes a folder or a symbolic link. */
export function make(log: OperationLog, call: Call): void {
  const isFolder = call.name.startsWith('mkdir');
  const location = log.locate(call, isFolder ? 0 : 1);
  if (location === undefined) return;
  const inode = isFolder
    ? log.tree.create('folder', modeIn(call) & ~log.threads.of(call).context.umask, call.endedMs)
    : log.tree.create('symlink', 0o777, call.endedMs, textOf(call.args[0]));
  addName(log, call, location, inode, location.path);
}

/** Gives a file a further name, or one without a name its first. */
export function link(log: OperationLog, call: Call): void {
  const from = textOf(call.args[1]) === '' ? log.described(call) : log.subjectOf(call, /FOLLOW/.test(call.args.join()));
  const to = log.locate(call, 1);
  if (from && to) addName(log, call, to, from.inode, `${from.path}, ${to.path}`);
}

/** Removes a name of a file, or a folder. */
export function remove(log: OperationLog, call: Call, location = log.locate(call)): void {
  if (location?.inode === undefined) return;
  const { folder, name, path, inode } = location;
  const verb = call.args.includes('AT_REMOVEDIR') ? 'rmdir' : call.name;
  log.add(call, path, path, { kind: 'names', inode, entries: [{ folder, name }] }, verb);
}

/** What is moved in from outside has unknown contents, and so shows as a difference from the real folder. */
export function rename(log: OperationLog, call: Call): void {
  const from = log.locate(call, 0);
  const to = log.locate(call, 1);
  if (from?.inode === undefined || from.inode === to?.inode) return;
  if (to === undefined) {
    remove(log, call, from);
    return;
  }
  const { inode } = from;
  const exchanged = call.args.includes('RENAME_EXCHANGE') && to.inode !== undefined && { inode: to.inode };
  const entries = [
    { folder: from.folder, name: from.name, ...exchanged },
    { folder: to.folder, name: to.name, inode },
  ];
  const replaces = to.inode !== undefined;
  log.add(call, to.path, `${from.path}, ${to.path}`, { kind: 'names', inode, entries, replaces });
}
