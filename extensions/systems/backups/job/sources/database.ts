/**
 * Provides a real PostgreSQL or MySQL server as the source that a backup job saves. As faults, it makes the server
 * unreachable, cuts a dump off, or changes rows during a dump.
 */

import { join } from 'node:path';
import { durations } from '../../../../host/durations.ts';
import type { Processes } from '../../../../host/processes/processes.ts';
import { within } from '../../../history/run.ts';
import type { SourceChange } from '../../data.ts';
import type { SourceFault } from '../../driver.ts';
import type { Workplace } from '../fence/workplace.ts';
import type { LoadedJob } from '../file.ts';
import { DatabaseProxy } from './databaseProxy.ts';
import { type DatabaseServer, ServerHost } from './databaseServer.ts';
import { startMysql } from './mysql.ts';
import { OtherDatabases } from './otherDatabases.ts';
import { startPostgres } from './postgres.ts';
import type { Comparison, JobSource, Variables } from './source.ts';
import { Tables } from './tables.ts';

const ANY_ROW = /row-\d+-of-/;

/** Restores go into the same database, which is emptied first: a dump may name the database that it came from. */
export class DatabaseSource implements JobSource {
  private readonly server: DatabaseServer;
  private readonly proxy: DatabaseProxy;
  private readonly tables: Tables;
  readonly variables: Variables;
  readonly faults = ['unreachable', 'dying', 'changing'] as const;
  hasFaultStruck = false;
  readonly #others: OtherDatabases;
  #fault: SourceFault | undefined;
  #change: Promise<unknown> | undefined;

  private constructor(server: DatabaseServer, proxy: DatabaseProxy, tables: Tables) {
    this.server = server;
    this.proxy = proxy;
    this.tables = tables;
    this.variables = server.variables;
    this.#others = new OtherDatabases(server.databases);
  }

  get mayHaveBeenRead(): boolean {
    return this.proxy.hasPassedRows;
  }

  /** @throws JobError if the server is not installed, or the sample cannot be used. */
  static async start(loaded: LoadedJob, place: Workplace, processes: Processes): Promise<DatabaseSource> {
    const { job } = loaded;
    // A value with a variable in it refers to what the kit sets.
    const given = Object.entries(job.env ?? {}).flatMap(([name, value]) =>
      /\$/.test(`${value}`) ? [] : [[name, `${value}`]],
    );
    const start = job.source === 'postgres' ? startPostgres : startMysql;
    const server = await start(new ServerHost(place, processes), Object.fromEntries(given));
    const proxy = new DatabaseProxy(server.socket, ANY_ROW);
    const socket = join(place.folder('sockets'), 'database');
    proxy.entrance().listen({ path: socket, writableAll: true });
    await place.listen(proxy.entrance(), server.port);
    await place.overlay?.link(socket, server.usualSockets);
    return new DatabaseSource(server, proxy, new Tables(loaded, place, server.dialect));
  }

  change(changes: readonly SourceChange[]): boolean {
    this.tables.varied.change(changes);
    for (const change of changes) {
      if (change.is === 'database') this.#others.add(change.name);
      const isSchema = change.is === 'object' && change.object === 'schema';
      if (isSchema && this.server.dialect.objects.schema.length === 0) this.#others.add('second_database');
    }
    return this.tables.varied.isVaried || this.#others.names.size > 0;
  }

  async write(version: number, _now: Date, fault?: SourceFault): Promise<void> {
    const { server, proxy, tables } = this;
    this.#fault = fault;
    await this.lose();
    await tables.write(server, version);
    await this.#others.write(version);
    this.hasFaultStruck = fault === 'unreachable';
    if (fault === 'unreachable') proxy.goDown();
    if (fault === 'dying') this.#strikeAt(new RegExp(`row-[23]\\d-of-${tables.names[1]}`), () => proxy.goDown());
    if (fault === 'changing') this.#strikeAt(ANY_ROW, () => this.#amend());
  }

  grow(now: Date): Promise<void> {
    return this.write(this.tables.grow(), now);
  }

  async lose(): Promise<void> {
    await this.server.clear();
    await this.#others.clear();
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
    return this.#fault ? undefined : this.tables.firstDifference(this.server);
  }

  async restoreWith(restore: (variables: Variables) => Promise<unknown>): Promise<Comparison> {
    await this.endRun();
    await this.lose();
    await restore({});
    return this.tables.compare(this.server, (version) => this.#others.differences(version));
  }

  #strikeAt(pattern: RegExp, strike: () => unknown): void {
    const act = (): unknown => {
      this.hasFaultStruck = true;
      return strike();
    };
    this.proxy.trigger = { pattern, act };
  }

  /** A deadlock with the dump's locks undoes the change, and harms nothing. */
  async #amend(): Promise<void> {
    const change = this.server.use((query) => query(this.tables.amendment)).catch(() => undefined);
    this.#change = change;
    await within(durations.backups.writerPatienceMs, () => change);
  }
}
