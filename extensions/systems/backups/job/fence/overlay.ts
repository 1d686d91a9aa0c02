/**
 * Builds the root file system that a backup job sees, from overlay mounts in the job's own mount namespace. The job can
 * read what the user can, but what it writes goes to memory and is discarded. Only the kit's own folder for the source,
 * the store and restores is really written.
 */

import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readlinkSync,
  statfsSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { makeFolders } from '../../../../../adapters/folders.ts';
import type { Fence } from './fence.ts';
import { command, kernelFolderCommands } from './kernelFolders.ts';
import { entryAt, type Part, partsOfRoot } from './layout.ts';
import { isWithin } from './mirror.ts';

/** What the job's view is built from. All paths are absolute, and lead through no link. */
export interface OverlayPlan {
  /** An empty folder, on which the file system in memory is mounted. */
  readonly workshop: string;
  /** The folder that the job and the kit share. */
  readonly shared: string;
  /** The folders in which the job must be able to write. */
  readonly writable: readonly string[];
  /** The folders whose real contents the job must not see. */
  readonly hidden: readonly string[];
  /** The Unix sockets of the machine that stay reachable. An overlay shows the others, but does not connect to them. */
  readonly sockets: readonly string[];
}

/** The kit replaces programs here, and scripts that expect to be root write here. */
const USUALLY_WRITABLE = [
  '/usr/bin',
  '/run/lock',
  '/run/mysqld',
  '/run/postgresql',
  '/var/backups',
  '/var/cache',
  '/var/lib',
  '/var/log',
  '/var/spool',
  '/var/tmp',
];
/** Where the machine's root is found while the job's is being finished. */
const OLD_ROOT = '/.machine';
const PAGE = 4096;

/** The mount namespace of a fence, once its root has been replaced. */
export class Overlay {
  private readonly fence: Fence;
  private readonly plan: OverlayPlan;
  /** False where the machine allows no new `/proc`, without which programs could not find their own processes. */
  readonly hasOwnProcesses: boolean;

  /** The scripts by which the kit has changed the view since it was built. That of a mount has the path of the mount. */
  #furnishings: readonly { readonly script: string; readonly mount?: string }[] = [];

  private constructor(fence: Fence, plan: OverlayPlan) {
    this.fence = fence;
    this.plan = plan;
    // The kit finds itself only in the machine's `/proc`.
    this.hasOwnProcesses = !existsSync(this.outside('/proc/self'));
  }

  /** Rejects with the error of the mount that has failed. The fence's network still works then. */
  static async build(fence: Fence, plan: OverlayPlan): Promise<Overlay> {
    await fence.startInit();
    await fence.administer(`mount --make-rprivate /\n${command('mount', '-t', 'tmpfs', 'overlay', plan.workshop)}`);
    const root = join(plan.workshop, 'root');
    makeFolders(join(fence.root, root, OLD_ROOT), 0o755);
    const mounts = partsOfRoot(plan.hidden).flatMap((part, nth) => prepare(part, nth, fence.root, plan));
    await fence.administer(
      [
        command('mount', '--bind', root, root),
        ...mounts,
        ...kernelFolderCommands(root),
        `${command('cd', root)}; pivot_root . .${OLD_ROOT}`,
        // From here on, no link can lead a command to the machine's files.
        ...plan.sockets.map((path) => bindFromMachine(path, 'touch')),
        bindFromMachine(plan.shared, 'mkdir -p'),
        `umount -l ${OLD_ROOT}; rmdir ${OLD_ROOT}`,
      ].join('\n'),
    );
    return new Overlay(fence, plan);
  }

  /** A view like this one in another fence, with all that the kit has put into it, and nothing that the job has written. */
  async rebuiltIn(fence: Fence): Promise<Overlay> {
    const overlay = await Overlay.build(fence, this.plan);
    await overlay.furnish(this.#furnishings.map(({ script }) => script).join('\n'));
    return overlay;
  }

  /** Changes the view by a script of the kit. */
  furnish(script: string): Promise<void> {
    this.#furnishings = [...this.#furnishings, { script }];
    return this.fence.administer(script);
  }

  /** The words that go before a command, so that it runs in the fence and has this view. */
  get enter(): readonly string[] {
    return this.hasOwnProcesses ? this.fence.enter('mount', 'pid') : this.fence.enter('mount');
  }

  /** The path by which the kit reaches one of the job's, which must lead through no link. */
  outside(path: string): string {
    return join(this.fence.root, path);
  }

  /** Shows a file or folder of the job's view at another path too. */
  attach(from: string, to: string): Promise<void> {
    const folder = command('mkdir', '-p', to);
    const file = `${command('mkdir', '-p', dirname(to))}; ${command('test', '-e', to)} || ${command('touch', to)}`;
    const place = `if ${command('test', '-d', from)}; then ${folder}; else ${file}; fi`;
    const script = `${place}\n${command('mount', '--bind', from, to)}`;
    this.#furnishings = [...this.#furnishings, { script, mount: to }];
    return this.fence.administer(script);
  }

  /** Undoes `attach` for a hidden folder, and leaves that empty or removes it. */
  async detach(path: string, leaving: 'empty' | 'nothing'): Promise<void> {
    // A later view must not repeat the mount, since what it has shown may be gone by then.
    this.#furnishings = this.#furnishings.filter(({ mount }) => mount !== path);
    await this.fence.administer(command('umount', '-l', path));
    await this.furnish(leaving === 'nothing' ? command('rm', '-rf', path) : command('mkdir', '-p', path));
  }

  /** Makes symbolic links with one target. A place at which none can be made is skipped. */
  link(target: string, places: readonly string[]): Promise<void> {
    const linkAt = (place: string): string =>
      `${command('mkdir', '-p', dirname(place))} && ${command('ln', '-sfn', target, place)} || :`;
    return this.furnish(places.map(linkAt).join('\n'));
  }

  /** Puts copies of files in the places of others. A file that cannot be replaced stays. */
  replace(files: readonly { readonly path: string; readonly by: string }[]): Promise<void> {
    const copies = files.map(({ path, by }) => `${command('cp', '--remove-destination', by, path)} || :`);
    return this.furnish(copies.join('\n'));
  }

  /** How many bytes the view holds in memory. They grow by what the job writes outside the shared folder. */
  get usedBytes(): number {
    const { blocks, bfree, bsize } = statfsSync(this.fence.root);
    return (blocks - bfree) * bsize;
  }

  /** Leaves so many bytes for all that the job writes outside the shared folder. Without a number, there is room again. */
  async leaveRoom(bytes?: number): Promise<void> {
    // A size of 0 would mean no limit, so something must be in use.
    await this.fence.administer(`[ -s /.used ] || echo >/.used`);
    const size = bytes === undefined ? '50%' : this.usedBytes + PAGE * Math.floor(bytes / PAGE);
    await this.fence.administer(`mount -o remount,size=${size} overlay /`);
    const { blocks, bsize } = statfsSync(this.fence.root);
    if (bytes !== undefined && blocks * bsize > Number(size))
      throw new Error('the disk for temporary files has kept its room');
  }
}

function bindFromMachine(path: string, create: string): string {
  const place = `${command('test', '-e', path)} || ${create} ${command(path)}`;
  return `${place}; ${command('mount', '--bind', OLD_ROOT + path, path)}`;
}

/**
 * Makes the place of a part in the new root, and gives the commands that mount it there.
 * @param namespace the root of the mount namespace, through which the kit reaches the file system in memory.
 */
function prepare(part: Part, nth: number, namespace: string, plan: OverlayPlan): readonly string[] {
  const { path, mode, how } = part;
  const target = join(plan.workshop, 'root', path);
  const place = join(namespace, target);
  try {
    if (how === 'link') symlinkSync(readlinkSync(path), place);
    else if (how === 'copy') copyFileSync(path, place);
    else if (how === 'read-only') writeFileSync(place, '');
    else makeFolder(place, mode);
  } catch {
    // The user may not read this entry, or it has gone meanwhile.
    return [];
  }
  if (how === 'read-only')
    return [`${command('mount', '-o', 'bind,ro', path, target)} || ${command('umount', target)} || :`];
  return how === 'overlay' ? [overlayCommand(part, join(plan.workshop, `${nth}`), namespace, plan)] : [];
}

function overlayCommand({ path }: Part, layers: string, namespace: string, plan: OverlayPlan): string {
  const upper = join(namespace, layers, 'upper');
  makeFolders(join(namespace, layers, 'work'));
  // A user namespace cannot copy up a folder of another user, so the folders on the way to writable ones are made now.
  for (const writable of [path, ...plan.writable, ...USUALLY_WRITABLE].filter((each) => isWithin(each, path)))
    for (const folder of foldersDownTo(writable).filter((each) => isWithin(each, path))) {
      const entry = entryAt(folder);
      if (!entry?.isDirectory()) break;
      const copy = join(upper, relative(path, folder));
      if (!existsSync(copy)) makeFolder(copy, entry.mode & 0o7777);
    }
  // The options name the folders by descriptors, since a path may have commas and colons.
  const folders = `3<${command(path)} 4<${command(layers)}`;
  const options = 'nodev,lowerdir=/proc/self/fd/3,upperdir=/proc/self/fd/4/upper,workdir=/proc/self/fd/4/work';
  const target = command(join(plan.workshop, 'root', path));
  const mount = (more: string): string => `mount -t overlay -o ${options}${more} overlay ${target} ${folders}`;
  const isNeeded = [...plan.writable, '/usr/bin'].some((each) => isWithin(each, path));
  return `{ ${mount(',userxattr')}; } 2>/dev/null || ${isNeeded ? mount('') : `{ ${mount('')}; } 2>/dev/null || :`}`;
}

function foldersDownTo(path: string): readonly string[] {
  return path === '/' ? [] : [...foldersDownTo(dirname(path)), path];
}

function makeFolder(path: string, mode: number): void {
  mkdirSync(path);
  chmodSync(path, mode | 0o700);
}
