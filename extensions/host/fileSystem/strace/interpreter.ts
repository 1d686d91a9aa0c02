/**
 * Turns the system calls that strace has recorded into the writes, renames, syncs and other operations on one folder,
 * from which crash states are built. It also notes what the trace cannot show, such as calls that a kill has cut off.
 */

import { grouped } from '../../../../model/util/lists.ts';
import type { Pages } from '../pages.ts';
import { type Change, type Image, type Operation, pathsIn, type Recording } from '../recording.ts';
import { type Call, cloneCalls, textOf, writeCalls } from './calls.ts';
import { MappedFiles } from './mappings.ts';
import { type OpenFile, Threads } from './threads.ts';
import { type Location, Tree } from './tree.ts';
import type { Snapshot } from './watcher.ts';

/** Where the traced programs ran. */
export interface Setting {
  /** The folder before they started. */
  readonly before: Image;
  /** The absolute paths by which they know the folder: the one without symbolic links, and any others. */
  readonly paths: readonly string[];
  /** Their first working directory. */
  readonly directory: string;
  /** What a `Watcher` has copied at a sync. With it, what was written through `mmap` becomes writes just before that sync. */
  snapshotAt?(call: Call): Snapshot | undefined;
  /** The folder after they have ended. With it, the rest of what was written through `mmap` becomes the last writes. */
  readonly after?: Image;
}

/** A recording, with what it could not see. */
export interface Trace extends Recording {
  /**
   * The files that were mapped and shared, and for each whether the program has synced the mapping or its descriptor.
   * Any other sync may be that of a server which syncs its whole folder when it starts.
   */
  readonly mapped: ReadonlyMap<string, { readonly isSynced: boolean }>;
  /** The files that were mapped for writing. Each has the names of the calls that have synced it. */
  readonly writablyMapped: ReadonlyMap<string, ReadonlySet<string>>;
  /** The paths of the calls in which a thread was killed. Such a call may have taken effect. */
  readonly inDoubt: readonly string[];
  /** The files outside the folder that the programs have opened, written and synced, by their absolute paths. */
  readonly syncedElsewhere: readonly string[];
  /** How many calls have failed with `EIO` or `ENOSPC` outside the folder, such as writes to a pipe. */
  readonly strayFailures: number;
}

/** The file of a descriptor. */
interface Described {
  readonly file: OpenFile;
  readonly inode: number;
  readonly path: string;
}

const SHORT_COUNT = 'a short count, as on a full disk';
const NOT_ON_A_DISK = /^\/(dev(?!\/shm\/)|proc|sys)\//;
const SYNC = /^f(data)?sync$/;
/** Calls that change nothing in a file. */
const HARMLESS = /^(read|lseek|dup|fcntl|mmap|f?chdir|umask|f(data)?sync|[m]?sync|clone|v?fork)/;

/** The arguments and the result of a read are printed in hexadecimal. */
const numberIn = (argument: string | undefined): number => Number(/^-?\w+/.exec(argument ?? '')?.[0]);
const modeIn = (call: Call): number =>
  Number.parseInt(/\b0[0-7]{2,}\b/.exec(call.args.join())?.[0] ?? '666', 8) & 0o7777;

class Interpreter {
  readonly #tree: Tree;
  readonly #threads: Threads;
  readonly #operations: Operation[] = [];
  readonly #mappings: (Described & { readonly from: number; readonly to: number })[] = [];
  readonly #mappedFiles: MappedFiles;
  readonly #syncedFiles = new Set<OpenFile>();
  readonly #inDoubt = new Set<string>();
  readonly #writtenElsewhere = new Set<string>();
  readonly #syncedElsewhere = new Set<string>();
  #strayFailures = 0;

  constructor(private readonly setting: Setting) {
    this.#tree = new Tree(setting.before, setting.paths);
    this.#threads = new Threads(setting.directory);
    this.#mappedFiles = new MappedFiles(this.#tree.inodes);
  }

  get trace(): Trace {
    const syncsOf = (inode: number): readonly Operation[] =>
      this.#operations.filter((each) => each.kind === 'sync' && (each.inode ?? inode) === inode);
    const writable = new Map(
      this.#mappings.flatMap(({ inode, path }) => (this.#mappedFiles.has(inode) ? [[inode, path]] : [])),
    );
    return {
      before: this.#tree.inodes,
      operations: this.#operations,
      mapped: new Map(
        [...grouped(this.#mappings, ({ path }) => path)].map(([path, all]) => [
          path,
          { isSynced: all.some(({ file }) => this.#syncedFiles.has(file)) },
        ]),
      ),
      writablyMapped: new Map(
        [...writable].map(([inode, path]) => [path, new Set(syncsOf(inode).map(({ place }) => place.call))]),
      ),
      inDoubt: [...this.#inDoubt],
      syncedElsewhere: [...this.#syncedElsewhere],
      strayFailures: this.#strayFailures,
    };
  }

  take(call: Call): void {
    if (call.result.startsWith('?')) this.#doubt(call);
    else if (/^-1 (EIO|ENOSPC|EFBIG) /.test(call.result)) this.#fail(call);
    else if (!call.result.startsWith('-')) this.#succeed(call);
  }

  /** @param last the last call of the trace, whose time the writes get. */
  takeUnsyncedMappings(last: Call, after: Image): void {
    for (const [path, number] of pathsIn(after)) {
      const inode = this.#tree.locate(`${this.setting.paths[0]}/${path}`)?.inode;
      const pages = after.get(number)?.pages;
      if (inode !== undefined && pages && this.#mappedFiles.has(inode)) this.#writeMapped(last, { inode, path }, pages);
    }
  }

  #succeed(call: Call): void {
    const { name, args } = call;
    const { files, context } = this.#threads.of(call);
    if (cloneCalls.has(name)) this.#threads.clone(call);
    else if (writeCalls.has(name)) this.#write(call);
    else if (/^(open|creat)/.test(name)) this.#open(call);
    else if (/^(read|lseek|fcntl|dup)/.test(name)) followDescriptor(call, files);
    else if (SYNC.test(name)) this.#sync(call);
    else if (name === 'sync' || name === 'syncfs') this.#add(call, '.', '', { kind: 'sync' });
    else if (name === 'chdir' || name === 'fchdir') context.directory = this.#threads.pathIn(call);
    else if (name === 'umask') context.umask = Number.parseInt(args[0] ?? '', 8);
    else if (name === 'mmap' || name === 'msync') this.#map(call);
    else if (name.startsWith('rename')) this.#rename(call);
    else if (name.startsWith('link')) this.#link(call);
    else if (/^(unlink|rmdir)/.test(name)) this.#remove(call);
    else if (/^(mkdir|symlink)/.test(name)) this.#make(call);
    else if (name.endsWith('truncate')) this.#truncate(call);
    else if (name === 'fallocate') this.#allocate(call);
    else if (/chmod|utimensat/.test(name)) this.#setAttributes(call);
  }

  #add(call: Call, path: string, shown: string, change: Change, name = call.name): void {
    const { beganMs, endedMs, place } = call;
    const plainName = name.replace(/(?<!cre)at2?$|64$/, '');
    const outcome = change.kind === 'failure' ? ` failed with ${change.error}` : '';
    this.#operations.push({ ...change, beganMs, endedMs, path, text: `${plainName}(${shown})${outcome}`, place });
    this.#tree.apply(change);
    this.#mappedFiles.follow({ ...change, endedMs });
  }

  /** Undefined unless the descriptor's file lies in the folder. */
  #described(call: Call, descriptor = call.args[0]): Described | undefined {
    const absolute = textOf(descriptor) ?? '';
    const path = this.#tree.relative(absolute);
    if (path === undefined) return undefined;
    const { files } = this.#threads.of(call);
    const known = files.get(numberIn(descriptor));
    if (known?.inode !== undefined) return { file: known, inode: known.inode, path };
    // The descriptor has come through a socket, or from a process that is not traced.
    const inode = this.#tree.locate(absolute)?.inode;
    if (inode === undefined) return undefined;
    const file = { inode, position: this.#tree.sizeOf(inode), appends: false, syncsWrites: false };
    files.set(numberIn(descriptor), file);
    return { file, inode, path };
  }

  /** The existing file that a call names, by a path or else by a descriptor. */
  #subjectOf(call: Call, followsLast = true): { readonly inode: number; readonly path: string } | undefined {
    if (!call.args.some((argument) => argument.startsWith('"\\'))) return this.#described(call);
    const absolute = this.#threads.pathIn(call);
    const descriptor = /^\/proc\/(?:self|\d+)\/fd\/(\d+)$/.exec(absolute)?.[1];
    const found =
      descriptor === undefined
        ? this.#tree.locate(absolute, followsLast)
        : { inode: this.#threads.of(call).files.get(Number(descriptor))?.inode, path: absolute };
    return found?.inode === undefined ? undefined : { inode: found.inode, path: found.path };
  }

  #locate(call: Call, nth = 0): Location | undefined {
    return this.#tree.locate(this.#threads.pathIn(call, nth));
  }

  #open(call: Call): void {
    const flags = call.name === 'creat' ? 'O_CREAT|O_TRUNC' : call.args.join();
    const { files, context } = this.#threads.of(call);
    // The result has the path as the kernel has resolved it.
    const location = this.#tree.locate(textOf(call.result) ?? '/');
    let inode = location?.inode;
    if (location && inode === undefined && /O_CREAT|O_TMPFILE/.test(flags)) {
      inode = this.#tree.create('file', modeIn(call) & ~context.umask, call.endedMs);
      if (!flags.includes('O_TMPFILE')) this.#name(call, location, inode, location.path, 'create');
    } else if (location && inode !== undefined && flags.includes('O_TRUNC') && this.#tree.sizeOf(inode) > 0) {
      this.#add(call, location.path, `${location.path}, O_TRUNC`, { kind: 'resize', inode, size: 0 });
    }
    const file = { inode, position: 0, appends: flags.includes('O_APPEND'), syncsWrites: /O_D?SYNC/.test(flags) };
    files.set(numberIn(call.result), file);
  }

  #write(call: Call): void {
    const { name, args } = call;
    const described = this.#described(call);
    const flags = name === 'pwritev2' ? (args.at(-1) ?? '') : '';
    if (described === undefined) {
      this.#noteWriteElsewhere(call);
      return;
    }
    const { file, inode, path } = described;
    const length = numberIn(call.result);
    const given = name.startsWith('p') ? numberIn(args.at(name === 'pwritev2' ? -2 : -1)) : -1;
    const wanted = given < 0 ? file.position : given;
    const offset = file.appends || flags.includes('RWF_APPEND') ? this.#tree.sizeOf(inode) : wanted;
    if (given < 0) file.position = offset + length;
    if (length === 0 || call.data === undefined) return;
    const data = call.data.subarray(0, length);
    this.#add(call, path, `${path}, ${length} bytes at ${offset}`, { kind: 'write', inode, offset, data });
    if (file.syncsWrites || /RWF_D?SYNC/.test(flags))
      this.#add(call, path, path, { kind: 'sync', inode, ofLastWrite: true }, 'O_SYNC');
    if (length < call.data.length) this.#add(call, path, path, { kind: 'failure', error: SHORT_COUNT });
  }

  /** What the programs have inherited, such as their log, is not theirs. */
  #noteWriteElsewhere(call: Call): void {
    const { path } = call.place;
    const file = this.#threads.of(call).files.get(numberIn(call.args[0]));
    if (file === undefined || NOT_ON_A_DISK.test(path)) return;
    this.#writtenElsewhere.add(path);
    if (file.syncsWrites) this.#syncedElsewhere.add(path);
  }

  #sync(call: Call): void {
    const described = this.#described(call);
    if (described !== undefined) {
      this.#syncedFiles.add(described.file);
      this.#addSync(call, described);
    } else if (this.#writtenElsewhere.has(call.place.path)) this.#syncedElsewhere.add(call.place.path);
  }

  /** What a copy shows is known only by the end of the sync, which therefore counts as having begun then. */
  #addSync(call: Call, { inode, path }: Pick<Described, 'inode' | 'path'>): void {
    const copy = this.#mappedFiles.has(inode) ? this.setting.snapshotAt?.(call) : undefined;
    if (copy) this.#writeMapped(call, { inode, path }, copy.pages);
    const timed = copy ? { ...call, beganMs: call.endedMs } : call;
    this.#add(timed, path, path, { kind: 'sync', inode, isDataOnly: call.name !== 'fsync' });
  }

  #writeMapped(call: Call, { inode, path }: Pick<Described, 'inode' | 'path'>, copy: Pages): void {
    const seen = { ...call, beganMs: call.endedMs, place: { ...call.place, call: 'mmap' } };
    for (const write of this.#mappedFiles.writesFor(inode, copy))
      this.#add(seen, path, `${path}, ${write.data.length} bytes at ${write.offset}`, write, 'write through mmap');
  }

  /** `msync` also syncs what `write` has put into a file, and so counts for a mapping that is only read. */
  #map(call: Call): void {
    const [address, length, flags = '', sharing = '', descriptor] = call.args;
    if (call.name === 'mmap') {
      const described = sharing.includes('MAP_SHARED') ? this.#described(call, descriptor) : undefined;
      const from = Number.parseInt(call.result, 16);
      if (described) this.#mappings.push({ ...described, from, to: from + Number(length) });
      if (described && flags.includes('PROT_WRITE')) this.#mappedFiles.add(described.inode);
      return;
    }
    const mapping = this.#mappings.findLast(({ from, to }) => from <= Number(address) && Number(address) < to);
    if (!flags.includes('MS_SYNC')) return;
    if (mapping) this.#syncedFiles.add(mapping.file);
    // The kernel knows better, since `mremap` moves a mapping unseen.
    const { inode, path = '' } = this.#tree.locate(this.setting.snapshotAt?.(call)?.path ?? '/') ?? mapping ?? {};
    if (inode !== undefined) this.#addSync(call, { inode, path });
  }

  #name(call: Call, { folder, name, path }: Location, inode: number, shown: string, verb = call.name): void {
    this.#add(call, path, shown, { kind: 'names', inode, entries: [{ folder, name, inode }] }, verb);
  }

  #make(call: Call): void {
    const isFolder = call.name.startsWith('mkdir');
    const location = this.#locate(call, isFolder ? 0 : 1);
    if (location === undefined) return;
    const inode = isFolder
      ? this.#tree.create('folder', modeIn(call) & ~this.#threads.of(call).context.umask, call.endedMs)
      : this.#tree.create('symlink', 0o777, call.endedMs, textOf(call.args[0]));
    this.#name(call, location, inode, location.path);
  }

  #link(call: Call): void {
    const from =
      textOf(call.args[1]) === '' ? this.#described(call) : this.#subjectOf(call, /FOLLOW/.test(call.args.join()));
    const to = this.#locate(call, 1);
    if (from && to) this.#name(call, to, from.inode, `${from.path}, ${to.path}`);
  }

  #remove(call: Call, location = this.#locate(call)): void {
    if (location?.inode === undefined) return;
    const { folder, name, path, inode } = location;
    const verb = call.args.includes('AT_REMOVEDIR') ? 'rmdir' : call.name;
    this.#add(call, path, path, { kind: 'names', inode, entries: [{ folder, name }] }, verb);
  }

  /** What is moved in from outside has unknown contents, and so shows as a difference from the real folder. */
  #rename(call: Call): void {
    const from = this.#locate(call, 0);
    const to = this.#locate(call, 1);
    if (from?.inode === undefined || from.inode === to?.inode) return;
    if (to === undefined) {
      this.#remove(call, from);
      return;
    }
    const { inode } = from;
    const exchanged = call.args.includes('RENAME_EXCHANGE') && to.inode !== undefined && { inode: to.inode };
    const entries = [
      { folder: from.folder, name: from.name, ...exchanged },
      { folder: to.folder, name: to.name, inode },
    ];
    const replaces = to.inode !== undefined;
    this.#add(call, to.path, `${from.path}, ${to.path}`, { kind: 'names', inode, entries, replaces });
  }

  #truncate(call: Call): void {
    const subject = this.#subjectOf(call);
    if (subject) this.#resize(call, subject, numberIn(call.args[1]));
  }

  #resize(call: Call, { inode, path }: Pick<Described, 'inode' | 'path'>, size: number): void {
    if (size !== this.#tree.sizeOf(inode)) this.#add(call, path, `${path}, ${size}`, { kind: 'resize', inode, size });
  }

  #allocate(call: Call): void {
    const described = this.#described(call);
    if (described === undefined) return;
    const { inode, path } = described;
    const flags = call.args[1] ?? '';
    const offset = numberIn(call.args[2]);
    const end = offset + numberIn(call.args[3]);
    const size = this.#tree.sizeOf(inode);
    if (/PUNCH_HOLE|ZERO_RANGE/.test(flags) && offset < size) {
      const data = new Uint8Array(Math.min(end, size) - offset);
      this.#add(call, path, `${path}, ${data.length} zeros at ${offset}`, { kind: 'write', inode, offset, data });
    }
    if (!flags.includes('KEEP_SIZE') && end > size) this.#resize(call, described, end);
  }

  #setAttributes(call: Call): void {
    const text = call.args.join();
    const subject = this.#subjectOf(call, !text.includes('NOFOLLOW'));
    if (subject === undefined || /UTIME_OMIT\]/.test(text)) return;
    const [, seconds, nanoseconds] = /tv_sec=(-?\d+),tv_nsec=(\d+)\}( \/\*[^*]*\*\/)?\]/.exec(text) ?? [];
    const modifiedMs = seconds === undefined ? call.endedMs : 1000 * Number(seconds) + Number(nanoseconds) / 1e6;
    const attribute = call.name === 'utimensat' ? { modifiedMs } : { mode: modeIn(call) };
    const verb = call.name === 'utimensat' ? 'utimes' : call.name;
    this.#add(call, subject.path, subject.path, { kind: 'attributes', inode: subject.inode, ...attribute }, verb);
  }

  /** The paths in the folder that a call names. */
  #pathsOf(call: Call): readonly string[] {
    const strings = call.args.filter((argument) => argument.startsWith('"'));
    const absolute = strings.length > 0 ? strings.map((_, nth) => this.#threads.pathIn(call, nth)) : [call.place.path];
    return absolute.flatMap((path) => this.#tree.relative(path) ?? []);
  }

  #fail(call: Call): void {
    const paths = this.#pathsOf(call);
    const path = paths.at(-1);
    const error = call.result.split(' ')[1] ?? '';
    const inode = SYNC.test(call.name) ? this.#described(call)?.inode : undefined;
    if (path === undefined) this.#strayFailures += 1;
    else this.#add(call, path, paths.join(', '), { kind: 'failure', error, ...(inode !== undefined && { inode }) });
  }

  #doubt(call: Call): void {
    if (!HARMLESS.test(call.name)) for (const path of this.#pathsOf(call)) this.#inDoubt.add(path);
  }
}

function followDescriptor({ name, args, result }: Call, files: Map<number, OpenFile | undefined>): void {
  const file = files.get(numberIn(args[0]));
  const value = numberIn(result);
  if (name.startsWith('dup') || args[1]?.startsWith('F_DUPFD')) files.set(value, file);
  else if (file && name === 'lseek') file.position = value;
  else if (file && name.startsWith('read')) file.position += value;
  else if (file && args[1] === 'F_SETFL') file.appends = args.join().includes('O_APPEND');
}

/** The operations that calls have made on a folder. For several folders, interpret the same calls once for each. */
export function interpret(calls: readonly Call[], setting: Setting): Trace {
  const interpreter = new Interpreter(setting);
  for (const call of calls) interpreter.take(call);
  const last = calls.findLast(({ name }) => !cloneCalls.has(name));
  if (last && setting.after) interpreter.takeUnsyncedMappings(last, setting.after);
  return interpreter.trace;
}
