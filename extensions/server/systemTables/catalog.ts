import { tabletBalancedCell } from '../../../model/operations/balanceStates.ts';
import type { Rules } from '../../../model/replication/rules.ts';
import type { State } from '../../../model/replication/state.ts';
import { time } from '../../../model/views/columns.ts';
import { partitionsMetaView } from '../../../model/views/replication.ts';
import type { SharedCluster } from '../clusters/sharedData.ts';
import { type SystemTable, systemDefinition } from './systemTable.ts';

/** partitions_meta where data lies on backends; a release has more columns. */
export function partitionsTable(state: State, rules: Rules): SystemTable {
  const showsBalance = state.profile.edition !== undefined;
  const names = [...Object.keys(partitionsMetaView.columns), ...(showsBalance ? ['TABLET_BALANCED'] : [])];
  const types = names.map((name) => [name, /_(ID|VERSION|BALANCED)$/.test(name) ? 'bigint' : 'varchar'] as const);
  return {
    definition: systemDefinition(Object.fromEntries(types)),
    rows: state.tables.flatMap(({ database, name, medium, partitions }) =>
      partitions.map((partition) => [
        database,
        name,
        partition.name,
        String(partition.id),
        String(partition.visibleVersion),
        String(partition.committedVersion + 1),
        ...(showsBalance ? [tabletBalancedCell(state, rules, medium, partition)] : []),
      ]),
    ),
  };
}

/** partitions_meta where data is shared: every table has one partition of its own name. */
export function sharedDataPartitionsTable({ state }: SharedCluster): SystemTable {
  return {
    definition: systemDefinition({
      DB_NAME: 'varchar',
      TABLE_NAME: 'varchar',
      PARTITION_NAME: 'varchar',
      PARTITION_ID: 'bigint',
      VISIBLE_VERSION: 'bigint',
      STORAGE_PATH: 'varchar',
    }),
    rows: state.meta.tables.map((table) => [
      table.database,
      table.name,
      table.name,
      String(table.id),
      String(table.visibleVersion),
      table.path,
    ]),
  };
}

/** recyclebin_catalogs: dropped tables. Those of a database that was dropped as well keep its id. */
export function recycleBinTable({ state: { meta, profile } }: SharedCluster): SystemTable {
  return {
    definition: systemDefinition({
      TYPE: 'varchar',
      NAME: 'varchar',
      DB_ID: 'bigint',
      TABLE_ID: 'bigint',
      PARTITION_ID: 'bigint',
      DROP_TIME: 'datetime',
    }),
    rows: meta.recycled.map(({ table: { name, path, id }, droppedMs }) => {
      const database = /\/db(\d+)\//.exec(path)?.[1] ?? null;
      return ['Table', name, database, String(id), null, time.encode(droppedMs, profile)];
    }),
  };
}

/** tables_config: the volume of each table is among its properties. */
export function configsTable({ state: { meta } }: SharedCluster): SystemTable {
  return {
    definition: systemDefinition({ TABLE_SCHEMA: 'varchar', TABLE_NAME: 'varchar', PROPERTIES: 'varchar' }),
    rows: meta.tables.map(({ database, name, volume }) => [database, name, JSON.stringify({ storage_volume: volume })]),
  };
}
