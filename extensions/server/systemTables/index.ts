import type { Rules } from '../../../model/replication/rules.ts';
import type { State } from '../../../model/replication/state.ts';
import type { Cluster } from '../clusters/cluster.ts';
import type { SharedCluster } from '../clusters/sharedData.ts';
import { fixedLists } from '../data/fixedLists.ts';
import { analyzing } from '../replies/index.ts';
import type { Session } from '../session/session.ts';
import type { TableName } from '../sql/index.ts';
import { backendConfigsTable, backendTabletsTable } from './backends.ts';
import { configsTable, partitionsTable, recycleBinTable, sharedDataPartitionsTable } from './catalog.ts';
import { schedulesTable } from './schedules.ts';
import { jobsTable, snapshotsTable } from './snapshots.ts';
import {
  columnsTable,
  createdTables,
  emptyTables,
  type ListedTable,
  listTable,
  schemataTable,
  tablesTable,
  viewsTable,
} from './standard.ts';
import type { SystemTable } from './systemTable.ts';

/** How a table is read in each kind of cluster; where it is not there its name is unknown. */
interface Reading {
  readonly replicated?: (state: State, rules: Rules) => SystemTable;
  readonly sharedData?: (shared: SharedCluster) => SystemTable;
  /** The same in both. */
  readonly both?: (cluster: Cluster) => SystemTable;
}

const schema = 'information_schema';

/** The tables of information_schema, by name. */
const tables: ReadonlyMap<string, Reading> = new Map<string, Reading>([
  ['be_configs', { both: backendConfigsTable }],
  ['be_tablets', { replicated: backendTabletsTable }],
  [
    'character_sets',
    {
      both: () =>
        listTable('CHARACTER_SET_NAME DESCRIPTION DEFAULT_COLLATE_NAME MAXLEN:bigint', fixedLists.charsets.rows),
    },
  ],
  [
    'collations',
    {
      both: () =>
        listTable(
          'COLLATION_NAME CHARACTER_SET_NAME ID:bigint IS_DEFAULT IS_COMPILED SORTLEN:bigint',
          fixedLists.collations.rows,
        ),
    },
  ],
  ['columns', { both: (cluster) => columnsTable(() => listedTables(cluster)) }],
  ['engines', { both: () => listTable('ENGINE SUPPORT COMMENT TRANSACTIONS XA SAVEPOINTS', fixedLists.engines.rows) }],
  ['fe_tablet_schedules', { replicated: schedulesTable }],
  ['partitions_meta', { replicated: partitionsTable, sharedData: sharedDataPartitionsTable }],
  ['recyclebin_catalogs', { sharedData: recycleBinTable }],
  ['schemata', { both: schemataTable }],
  ['tables', { both: (cluster) => tablesTable(() => listedTables(cluster)) }],
  ['tables_config', { sharedData: configsTable }],
  ['views', { both: (cluster) => viewsTable(createdTables(cluster)) }],
  [
    'cluster_snapshots',
    {
      replicated: ({ profile }) => snapshotsTable(profile),
      sharedData: (shared) => snapshotsTable(shared.state.profile, shared),
    },
  ],
  [
    'cluster_snapshot_jobs',
    {
      replicated: ({ profile }) => jobsTable(profile),
      sharedData: (shared) => jobsTable(shared.state.profile, shared),
    },
  ],
  ...Object.entries(emptyTables).map(([name, definition]): [string, Reading] => [
    name,
    { both: () => ({ definition, rows: [] }) },
  ]),
]);

/** The table of information_schema of that name; undefined for names of other databases, refused when there is none. */
export function systemTable({ cluster, database }: Session, name: TableName): SystemTable | undefined {
  if ((name.database ?? database)?.toLowerCase() !== schema) return undefined;
  const table = read(cluster, name.table.toLowerCase());
  if (table === undefined) throw analyzing(`Unknown table '${schema}.${name.table}'`, 'unknownTable');
  return table;
}

/** The tables of a database, by name. */
export function tablesIn(cluster: Cluster, database: string): readonly ListedTable[] {
  if (database === schema) return systemTables(cluster);
  return createdTables(cluster)
    .filter((table) => table.database === database)
    .sort((left, right) => (left.name < right.name ? -1 : Number(left.name > right.name)));
}

/** Every table of a cluster: those of the server itself, and those that somebody has created. */
function listedTables(cluster: Cluster): readonly ListedTable[] {
  return [...systemTables(cluster), ...createdTables(cluster)];
}

function systemTables(cluster: Cluster): readonly ListedTable[] {
  return [...tables.keys()].sort().flatMap((name): ListedTable[] => {
    const definition = read(cluster, name)?.definition;
    return definition === undefined ? [] : [{ database: schema, name, type: 'SYSTEM VIEW', definition }];
  });
}

function read(cluster: Cluster, name: string): SystemTable | undefined {
  const { replicated, sharedData, both } = tables.get(name) ?? {};
  if (both !== undefined) return both(cluster);
  return cluster.shared === undefined ? replicated?.(cluster.state, cluster.rules) : sharedData?.(cluster.shared);
}
