/**
 * Runs the commands of a backup job file, and tells a mistake in that file from a flaw of the job. A command that fails
 * or misbehaves in the first runs, before any fault, is reported as a `JobError` with hints at the likely cause.
 */

import { messageOf } from '../../../../fixtures/errors.ts';
import type { ComparedSnapshot } from '../driver.ts';
import { hasRealTime } from './clock.ts';
import { JobError } from './errors.ts';
import type { Workplace } from './fence/workplace.ts';
import { hasDatabase, type LoadedJob } from './file.ts';
import type { CommandName, JobShell } from './shell.ts';
import type { Variables } from './sources/source.ts';
import type { JobStore } from './stores/store.ts';

/** How programs say that they have not reached systemd, Docker or a local server. */
const OF_A_SERVICE = /\.sock\b|\bsocket\b|\bsystemd\b|connect to (\w+ )*bus/i;

/** One for each open job. */
export class JobCommands {
  /** How many backups were begun. */
  runs = 0;
  /** Whether the names of the first backup have come from the real clock. */
  usesRealTime = false;
  #first: ComparedSnapshot | undefined;
  /** Whether a listing has shown that the three commands work together. */
  #hasWorked = false;

  constructor(
    private readonly loaded: LoadedJob,
    private readonly shell: JobShell,
    private readonly place: Workplace,
    private readonly store: JobStore,
  ) {}

  /** @throws JobError if the command fails before the job has worked once. */
  async run(name: CommandName, more: Variables = {}, words: readonly string[] = []): Promise<string> {
    try {
      return await this.shell.run(name, { RUN: `${this.runs}`, ...more }, words);
    } catch (error) {
      if (this.#hasWorked) throw error;
      const given = more.SNAPSHOT === undefined ? '' : ` and with SNAPSHOT="${more.SNAPSHOT}"`;
      throw new JobError(
        `without any fault${given}, ${messageOf(error)}${this.#hints([name], more)}${this.#hintFor(error)}`,
      );
    }
  }

  /** The error for a command that does not do what the job file promises. */
  mistakeIn(name: CommandName, what: string): JobError {
    return new JobError(`${name} (${this.loaded.placeOf(name)}) ${what}`);
  }

  /** @throws JobError if one of the first listings shows a mistake. */
  checkListing(snapshots: readonly ComparedSnapshot[]): void {
    const [first, second] = snapshots;
    if (!this.#hasWorked) this.#expectFirst(snapshots);
    else if (first && !second && this.#isReused(first))
      throw new JobError(`two runs got the id "${first.id}" from the real clock; take it from \`date\`, $NOW or $RUN`);
  }

  #isReused({ id, restorable, version }: ComparedSnapshot): boolean {
    return id === this.#first?.id && restorable && version !== this.#first.version && hasRealTime(id);
  }

  #expectFirst(snapshots: readonly ComparedSnapshot[]): void {
    const [first] = snapshots;
    const mistake = (name: CommandName, what: string): JobError => {
      const hints = this.#hints(['backup', name], name === 'restore' ? this.#ofRestore() : {});
      return new JobError(`after the first run, ${name} (${this.loaded.placeOf(name)}) ${what}${hints}`);
    };
    // A job that deletes what it has just saved is set up rightly, and shows a flaw.
    if (first === undefined && this.store.isEmptied) return;
    if (this.store.names.length === 0) throw mistake('backup', `has stored nothing in ${this.store.description}`);
    if (first === undefined) throw mistake('list', 'prints nothing');
    // A restore that gives a part of the source is set up rightly, and shows a flaw.
    if (snapshots.every(({ version }) => version === undefined))
      throw mistake('restore', `of "${first.id}" fails: ${first.problem}`);
    this.#first = first;
    this.usesRealTime = [first.id, ...this.store.names].some((name) => hasRealTime(name));
    this.#hasWorked = true;
  }

  #ofRestore(): Variables {
    return hasDatabase(this.loaded.job) ? { SNAPSHOT: '' } : { SNAPSHOT: '', DESTINATION: '' };
  }

  #hintFor(error: unknown): string {
    if (this.loaded.job.source === 'file' && messageOf(error).includes('not a database'))
      return '. For a live SQLite database, say `source: sqlite`';
    if (this.place.overlay === undefined || !OF_A_SERVICE.test(messageOf(error))) return '';
    return '. In its fence, the job reaches no service of this machine. Replace the command, as by `paths: {/usr/bin/systemctl: /bin/true}`';
  }

  /** The likely causes of a failure of these commands, each as a further sentence. */
  #hints(names: readonly CommandName[], more: Variables): string {
    const unset = new Set(names.flatMap((name) => this.shell.unsetIn(name, { RUN: '', ...more })));
    const hints = [...unset].map((variable) => {
      const remedy = variable === 'BACKUP_DIR' ? 'say `store: folder`' : 'give it a value under `env`';
      return `$${variable} is empty, since the job gets none of your variables; ${remedy}`;
    });
    if (this.place.fence?.hasTurnedAway)
      hints.push(
        hasDatabase(this.loaded.job)
          ? 'The job has tried to reach a server outside its fence. Its database is at 127.0.0.1, on the usual port'
          : 'The job has tried to reach a server outside its fence. For a database, say `source: postgres` or `source: mysql`, and the kit starts one',
      );
    return hints.map((hint) => `. ${hint}`).join('');
  }
}
