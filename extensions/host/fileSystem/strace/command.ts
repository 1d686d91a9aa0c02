/**
 * Builds the strace command line that records a program's file operations, and can also slow its syncs down, fail one
 * system call or cut a write short. It also tests whether strace works on this machine.
 */

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { messageOf } from '../../../../fixtures/errors.ts';
import { durations } from '../../durations.ts';
import { locate } from '../../processes/guard.ts';
import { lastLines } from '../../processes/output.ts';
import type { CallPlace } from '../recording.ts';
import { numberingCalls } from './calls.ts';

/** The calls that make data safe. */
export const syncCalls = ['fsync', 'fdatasync', 'msync'] as const;

/** A fault at one system call. strace counts in each thread, so the same call of another thread may be hit too. */
export interface Injection {
  readonly call: string;
  readonly nth: number;
  /** Counts only the calls with this path, as `CallPlace` gives it. No other call is then recorded. */
  readonly path?: string;
  /** A call that fails has no effect. */
  readonly effect: 'EIO' | 'ENOSPC';
}

/** What strace does beside recording. */
export interface TraceOptions {
  /** How long each sync waits before it begins. Other threads then run ahead of it, as on a busy disk. */
  readonly delaysMs?: Readonly<Partial<Record<(typeof syncCalls)[number], number>>>;
  readonly injection?: Injection;
  /**
   * The kernel cuts a write short at this offset of any file, as a full disk does, and fails the next with `EFBIG`.
   * strace cannot do that. A `Watcher` then lifts the limit.
   */
  readonly fileSizeLimit?: number;
  /** Stops the program when a sync returns, until a `Watcher` lets it continue. An injection takes the place of that. */
  readonly stopsAtSyncs?: boolean;
}

/** The longest write that is recorded whole. */
const LONGEST_WRITE = 64 * 2 ** 20;
/** The highest count that strace accepts. */
export const LAST_INJECTABLE = 65_535;

/** A question mark excuses a call that the machine's architecture or this strace does not have. */
const RECORDED = [
  '?open,?creat,openat,?openat2,dup,?dup2,dup3,fcntl,lseek,read,readv,mmap,msync',
  'write,writev,pwrite64,pwritev,pwritev2,truncate,ftruncate,fallocate,fsync,fdatasync,sync,syncfs',
  '?sync_file_range,?sync_file_range2',
  '?rename,?renameat,renameat2,?unlink,unlinkat,?rmdir,?mkdir,mkdirat,?link,linkat,?symlink,symlinkat',
  '?chmod,fchmod,fchmodat,utimensat,umask,chdir,fchdir,clone,?clone3,?fork,?vfork',
  ...numberingCalls.map((name) => `?${name}`),
].join();

/** These calls move data where strace cannot see it. With these errors, programs fall back on `read` and `write`. */
const REFUSED = { ENOSYS: 'copy_file_range,io_setup,?io_uring_setup', EINVAL: 'sendfile,splice' };

/** A program that exceeds its limit of the file size gets a signal, which no full disk sends. */
const IGNORING_THE_LIMIT = ['/bin/sh', '-c', 'trap "" XFSZ; exec "$@"', 'sh'];

/**
 * The fault at the call of an operation, for another run of the same program.
 * @param aim `path` is exact, unless the file's name changes between runs. `count` keeps the recording whole.
 */
export function injectionAt(place: CallPlace, effect: Injection['effect'], aim: 'path' | 'count'): Injection {
  const { call, path, nth, nthOnPath } = place;
  return aim === 'path' ? { call, nth: nthOnPath, path, effect } : { call, nth, effect };
}

function injectionWords({ call, nth, path, effect }: Injection): readonly string[] {
  const when = Math.min(nth, LAST_INJECTABLE);
  return [`--inject=${call}:error=${effect}:when=${when}`, ...(path === undefined ? [] : ['-P', path])];
}

function syncWords(call: (typeof syncCalls)[number], { delaysMs, stopsAtSyncs }: TraceOptions): readonly string[] {
  const delayUs = Math.round(1000 * (delaysMs?.[call] ?? 0));
  const effects = [...(delayUs > 0 ? [`delay_enter=${delayUs}us`] : []), ...(stopsAtSyncs ? ['signal=SIGSTOP'] : [])];
  return effects.length > 0 ? [`--inject=${call}:${effects.join(':')}`] : [];
}

/**
 * The words to put before a command, so that it and its descendants are recorded in `file`. The command keeps its
 * process id, parent and exit code. strace runs in another process group, and ends after the last process.
 */
export function straceWords(file: string, options: TraceOptions = {}): [string, ...string[]] {
  const { injection, fileSizeLimit, stopsAtSyncs } = options;
  return [
    locate('strace'),
    '-DD',
    '--follow-forks',
    // The filter spares the program a stop at each other call.
    '--seccomp-bpf',
    '--quiet=all',
    '--decode-fds=path',
    '--strings-in-hex=all',
    `--string-limit=${LONGEST_WRITE}`,
    '-ttt',
    '-T',
    `--output=${file}`,
    `--signal=${stopsAtSyncs ? 'SIGSTOP' : 'none'}`,
    '--raw=read,readv',
    `--trace=${RECORDED},${Object.values(REFUSED).join()}`,
    ...Object.entries(REFUSED).map(([error, calls]) => `--inject=${calls}:error=${error}`),
    ...syncCalls.flatMap((call) => syncWords(call, options)),
    ...(injection ? injectionWords(injection) : []),
    ...(fileSizeLimit === undefined ? [] : [...IGNORING_THE_LIMIT, 'prlimit', `--fsize=${fileSizeLimit}:`]),
  ];
}

/** What to install or allow so that programs can be recorded, if anything. */
export async function straceObstacle(): Promise<string | undefined> {
  if (process.platform !== 'linux') return 'it needs Linux';
  let words: readonly string[];
  try {
    words = straceWords('/dev/null');
  } catch {
    return 'install strace';
  }
  // In the background, a strace that cannot attach would leave the command waiting.
  const [program = '', ...args] = words.filter((word) => word !== '-DD');
  try {
    await promisify(execFile)(program, [...args, '/bin/sh', '-c', ':'], { timeout: durations.host.straceTrialMs });
    return undefined;
  } catch (error) {
    const told = error instanceof Error && 'stderr' in error && error.stderr ? String(error.stderr) : messageOf(error);
    const advice = /ptrace/i.test(told)
      ? 'allow ptrace: in a container by --cap-add=SYS_PTRACE, on a host by sysctl kernel.yama.ptrace_scope=1, and run the kit under no debugger'
      : 'install strace 5.10 or newer';
    return `${advice}${lastLines(told)}`;
  }
}
