/**
 * Turns the system calls that strace has recorded into the writes, renames, syncs and other operations on one folder,
 * from which crash states are built. It also notes what the trace cannot show, such as calls that a kill has cut off.
 */

import { BOOT_ID } from '../bootId.ts';
import { withPatterns } from '../patterns.ts';
import type { Image, Recording } from '../recording.ts';
import { type Call, cloneCalls, numberIn, numberingCalls, textOf, writeCalls } from './calls.ts';
import { allocate, setAttributes, truncate, write } from './contents.ts';
import { OperationLog, type Workplace } from './log.ts';
import { link, make, openFile, remove, rename } from './names.ts';
import { type Mappings, Syncs } from './syncs.ts';
import type { Snapshot } from './watcher.ts';

/** Where the traced programs ran, and what is known of their mapped files. */
export interface Setting extends Workplace {
  /** What a `Watcher` has copied at a sync. With it, what was written through `mmap` becomes writes just before that sync. */
  snapshotAt?(call: Call): Snapshot | undefined;
  /** The folder after they have ended. With it, the rest of what was written through `mmap` becomes the last writes. */
  readonly after?: Image;
}

/** A recording, with what it could not see. */
export interface Trace extends Recording, Mappings {
  /** The paths of the calls in which a thread was killed. Such a call may have taken effect. */
  readonly inDoubt: readonly string[];
  /** The files outside the folder that the programs have opened, written and synced, by their absolute paths. */
  readonly syncedElsewhere: readonly string[];
  /** How many calls have failed with `EIO` or `ENOSPC` outside the folder, such as writes to a pipe. */
  readonly strayFailures: number;
  /** Whether a program has asked for the id of the machine's boot. */
  readonly readsBootId: boolean;
}

const NOT_ON_A_DISK = /^\/(dev(?!\/shm\/)|proc|sys)\//;
const SYNC = /^f(data)?sync$/;
/** Calls that change nothing in a file. */
const HARMLESS = /^(read|lseek|dup|fcntl|mmap|f?chdir|umask|f(data)?sync|[m]?sync|clone|v?fork)/;

class Interpreter {
  private readonly setting: Setting;
  readonly #log: OperationLog;
  readonly #syncs: Syncs;
  readonly #inDoubt = new Set<string>();
  readonly #writtenElsewhere = new Set<string>();
  readonly #syncedElsewhere = new Set<string>();
  #strayFailures = 0;
  #readsBootId = false;

  constructor(setting: Setting) {
    this.setting = setting;
    this.#log = new OperationLog(setting);
    this.#syncs = new Syncs(this.#log, (call) => setting.snapshotAt?.(call));
  }

  /** @param last the last call of the trace. */
  finish(last: Call | undefined): Trace {
    const { after, paths } = this.setting;
    if (last && after) this.#syncs.takeUnsyncedMappings(last, paths[0] ?? '', after);
    return {
      before: this.#log.tree.inodes,
      operations: this.#log.operations,
      writebacks: this.#syncs.writebacks,
      ...this.#syncs.mappings,
      inDoubt: [...this.#inDoubt],
      syncedElsewhere: [...this.#syncedElsewhere],
      strayFailures: this.#strayFailures,
      readsBootId: this.#readsBootId,
    };
  }

  take(call: Call): void {
    if (numberingCalls.includes(call.name)) this.#log.threads.renumber(call);
    else if (call.result.startsWith('?')) this.#doubt(call);
    else if (/^-1 (EIO|ENOSPC|EFBIG) /.test(call.result)) this.#fail(call);
    else if (!call.result.startsWith('-')) this.#succeed(call);
  }

  #succeed(call: Call): void {
    const { name, args } = call;
    const log = this.#log;
    const { threads } = log;
    if (cloneCalls.has(name)) threads.clone(call);
    else if (writeCalls.has(name)) this.#write(call);
    else if (/^(open|creat)/.test(name)) this.#open(call);
    else if (/^(read|lseek|fcntl|dup)/.test(name)) threads.followDescriptor(call);
    else if (SYNC.test(name)) this.#sync(call);
    else if (name === 'sync' || name === 'syncfs') log.add(call, '.', '', { kind: 'sync' });
    else if (name.startsWith('sync_file_range')) this.#syncs.writeBack(call);
    else if (name === 'chdir' || name === 'fchdir') threads.of(call).context.directory = threads.pathIn(call);
    else if (name === 'umask') threads.of(call).context.umask = Number.parseInt(args[0] ?? '', 8);
    else if (name === 'mmap' || name === 'msync') this.#syncs.map(call);
    else if (name.startsWith('rename')) rename(log, call);
    else if (name.startsWith('link')) link(log, call);
    else if (/^(unlink|rmdir)/.test(name)) remove(log, call);
    else if (/^(mkdir|symlink)/.test(name)) make(log, call);
    else if (name.endsWith('truncate')) truncate(log, call);
    else if (name === 'fallocate') allocate(log, call);
    else if (/chmod|utimensat/.test(name)) setAttributes(log, call);
  }

  #open(call: Call): void {
    this.#readsBootId ||= textOf(call.result) === BOOT_ID;
    openFile(this.#log, call);
  }

  #write(call: Call): void {
    if (write(this.#log, call)) return;
    const { path } = call.place;
    const file = this.#log.threads.of(call).files.get(numberIn(call.args[0]));
    // What the programs have inherited, such as their log, is not theirs.
    if (file === undefined || NOT_ON_A_DISK.test(path)) return;
    this.#writtenElsewhere.add(path);
    if (file.syncsWrites) this.#syncedElsewhere.add(path);
  }

  #sync(call: Call): void {
    const { path } = call.place;
    if (!this.#syncs.sync(call) && this.#writtenElsewhere.has(path)) this.#syncedElsewhere.add(path);
  }

  #fail(call: Call): void {
    const paths = this.#log.pathsOf(call);
    const path = paths.at(-1);
    const error = call.result.split(' ')[1] ?? '';
    const inode = SYNC.test(call.name) ? this.#log.described(call)?.inode : undefined;
    if (path === undefined) this.#strayFailures += 1;
    else this.#log.add(call, path, paths.join(', '), { kind: 'failure', error, ...(inode !== undefined && { inode }) });
  }

  #doubt(call: Call): void {
    if (!HARMLESS.test(call.name)) for (const path of this.#log.pathsOf(call)) this.#inDoubt.add(path);
  }
}

/** The operations that calls have made on a folder. For several folders, interpret the same calls once for each. */
export function interpret(calls: readonly Call[], setting: Setting): Trace {
  const interpreter = new Interpreter(setting);
  for (const call of calls) interpreter.take(call);
  const trace = interpreter.finish(calls.findLast(({ name }) => !cloneCalls.has(name)));
  return { ...trace, operations: withPatterns(trace.operations) };
}
