/**
 * Provides a live SQLite database as the source that a backup job saves. An application keeps it open, so the rows of
 * each night are only in its write-ahead log. As faults, it takes the database away, or changes it while the job reads.
 */

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isObject } from '../../../../../model/util/json.ts';
import { durations } from '../../../../host/durations.ts';
import { retry } from '../../../../host/processes/attempts.ts';
import type { Processes } from '../../../../host/processes/processes.ts';
import { within } from '../../../history/run.ts';
import type { SourceChange } from '../../data.ts';
import type { SourceFault } from '../../driver.ts';
import { CallGate, type HeldCall } from '../calls/gate.ts';
import { readingCalls } from '../calls/operations.ts';
import { entryAt } from '../fence/layout.ts';
import type { Workplace } from '../fence/workplace.ts';
import { type LoadedJob, pathRoles } from '../file.ts';
import { serverProgram } from './databaseServer.ts';
import { identifier, type SelectRows, sqliteDialect } from './dialect.ts';
import type { Comparison, JobSource, Variables } from './source.ts';
import { type Database, Tables } from './tables.ts';
import { filesIn } from './versions.ts';

const APPLICATION = 'application';
/** The endings of the three files of an open database. */
const ENDINGS = ['', '-wal', '-shm'];
const HEADER = 'SQLite format 3';
const CHECKPOINT = 'PRAGMA wal_checkpoint(TRUNCATE)';
/** A client reads the header and the schema in fewer calls than this. A copy of the file reads it in one. */
const READS_BEFORE_CHANGE = 6;

/** Uses the program `sqlite3`, so that the database is written by the release that the job reads it with. */
export class SqliteSource implements JobSource {
  private readonly place: Workplace;
  private readonly processes: Processes;
  readonly variables: Variables;
  readonly faults = ['missing', 'changing'] as const;
  hasFaultStruck = false;
  readonly mayHaveBeenRead = true;
  readonly #program = serverProgram(['sqlite3'], [], 'apt-get install sqlite3, or dnf install sqlite');
  readonly #tables: Tables;
  /** Where the kit keeps the database, and where the job finds it. */
  readonly #path: string;
  readonly #shownPath: string;
  #isOpen = false;
  #scripts = 0;
  #fault: SourceFault | undefined;
  #readsGate: CallGate | undefined;
  #reads = 0;
  #change: Promise<unknown> | undefined;

  /** @throws JobError if `sqlite3` is not installed, or the sample cannot be used. */
  constructor(loaded: LoadedJob, place: Workplace, processes: Processes) {
    this.place = place;
    this.processes = processes;
    this.#tables = new Tables(loaded, place, sqliteDialect);
    this.#path = join(place.folder('data'), 'app.db');
    this.#shownPath = place.fixedPathOf(pathRoles.source) ?? this.#path;
    this.variables = { SOURCE: this.#shownPath };
  }

  change(changes: readonly SourceChange[]): boolean {
    this.#tables.varied.change(changes);
    return this.#tables.varied.isVaried;
  }

  async write(version: number, _now: Date, fault?: SourceFault): Promise<void> {
    this.#fault = fault;
    this.#reads = 0;
    this.hasFaultStruck = fault === 'missing';
    if (fault === 'missing') return this.lose();
    if (!this.#isOpen) await this.#open();
    const database = this.#databaseAt(this.#path);
    await database.use(async (query) => {
      const old = await query(
        "SELECT type, name FROM sqlite_master WHERE type IN ('table', 'view') AND name NOT GLOB 'sqlite_*'",
      );
      await query(
        [CHECKPOINT, ...old.map(({ type, name }) => `DROP ${type} IF EXISTS ${identifier(name)}`)].join('; '),
      );
    });
    await this.#tables.write(database, version);
  }

  grow(now: Date): Promise<void> {
    return this.write(this.#tables.grow(), now);
  }

  async lose(): Promise<void> {
    await this.processes.stop(APPLICATION);
    for (const ending of ENDINGS) {
      if (this.#isOpen && this.#shownPath !== this.#path)
        await this.place.overlay?.detach(this.#shownPath + ending, 'nothing');
      rmSync(this.#path + ending, { force: true });
    }
    this.#isOpen = false;
  }

  wordsForRun(): readonly string[] {
    if (this.#fault !== 'changing') return [];
    this.#readsGate ??= new CallGate(this.place, 'reads', readingCalls, (call) => this.#beforeRead(call));
    return this.#readsGate.words;
  }

  async endRun(): Promise<void> {
    await this.#change;
  }

  async damage(): Promise<string | undefined> {
    return this.#fault ? undefined : this.#tables.firstDifference(this.#databaseAt(this.#path));
  }

  async restoreWith(restore: (variables: Variables) => Promise<unknown>): Promise<Comparison> {
    const folder = this.place.folder('restored');
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder);
    await restore({ DESTINATION: join(folder, 'destination') });
    const [name] =
      [...filesIn(folder)].find(([, content]) => content.toString('latin1', 0, HEADER.length) === HEADER) ?? [];
    if (name === undefined) return { restorable: false, problem: 'the restore gives no SQLite database' };
    const database = this.#databaseAt(join(folder, name));
    const [health] = await database.use((query) => query('PRAGMA integrity_check(1)'));
    if (health?.integrity_check === 'ok') return this.#tables.compare(database);
    return { restorable: false, problem: `the restored database is damaged: ${health?.integrity_check}` };
  }

  /** While one connection stays open, no other moves the log into the main file when it closes. */
  async #open(): Promise<void> {
    // A job that has found no database may have created an empty one.
    await this.lose();
    const ready = join(dirname(this.#path), '../opened');
    rmSync(ready, { force: true });
    const statements = ['PRAGMA journal_mode = WAL; SELECT * FROM sqlite_master', `.once '${ready}'`, 'SELECT 1'];
    const [program = '', ...words] = this.#command(this.#path, ...statements, '.shell exec sleep 2000000');
    this.processes.start(APPLICATION, program, words);
    await retry(async () => {
      if (entryAt(ready) === undefined) throw new Error('sqlite3 has not opened its database');
    });
    if (this.#shownPath !== this.#path)
      for (const ending of ENDINGS) await this.place.overlay?.attach(this.#path + ending, this.#shownPath + ending);
    this.#isOpen = true;
  }

  /** Changes the rows and moves the log into the main file, when the job has read a part of the database. */
  async #beforeRead(call: HeldCall): Promise<undefined> {
    const file = call.fileOf(0);
    if (this.hasFaultStruck || ![this.#shownPath, `${this.#shownPath}-wal`].includes(file)) return;
    this.#reads += 1;
    if (this.#reads <= READS_BEFORE_CHANGE && call.positionOf(0) === 0) return;
    this.hasFaultStruck = true;
    const statements = `${this.#tables.amendment}; ${CHECKPOINT}`;
    // A job that keeps writers out makes the change fail, which harms nothing.
    const change = this.#query(this.#path, statements).catch(() => undefined);
    this.#change = change;
    await within(durations.backups.writerPatienceMs, () => change);
  }

  #databaseAt(path: string): Database {
    return {
      use: (work) => work((statement) => this.#query(path, statement)),
      load: (file) => this.#run(path, file),
    };
  }

  /** The rows of the last statement that selects any. */
  async #query(path: string, statement: string): ReturnType<SelectRows> {
    const script = join(this.place.folder('sample'), `${this.#scripts++}.sql`);
    writeFileSync(script, `.mode json\n${statement};\n`);
    const output = await this.#run(path, script).finally(() => rmSync(script));
    const rows: unknown = JSON.parse(output.slice(output.lastIndexOf('\n[') + 1).trim() || '[]');
    return Array.isArray(rows) ? rows.filter(isObject) : [];
  }

  #run(path: string, script: string): Promise<string> {
    const settings = [
      `.timeout ${durations.backups.sqliteLockMs}`,
      '.output /dev/null',
      'PRAGMA wal_autocheckpoint = 0; PRAGMA synchronous = OFF',
      '.output',
    ];
    const [program = '', ...words] = this.#command(path, ...settings, `.read '${script}'`);
    return this.processes.run(program, words);
  }

  /** A sample or a restored file is not the kit's own, so the program runs in the fence. */
  #command(path: string, ...statements: readonly string[]): readonly string[] {
    return [...this.place.enter, this.#program, '-init', '/dev/null', '-batch', '-bail', path, ...statements];
  }
}
