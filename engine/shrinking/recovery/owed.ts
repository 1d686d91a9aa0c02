import type { CatalogView, SharedTableView } from '../../../model/views/sharedData.ts';
import { type Moment, Restores, type SharedDataStep } from '../../../properties/questions/index.ts';

/** What a table must hold, and the objects below its path when it last could be read. */
export interface OwedRows {
  readonly loads: readonly string[];
  readonly objects: readonly string[];
}

/** What a cluster with shared data has had and nobody has dropped, or what the snapshot held that it was restored from. */
export class Owed {
  /** As `namesIn` gives them. */
  names: ReadonlySet<string> = new Set();
  /** By table. */
  readonly rows = new Map<string, OwedRows>();

  /** Takes in the next step. */
  enter(step: SharedDataStep): void {
    const { command, outcome, after } = step;
    const restored = Restores.endedIn(step);
    if (restored !== undefined) this.#restore(restored.moments ?? []);
    if (!after.isUp) return;
    const isDrop = command.do === 'dropObject' && outcome.kind !== 'refused';
    this.names = new Set([...(isDrop ? [] : this.names), ...namesIn(after.catalog)]);
    for (const name of this.rows.keys()) if (!this.names.has(`table ${name}`)) this.rows.delete(name);
    for (const table of after.catalog.tables) {
      const { loads = [], objects = [] } = this.rows.get(table.name) ?? {};
      const isLoaded = command.do === 'writeTable' && command.table === table.name && outcome.kind === 'loaded';
      this.rows.set(table.name, {
        loads: [...new Set([...loads, ...(table.loads ?? []), ...(isLoaded ? [command.load] : [])])],
        objects: table.loads === undefined ? objects : objectsOf(table, after.bucket.data),
      });
    }
  }

  /** A snapshot was captured at one of these moments, so it holds what all of them have. */
  #restore([first, ...others]: readonly Moment[]): void {
    const names = first === undefined ? [] : namesIn(first.catalog);
    this.names = new Set(names.filter((name) => others.every(({ catalog }) => namesIn(catalog).includes(name))));
    this.rows.clear();
    if (first === undefined) return;
    for (const table of first.catalog.tables) {
      if (!others.every(({ catalog }) => catalog.tables.some(({ path }) => path === table.path))) continue;
      const committed = [...first.committed].flatMap(([load, path]) => (path === table.path ? [load] : []));
      this.rows.set(table.name, {
        loads: [...(table.loads ?? []), ...committed],
        objects: objectsOf(table, first.data),
      });
    }
  }
}

/** The objects of a catalog that a snapshot must hold, as `user u1`. */
export function namesIn(catalog: CatalogView): readonly string[] {
  const { catalogs, databases, views, users, roles, grants, loadJobs, resourceGroups } = catalog;
  const tables = catalog.tables.map(({ name }) => name);
  const lists = { catalog: catalogs, database: databases, table: tables, view: views, user: users, role: roles };
  return Object.entries({ ...lists, grant: grants, 'load job': loadJobs, 'resource group': resourceGroups }).flatMap(
    ([kind, names]) => names.map((name) => `${kind} ${name}`),
  );
}

function objectsOf({ path }: SharedTableView, data: ReadonlyMap<string, string>): readonly string[] {
  return [...data.keys()].filter((key) => key.startsWith(path)).map((key) => key.slice(path.length));
}
