/** Holds copies of a deployment's compose files, which a rehearsed script patches in place of the user's own. */

import { mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { makeFolders } from '../../../../adapters/folders.ts';
import { runCompose } from '../../../host/containers/compose.ts';
import type { Project } from '../../compose/file/project.ts';
import { projectIn } from '../../compose/file/read.ts';
import type { Invocation } from './invocation.ts';

/** The options of Compose that choose a deployment. */
export const CHOOSING_OPTIONS = {
  'project-name': { type: 'string' },
  'env-file': { type: 'string', multiple: true },
  file: { type: 'string', multiple: true },
} as const;

export class Workspace {
  readonly invocation: Invocation;
  /** For whatever else a rehearsal must write. */
  readonly scratch: string;
  /** What stands for the folder of the deployment. */
  readonly folder: string;

  /**
   * @param parent whoever owns this folder removes the workspace with it.
   * @param texts those of the invocation's files.
   */
  constructor(parent: string, invocation: Invocation, texts: readonly string[]) {
    this.invocation = invocation;
    this.scratch = mkdtempSync(join(parent, 'rehearsal-'));
    // The whole path is repeated, so that one which leads upwards stays within the workspace.
    this.folder = join(this.scratch, 'root', invocation.folder);
    // A script only asks which file an env file is, so its secrets need no copy.
    for (const [nth, path] of [...invocation.files, ...invocation.envFiles].entries()) {
      makeFolders(dirname(this.pathOf(path)));
      writeFileSync(this.pathOf(path), texts[nth] ?? '');
    }
  }

  /** Lets a script read one of the user's own files, which is not copied since it may have secrets. */
  link(path: string): void {
    makeFolders(dirname(this.pathOf(path)));
    symlinkSync(resolve(this.invocation.folder, path), this.pathOf(path));
  }

  /** That of a copy. */
  pathOf(path: string): string {
    return resolve(this.folder, path);
  }

  /**
   * What Compose makes of the copies when it is called with these options. All else that they name is the user's own.
   * @throws ComposeFailure
   */
  async projectFor(options: readonly string[], env: NodeJS.ProcessEnv): Promise<Project> {
    const { file = [], ...others } = parseArgs({ args: [...options], options: CHOOSING_OPTIONS }).values;
    const cwd = this.invocation.folder;
    const args = [
      ...Object.entries(others).flatMap(([name, values]) => [values].flat().flatMap((value) => [`--${name}`, value])),
      ...file.flatMap((path) => ['--file', this.pathOf(path)]),
      ...['--project-directory', dirname(resolve(cwd, file[0] ?? 'compose.yaml'))],
    ];
    const { output } = await runCompose([...args, 'config', '--format', 'json'], { cwd, env });
    return projectIn(file.join(), output);
  }
}
