/**
 * Generates the rows that a backup job is given to save, in numbered versions whose contents can be computed again. It
 * compares a restored database with them, to tell which version a backup holds and whether that is complete.
 */

import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../../../../../fixtures/errors.ts';
import { counted } from '../../../../../model/util/words.ts';
import type { DataSort } from '../../data.ts';
import type { Workplace } from '../fence/workplace.ts';
import type { LoadedJob } from '../file.ts';
import type { SelectRows, SourceDialect } from './dialect.ts';
import { comparisonWith, type Difference, excusedSorts } from './differences.ts';
import { sampleError, sampleStatements } from './sample.ts';
import { type Comparison, GROWTH_BYTES } from './source.ts';
import { VariedRows } from './variedRows.ts';

const ROWS = 40;
const USUAL_ROW_BYTES = 150;
/** What a change during a run appends to the tag of every row. */
const AMENDED = '+';

/** A database, as the kit fills and reads it. */
export interface Database {
  /** Runs statements in it. No connection stays, since a restore may drop the database. */
  use<Result>(work: (query: SelectRows) => Promise<Result>): Promise<Result>;
  /** Runs a file of statements by the database's own client, which alone knows all that a dump may contain. */
  load(file: string): Promise<unknown>;
}

interface Row {
  readonly id: number;
  /** The version, which is the same in all rows. */
  readonly tag: string;
  readonly body: string;
}

/** The rows of each table, or why they cannot be read. */
type Contents = ReadonlyMap<string, readonly Row[] | string>;

/** Two tables that get new rows in each version, and whatever was added to those. */
export class Tables {
  private readonly loaded: LoadedJob;
  private readonly dialect: SourceDialect;
  /** Dumps take them in this order. A user's sample may well have tables with the usual names. */
  readonly names: readonly [string, string];
  readonly varied: VariedRows;
  #version = 0;
  readonly #grown = new Set<number>();
  readonly #rowBytes: number;
  readonly #excused: readonly DataSort[];
  readonly #sampleFile: string;

  /** @throws JobError if the sample cannot be used. */
  constructor(loaded: LoadedJob, place: Workplace, dialect: SourceDialect) {
    this.loaded = loaded;
    this.dialect = dialect;
    const { sample, sourceMegabytes } = loaded.job;
    this.names = sample === undefined ? ['accounts', 'orders'] : ['tabletproof_accounts', 'tabletproof_orders'];
    this.varied = new VariedRows(dialect, this.names);
    this.#rowBytes = sourceMegabytes ? Math.ceil((sourceMegabytes * 2 ** 20) / (2 * ROWS)) : USUAL_ROW_BYTES;
    this.#excused = excusedSorts(loaded.job);
    this.#sampleFile = join(place.folder('sample'), 'sample.sql');
    writeFileSync(this.#sampleFile, sampleStatements(loaded) ?? '', { mode: 0o600 });
  }

  /** One transaction that changes both tables. */
  get amendment(): string {
    return this.dialect.appending(AMENDED, this.names);
  }

  /** Makes the latest version larger, and gives its number. It must then be written again. */
  grow(): number {
    this.#grown.add(this.#version);
    return this.#version;
  }

  /** Fills an empty database with a version. */
  async write(database: Database, version: number): Promise<void> {
    const { varied } = this;
    this.#version = version;
    if (varied.hasSample)
      await database.load(this.#sampleFile).catch((error: unknown) => {
        throw sampleError(this.loaded, `cannot be loaded: ${messageOf(error)}`);
      });
    const added = await database.use(async (query) => {
      for (const table of this.names) {
        const values = this.#rowsOf(table, version).map(({ id, tag, body }) => `(${id}, '${tag}', '${body}')`);
        await query(`CREATE TABLE ${table} (id integer PRIMARY KEY, tag varchar(20), body ${this.dialect.textType})`);
        await query(`INSERT INTO ${table} VALUES ${values.join(', ')}`);
      }
      for (const statement of varied.statements) await query(statement);
      return varied.remember(version, query);
    });
    if (varied.hasSample && added === 0)
      throw sampleError(
        this.loaded,
        "adds nothing to the job's database. If it names a database, name the same under `env`",
      );
  }

  /** How a database differs from the latest version. */
  async firstDifference(database: Database): Promise<string | undefined> {
    return this.#differences(await this.#read(database), this.#version)[0];
  }

  /** @param beside gives the differences of a version that lie outside the database. */
  async compare(database: Database, beside?: (version: number) => Promise<readonly Difference[]>): Promise<Comparison> {
    const contents = await this.#read(database);
    const rows = [...contents.values()].flatMap((each) => (typeof each === 'string' ? [] : each));
    const version = Number.parseInt(rows[0]?.tag ?? '', 10);
    if (!(version >= 0)) return { restorable: false, problem: 'the restore leaves the database without its rows' };
    const isMixed = new Set(rows.map(({ tag }) => tag.endsWith(AMENDED))).size > 1;
    const mixture = isMixed ? ['it mixes rows from before and after the change'] : [];
    const problem = [...this.#differences(contents, version), ...mixture].join(', ');
    if (problem !== '') return { restorable: false, version, problem };
    const others = this.varied.has(version)
      ? await database.use((query) => this.varied.differences(version, query))
      : [];
    return comparisonWith(version, [...others, ...((await beside?.(version)) ?? [])], this.#excused);
  }

  #rowsOf(table: string, version: number): readonly Row[] {
    const bytes = this.#rowBytes + (this.#grown.has(version) ? GROWTH_BYTES / (2 * ROWS) : 0);
    return Array.from({ length: ROWS }, (_, id) => {
      const noise = createHash('shake128', { outputLength: Math.ceil(0.75 * bytes) });
      const body = `row-${id}-of-${table} ${noise.update(`${table} ${id} ${version}`).digest('base64')}`;
      return { id, tag: `${version}`, body };
    });
  }

  async #read(database: Database): Promise<Contents> {
    const contents = new Map<string, readonly Row[] | string>();
    try {
      await database.use(async (query) => {
        for (const table of this.names) {
          const rows = await query(`SELECT id, tag, body FROM ${table} ORDER BY id`);
          contents.set(
            table,
            rows.map(({ id, tag, body }) => ({ id: Number(id), tag: String(tag), body: String(body) })),
          );
        }
      });
    } catch (error) {
      contents.set(this.names.at(contents.size) ?? '', messageOf(error));
    }
    return contents;
  }

  #differences(contents: Contents, version: number): readonly string[] {
    return [...contents].flatMap(([table, rows]) => {
      if (typeof rows === 'string') return `the table ${table} cannot be read (${rows})`;
      if (rows.length !== ROWS) return `the table ${table} has ${counted(rows.length, 'row')} instead of ${ROWS}`;
      const isRight = ({ id, tag, body }: Row): boolean =>
        rows[id]?.id === id && rows[id].body === body && [tag, tag + AMENDED].includes(rows[id].tag);
      return this.#rowsOf(table, version).every(isRight) ? [] : `the table ${table} has other rows`;
    });
  }
}
