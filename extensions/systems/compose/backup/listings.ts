/**
 * Implements the driver's `list()` for a backup service. It loses the database's disk for each listed backup, restores
 * that backup, and compares the database with what was saved. It also tells a mistake in the block from a flaw of the job.
 */

import { basename } from 'node:path';
import { messageOf } from '../../../../fixtures/errors.ts';
import { sumOf } from '../../../../model/util/lists.ts';
import type { CommandFailure } from '../../../host/processes/output.ts';
import type { ComparedSnapshot } from '../../backups/driver.ts';
import { hasDateOf, hasRealTime } from '../../backups/job/clock.ts';
import { type Restored, Restores } from '../../backups/job/restores.ts';
import type { Comparison } from '../../backups/job/sources/source.ts';
import { databaseOf, FOR_A_REMOTE, remoteProgramOf } from '../file/destinations.ts';
import { viewOf } from '../file/view.ts';
import { lastWordsOf } from './commands.ts';
import { type Parts, storedIn, writtenSince } from './parts.ts';
import { SAMPLE_BYTES } from './sample.ts';
import { type Contents, contentsOf } from './volumes.ts';

const MOST_SNAPSHOTS = 200;
const DAY_MS = 86_400_000;
/** So many differences of the structure are named. */
const MOST_NAMED = 3;
/** Nothing, compressed. The dump of any database is larger. */
const EMPTY_BYTES = 64;

/** How programs say that a pattern or a folder has no files: `grep` by a silent exit code of 1, and `ls` in words. */
const foundNothing = ({ exitCode, errors }: CommandFailure): boolean =>
  (exitCode === 1 && errors === '') || errors.includes('No such file or directory');

const ownFiles = (id: string, contents: Contents): readonly string[] =>
  [...contents.keys()].filter((path) => path.includes(basename(id)));

/** The listings of one copy. */
export class ComposeListings {
  private readonly parts: Parts;
  /** Whether a run was seen to read the data of the database. */
  hasJobRead = false;
  /** Whether the latest run has met a fault. */
  isDisturbed = false;
  readonly #restores = new Restores((id) => this.#restore(id));
  /** The store as it was before the latest run, and as it is. */
  #before: Contents = new Map();
  #now: Contents = new Map();
  #ids: readonly string[] = [];
  /** The version that each backup first gave, while its own files stay the same. */
  readonly #versions = new Map<string, number>();
  /** The results of the listing under way, by the stamps of their files. Hard links need only one restore. */
  readonly #ofLinks = new Map<string, Comparison>();
  /** The backups for whose restore a program was missing. */
  readonly #unrunnable = new Set<string>();
  /** A folder of `files` that a restore has left without any of the kit's files. */
  #emptyFolder: string | undefined;
  #replaysLog = false;
  #hasWorked = false;
  #underWay: Promise<readonly ComparedSnapshot[]> | undefined;

  constructor(parts: Parts) {
    this.parts = parts;
  }

  /** Notes the store before a run. */
  async begin(): Promise<void> {
    this.#before = await storedIn(this.parts);
  }

  /** A listing that is overdue is joined: a second one would empty its database. */
  readonly list = (): Promise<readonly ComparedSnapshot[]> => {
    this.#underWay ??= this.#list().finally(() => {
      this.#underWay = undefined;
    });
    return this.#underWay;
  };

  async #list(): Promise<readonly ComparedSnapshot[]> {
    const { layout, database, volumes } = this.parts;
    if (layout.backup.service === layout.node) await database.live();
    this.#ofLinks.clear();
    this.#now = await storedIn(this.parts);
    const written = writtenSince(this.#before, this.#now);
    this.#notice([...written.keys(), ...[...this.#before.keys()].filter((path) => !this.#now.has(path))]);
    this.#ids = await this.#listedIds();
    const onDataDisk = this.#hasWorked ? new Map() : await contentsOf(volumes.lost);
    const restored = await this.#restores.of(this.#ids);
    const snapshots = restored.map((snapshot) => {
      const liesThere = ownFiles(snapshot.id, onDataDisk).length > 0 && ownFiles(snapshot.id, this.#now).length === 0;
      if (snapshot.restorable || !liesThere) return snapshot;
      return { ...snapshot, isOnSourceDisk: true, problem: `it was lost with the volume of ${layout.node}` };
    });
    if (!this.#hasWorked) {
      this.#expectFirst(snapshots, written);
      volumes.noteFirstBackup(written);
      this.#hasWorked = true;
    }
    return snapshots.map((snapshot) => (this.#isDated(snapshot) ? snapshot : { ...snapshot, isUndated: true }));
  }

  /** Whether a backup has the kit's day in its name and in the times of its files, so that the job can tell its age. */
  #isDated({ id, version }: ComparedSnapshot): boolean {
    const isAged = ownFiles(id, this.#now).some((path) => this.parts.volumes.isAged(path));
    if (version === undefined || !isAged) return false;
    // The job may be in another time zone.
    const ahead = this.parts.commands.daysAhead + version;
    return [ahead - 1, ahead, ahead + 1].some((day) => hasDateOf(id, Date.now() + day * DAY_MS));
  }

  #notice(changed: readonly string[]): void {
    // Each run rewrites the index of a repository. Without a fault, the restore of the new backup shows that it is sound.
    const owned = this.#ids.flatMap((id) => ownFiles(id, this.#before));
    const isIndex = (path: string): boolean => this.#now.has(path) && this.#before.has(path) && !owned.includes(path);
    this.#restores.notice(changed.map((path) => (isIndex(path) && !this.isDisturbed ? '' : path)));
    for (const id of this.#versions.keys()) {
      const own = ownFiles(id, this.#before).filter((path) => changed.includes(path));
      if (own.length > 0) this.#versions.delete(id);
      if (hasRealTime(id) && own.some((path) => this.#now.has(path) && path.endsWith(basename(id))))
        throw this.parts.commands.mistake(
          `two runs got the name "${id}" from the real clock, which the kit can move only for the program \`date\`; give the name seconds`,
        );
    }
  }

  async #listedIds(): Promise<readonly string[]> {
    const { commands } = this.parts;
    const { output, failure } = await commands.attempt('list');
    const ids = [...new Set(output.split('\n').map((line) => line.trim()))].filter(Boolean);
    if (ids.length > MOST_SNAPSHOTS)
      throw commands.mistake(`list prints ${ids.length} lines, and the limit is ${MOST_SNAPSHOTS}`);
    if (failure === undefined || (this.#hasWorked && ids.length === 0 && foundNothing(failure))) return ids;
    throw this.#hasWorked ? new Error(failure.message) : commands.mistake(`after the first run, ${failure.message}`);
  }

  /** A job that has stored too little to hold the data is flawed. Where it has stored enough, `restore` is more likely wrong. */
  #expectFirst(snapshots: readonly ComparedSnapshot[], written: Contents): void {
    const { commands, layout } = this.parts;
    const [first] = snapshots;
    if (snapshots.some(({ isOnSourceDisk }) => isOnSourceDisk)) return;
    // A command that has read the data is a backup job, and is flawed if it then leaves nothing.
    if (written.size === 0 && first === undefined && this.hasJobRead) return;
    if (written.size === 0) {
      const { service, run } = layout.backup;
      const program = remoteProgramOf(viewOf(layout.cluster.project, service), run);
      const advice = program ? `. It calls ${program}, but reaches no remote. ${FOR_A_REMOTE}` : '';
      throw commands.mistake(`the first run has stored nothing in a volume of ${service} or in a bucket${advice}`);
    }
    if (this.#emptyFolder !== undefined && !snapshots.some(({ restorable }) => restorable))
      throw commands.mistake(
        `after the first run, restore has brought back the database, but none of the files in ${this.#emptyFolder}. Either the job does not save that folder, or restore does not fill it`,
      );
    if (snapshots.some(({ version }) => version !== undefined)) return;
    if (first === undefined) {
      const [example = ''] = written.keys();
      throw commands.mistake(
        `after the first run, list prints nothing, although the job has stored ${basename(example)}`,
      );
    }
    const bytes = sumOf([...written.values()].map((file) => file.bytes));
    if (bytes > EMPTY_BYTES && !this.hasJobRead && this.#maySaveAnother())
      throw commands.mistake(
        "the first backup has none of the test's data, so the job seems to save another database; name that under database in x-tabletproof",
      );
    if (bytes > SAMPLE_BYTES / 2 && !layout.isOffline)
      throw commands.mistake(`after the first run, the restore of "${first.id}" fails: ${first.problem}`);
    if (first.hasRestoreFailed && (layout.isOffline || this.#unrunnable.has(first.id)))
      throw commands.mistake(`after the first run and with SNAPSHOT="${first.id}", ${first.problem}`);
  }

  /** Whether neither the block nor the job names the database to which the kit writes. */
  #maySaveAnother(): boolean {
    const { cluster, backup, isOffline } = this.parts.layout;
    const { database } = cluster.login;
    if (isOffline || cluster.protocol.recognition.databaseFrom === undefined || cluster.block.database) return false;
    const job = viewOf(cluster.project, backup.service);
    return database === undefined || databaseOf(job) !== database;
  }

  async #restore(id: string): Promise<Restored> {
    const own = ownFiles(id, this.#now);
    const file = own.length === 1 && own[0]?.endsWith(`/${basename(id)}`) ? this.#now.get(own[0])?.stamp : undefined;
    const result = this.#ofLinks.get(file ?? '') ?? (await this.#restored(id));
    if (file !== undefined) this.#ofLinks.set(file, result);
    const { version, recovery } = result;
    const first = own.length === 0 ? version : (this.#versions.get(id) ?? version);
    if (first === undefined || version === undefined || !result.restorable) return { result, prefixes: [] };
    this.#versions.set(id, first);
    // An older backup gives newer data if its restore replays an archived log. It still counts as the older one.
    if (version > first && !this.#replaysLog) await this.#expectChoice();
    this.#replaysLog ||= version > first;
    const counted = { ...result, version: Math.min(first, version) };
    return {
      result: recovery ? { ...counted, recovery: { ...recovery, replaysLog: this.#replaysLog } } : counted,
      prefixes: this.#sourcesOf(id, own),
    };
  }

  /** The files on which a restore depends: a dump on itself, and a backup in a repository on all that is no other's. */
  #sourcesOf(id: string, own: readonly string[]): readonly string[] {
    if (own.length === 0) return [''];
    const isDump = own.some((path) => path.endsWith(`/${basename(id)}`) && /\.\w+$/.test(id));
    // The copy of the application's files lies beside the dump, under a name that only `restore` knows.
    if (isDump && this.parts.layout.fileFolders.length === 0) return own;
    const ofOthers = this.#ids.flatMap((other) => (other === id ? [] : ownFiles(other, this.#now)));
    return [...this.#now.keys()].filter((path) => own.includes(path) || !ofOthers.includes(path));
  }

  /** A restore that always takes the newest backup would let all others pass untried. */
  async #expectChoice(): Promise<void> {
    if ((await this.#restored('no-such-backup')).restorable)
      throw this.parts.commands.mistake(
        'restore ignores $SNAPSHOT: it gives a backup even for an id that does not exist',
      );
  }

  async #restored(id: string): Promise<Comparison> {
    const { layout, database, commands, sample, structure, bucket, files, uploads } = this.parts;
    await database.lose();
    await using _ = await files.lose();
    const beganMs = performance.now();
    if (!layout.isOffline) await database.startEmpty();
    const { output, failure } = await commands.attempt('restore', { SNAPSHOT: id });
    if (failure?.couldNotRun) this.#unrunnable.add(id);
    if (failure !== undefined) return { restorable: false, problem: failure.message, hasRestoreFailed: true };
    try {
      // A restored server must not archive its log among that of the live one.
      await bucket?.denyUploads(true);
      const operations = await database.start();
      const ms = Math.round(performance.now() - beganMs);
      const { lostWrites, ...result } = await sample.compare(operations);
      if (lostWrites === undefined) return { ...result, problem: `${result.problem}${this.#hint(result, output)}` };
      const lacking = await structure.differences();
      if (lacking.length > 0) {
        const more = lacking.length > MOST_NAMED ? `, and ${lacking.length - MOST_NAMED} more` : '';
        const problem = `in the restored database, ${lacking.slice(0, MOST_NAMED).join(', ')}${more}`;
        return { ...result, restorable: false, isIncomplete: true, problem };
      }
      const missing = await uploads.missing(operations, this.#versions.get(id) ?? result.version ?? 0);
      if (missing !== undefined) {
        const { emptyFolder, ...difference } = missing;
        this.#emptyFolder = emptyFolder;
        return { ...result, restorable: false, isIncomplete: true, ...difference };
      }
      const megabytes = operations.readValue ? Math.round(SAMPLE_BYTES / 1e6) : 0;
      return { ...result, recovery: { ms, megabytes, lostWrites, replaysLog: false } };
    } catch (error) {
      return { restorable: false, problem: `after the restore, ${messageOf(error)}` };
    } finally {
      await database.kill();
      await bucket?.denyUploads(false);
    }
  }

  #hint({ version }: Comparison, output: string): string {
    if (version !== undefined || this.#hasWorked) return '';
    const { database = 'of its login' } = this.parts.layout.cluster.login;
    const said = /error|fatal|denied|no such/i.test(output) ? `; restore has printed${lastWordsOf(output)}` : '';
    return `${said}; the kit has written to the database ${database} (see database in x-tabletproof)`;
  }
}
