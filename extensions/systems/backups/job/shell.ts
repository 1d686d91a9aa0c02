/**
 * Runs the commands of a backup job file in a shell, with scratch folders as home and for temporary files. The commands
 * get the variables that the kit and the job file set, and only a few of the user's own, such as `PATH`.
 */

import { existsSync, lutimesSync } from 'node:fs';
import { basename, delimiter } from 'node:path';
import { messageOf } from '../../../../fixtures/errors.ts';
import { locate } from '../../../host/processes/guard.ts';
import type { Processes } from '../../../host/processes/processes.ts';
import { CallGate } from './calls/gate.ts';
import { isKnownMachine } from './calls/relay.ts';
import type { JobClock } from './clock.ts';
import { withoutCapabilities } from './fence/fence.ts';
import { entryAt } from './fence/layout.ts';
import { pathsIn } from './fence/mirror.ts';
import type { Workplace } from './fence/workplace.ts';
import type { LoadedJob } from './file.ts';
import type { Variables } from './sources/source.ts';

/** The members of a job file that are commands. */
export type CommandName = 'setup' | 'backup' | 'list' | 'restore' | 'unlock' | 'leftovers' | 'writer';

/** Root reads any file, also the root of a user namespace. */
const WITHOUT_READING_ALL = withoutCapabilities(['dac_override', 'dac_read_search']);
const SHELL = existsSync('/bin/bash') ? '/bin/bash' : '/bin/sh';

/** One for each open job. */
export class JobShell {
  private readonly loaded: LoadedJob;
  private readonly processes: Processes;
  private readonly place: Workplace;
  private readonly clock: JobClock;
  /** The words that make a command obey the permissions of files. */
  readonly wordsToObeyPermissions: readonly string[];
  #variables: Variables;
  readonly #errors = new Map<string, string>();

  constructor(loaded: LoadedJob, processes: Processes, place: Workplace, clock: JobClock) {
    this.loaded = loaded;
    this.processes = processes;
    this.place = place;
    this.clock = clock;
    this.wordsToObeyPermissions = place.enter.length > 0 || process.getuid?.() === 0 ? WITHOUT_READING_ALL : [];
    this.#variables = {
      HOME: place.home,
      TMPDIR: place.tmp,
      PWD: place.cwd,
      USER: 'backup',
      PATH: process.env.PATH,
      AWS_EC2_METADATA_DISABLED: 'true',
    };
  }

  /** Adds variables for all later commands. */
  set(variables: Variables): void {
    this.#variables = { ...this.#variables, ...variables };
  }

  /**
   * Gives the output of a command; none if the job lacks it. Rejects with its place and its last lines.
   * @param words go before the shell.
   */
  async run(name: CommandName, more: Variables = {}, words: readonly string[] = []): Promise<string> {
    const command = this.loaded.job[name] ?? (name === 'writer' ? '"$CHANGE"' : undefined);
    if (command === undefined) return '';
    try {
      return await this.#spawn(name, command, this.#environment(more), [...words, ...this.clock.words]);
    } catch (error) {
      throw new Error(`${name} (${this.loaded.placeOf(name)}) ${messageOf(error).replace(/^\S+ /, '')}`);
    }
  }

  /** What a command has printed as errors in its latest run. */
  errorsOf(name: CommandName): string {
    return this.#errors.get(name) ?? '';
  }

  /** The variables that a command of the job file uses, but that neither the kit, nor `env`, nor the command sets. */
  unsetIn(name: CommandName, more: Variables): readonly string[] {
    const command = this.loaded.job[name] ?? '';
    const known = this.#environment(more);
    const used = [...command.matchAll(/\$(?:([A-Z][A-Z\d_]+)|\{([A-Z][A-Z\d_]+)\})/g)].map(
      ([, bare, braced]) => bare ?? braced ?? '',
    );
    const isOwn = (variable: string): boolean =>
      /^(BASH.*|PIPESTATUS|RANDOM|OLDPWD|NF|SECONDS|HOSTNAME|E?UID|PPID)$/.test(variable) ||
      new RegExp(`(?<![$\\w{])${variable}\\b`).test(command);
    // A file that the command reads with `source` may set any variable.
    if (/(^|[;&\n])\s*(source|\.) /.test(command)) return [];
    return [...new Set(used)].filter((variable) => known[variable] === undefined && !isOwn(variable));
  }

  /** Whether a file can be kept from a command. */
  canRestrict(): Promise<boolean> {
    const probe = 'cd "$HOME" && : >probe && chmod 0 probe && ! cat probe && rm -f probe';
    return this.#spawn('probe', probe, { HOME: this.place.home }, this.wordsToObeyPermissions).then(
      () => true,
      () => false,
    );
  }

  /** Why the kit cannot hold a command at its system calls, if it cannot. */
  async gateObstacle(): Promise<string | undefined> {
    const needs = 'it needs perl, and Linux 5.5 or later on x86-64 or ARM64';
    if (!isKnownMachine) return needs;
    const gate = new CallGate(this.place, 'probe', { calls: ['write'] }, () => undefined);
    return this.#spawn('probe', 'echo', {}, gate.words).then(
      () => undefined,
      (error: unknown) => `${needs}: ${messageOf(error).replace(/^\S+ /, '')}`,
    );
  }

  /** Sets the times of local locks, which a job may take for stale by their age. */
  dateLocks(time: Date): void {
    const visit = (path: string, depth: number): void => {
      const entry = entryAt(path);
      if (entry && depth > 0 && /lock|\bpid|running/i.test(basename(path))) redate(path, time);
      const isSearched = entry?.isDirectory() && depth < 3 && !/\/(node_modules|\.git)$/.test(path);
      if (isSearched) for (const child of pathsIn(path)) visit(child, depth + 1);
    };
    const { cwd, home, tmp } = this.place;
    if (this.clock.isMoved) for (const root of [cwd, home, tmp]) visit(this.place.outside(root), 0);
  }

  #spawn(node: string, command: string, env: Variables, words: readonly string[]): Promise<string> {
    const shell = [SHELL, '-c', `cd "$1" || exit; shift; ${command}`, node, this.place.cwd];
    const [program = '', ...args] = [...this.place.enter, ...words, ...shell];
    return this.processes.run(locate(program), args, {
      node,
      env,
      onErrors: (errors) => this.#errors.set(node, errors),
    });
  }

  #environment(more: Variables): Variables {
    const { nowMs, offsetMs, library, zone } = this.clock;
    // Under libfaketime, the scripts that stand in for `date` and others have no offset to add.
    const time = { NOW: `${Math.floor(nowMs / 1000)}`, TABLETPROOF_OFFSET: `${library ? 0 : offsetMs / 1000}` };
    const all = new Map(Object.entries<string | undefined>({ TZ: zone, ...this.#variables, ...time, ...more }));
    for (const [name, value] of Object.entries(this.loaded.job.env ?? {}))
      all.set(
        name,
        `${value}`.replace(/\$(?:(\w+)|\{(\w+)\})/g, (whole, bare, braced) => all.get(bare ?? braced) ?? whole),
      );
    return { ...Object.fromEntries(all), PATH: [this.place.folder('bin'), all.get('PATH')].join(delimiter) };
  }
}

function redate(path: string, time: Date): void {
  try {
    lutimesSync(path, time, time);
  } catch {
    // The file belongs to another user, and so is no lock of the job.
  }
}
