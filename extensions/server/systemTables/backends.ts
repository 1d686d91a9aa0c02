import { tabletsOfTable } from '../../../model/operations/lookup.ts';
import type { State } from '../../../model/replication/state.ts';
import { backendDefaults } from '../clusters/backendSettings.ts';
import type { Cluster } from '../clusters/cluster.ts';
import { type SystemTable, systemDefinition } from './systemTable.ts';

const configs = systemDefinition({ BE_ID: 'bigint', NAME: 'varchar', VALUE: 'varchar', DEFAULT: 'varchar' });

const tablets = systemDefinition({
  BE_ID: 'bigint',
  TABLE_ID: 'bigint',
  TABLET_ID: 'bigint',
  MAX_VERSION: 'bigint',
  NUM_ROWSET: 'bigint',
});

/** be_configs: the configuration of the backends that run. */
export function backendConfigsTable({ state, backendSettings, release }: Cluster): SystemTable {
  const rows = state.backends
    .filter(({ running }) => running)
    .flatMap(({ id, name: backend }) =>
      [...backendDefaults(state, release !== undefined)].map(([name, preset]) => [
        String(id),
        name,
        backendSettings.get(backend)?.get(name) ?? preset,
        preset,
      ]),
    );
  return { definition: configs, rows };
}

/** be_tablets: what the backends that run have on their disks, whatever the FE believes. */
export function backendTabletsTable(state: State): SystemTable {
  const running = new Set(state.backends.filter((backend) => backend.running).map(({ id }) => id));
  const rows = state.tables
    .flatMap((table) => tabletsOfTable(state, table))
    .flatMap(({ id, tableId, copies }) =>
      copies
        .filter(({ backendId }) => running.has(backendId))
        .map(({ backendId, version, rowsets }) => [backendId, tableId, id, version, rowsets.length].map(String)),
    );
  return { definition: tablets, rows };
}
