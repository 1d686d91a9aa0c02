/**
 * Runs the commands of a backup job file, and tells a mistake in that file from a flaw of the job. A command that fails
 * in the first run, before any fault, is reported as a `JobError` with hints at the likely cause.
 */

import { homedir } from 'node:os';
import { messageOf } from '../../../../fixtures/errors.ts';
import type { ComparedSnapshot } from '../driver.ts';
import { hasRealTime } from './clock.ts';
import { JobError } from './errors.ts';
import type { Workplace } from './fence/workplace.ts';
import { hasDatabase, type LoadedJob } from './file.ts';
import { type FirstNight, mistakeOf, OF_A_SERVICE } from './firstNight.ts';
import type { CommandName, JobShell } from './shell.ts';
import type { Variables } from './sources/source.ts';
import type { JobStore } from './stores/store.ts';

/** What the copies of one job file know together. */
export interface Siblings {
  /** Whether a backup of one of them has restored, which shows that the file is right. */
  haveWorked: boolean;
}

/** One for each open job. */
export class JobCommands {
  private readonly loaded: LoadedJob;
  private readonly shell: JobShell;
  private readonly place: Workplace;
  private readonly store: JobStore;
  private readonly siblings: Siblings;
  /** How many backups were begun. */
  runs = 0;
  /** Whether the names of the first backup have come from the real clock. */
  usesRealTime = false;
  #first: ComparedSnapshot | undefined;
  /** Whether a listing of this copy has shown that the three commands work together. */
  #hasWorked = false;
  #bytesElsewhere: number | undefined;
  #listFailure: string | undefined;

  constructor(loaded: LoadedJob, shell: JobShell, place: Workplace, store: JobStore, siblings: Siblings) {
    this.loaded = loaded;
    this.shell = shell;
    this.place = place;
    this.store = store;
    this.siblings = siblings;
  }

  /** @throws JobError if a command fails before the job has worked once. `checkListing` judges a `list` or `restore` that does. */
  async run(name: CommandName, more: Variables = {}, words: readonly string[] = []): Promise<string> {
    const { overlay } = this.place;
    const usedBefore = name === 'backup' && !this.#hasWorked ? overlay?.usedBytes : undefined;
    try {
      const output = await this.shell.run(name, { RUN: `${this.runs}`, ...more }, words);
      if (overlay && usedBefore !== undefined) this.#bytesElsewhere = overlay.usedBytes - usedBefore;
      return output;
    } catch (error) {
      if (this.#hasWorked || name === 'restore') throw error;
      if (name === 'list') {
        // `grep` fails on an empty store.
        this.#listFailure = messageOf(error).replace(/^list \(.*?\) /, '');
        return '';
      }
      if (this.siblings.haveWorked && name === 'backup') throw error;
      throw new JobError(`without any fault, ${messageOf(error)}${this.#hints([name])}${this.#hintFor(error)}`);
    }
  }

  /** The error for a command that does not do what the job file promises. */
  mistakeIn(name: CommandName, what: string): JobError {
    return new JobError(`${name} (${this.loaded.placeOf(name)}) ${what}`);
  }

  /** @throws JobError if one of the first listings shows a mistake. */
  checkListing(
    snapshots: readonly ComparedSnapshot[],
    seen: Pick<FirstNight, 'mayHaveReadSource' | 'readByRestores'>,
  ): void {
    const [first, second] = snapshots;
    if (!this.#hasWorked) this.#expectFirst(snapshots, seen);
    else if (first && !second && this.#isReused(first))
      throw new JobError(
        `two runs got the id "${first.id}" from the real clock; take it from \`date\`, $NOW or $RUN, or install libfaketime`,
      );
  }

  #isReused({ id, restorable, version }: ComparedSnapshot): boolean {
    return id === this.#first?.id && restorable && version !== this.#first.version && hasRealTime(id);
  }

  #expectFirst(
    snapshots: readonly ComparedSnapshot[],
    seen: Pick<FirstNight, 'mayHaveReadSource' | 'readByRestores'>,
  ): void {
    const { store, siblings } = this;
    const [first] = snapshots;
    // A job that deletes what it has just saved is set up rightly, and shows a flaw.
    if (first === undefined && store.isEmptied) return;
    const mistake = siblings.haveWorked
      ? undefined
      : mistakeOf({
          ...seen,
          snapshots,
          store,
          bytesElsewhere: this.#bytesElsewhere,
          listFailure: this.#listFailure,
          errorsOf: (name) => this.shell.errorsOf(name),
          hintsFor: (names) => this.#hints(names),
        });
    if (mistake)
      throw new JobError(
        `after the first run, ${mistake.command} (${this.loaded.placeOf(mistake.command)}) ${mistake.what}`,
      );
    if (first === undefined || snapshots.every(({ version }) => version === undefined)) return;
    this.#first = first;
    this.usesRealTime = [first.id, ...store.names].some((name) => hasRealTime(name));
    this.#hasWorked = siblings.haveWorked = true;
  }

  #ofRestore(): Variables {
    return hasDatabase(this.loaded.job) ? { SNAPSHOT: '' } : { SNAPSHOT: '', DESTINATION: '' };
  }

  #hintFor(error: unknown): string {
    if (this.loaded.job.source === 'file' && messageOf(error).includes('not a database'))
      return '. For a live SQLite database, say `source: sqlite`';
    if (this.place.overlay !== undefined && messageOf(error).includes(`${homedir()}/.`))
      return '. The job does not see the hidden files of your home. Give it one for the test, as by `paths: {/root/.key: ./test.key}`';
    if (this.place.overlay === undefined || !OF_A_SERVICE.test(messageOf(error))) return '';
    return '. In its fence, the job reaches no service of this machine. Replace the command, as by `paths: {/usr/bin/systemctl: /bin/true}`';
  }

  /** The likely causes of a failure of these commands, each as a further sentence. */
  #hints(names: readonly CommandName[]): string {
    const givenTo = (name: CommandName): Variables => ({ RUN: '', ...(name === 'restore' && this.#ofRestore()) });
    const unset = new Set(names.flatMap((name) => this.shell.unsetIn(name, givenTo(name))));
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
