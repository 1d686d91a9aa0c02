/**
 * The disks under the nodes' data folders. Each is an ext4 image in memory on a loop device, which the engine mounts as
 * a volume. One container of the kit's makes them and keeps them mounted too, so that it can fill them and cut their
 * power. Where the engine allows no loop devices, they are ordinary volumes, which can only be damaged and emptied.
 */

import { persistently } from '../../host/containers/attempts.ts';
import type { Docker } from '../../host/containers/connection.ts';
import type { Lease } from '../../host/containers/engine.ts';
import { DISKS_LABEL } from '../../host/containers/removal.ts';
import { Shell } from '../../host/containers/shell.ts';
import { accessScript, FILES, nameInEngine } from './copy/rewrite.ts';
import type { Disk } from './copy/storage.ts';
import { damageIn } from './damage.ts';

/** With its default options, ext4 saves much that nobody has synced. */
const OPTIONS = 'noinit_itable,noauto_da_alloc,commit=3600';

// The scripts get the name of a disk. The kit's files lie in the data folder only while their fault lasts.
// A loop device of `mount` ends with its last user, so `sleep` keeps it over a power loss, and nothing keeps it longer.
// The image has a name that no other copy uses: newer releases of `mount` would take the other's device for its own.
const CREATE = `mkdir -p /disks/$1
  truncate -s $2G /images/$3
  mkfs.ext4 -q -m0 -b4096 -N262144 -Jsize=64 -O^resize_inode -Elazy_journal_init=1 /images/$3
  [ -e /dev/loop-control ] || mknod /dev/loop-control c 10 237
  for attempt in 1 2 3 4 5; do
    free=$(losetup --find | cut -d ' ' -f 1)
    [ -e "$free" ] || mknod "$free" b $(tr : ' ' </sys/block/\${free#/dev/}/dev)
    problem=$(mount -t ext4 -o loop,${OPTIONS} /images/$3 /disks/$1 2>&1) && break
    [ $attempt != 5 ] || { echo "$problem"; exit 1; }
  done
  device=$(findmnt --noheadings --output SOURCE /disks/$1)
  exec 3<$device
  sleep infinity >/dev/null 2>&1 &
  rmdir /disks/$1/lost+found
  echo $device`;
/** EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH: the file system stops, and writes nothing more. */
const SHUT_DOWN = `perl -e 'open(F, "<", $ARGV[0]) and ioctl(F, 0x8004587d, $flags = pack("L", 2)) or die "$!\\n"'`;
const CUT_POWER = `: >/disks/$1/.tabletproof-unsynced
  ${SHUT_DOWN} /disks/$1
  umount /disks/$1
  for attempt in $(seq 500); do [ -e /sys/fs/ext4/\${2#/dev/} ] && sleep 0.02 || break; done
  [ ! -e /sys/fs/ext4/\${2#/dev/} ] || { echo 'something else still has the disk mounted'; exit 1; }
  mount -t ext4 -o ${OPTIONS} $2 /disks/$1
  rm /disks/$1/.tabletproof-unsynced 2>/dev/null || echo gone`;
/** A server that ends at the first error may give its files back, so each round takes the free space anew. */
const FILL = `filler=/disks/$1/.tabletproof-filler
  for round in 1 2 3; do
    fallocate -l $2G $filler 2>/dev/null || sync $filler
    dd if=/dev/zero of=$filler bs=4k count=10000 oflag=append conv=notrunc 2>&1 || break
  done`;
/** Only the folder is synced, or the next power loss would bring the filler back. */
const FREE = 'rm -f /disks/$1/.tabletproof-filler; sync /disks/$1';
const EXPECT_MEMORY = `[ $(findmnt --bytes --noheadings --output AVAIL /images) != 0 ] ||
  { echo "the engine's memory for disks has run out"; exit 1; }`;
/** The filler is left out, since reading its gigabytes would take longer than the fault may. */
const FIND_MARK = `mark=$1; shift
  find "$@" -name "*$mark*" ! -name '.tabletproof-*' | grep -q . || grep -rqaFz -D skip --exclude='.tabletproof-*' -e "$mark" "$@" && echo found || :`;

const SAVE_SEED = 'cp -a /disks/$1 /seed/$1; echo $2 >/seed/created-at';
const LOAD_SEED = 'cp -a /seed/$1/. /disks/$1; sync --file-system /disks/$1; cat /seed/created-at';

/** A volume for the files that a first start has left on the disks. */
export interface SeedVolume {
  readonly name: string;
  /** Whether new disks get its files. If not, it waits for `Disks.saveSeed`. */
  readonly isFilled: boolean;
}

/** What the disks of one copy are made with. */
export interface DiskOptions {
  readonly docker: Docker;
  readonly lease: Lease;
  readonly toolImage: string;
  readonly onLoopDevices: boolean;
  readonly gigabytes: number;
  readonly seed?: SeedVolume | undefined;
}

/** The folder of a disk in the container that runs the scripts. */
export const pathOf = ({ volume }: Disk): string => `/disks/${volume}`;

async function startKeeper({ docker, lease, toolImage, onLoopDevices, seed }: DiskOptions, disks: readonly Disk[]) {
  const withLoopDevices = {
    // Podman does not grant MKNOD by default.
    CapAdd: ['SYS_ADMIN', 'MKNOD'],
    DeviceCgroupRules: ['b 7:* rmw', 'c 10:237 rmw'],
    SecurityOpt: ['apparmor=unconfined', 'label=disable'],
    Tmpfs: { '/images': '' },
  };
  const volumes = onLoopDevices ? [] : disks.map((disk) => `${nameInEngine(lease.name, disk.volume)}:${pathOf(disk)}`);
  const Binds = seed === undefined ? volumes : [...volumes, `${seed.name}:/seed`];
  const options = {
    name: `${lease.name}-disks`,
    Image: toolImage,
    Cmd: ['sleep', 'infinity'],
    Labels: { ...lease.labels, [DISKS_LABEL]: '' },
    HostConfig: { NetworkMode: 'none', Binds, ...(onLoopDevices && withLoopDevices) },
  };
  const keeper = await persistently(() => docker.createContainer(options));
  await persistently(() => keeper.start());
  return Shell.open(keeper);
}

/** Creates the volume for the copies of single files, and gives its folder in the engine. */
export async function createFilesVolume(docker: Docker, lease: Lease): Promise<string> {
  const Name = nameInEngine(lease.name, FILES);
  await persistently(() => docker.createVolume({ Name, Labels: { ...lease.labels } }));
  return (await persistently(() => docker.getVolume(Name).inspect())).Mountpoint;
}

/** The disks of one copy of a cluster. */
export class Disks {
  private readonly options: DiskOptions;
  private readonly disks: readonly Disk[];
  private readonly shell: Shell;
  /** By the volumes of the disks. */
  readonly #devices = new Map<string, string>();
  /** The nodes on whose disks the workload's data was seen. */
  readonly #proven = new Set<string>();
  /** Older files came from the image. */
  #createdAt = '';

  private constructor(options: DiskOptions, disks: readonly Disk[], shell: Shell) {
    this.options = options;
    this.disks = disks;
    this.shell = shell;
  }

  /** Creates the disks, and a volume for each. They are removed with the lease. */
  static async create(options: DiskOptions, disks: readonly Disk[]): Promise<Disks> {
    const { docker, lease, onLoopDevices, gigabytes } = options;
    const createVolume = ({ volume }: Disk, DriverOpts = {}) =>
      persistently(() =>
        docker.createVolume({ Name: nameInEngine(lease.name, volume), Labels: { ...lease.labels }, DriverOpts }),
      );
    if (!onLoopDevices) await Promise.all(disks.map((disk) => createVolume(disk)));
    const created = new Disks(options, disks, await startKeeper(options, disks));
    created.#createdAt = await created.shell.run('date +%s');
    for (const disk of disks) {
      if (onLoopDevices) {
        const device = await created.shell.run(
          CREATE,
          disk.volume,
          `${gigabytes}`,
          nameInEngine(lease.name, disk.volume),
        );
        created.#devices.set(disk.volume, device);
        await createVolume(disk, { type: 'ext4', device, o: OPTIONS });
      }
      await created.shell.run(accessScript(pathOf(disk), disk.access));
      if (options.seed?.isFilled) created.#createdAt = await created.shell.run(LOAD_SEED, disk.volume);
    }
    return created;
  }

  /** Copies all disks to the seed's volume. No server may be running. */
  async saveSeed(): Promise<void> {
    for (const { volume } of this.disks) await this.shell.run(SAVE_SEED, volume, this.#createdAt);
  }

  /**
   * @throws Error if the loop devices are gone, since their names may then mean the disks of somebody else; or if
   * their memory has run out, since a server would be blamed for what that does.
   */
  async expectPresent(): Promise<void> {
    await this.shell.run(this.options.onLoopDevices ? EXPECT_MEMORY : ':');
  }

  /** Some of these disks, for the faults and scripts that are meant only for them. */
  only(disks: readonly Disk[]): Disks {
    const some = new Disks(this.options, disks, this.shell);
    for (const [volume, device] of this.#devices) some.#devices.set(volume, device);
    return some;
  }

  /** Runs a script in the container that has the disks mounted, and gives its output. */
  run(script: string, ...args: readonly string[]): Promise<string> {
    return this.shell.run(script, ...args);
  }

  /** The same once for each disk, whose folder is the first argument. */
  runOnEach(script: string, ...args: readonly string[]): Promise<readonly string[]> {
    return Promise.all(this.disks.map((disk) => this.run(script, pathOf(disk), ...args)));
  }

  /** The other services that mount a disk of these nodes. */
  sharersOf(nodes: readonly string[]): readonly string[] {
    return [...new Set(this.#of(nodes).flatMap(({ sharers }) => sharers))];
  }

  async sync(nodes: readonly string[]): Promise<void> {
    for (const disk of this.#of(nodes)) await this.shell.run('sync --file-system "$1"', pathOf(disk));
  }

  /** Whether a file of a node, by its name or its content, has a word that the workload has stored. */
  async holds(node: string, mark: string): Promise<boolean> {
    if (this.#proven.has(node)) return true;
    const isFound = (await this.shell.run(FIND_MARK, mark, ...this.#of([node]).map(pathOf))).endsWith('found');
    if (isFound) this.#proven.add(node);
    return isFound;
  }

  /** Discards what was not synced, and says whether a file of the kit's went with it. No container may use the disks. */
  async cutPower(nodes: readonly string[]): Promise<boolean> {
    const outputs = this.#of(nodes).map((disk) =>
      this.shell.run(CUT_POWER, disk.volume, this.#devices.get(disk.volume) ?? ''),
    );
    return (await Promise.all(outputs)).every((output) => output.endsWith('gone'));
  }

  /** Takes all room, and says whether a write then failed for that reason. */
  async fill(node: string): Promise<boolean> {
    const outputs = this.#of([node]).map(({ volume }) => this.shell.run(FILL, volume, `${this.options.gigabytes}`));
    return (await Promise.all(outputs)).every((output) => output.includes('No space left'));
  }

  async free(node: string): Promise<void> {
    for (const { volume } of this.#of([node])) await this.shell.run(FREE, volume);
  }

  /** Empties the disks of a node: all, or only these. */
  async wipe(node: string, disks = this.#of([node])): Promise<void> {
    for (const disk of disks)
      await this.shell.run(`find "$1" -mindepth 1 -delete; ${accessScript(pathOf(disk), disk.access)}`, pathOf(disk));
  }

  /** Damages a file that the stopped node has written. Says where, or nothing if there is none. */
  damage(node: string, how: 'flip' | 'truncate', pick: number): Promise<string | undefined> {
    const folders = new Map(this.#of([node]).map((disk) => [pathOf(disk), disk.folder]));
    return damageIn(this.shell, { folders, since: this.#createdAt }, how, pick);
  }

  #of(nodes: readonly string[]): readonly Disk[] {
    return this.disks.filter(({ node }) => nodes.includes(node));
  }
}
