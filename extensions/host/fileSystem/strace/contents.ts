/** Interprets the system calls that change the data, the length or the attributes of a file. */

import { type Call, modeIn, numberIn } from './calls.ts';
import type { OperationLog, Subject } from './log.ts';

const SHORT_COUNT = 'a short count, as on a full disk';

/** Says whether the file lies in the folder. */
export function write(log: OperationLog, call: Call): boolean {
  const { name, args } = call;
  const described = log.described(call);
  const flags = name === 'pwritev2' ? (args.at(-1) ?? '') : '';
  if (described === undefined) return false;
  const { file, inode, path } = described;
  const length = numberIn(call.result);
  const given = name.startsWith('p') ? numberIn(args.at(name === 'pwritev2' ? -2 : -1)) : -1;
  const wanted = given < 0 ? file.position : given;
  const offset = file.appends || flags.includes('RWF_APPEND') ? log.tree.sizeOf(inode) : wanted;
  if (given < 0) file.position = offset + length;
  if (length === 0 || call.data === undefined) return true;
  const data = call.data.subarray(0, length);
  log.add(call, path, `${path}, ${length} bytes at ${offset}`, { kind: 'write', inode, offset, data });
  if (file.syncsWrites || /RWF_D?SYNC/.test(flags))
    log.add(call, path, path, { kind: 'sync', inode, ofLastWrite: true }, 'O_SYNC');
  if (length < call.data.length) log.add(call, path, path, { kind: 'failure', error: SHORT_COUNT });
  return true;
}

function resize(log: OperationLog, call: Call, { inode, path }: Subject, size: number): void {
  if (size !== log.tree.sizeOf(inode)) log.add(call, path, `${path}, ${size}`, { kind: 'resize', inode, size });
}

/** Takes `truncate` and `ftruncate`. */
export function truncate(log: OperationLog, call: Call): void {
  const subject = log.subjectOf(call);
  if (subject) resize(log, call, subject, numberIn(call.args[1]));
}

/** `fallocate` may make a file longer, or turn a part of it into zeros. */
export function allocate(log: OperationLog, call: Call): void {
  const described = log.described(call);
  if (described === undefined) return;
  const { inode, path } = described;
  const flags = call.args[1] ?? '';
  const offset = numberIn(call.args[2]);
  const end = offset + numberIn(call.args[3]);
  const size = log.tree.sizeOf(inode);
  if (/PUNCH_HOLE|ZERO_RANGE/.test(flags) && offset < size) {
    const data = new Uint8Array(Math.min(end, size) - offset);
    log.add(call, path, `${path}, ${data.length} zeros at ${offset}`, { kind: 'write', inode, offset, data });
  }
  if (!flags.includes('KEEP_SIZE') && end > size) resize(log, call, described, end);
}

/** Takes a change of the mode or of the time. */
export function setAttributes(log: OperationLog, call: Call): void {
  const text = call.args.join();
  const subject = log.subjectOf(call, !text.includes('NOFOLLOW'));
  if (subject === undefined || /UTIME_OMIT\]/.test(text)) return;
  const [, seconds, nanoseconds] = /tv_sec=(-?\d+),tv_nsec=(\d+)\}( \/\*[^*]*\*\/)?\]/.exec(text) ?? [];
  const modifiedMs = seconds === undefined ? call.endedMs : 1000 * Number(seconds) + Number(nanoseconds) / 1e6;
  const attribute = call.name === 'utimensat' ? { modifiedMs } : { mode: modeIn(call) };
  const verb = call.name === 'utimensat' ? 'utimes' : call.name;
  log.add(call, subject.path, subject.path, { kind: 'attributes', inode: subject.inode, ...attribute }, verb);
}
