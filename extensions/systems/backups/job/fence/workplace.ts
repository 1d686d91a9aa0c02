/**
 * Sets up the folders and the isolation in which the commands of a backup job run. The job gets Linux namespaces
 * (`fence.ts`) and a discardable view of the machine's files (`overlay.ts`). Where the machine does not allow them, the
 * job is refused, unless the user has allowed an unconfined run.
 */

import { chmodSync, existsSync, realpathSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { basename, dirname, join, resolve } from 'node:path';
import { makeFolders } from '../../../../../adapters/folders.ts';
import { listen } from '../../../../../adapters/loopback.ts';
import { mayRunUnconfined, TO_RUN_UNCONFINED } from '../../../../../adapters/unconfined.ts';
import { messageOf } from '../../../../../fixtures/errors.ts';
import type { Processes } from '../../../../host/processes/processes.ts';
import { Scope } from '../../../../host/processes/scope.ts';
import { JobError } from '../errors.ts';
import { hasDatabase, type LoadedJob, pathRoles } from '../file.ts';
import { FENCE_REMEDY, Fence } from './fence.ts';
import { command } from './kernelFolders.ts';
import { entryAt } from './layout.ts';
import { mirror } from './mirror.ts';
import { Overlay } from './overlay.ts';
import { hidingCommands, privatePaths } from './privateFiles.ts';

/** What only an overlay protects. */
const EXPOSED = 'files, devices, processes and services';
const OVERLAY_REMEDY = 'The overlay needs Linux 5.11, or else root with the right to mount';
const PROC_REMEDY = 'Start a container that runs the kit with `--security-opt systempaths=unconfined`';

/** The folders and namespaces of one open job. */
export class Workplace {
  private readonly loaded: LoadedJob;
  private readonly processes: Processes;
  /** The folder in which commands start. */
  cwd: string;
  readonly home: string;
  readonly tmp: string;
  /** What the user must know of the protection that is missing. */
  readonly warnings: string[] = [];
  /** Why the job has the machine's network. */
  fenceProblem: string | undefined;
  /** Why the job has the machine's files. */
  overlayProblem: string | undefined;
  fence: Fence | undefined;
  overlay: Overlay | undefined;
  /** Is told by whichever gate a command has that a folder is about to be listed. It must be set before that gate is made. */
  beforeListing?: (folder: string) => void;
  readonly #shared: string;

  private constructor(loaded: LoadedJob, processes: Processes) {
    this.loaded = loaded;
    this.processes = processes;
    this.cwd = realpathSync(loaded.folder);
    this.home = realpathSync(processes.folder('home'));
    this.tmp = realpathSync(processes.folder('tmp'));
    this.#shared = realpathSync(processes.folder('shared'));
    // A database server may run as another user.
    if (hasDatabase(loaded.job)) for (const folder of [processes.root, this.#shared]) chmodSync(folder, 0o711);
  }

  /** @throws JobError if the machine cannot confine the job, and the job may not or cannot run without that. */
  static async open(loaded: LoadedJob, processes: Processes): Promise<Workplace> {
    const place = new Workplace(loaded, processes);
    const [socket] = place.sockets;
    if (socket !== undefined && hasDatabase(loaded.job))
      throw new JobError(
        `paths (${loaded.placeOf('paths')}) names the socket ${socket}, through which a restore could overwrite a real database`,
      );
    await place.#buildFence();
    if (place.overlay === undefined) place.#doWithoutOverlay();
    else {
      await place.#hidePrivateFiles(place.overlay);
      await place.#discardSystemLog(place.overlay);
      await place.#attachPaths(place.overlay);
    }
    return place;
  }

  /** The words that go before each command. */
  get enter(): readonly string[] {
    return this.overlay?.enter ?? this.fence?.enter() ?? [];
  }

  /** The folder in which the kit finds the job's processes, by the ids that they have for each other. */
  get processFolder(): string {
    return this.outside('/proc');
  }

  /** The Unix sockets of the machine that `paths` gives the job. */
  get sockets(): readonly string[] {
    return this.#givenFiles.map(withoutLinks).filter((path) => entryAt(path)?.isSocket());
  }

  /** What `paths` gives the job of the machine's own files. */
  get #givenFiles(): readonly string[] {
    const files = this.#paths().filter(({ target }) => !Object.values<string>(pathRoles).includes(target));
    return files.map(({ target }) => resolve(this.cwd, target));
  }

  /** A folder that the kit and the job both see, created if need be. */
  folder(name: string): string {
    // After the run has ended, nothing would remove the folder.
    Scope.expectOpen();
    const folder = join(this.#shared, name);
    makeFolders(folder);
    return folder;
  }

  /** The path by which the kit reaches one of the job's own. */
  outside(path: string): string {
    return this.overlay?.outside(path) ?? path;
  }

  /** Lets a server listen on the job's loopback, and gives its port. */
  listen(server: Server, port = 0): Promise<number> {
    return this.fence?.listen(server, port) ?? listen(server, port);
  }

  /** Gives the job a file that only it can read, also on a new machine. It needs an overlay. */
  async provide(path: string, content: string): Promise<void> {
    const original = join(this.folder('provided'), basename(path));
    writeFileSync(original, content, { mode: 0o600 });
    await this.overlay?.furnish(command('cp', original, path));
  }

  /**
   * Moves all later commands to a machine that has nothing that the job has written outside its store.
   * @param kept paths of the job file that are copied from the old machine.
   * @throws JobError if one of them does not exist.
   */
  async replaceMachine(kept: readonly string[]): Promise<void> {
    const { fence, overlay } = this;
    if (fence === undefined || overlay === undefined)
      throw new JobError(`a new machine needs an overlay (${this.overlayProblem})`);
    const copies = kept.map((given, nth) => ({
      given,
      path: this.#resolved(given),
      copy: join(this.folder('kept'), `${nth}`),
    }));
    for (const { given, path, copy } of copies)
      await fence.administer(command('cp', '-RT', '--preserve=mode,timestamps', path, copy)).catch((error: unknown) => {
        throw new JobError(
          `keptElsewhere (${this.loaded.placeOf('keptElsewhere')}) names ${given}: ${messageOf(error)}`,
        );
      });
    this.fence = await fence.another();
    this.overlay = await overlay.rebuiltIn(this.fence);
    for (const { path, copy } of copies) await this.overlay.attach(copy, path);
  }

  /** The path at which the job file wants the source or the store, if it names one. */
  fixedPathOf(role: string): string | undefined {
    return this.#paths().find(({ target }) => target === role)?.path;
  }

  #paths(): readonly { readonly path: string; readonly target: string }[] {
    return Object.entries(this.loaded.job.paths ?? {}).map(([path, target]) => ({
      path: this.#resolved(path),
      target,
    }));
  }

  #resolved(path: string): string {
    return withoutLinks(resolve(this.cwd, path.replace(/^(~|\$HOME)(?=\/)/, this.home)));
  }

  async #buildFence(): Promise<void> {
    const fence = await Fence.open();
    if (typeof fence === 'string') {
      this.fenceProblem = this.overlayProblem = fence;
      this.#expose(`reach this machine's network, and change its ${EXPOSED} (${fence})`, FENCE_REMEDY);
      return;
    }
    this.fence = fence;
    const source = this.loaded.job.source === 'sqlite' ? undefined : this.fixedPathOf(pathRoles.source);
    try {
      this.overlay = await Overlay.build(fence, {
        workshop: realpathSync(this.processes.folder('overlay')),
        shared: this.#shared,
        writable: [this.cwd, this.home, this.tmp, ...this.#paths().map(({ path }) => dirname(path))],
        hidden: source === undefined ? [] : [source],
        sockets: this.sockets,
      });
    } catch (error) {
      // A run that has ended meanwhile says nothing about what the machine allows.
      Scope.expectOpen();
      this.overlayProblem = `no overlay: ${messageOf(error)}`;
      this.#expose(`change this machine's ${EXPOSED} (${this.overlayProblem})`, OVERLAY_REMEDY);
    }
    if (this.overlay?.hasOwnProcesses === false)
      this.#expose("signal this machine's processes, since no /proc can be mounted for it", PROC_REMEDY);
  }

  /** Every gap in the sandbox passes through here, before any command of the job has run. */
  #expose(ability: string, remedy: string): void {
    if (!mayRunUnconfined())
      throw new JobError(`none of its commands was run, because it could ${ability}. ${remedy}. ${TO_RUN_UNCONFINED}`);
    this.warnings.push(`the job can ${ability}. ${remedy}`);
  }

  #hidePrivateFiles(overlay: Overlay): Promise<void> {
    const needed = [this.loaded.folder, this.processes.root, ...this.#givenFiles];
    return overlay.furnish(hidingCommands(privatePaths(needed)));
  }

  #doWithoutOverlay(): void {
    const { job, folder, placeOf } = this.loaded;
    const needing = hasDatabase(job) ? 'source' : job.paths && 'paths';
    if (needing)
      throw new JobError(
        `${needing} (${placeOf(needing)}) needs an overlay, which keeps the job from your real data (${this.overlayProblem}). ${FENCE_REMEDY}`,
      );
    const { path, leftOut } = mirror(folder, this.processes.folder('work'));
    this.cwd = path;
    if (leftOut.length > 0)
      this.warnings.push(
        `the job's folder is too large to copy, so the job does not see ${leftOut.slice(0, 5).join(', ')}`,
      );
  }

  /** On a machine with systemd, `logger` fails if nothing listens at `/dev/log`. */
  #discardSystemLog(overlay: Overlay): Promise<void> {
    const socket = join(this.folder('sockets'), 'log');
    const server = createServer((client) => client.on('error', () => client.destroy()).resume());
    server.listen({ path: socket, writableAll: true });
    Scope.adopt({ close: async () => void server.close() });
    return overlay.link(socket, ['/dev/log']);
  }

  /** The source and the store attach themselves. */
  async #attachPaths(overlay: Overlay): Promise<void> {
    for (const [nth, { path, target }] of this.#paths().entries()) {
      if (target === pathRoles.source || target === pathRoles.store) continue;
      const from = target === pathRoles.scratch ? join(this.tmp, `../fixed-${nth}`) : resolve(this.cwd, target);
      if (target === pathRoles.scratch) await overlay.furnish(command('mkdir', from));
      else if (!existsSync(from))
        throw new JobError(`paths (${this.loaded.placeOf('paths')}) names ${target}, but there is no ${from}`);
      await overlay.attach(from, path);
    }
  }
}

/** The real path of something that need not exist yet. */
function withoutLinks(path: string): string {
  return existsSync(path) ? realpathSync(path) : join(withoutLinks(dirname(path)), basename(path));
}
