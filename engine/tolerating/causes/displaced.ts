import type { Command } from '../../../model/scenario.ts';
import type { Subject } from '../../../properties/questions/index.ts';

/** What matters here of an observation with shared data. */
interface Seen {
  readonly jobs: readonly { readonly SNAPSHOT_NAME: string }[];
  readonly catalog: {
    readonly databases: readonly string[];
    readonly tables: readonly { readonly database: string; readonly name: string }[];
  };
}

/** The names of the tables that a dropped database has had, and of the snapshots that may hold them. */
interface Dropped {
  readonly tables: readonly string[];
  readonly snapshots: readonly string[];
}

/** Follows the dropped databases that a later one of the same name has pushed out of the recycle bin (storage.md#databases-of-the-same-name). */
export class DisplacedDatabases {
  /** By database, also those that were dropped before it. */
  readonly #tables = new Map<string, Set<string>>();
  readonly #inBin = new Map<string, Dropped>();
  /** Each table of one of them, in each snapshot from before its drop. */
  readonly subjects: Subject[] = [];

  /** Told of each step. */
  follow(command?: Command, before?: Seen, after?: Seen): void {
    if (command?.do !== 'dropObject' || before === undefined) return;
    for (const { database, name } of before.catalog.tables)
      this.#tables.set(database, new Set(this.#tables.get(database)).add(name));
    if (command.object.kind !== 'database') return;
    const { name } = command.object;
    if (!before.catalog.databases.includes(name) || after?.catalog.databases.includes(name) === true) return;
    const earlier = this.#inBin.get(name);
    for (const job of earlier?.snapshots ?? [])
      this.subjects.push(...(earlier?.tables ?? []).map((table) => ({ table, job })));
    this.#inBin.set(name, {
      tables: [...(this.#tables.get(name) ?? [])],
      snapshots: before.jobs.map((row) => row.SNAPSHOT_NAME),
    });
    this.#tables.delete(name);
  }
}
