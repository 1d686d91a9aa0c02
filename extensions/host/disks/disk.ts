/** A folder on an ext4 file system of its own, which can lose power and run full. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { appendFile, readdir, readFile, rm, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { codeOf } from '../../../fixtures/errors.ts';
import { administer, administerSync, isRoot, missingPackages, obstacleTo } from '../network/namespaces.ts';

const USUAL_BYTES = 4 * 2 ** 30;
const BLOCK = 4096;
/** What `fallocate` leaves is taken by so many single blocks in each round. */
const FILLING = { rounds: 100, blocks: 100 };
const canary = { synced: 'old', unsynced: 'new' };

// The scripts get the disk's own folder, the node's, and the size. The node sees only `data`, and so no file of the kit.
// With its default options, ext4 saves much that nobody has synced.
const MOUNT = 'mount -t ext4 -o loop,noinit_itable,noauto_da_alloc,commit=3600 "$1/image" "$1/root"';
const BIND = 'mount --bind "$1/root/data" "$2"';
const SYNC = 'sync --file-system "$1/root"';
const SHUT_DOWN = 'xfs_io -x -c shutdown "$1/root"';
const CREATE = `mount -t tmpfs -o mode=700 images "$1"
  mkdir "$1/root"
  truncate -s "$3" "$1/image"
  mkfs.ext4 -q -m0 -b${BLOCK} -N262144 -Jsize=64 -O^resize_inode -Elazy_journal_init=1 "$1/image"
  ${MOUNT}
  mkdir -m700 "$1/root/data"
  printf ${canary.synced} >"$1/root/canary"
  : >"$1/root/filler"
  ${SYNC}`;
const UNMOUNT = `umount "$2" 2>&- || { sleep 1; umount "$2"; } || { echo 'the driver must keep no file open there' >&2; exit 1; }
  umount "$1/root"`;

const TOOLS = { mount: 'mount', fallocate: 'util-linux', 'mkfs.ext4': 'e2fsprogs', xfs_io: 'xfsprogs' };

/** The sparse image lies in a private tmpfs, so it ends with the namespace. */
export class Disk {
  private readonly folder: string;
  private readonly bytes: number;
  readonly #home: string;

  /** What to install or allow for such disks, if anything. */
  static async obstacle(): Promise<string | undefined> {
    if (process.platform === 'linux' && !isRoot()) return 'run as root, who alone can mount a disk image';
    return obstacleTo(
      [`${CREATE}; ${SHUT_DOWN}`, '/dev/shm', '', `${USUAL_BYTES}`],
      TOOLS,
      'allow loop devices and mounts of ext4',
    );
  }

  /** Whether that obstacle is a missing program. */
  static lacksProgram(): boolean {
    return isRoot() && missingPackages(TOOLS).length > 0;
  }

  /** Mounts an empty disk on an existing folder. */
  constructor(folder: string, bytes = USUAL_BYTES) {
    this.folder = folder;
    this.bytes = bytes;
    this.#home = `${folder}+disk`;
    mkdirSync(this.#home);
    administerSync(`${CREATE}; ${BIND}`, this.#home, folder, `${bytes}`);
  }

  sync(): void {
    administerSync(SYNC, this.#home);
  }

  /** Discards what was not synced, and says whether a change of the kit's own went with it. No program may use the disk. */
  async cutPower(): Promise<boolean> {
    const file = join(this.#home, 'root/canary');
    // In place, which also works on a full disk.
    writeFileSync(file, canary.unsynced, { flag: 'r+' });
    if ((await statfs(this.#home)).bavail === 0) throw new Error('the memory for disk images has run out');
    await this.#run(`${SHUT_DOWN}; ${UNMOUNT}; ${MOUNT}; ${BIND}`);
    const found = await readFile(file, 'utf8').catch((cause: unknown) => {
      throw new Error('the disk did not come back; a program with a mount namespace of its own may hold it', { cause });
    });
    writeFileSync(file, canary.synced, { flag: 'r+', flush: true });
    return found === canary.synced;
  }

  /** Takes all room, and says whether a write then failed for that reason. */
  async fill(): Promise<boolean> {
    // A server that ends at the first error may give its files back, so each round takes the free space anew.
    for (let round = 0; round < FILLING.rounds; round += 1) {
      await this.#run('fallocate -l "$3" "$1/root/filler" || sync "$1/root/filler"');
      if (await this.#runsOutOfSpace()) return true;
    }
    return false;
  }

  /** Synced, or the next power loss would bring the filler back. */
  async free(): Promise<void> {
    await this.#run(': >"$1/root/filler"; sync "$1/root/filler"');
  }

  /** Leaves the folder mounted and empty. */
  async wipe(): Promise<void> {
    await this.free();
    for (const name of await readdir(this.folder)) await rm(join(this.folder, name), { recursive: true, force: true });
  }

  /** After a failed power cut, some of the mounts are gone already. */
  async close(): Promise<void> {
    await this.#run('umount --lazy "$2" "$1" || :');
  }

  async #runsOutOfSpace(): Promise<boolean> {
    try {
      for (let blocks = 0; blocks < FILLING.blocks; blocks += 1)
        await appendFile(join(this.#home, 'root/filler'), Buffer.alloc(BLOCK));
      return false;
    } catch (error) {
      if (codeOf(error) !== 'ENOSPC') throw error;
      return true;
    }
  }

  #run(script: string): Promise<string> {
    return administer(script, this.#home, this.folder, `${this.bytes}`);
  }
}
