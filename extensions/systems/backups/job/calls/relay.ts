/**
 * Builds the command prefix that starts a backup job with a relay: a helper process that reports the job's system calls
 * to the kit (`gate.ts`), so that the kit can hold or fail each call. strace could choose a call only by its number
 * within a process, and a script starts a new process for nearly every call, whereas a seccomp filter is inherited by
 * all of them. Node.js cannot install such a filter, so a few lines of Perl do.
 */
import { constants } from 'node:fs';

/** By the name of a call: its numbers on x86-64 and on ARM64, which lacks the older calls. */
const numbers = {
  read: [0, 63],
  pread64: [17, 67],
  readv: [19, 65],
  write: [1, 64],
  pwrite64: [18, 68],
  writev: [20, 66],
  pwritev: [296, 70],
  pwritev2: [328, 287],
  fallocate: [285, 47],
  ftruncate: [77, 46],
  truncate: [76, 45],
  fsync: [74, 82],
  fdatasync: [75, 83],
  syncfs: [306, 267],
  open: [2],
  creat: [85],
  openat: [257, 56],
  mkdir: [83],
  mkdirat: [258, 34],
  rmdir: [84],
  unlink: [87],
  unlinkat: [263, 35],
  rename: [82],
  renameat: [264, 38],
  renameat2: [316, 276],
  link: [86],
  linkat: [265, 37],
  symlink: [88],
  symlinkat: [266, 36],
  openat2: [437, 437],
  copy_file_range: [326, 285],
  sendfile: [40, 71],
  splice: [275, 76],
  io_uring_setup: [425, 425],
  ioctl: [16, 29],
  execve: [59, 221],
  getdents64: [217, 61],
  clone: [56, 220],
  prctl: [157, 167],
  seccomp: [317, 277],
  ppoll: [271, 73],
} as const satisfies Record<string, readonly number[]>;

/** The name of a system call. */
export type CallName = keyof typeof numbers;

/** The values of `errno` with which the kit fails calls. */
export const errorNumbers = { EIO: 5, EACCES: 13, EINVAL: 22, ENOSPC: 28, ENOSYS: 38, EOPNOTSUPP: 95 } as const;

/** These calls would bypass the others. With these errors, programs fall back on `openat`, `read` and `write`. */
const refused = [
  ['copy_file_range', 'ENOSYS'],
  ['openat2', 'ENOSYS'],
  ['io_uring_setup', 'ENOSYS'],
  ['sendfile', 'EINVAL'],
  ['splice', 'EINVAL'],
] as const;

const architectures = [
  { name: 'x64', audit: 0xc000003e },
  { name: 'arm64', audit: 0xc00000b7 },
];
const architecture = architectures.findIndex(({ name }) => name === process.arch);

/** Whether the kit knows the numbers of this machine's calls. */
export const isKnownMachine = process.platform === 'linux' && architecture >= 0;

/** Undefined for a call that this machine does not have. */
export function numberOf(name: CallName): number | undefined {
  return numbers[name].at(architecture);
}

/** The sizes of the kernel's `seccomp_notif` and `seccomp_notif_resp`, which the relay passes on unchanged. */
export const NOTIFICATION_BYTES = 80;
export const RESPONSE_BYTES = 24;
/** The flag of a response that lets the call happen. */
export const CONTINUE = 1;

const WRITING_FLAGS = constants.O_WRONLY | constants.O_RDWR | constants.O_CREAT | constants.O_TRUNC;
/** A pattern of Perl for the path of a library or a locale. It must end within what was read, and must not climb. */
const LIBRARY = String.raw`^/(usr/lib|usr/share/locale|lib|lib64|etc/ld\.so)\b(?![^\0]*\.\.)[^\0]*\0`;

/**
 * Installs the filter and becomes the command. A process outside the filter relays between the kernel and the kit until
 * the last descendant of the command has ended. It gets the filter's descriptor by sharing its table for a moment.
 * Most opens are those of a program that starts. They concern no backup, so the relay lets them pass without asking.
 * It loads no module, since even Socket takes longer to load than most commands take to run.
 */
const RELAY = String.raw`
my ($address, $filter, $clone, $prctl, $seccomp, $ppoll, $openat, @command) = @ARGV;
sub reads_library {
  my ($process, $call, $name, $flags) = unpack('x8 L x4 l x20 Q L', shift);
  return if $call != $openat or $flags & ${WRITING_FLAGS};
  open(my $memory, '<', "/proc/$process/mem") or return;
  my $path;
  sysseek($memory, $name, 0) and sysread($memory, $path, 256) and $path =~ m{${LIBRARY}};
}
socket(my $kit, 1, 1, 0) and socketpair(my $here, my $there, 1, 1, 0) or die "socket: $!\n";    # AF_UNIX, SOCK_STREAM
connect($kit, pack('S Z108', 1, $address)) or die "connect: $!\n";
my $sharer = syscall($clone + 0, 0x400 | 17, 0, 0, 0, 0);    # CLONE_FILES | SIGCHLD
if ($sharer == 0) {
  recv($there, my $number, 16, 0);
  kill 'KILL', $$ if $number < 0 or fork;
  setpgrp; close STDIN; close STDOUT; close STDERR;
  open(my $kernel, '+<&=', $number) or exit;
  for (;;) {
    my $polled = pack('(i s s)2', fileno($kit), 1, 0, $number, 1, 0);
    syscall($ppoll + 0, $polled, 2, 0, 0, 0);
    my ($answered, $called) = unpack('(x6 s)2', $polled);
    my $data = "\0" x ${NOTIFICATION_BYTES};
    if ($answered) {
      sysread($kit, $data, ${RESPONSE_BYTES}) or exit;
      ioctl($kernel, 0xc0182101, $data);    # SECCOMP_IOCTL_NOTIF_SEND
    } elsif ($called & 1) {
      ioctl($kernel, 0xc0502100, $data) or next;    # SECCOMP_IOCTL_NOTIF_RECV
      if (reads_library($data)) { ioctl($kernel, 0xc0182101, my $passed = pack('a8 x12 L', $data, ${CONTINUE})) }
      else { syswrite($kit, $data, ${NOTIFICATION_BYTES}) }
    } elsif ($called) { exit }
  }
}
$filter = pack('H*', $filter);
my $program = pack('S x6 P', length($filter) / 8, $filter);
syscall($prctl + 0, 38, 1, 0, 0, 0);    # PR_SET_NO_NEW_PRIVS
my $number = syscall($seccomp + 0, 1, 8 | 32, $program);    # NEW_LISTENER, and since Linux 5.19 WAIT_KILLABLE_RECV
$number = syscall($seccomp + 0, 1, 8, $program) if $number < 0;
my $problem = "$!";
send($here, $number, 0);
waitpid($sharer, 0);
die "seccomp: $problem\n" if $number < 0;
exec { $command[0] } @command or die "$command[0]: $!\n";`;

/** Where the kernel's `seccomp_data` has its fields. */
const fields = { number: 0, architecture: 4, arguments: 16 };
const LOAD = 0x20;
const JUMP_IF_EQUAL = 0x15;
const JUMP_IF_ANY_BIT = 0x45;
const RETURN = 0x06;
const ALLOW = 0x7fff0000;
const NOTIFY = 0x7fc00000;
const FAIL = 0x00050000;

/** One instruction of classic BPF. A comparison skips so many instructions if it holds, and so many if it does not. */
function instruction(code: number, value: number, ifTrue = 0, ifFalse = 0): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeUInt16LE(code, 0);
  bytes.writeUInt8(ifTrue, 2);
  bytes.writeUInt8(ifFalse, 3);
  bytes.writeUInt32LE(value, 4);
  return bytes;
}

/** Which calls wait for the kit. */
export interface Watch {
  readonly calls: readonly CallName[];
  /** If given, a call that opens a file waits only if it has one of these flags. Programs open many libraries. */
  readonly openFlags?: number;
}

/** The argument in which a call has its flags. */
const placesOfFlags = new Map<CallName, number>([
  ['open', 1],
  ['openat', 2],
]);

/** A test of one argument of a call. */
interface Condition {
  readonly argument: number;
  readonly jump: typeof JUMP_IF_EQUAL | typeof JUMP_IF_ANY_BIT;
  readonly value: number;
}

/** On btrfs and XFS, `cp` would share the blocks of a file, and write nothing. */
const CLONING: Condition = { argument: 1, jump: JUMP_IF_EQUAL, value: 0x40049409 };

/** The instructions that give a call this result. With a condition that does not hold, the call is allowed. */
function rule(name: CallName, result: number, condition?: Condition): readonly Buffer[] {
  const number = numberOf(name);
  if (number === undefined) return [];
  if (condition === undefined) return [instruction(JUMP_IF_EQUAL, number, 0, 1), instruction(RETURN, result)];
  return [
    instruction(JUMP_IF_EQUAL, number, 0, 4),
    instruction(LOAD, fields.arguments + 8 * condition.argument),
    instruction(condition.jump, condition.value, 0, 1),
    instruction(RETURN, result),
    instruction(RETURN, ALLOW),
  ];
}

function filterFor({ calls, openFlags }: Watch): Buffer {
  const conditionOf = (name: CallName): Condition | undefined => {
    const argument = placesOfFlags.get(name);
    return argument && openFlags ? { argument, jump: JUMP_IF_ANY_BIT, value: openFlags } : undefined;
  };
  return Buffer.concat([
    instruction(LOAD, fields.architecture),
    instruction(JUMP_IF_EQUAL, architectures[architecture]?.audit ?? 0, 1, 0),
    instruction(RETURN, ALLOW),
    instruction(LOAD, fields.number),
    ...calls.flatMap((name) => rule(name, NOTIFY, conditionOf(name))),
    ...refused.flatMap(([name, error]) => rule(name, FAIL + errorNumbers[error])),
    ...rule('ioctl', FAIL + errorNumbers.EOPNOTSUPP, CLONING),
    instruction(RETURN, ALLOW),
  ]);
}

/** The words to put before a command, so that each of these calls waits for an answer from the Unix socket. */
export function relayWords(socket: string, watched: Watch): readonly string[] {
  const ownCalls = (['clone', 'prctl', 'seccomp', 'ppoll', 'openat'] as const).map((name) => `${numberOf(name)}`);
  return ['perl', '-e', RELAY, '--', socket, filterFor(watched).toString('hex'), ...ownCalls];
}
