/**
 * Implements the driver's `list()` for a backup job file. It runs the job's `list` command, restores the listed backups
 * to compare them with the data that was saved, and reuses earlier results where the store has not changed.
 */

import { rmSync } from 'node:fs';
import { messageOf } from '../../../../fixtures/errors.ts';
import type { ComparedSnapshot } from '../driver.ts';
import type { JobCommands } from './commands.ts';
import { JobError } from './errors.ts';
import type { Workplace } from './fence/workplace.ts';
import { type Restored, Restores } from './restores.ts';
import type { Comparison, JobSource, Variables } from './sources/source.ts';
import type { JobStore, PrefixedRun } from './stores/store.ts';

const MOST_SNAPSHOTS = 1000;

const linesOf = (output: string): readonly string[] =>
  [...new Set(output.split('\n').map((line) => line.trim()))].filter(Boolean);

/** Runs `list`, `restore` and `leftovers`, but only as far as the store has changed. */
export class Listings {
  private readonly commands: JobCommands;
  private readonly source: JobSource;
  private readonly store: JobStore;
  private readonly place: Workplace;
  /** What the commands of the latest listing have deleted from the store. */
  deleted: readonly string[] = [];
  readonly #restores = new Restores((id) => this.#restore(id));
  #last: readonly ComparedSnapshot[] | undefined;
  #underWay: Promise<readonly ComparedSnapshot[]> | undefined;
  #isSnapshotHonoured = false;
  /** What the latest restore has read in the store, even if it has failed. */
  #read: readonly string[] = [];

  constructor(commands: JobCommands, source: JobSource, store: JobStore, place: Workplace) {
    this.commands = commands;
    this.source = source;
    this.store = store;
    this.place = place;
  }

  /** A listing that is overdue is joined: a second one would empty its destination. */
  readonly list = (): Promise<readonly ComparedSnapshot[]> => {
    this.#underWay ??= this.#listIfChanged().finally(() => {
      this.#underWay = undefined;
    });
    return this.#underWay;
  };

  /** Has the next listing restore a snapshot, even if nothing has changed, and says whether one is due. */
  readonly restoreAgain = (): boolean => {
    this.#restores.repeatOne();
    const isDue = this.#last?.some(({ id, partial }) => !partial && !this.#restores.knows(id)) ?? true;
    this.#last = undefined;
    return isDue;
  };

  /** Whether each backup of an earlier listing that could be restored still can. */
  async stillRestore(before: readonly ComparedSnapshot[]): Promise<boolean> {
    const after = await this.list().catch(() => []);
    return before.every(({ id, restorable }) => !restorable || after.some((each) => each.id === id && each.restorable));
  }

  /** Has the next listing restore all snapshots. */
  forget(): void {
    this.#restores.repeatAll();
    this.#last = undefined;
  }

  /**
   * Restores a backup once more, and remembers nothing of that. Rejects as the restore does.
   * @param launch gets a function that runs the command with some words before it.
   */
  restoreBy(id: string, launch: (command: PrefixedRun<unknown>) => Promise<unknown>): Promise<Comparison> {
    return this.source.restoreWith((place) => {
      const variables = { ...this.#withoutCache(), ...place, SNAPSHOT: id };
      return launch((words) => this.commands.run('restore', variables, words));
    });
  }

  async #listIfChanged(): Promise<readonly ComparedSnapshot[]> {
    this.deleted = [];
    const { changed } = this.store.takeChanges();
    // A restore that reads nothing in the store depends on something that the kit does not watch.
    if (changed.length === 0 && this.#last?.every(({ id, partial }) => partial || this.#restores.knows(id)))
      return this.#last;
    this.#last = undefined;
    this.#restores.notice(changed);
    let snapshots = await this.#list();
    const ofRestores = this.store.takeChanges();
    if (ofRestores.removed.length > 0) {
      this.deleted = ofRestores.removed;
      this.#restores.notice(ofRestores.changed);
      snapshots = await this.#list();
    }
    this.#last = snapshots;
    return snapshots;
  }

  async #list(): Promise<readonly ComparedSnapshot[]> {
    const ids = linesOf(await this.commands.run('list', this.#withoutCache()));
    if (ids.length > MOST_SNAPSHOTS)
      throw new JobError(`list prints ${ids.length} lines, and the limit is ${MOST_SNAPSHOTS}`);
    const snapshots = await this.#restores.of(ids);
    this.commands.checkListing(snapshots, {
      mayHaveReadSource: this.source.mayHaveBeenRead,
      readByRestores: this.#read,
    });
    await this.#expectChoice(snapshots);
    // A search for leftovers may fail on a damaged snapshot, which is the finding.
    const leftovers = snapshots.every(({ restorable }) => restorable) ? linesOf(await this.#leftovers()) : [];
    return [...snapshots, ...leftovers.map((id) => ({ id, restorable: false, partial: true }))];
  }

  /** A restore that always takes the newest backup would make all others look lost. */
  async #expectChoice(snapshots: readonly ComparedSnapshot[]): Promise<void> {
    if (this.#isSnapshotHonoured || snapshots.length < 2 || !snapshots.every(({ restorable }) => restorable)) return;
    const areAlike = new Set(snapshots.map(({ version }) => version)).size === 1;
    // Copies such as `latest` are alike too, so an id that does not exist decides.
    const probe = areAlike ? await this.#restore('no-such-backup').catch(() => undefined) : undefined;
    if (probe?.result.restorable)
      throw this.commands.mistakeIn(
        'restore',
        'ignores $SNAPSHOT: it gives the same backup for every id, even for one that does not exist',
      );
    this.#isSnapshotHonoured = true;
  }

  #leftovers(): Promise<string> {
    return this.commands.run('leftovers').catch((error: unknown) => {
      throw error instanceof JobError ? error : new JobError(messageOf(error));
    });
  }

  /** A cache would hide that the store has lost something. */
  #withoutCache(): Variables {
    rmSync(this.place.folder('cache'), { recursive: true, force: true });
    return { XDG_CACHE_HOME: this.place.folder('cache') };
  }

  async #restore(id: string): Promise<Restored> {
    const prefixes: string[] = [];
    this.#read = prefixes;
    try {
      const result = await this.restoreBy(id, (command) => this.store.watchReads(command, prefixes));
      return { result, prefixes };
    } catch (error) {
      if (error instanceof JobError) throw error;
      return { result: { restorable: false, problem: messageOf(error) }, prefixes };
    }
  }
}
