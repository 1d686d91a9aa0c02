/** Reads what the tables and the jobs of a frontend need, and looks for it as a compute node would. It judges nothing. */

import type { Wire } from '../../../../../adapters/starrocks/connection/wire.ts';
import { cell, rowsIn } from '../../../../../adapters/starrocks/sharedData/catalog.ts';
import { doubleQuoted, quoted } from '../../../../../adapters/starrocks/statements/quoting.ts';
import type { SharedTableView } from '../../../../../model/views/sharedData.ts';
import type { CleanUp } from '../../../backends/computeNodes/bucket.ts';
import { Refusal } from '../../../backends/refusal.ts';
import type { Jvm } from '../../../stepping/jvm.ts';
import type { Outside } from '../outside.ts';

/** A tablet that the catalog lists. */
export interface StockedTablet {
  readonly id: number;
  readonly table: string;
  /** A job still fills it, so it has no visible version. */
  readonly isShadow: boolean;
  /** The keys of the objects of its visible version. */
  readonly keys: readonly string[];
  /** Why a node does not find its shard or one of those objects. */
  readonly lack?: string | undefined;
  /** What a rewrite or a publication for it has not found since the stock was last taken. */
  readonly miss?: string | undefined;
}

/** A job of a table that the catalog lists. */
export interface StockedJob {
  readonly id: string;
  readonly table: string;
  readonly state: string;
  /** Why it was cancelled. */
  readonly message: string;
}

/** What a cluster needs at one moment, and what its store has. */
export interface Stock {
  readonly tablets: readonly StockedTablet[];
  readonly jobs: readonly StockedJob[];
  readonly stored: ReadonlySet<string>;
  /** By key, the clean-up that has deleted an object. */
  readonly cleanUps: ReadonlyMap<string, CleanUp>;
}

/** Takes the stock of these tables. No time passes meanwhile. */
export async function takeStock(jvm: Jvm, outside: Outside, tables: readonly SharedTableView[]): Promise<Stock> {
  const tablets: StockedTablet[] = [];
  for (const table of tables)
    for (const { id, version } of await tabletsOf(jvm.observingWire, table)) {
      const found = await jvm.simulation.until(lookUp(outside, id, version), false);
      tablets.push({ id, table: table.name, isShadow: version === undefined, ...found, miss: outside.misses.get(id) });
    }
  outside.misses.clear();
  const stored = new Set((await outside.objects.list('')).map(({ key }) => key));
  return { tablets, jobs: await jobsOf(jvm.observingWire, tables), stored, cleanUps: outside.cleanUps };
}

async function lookUp(outside: Outside, id: number, version?: number): Promise<Pick<StockedTablet, 'keys' | 'lack'>> {
  try {
    const tablet = await outside.tablet(id);
    const names = version === undefined ? [] : await tablet.objectsAt(version);
    return { keys: names.map((name) => tablet.folder.prefix + name) };
  } catch (error) {
    if (error instanceof Refusal) return { keys: [], lack: error.message };
    throw error;
  }
}

/** Each with its visible version, if it has one. */
async function tabletsOf(wire: Wire, { database, name }: SharedTableView) {
  const below = (...path: readonly string[]) =>
    rowsOf(wire, `SHOW PROC ${doubleQuoted(['/dbs', database, name, 'partitions', ...path].join('/'))}`);
  const tablets: { readonly id: number; readonly version: number | undefined }[] = [];
  for (const partition of await below())
    for (const index of await below(cell(partition, 'PartitionId'))) {
      const version = cell(index, 'State') === 'SHADOW' ? undefined : Number(cell(partition, 'VisibleVersion'));
      for (const tablet of await below(cell(partition, 'PartitionId'), cell(index, 'IndexId')))
        tablets.push({ id: Number(cell(tablet, 'TabletId')), version });
    }
  return tablets;
}

async function jobsOf(wire: Wire, tables: readonly SharedTableView[]): Promise<readonly StockedJob[]> {
  const jobs: StockedJob[] = [];
  for (const database of new Set(tables.map((table) => table.database)))
    for (const kind of ['COLUMN', 'ROLLUP'])
      for (const row of await rowsOf(wire, `SHOW ALTER TABLE ${kind} FROM ${quoted(database)}`))
        jobs.push({
          id: cell(row, 'JobId'),
          table: cell(row, 'TableName'),
          state: cell(row, 'State'),
          message: cell(row, 'Msg'),
        });
  // Some releases list a schema change among the rollups too, under the wrong columns.
  const once = jobs.filter(({ id }, nth) => jobs.findIndex((job) => job.id === id) === nth);
  return once.filter(({ table }) => tables.some(({ name }) => name === table));
}

/** A view that fails is an exception of the frontend, which another check reports. */
async function rowsOf(wire: Wire, sql: string): Promise<ReturnType<typeof rowsIn>> {
  const answer = await wire.ask(sql, 'any');
  return answer.kind === 'rows' ? rowsIn(answer) : [];
}
