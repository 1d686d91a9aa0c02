/** Holds any program that opens one of some files or folders on the disks of a copy, until the kit lets it go on. */

import type { Disks } from '../disks.ts';

/**
 * Asks fanotify for FAN_OPEN_PERM, also of folders. The path of each `open` is put into a file, and the call is allowed
 * once that file is gone. The kernel allows all calls when this program ends.
 */
const WATCH = `my ($init, $mark) = (split " ", $ENV{CALLS});
  my $held = shift;
  my $events = syscall($init, 4, 0);
  $events >= 0 or die "$!\\n";
  syscall($mark, $events, 1, 0x40010000, -100, my $path = $_) == 0 or die "$!\\n" for @ARGV;
  $| = 1; print "watching\\n";
  open(my $queue, "+<&=", $events);
  while (sysread($queue, my $event, 24)) {
    my $number = unpack("x16 l", $event);
    open(my $opened, "<&=", $number);
    open(my $note, ">", "$held.new"); print $note readlink "/proc/self/fd/$number"; close $note;
    rename "$held.new", $held;
    select(undef, undef, undef, 0.01) while -e $held;
    syswrite($queue, pack("l L", $number, 1));
  }`;

/** The numbers of fanotify_init and fanotify_mark. */
const FANOTIFY = process.arch === 'x64' ? '300 301' : '262 263';

const START = `script=$1; held=$2; shift; rm -f $held; : >$held.log
  CALLS='${FANOTIFY}' perl -e "$script" "$@" >$held.log 2>&1 &
  echo $! >$held.pid
  until [ -s $held.log ]; do sleep 0.01; done`;

/** One watch. Those of different names can be in force together. */
export class OpenWatch {
  private readonly disks: Disks;
  readonly #held: string;

  constructor(disks: Disks, name: string) {
    this.disks = disks;
    this.#held = `/tmp/held-${name}`;
  }

  /** @param paths as the container of the disks sees them. */
  async start(paths: readonly string[]): Promise<void> {
    await this.disks.run(START, WATCH, this.#held, ...paths);
  }

  /** The path at which a program is held now, as that program sees it. */
  async heldAt(): Promise<string | undefined> {
    return (await this.disks.run('cat $1 2>/dev/null || :', this.#held)) || undefined;
  }

  /** Lets the held program go on, until it opens a watched path again. */
  async allow(): Promise<void> {
    await this.disks.run('rm -f $1', this.#held);
  }

  async stop(): Promise<void> {
    await this.disks.run('kill $(cat $1.pid) 2>/dev/null || :; : >$1.pid', this.#held);
  }
}
