/**
 * Provides a real PostgreSQL or MySQL database as the data that a backup job saves. The kit fills two tables and
 * compares them after each restore. As faults, it makes the server unreachable, cuts a dump off, or changes rows during
 * a dump.
 */

import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { messageOf } from '../../../../../fixtures/errors.ts';
import { counted } from '../../../../../model/util/words.ts';
import type { Processes } from '../../../../host/processes/processes.ts';
import { within } from '../../../history/run.ts';
import type { SourceFault } from '../../driver.ts';
import type { Workplace } from '../fence/workplace.ts';
import type { JobFile } from '../file.ts';
import { DatabaseProxy } from './databaseProxy.ts';
import { type DatabaseServer, ServerHost } from './databaseServer.ts';
import { startMysql } from './mysql.ts';
import { startPostgres } from './postgres.ts';
import { type Comparison, GROWTH_BYTES, type JobSource, type Variables, WRITER_PATIENCE_MS } from './source.ts';

/** Dumps take them in this order. */
const tables = ['accounts', 'orders'] as const;
const ROWS = 40;
const USUAL_ROW_BYTES = 150;
/** What a change during a run appends to the tag of every row. */
const AMENDED = '+';

interface Row {
  readonly id: number;
  /** The version, which is the same in all rows. */
  readonly tag: string;
  readonly body: string;
}

/** The rows of each table, or why they cannot be read. */
type Contents = ReadonlyMap<string, readonly Row[] | string>;

/** Restores go into the same database, which is emptied first: a dump may name the database that it came from. */
export class DatabaseSource implements JobSource {
  readonly variables: Variables;
  readonly faults = ['unreachable', 'dying', 'changing'] as const;
  hasFaultStruck = false;
  #version = 0;
  readonly #grown = new Set<number>();
  #fault: SourceFault | undefined;
  #change: Promise<unknown> | undefined;

  private constructor(
    private readonly server: DatabaseServer,
    private readonly proxy: DatabaseProxy,
    private readonly rowBytes: number,
  ) {
    this.variables = server.variables;
  }

  /** @throws JobError if the server is not installed. */
  static async start(job: JobFile, place: Workplace, processes: Processes): Promise<DatabaseSource> {
    // A value with a variable in it refers to what the kit sets.
    const given = Object.entries(job.env ?? {}).flatMap(([name, value]) =>
      /\$/.test(`${value}`) ? [] : [[name, `${value}`]],
    );
    const start = job.source === 'postgres' ? startPostgres : startMysql;
    const server = await start(new ServerHost(place, processes), Object.fromEntries(given));
    const proxy = new DatabaseProxy(server.socket);
    const socket = join(place.folder('sockets'), 'database');
    proxy.entrance().listen({ path: socket, writableAll: true });
    await place.listen(proxy.entrance(), server.port);
    await place.overlay?.link(socket, server.usualSockets);
    const bytes = job.sourceMegabytes && Math.ceil((job.sourceMegabytes * 2 ** 20) / (tables.length * ROWS));
    return new DatabaseSource(server, proxy, bytes ?? USUAL_ROW_BYTES);
  }

  async write(version: number, _now: Date, fault?: SourceFault): Promise<void> {
    const { server, proxy } = this;
    this.#version = version;
    this.#fault = fault;
    await server.clear();
    await server.use(async (query) => {
      for (const table of tables) {
        const values = this.#rowsOf(table, version).map(({ id, tag, body }) => `(${id}, '${tag}', '${body}')`);
        await query(`CREATE TABLE ${table} (id integer PRIMARY KEY, tag varchar(20), body ${server.textType})`);
        await query(`INSERT INTO ${table} VALUES ${values.join(', ')}`);
      }
    });
    this.hasFaultStruck = fault === 'unreachable';
    if (fault === 'unreachable') proxy.goDown();
    if (fault === 'dying') this.#strikeAt(new RegExp(`row-[23]\\d-of-${tables[1]}`), () => proxy.goDown());
    if (fault === 'changing') this.#strikeAt(/row-\d+-of-/, () => this.#amend());
  }

  grow(now: Date): Promise<void> {
    this.#grown.add(this.#version);
    return this.write(this.#version, now);
  }

  wordsForRun(): readonly string[] {
    return [];
  }

  async endRun(): Promise<void> {
    this.proxy.trigger = undefined;
    this.proxy.comeUp();
    await this.#change;
  }

  async damage(): Promise<string | undefined> {
    return this.#fault ? undefined : this.#differences(await this.#read(), this.#version)[0];
  }

  async restoreWith(restore: (variables: Variables) => Promise<unknown>): Promise<Comparison> {
    await this.endRun();
    await this.server.clear();
    await restore({});
    const contents = await this.#read();
    const rows = [...contents.values()].flatMap((each) => (typeof each === 'string' ? [] : each));
    const version = Number.parseInt(rows[0]?.tag ?? '', 10);
    if (!(version >= 0)) return { restorable: false, problem: 'the restore leaves the database without its rows' };
    const isMixed = new Set(rows.map(({ tag }) => tag.endsWith(AMENDED))).size > 1;
    const mixture = isMixed ? ['it mixes rows from before and after the change'] : [];
    const problem = [...this.#differences(contents, version), ...mixture].join(', ');
    return problem === '' ? { restorable: true, version } : { restorable: false, version, problem };
  }

  #strikeAt(pattern: RegExp, strike: () => unknown): void {
    const act = (): unknown => {
      this.hasFaultStruck = true;
      return strike();
    };
    this.proxy.trigger = { pattern, act };
  }

  /** Changes both tables in one transaction. A deadlock with the dump's locks undoes that, and harms nothing. */
  async #amend(): Promise<void> {
    const change = this.server.use((query) => query(this.server.appending(AMENDED, tables))).catch(() => undefined);
    this.#change = change;
    await within(WRITER_PATIENCE_MS, () => change);
  }

  #rowsOf(table: string, version: number): readonly Row[] {
    const bytes = this.rowBytes + (this.#grown.has(version) ? GROWTH_BYTES / (tables.length * ROWS) : 0);
    return Array.from({ length: ROWS }, (_, id) => {
      const noise = createHash('shake128', { outputLength: Math.ceil(0.75 * bytes) });
      const body = `row-${id}-of-${table} ${noise.update(`${table} ${id} ${version}`).digest('base64')}`;
      return { id, tag: `${version}`, body };
    });
  }

  async #read(): Promise<Contents> {
    const contents = new Map<string, readonly Row[] | string>();
    try {
      await this.server.use(async (query) => {
        for (const table of tables) {
          const rows = await query(`SELECT id, tag, body FROM ${table} ORDER BY id`);
          contents.set(
            table,
            rows.map(({ id, tag, body }) => ({ id: Number(id), tag: String(tag), body: String(body) })),
          );
        }
      });
    } catch (error) {
      contents.set(tables[contents.size] ?? '', messageOf(error));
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
