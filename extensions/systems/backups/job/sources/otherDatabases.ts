/**
 * Keeps the further databases that `data.ts` adds to a job's server, and compares a restore with them. A job need not
 * save them. But one that saves some is meant to save the whole server, and must not lose others for their names.
 */

import type { SelectRows } from './dialect.ts';
import type { Difference } from './differences.ts';

/** What a server does with any of its databases. */
export interface Databases {
  /** The name of the job's own. */
  readonly own: string;
  create(name: string): Promise<unknown>;
  /** Does nothing if there is no such database. */
  drop(name: string): Promise<unknown>;
  use<Result>(name: string, work: (query: SelectRows) => Promise<Result>): Promise<Result>;
}

/** One for each server. */
export class OtherDatabases {
  private readonly server: Databases;
  readonly names = new Set<string>();
  readonly #versions = new Map<number, readonly string[]>();

  constructor(server: Databases) {
    this.server = server;
  }

  /** Adds a database to the next version. */
  add(name: string): void {
    if (name !== this.server.own) this.names.add(name);
  }

  async clear(): Promise<void> {
    for (const name of this.names) await this.server.drop(name);
  }

  /** Creates the databases on a server that has been cleared. */
  async write(version: number): Promise<void> {
    this.#versions.set(version, [...this.names]);
    for (const name of this.names) {
      await this.server.create(name);
      await this.server.use(name, async (query) => {
        await query('CREATE TABLE entries (id integer)');
        await query(`INSERT INTO entries VALUES (${version})`);
      });
    }
  }

  /** How the server differs from a version. */
  async differences(version: number): Promise<readonly Difference[]> {
    const wanted = this.#versions.get(version) ?? [];
    const lost: string[] = [];
    for (const name of wanted) {
      const rows = await this.server.use(name, (query) => query('SELECT id FROM entries')).catch(() => []);
      if (!rows.some(({ id }) => Number(id) === version)) lost.push(name);
    }
    const sort = lost.length < wanted.length ? 'database-names' : 'databases';
    return lost.map((name) => ({ text: `the database ${name} is missing`, sorts: [sort] }));
  }
}
