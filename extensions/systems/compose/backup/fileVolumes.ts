/** Gives access to the application's files on the disks of a copy, and takes them away for each restore. */

import { endOfOutput } from '../../../host/processes/output.ts';
import type { Stack } from '../stack.ts';
import type { BackupLayout } from './layout.ts';
import { type FileFolders, SUBFOLDERS } from './uploads.ts';
import type { Volumes } from './volumes.ts';
import { OpenWatch } from './watch.ts';

/** A job that does not run as root can read its real files, and whoever restores those may write them. */
const CREATE = `disk=$1; owner=$2; shift 2
  mkdir -p "$@"
  [ $owner = 0:0 ] || chown -R $owner $disk`;
/** It opens no folder, since a watch would hold it there. */
const WRITE = `echo "$2" >"$1"; chmod 644 "$1"; chown --reference="\${1%/*}" "$1"; sync "$1"`;
const READ = `cd "$1" 2>/dev/null || exit 0; grep -Rsa -m 1 '' tabletproof || :`;
const SET_ASIDE = 'mkdir -p $2; cp -a "$1/tabletproof" $2; rm -rf "$1/tabletproof"';
const PUT_BACK = 'mkdir -p "$1"; rm -rf "$1/tabletproof"; cp -a $2/tabletproof "$1"; rm -rf $2';

/** The folders that `files` names, in one copy. */
export class FileVolumes implements FileFolders {
  private readonly stack: Stack;
  private readonly layout: BackupLayout;
  private readonly volumes: Volumes;
  readonly folders: readonly string[];
  readonly watch: OpenWatch;

  constructor(stack: Stack, layout: BackupLayout, volumes: Volumes) {
    this.stack = stack;
    this.layout = layout;
    this.volumes = volumes;
    this.folders = layout.fileFolders;
    this.watch = new OpenWatch(stack.disks, 'uploads');
  }

  async create(): Promise<void> {
    if (this.folders.length === 0) return;
    const asking = this.stack.launch(this.layout.backup.service, 'echo $(id -u):$(id -g)', {});
    asking.input.end();
    const [owner = '0:0'] = /\d+:\d+/.exec(await endOfOutput(asking.output)) ?? [];
    for (const folder of this.folders) {
      const { disk, path } = this.volumes.locate(folder);
      await this.stack.disks.run(CREATE, disk, owner, ...SUBFOLDERS.map((each) => `${path}/${each}`));
    }
  }

  async write(path: string, text: string): Promise<void> {
    await this.stack.disks.run(WRITE, this.volumes.locate(path).path, text);
  }

  async read(): Promise<ReadonlyMap<string, string>> {
    const texts = new Map<string, string>();
    for (const folder of this.folders) {
      const output = await this.stack.disks.run(READ, this.volumes.locate(folder).path);
      for (const [, name, text = ''] of output.matchAll(/^([^:\n]+):(.*)/gm)) texts.set(`${folder}/${name}`, text);
    }
    return texts;
  }

  /** Holds the next program that opens one of these paths. */
  startWatch(paths: readonly string[]): Promise<void> {
    return this.watch.start(paths.map((path) => this.volumes.locate(path).path));
  }

  /** Takes the kit's files away. The live ones come back at the disposal, in the place of what a restore has left. */
  async lose(): Promise<AsyncDisposable> {
    await this.#onEachFolder(SET_ASIDE);
    return { [Symbol.asyncDispose]: () => this.#onEachFolder(PUT_BACK) };
  }

  async #onEachFolder(script: string): Promise<void> {
    for (const [nth, folder] of this.folders.entries())
      await this.stack.disks.run(script, this.volumes.locate(folder).path, `/images/files${nth}`);
  }
}
