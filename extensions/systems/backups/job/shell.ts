/** Runs the commands of a job file, in scratch folders and without the user's variables. */
import { existsSync, lstatSync, lutimesSync, writeFileSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import { messageOf } from '../../../../fixtures/errors.ts';
import { locate } from '../../support/guard.ts';
import type { Processes } from '../../support/processes.ts';
import { DATE_SCRIPT, type JobClock } from './clock.ts';
import type { Fence } from './fence.ts';
import type { JobFile } from './file.ts';
import { mirror, pathsIn } from './mirror.ts';

/** The members of a job file that are commands. */
export type CommandName = 'setup' | 'backup' | 'list' | 'restore' | 'unlock' | 'leftovers';

/** A job file that was read. */
export interface LoadedJob {
  readonly job: JobFile;
  /** The absolute path of its folder. */
  readonly folder: string;
  /** Such as `job.yaml:3`. */
  placeOf(command: CommandName): string;
}

type Variables = Readonly<Record<string, string | undefined>>;

/** Root reads any file, also the root of a user namespace. */
const WITHOUT_READING_ALL = [
  'setpriv',
  ...['inh-caps', 'bounding-set'].map((set) => `--${set}=-dac_override,-dac_read_search`),
];
const SHELL = existsSync('/bin/bash') ? '/bin/bash' : '/bin/sh';

function storeVariables(port: number, bucket = 'backups'): Variables {
  const [endpoint, region] = [`http://127.0.0.1:${port}`, 'us-east-1'];
  return {
    ...{ BUCKET: bucket, AWS_ENDPOINT_URL: endpoint, AWS_ENDPOINT_URL_S3: endpoint },
    ...{ AWS_REGION: region, AWS_DEFAULT_REGION: region, AWS_EC2_METADATA_DISABLED: 'true' },
    ...{ AWS_ACCESS_KEY_ID: 'any-access-key-will-do', AWS_SECRET_ACCESS_KEY: 'any-secret-key-will-do' },
  };
}

/** One for each open job. */
export class JobShell {
  /** What the copy of the job's folder lacks. */
  readonly leftOut: readonly string[];
  readonly #variables: Variables;
  readonly #cwd: string;
  readonly #restriction: readonly string[];

  constructor(
    private readonly loaded: LoadedJob,
    private readonly processes: Processes,
    private readonly fence: Fence,
    private readonly clock: JobClock,
  ) {
    const copy = mirror(loaded.folder, processes.folder('work'));
    this.#cwd = copy.path;
    this.leftOut = copy.leftOut;
    this.#restriction = fence.enter.length > 0 || process.getuid?.() === 0 ? WITHOUT_READING_ALL : [];
    if (clock.isMoved) writeFileSync(join(processes.folder('bin'), 'date'), DATE_SCRIPT, { mode: 0o755 });
    this.#variables = {
      ...storeVariables(fence.port, loaded.job.bucket),
      ...{ HOME: processes.folder('home'), TMPDIR: processes.folder('tmp'), TZ: 'UTC', PWD: this.#cwd, USER: 'backup' },
      ...{ PATH: process.env.PATH, TABLETPROOF_DATE: locate('date') },
    };
  }

  /**
   * Gives the output of a command; none if the job lacks it. Rejects with its place and its last lines.
   * @param isRestricted makes it obey the permissions of files.
   */
  async run(name: CommandName, more: Variables, isRestricted = false): Promise<string> {
    const command = this.loaded.job[name];
    if (command === undefined) return '';
    try {
      return await this.#spawn(name, command, this.#environment(more), isRestricted);
    } catch (error) {
      throw new Error(`${name} (${this.loaded.placeOf(name)}) ${messageOf(error).replace(/^\S+ /, '')}`);
    }
  }

  /** Whether a file can be kept from a command. */
  canRestrict(): Promise<boolean> {
    const probe = 'cd "$HOME" && : >probe && chmod 0 probe && ! cat probe';
    return this.#spawn('probe', probe, {}, true).then(
      () => true,
      () => false,
    );
  }

  /** Sets the times of local locks, which a job may take for stale by their age. */
  dateLocks(time: Date): void {
    const visit = (path: string, depth: number): void => {
      const entry = lstatSync(path, { throwIfNoEntry: false });
      if (entry && depth > 0 && /lock|\bpid|running/i.test(basename(path))) lutimesSync(path, time, time);
      if (entry?.isDirectory() && depth < 3) for (const child of pathsIn(path)) visit(child, depth + 1);
    };
    if (this.clock.isMoved)
      for (const root of [this.#cwd, this.processes.folder('home'), this.processes.folder('tmp')]) visit(root, 0);
  }

  #spawn(node: string, command: string, env: Variables, isRestricted: boolean): Promise<string> {
    const shell = [SHELL, '-c', `cd "$1" || exit; shift; ${command}`, node, this.#cwd];
    const [program = '', ...args] = [...this.fence.enter, ...(isRestricted ? this.#restriction : []), ...shell];
    return this.processes.run(locate(program), args, { node, env });
  }

  #environment(more: Variables): Variables {
    const { nowMs, offsetMs } = this.clock;
    const time = { NOW: `${Math.floor(nowMs / 1000)}`, TABLETPROOF_OFFSET: `${offsetMs / 1000}` };
    const all = new Map(Object.entries<string | undefined>({ ...this.#variables, ...time, ...more }));
    for (const [name, value] of Object.entries(this.loaded.job.env ?? {}))
      all.set(
        name,
        `${value}`.replace(/\$(?:(\w+)|\{(\w+)\})/g, (whole, bare, braced) => all.get(bare ?? braced) ?? whole),
      );
    return { ...Object.fromEntries(all), PATH: [this.processes.folder('bin'), all.get('PATH')].join(delimiter) };
  }
}
