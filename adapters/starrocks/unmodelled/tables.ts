import type { TableAction } from '../../../model/commands/unmodelled.ts';
import { DEFAULT_ROW_BYTES } from '../../../model/replication/usage.ts';
import type { Outcome } from '../../../model/scenario.ts';
import type { Wire } from '../connection/wire.ts';
import type { Names } from '../names.ts';
import { tableOf } from '../statements/quoting.ts';
import { createTableStatement } from '../statements/tables.ts';
import { ask, askAny, refused } from './ask.ts';
import type { Layouts } from './layouts.ts';

/** What an action needs of its session. */
interface Scene {
  readonly wire: Wire;
  readonly names: Names;
  readonly layouts: Layouts;
}

type Recreation = Extract<TableAction, `recreate${string}`>;

/** Carries out an action on a table. */
export async function onTable(action: TableAction, name: string, scene: Scene): Promise<Outcome> {
  if (action === 'recreateAutomatic' || action === 'recreateRandom') return recreate(action, name, scene);
  const look = scene.names.table(name);
  const count = look?.partitions.length ?? 0;
  // Rows name their partition by its place, so only the last one may come and go.
  if (action.startsWith('dropPartition') && count < 2) return refused(`${name} has no second partition`);
  if (look !== undefined && (action === 'changeSchema' || action === 'addRollup')) scene.layouts.note(look);
  const values = scene.layouts.values(name, ['p1'], 'overwrite');
  return askAny(scene.wire, statementsOn(tableOf(name, scene.names.home), count, values)[action]);
}

/** The statements of each action on a table with so many partitions. Of several, the first that is taken counts. */
export function statementsOn(
  table: string,
  count: number,
  values: string,
): Record<Exclude<TableAction, Recreation>, readonly string[]> {
  const alter = `ALTER TABLE ${table}`;
  return {
    truncate: [`TRUNCATE TABLE ${table}`],
    overwrite: [`INSERT OVERWRITE ${table} PARTITION (p1) (p, k, v) VALUES ${values}`],
    addPartition: [`${alter} ADD PARTITION p${count + 1} VALUES LESS THAN ("${count + 1}")`],
    dropPartition: [`${alter} DROP PARTITION p${count}`],
    dropPartitionByForce: [`${alter} DROP PARTITION p${count} FORCE`],
    recoverPartition: [`RECOVER PARTITION p${count + 1} FROM ${table}`],
    addTemporaryPartition: ['LESS THAN', 'IN'].map((how) => `${alter} ADD TEMPORARY PARTITION tp1 VALUES ${how} ("1")`),
    replacePartition: [`${alter} REPLACE PARTITION (p1) WITH TEMPORARY PARTITION (tp1)`],
    dropWithoutForce: [`DROP TABLE ${table}`],
    recover: [`RECOVER TABLE ${table}`],
    moveToSsd: [`${alter} MODIFY PARTITION (*) SET ("storage_medium" = "SSD")`],
    moveToHdd: [`${alter} MODIFY PARTITION (*) SET ("storage_medium" = "HDD")`],
    disableReplicatedStorage: [`${alter} SET ("replicated_storage" = "false")`],
    colocate: [`${alter} SET ("colocate_with" = "g1")`],
    // A bloom filter needs new tablets in every release, and leaves the columns as they are.
    changeSchema: ['k', 'v'].map((column) => `${alter} SET ("bloom_filter_columns" = "${column}")`),
    addColumn: [`${alter} ADD COLUMN w INT`, `${alter} DROP COLUMN w`],
    addRollup: [`${alter} ADD ROLLUP r1 (k, p, v)`],
    cancelAlter: ['COLUMN', 'ROLLUP'].map((job) => `CANCEL ALTER TABLE ${job} FROM ${table}`),
  };
}

async function recreate(action: Recreation, table: string, { wire, names, layouts }: Scene): Promise<Outcome> {
  const look = names.table(table);
  if (look === undefined) return refused(`there is no table ${table}`);
  const { replicationNum, writeQuorum } = look;
  const shape = {
    buckets: layouts.note(look, Number(action === 'recreateAutomatic')),
    partitions: look.partitions.map(({ name }) => name),
  };
  const plain = createTableStatement({ do: 'createTable', table, replicationNum, writeQuorum, ...shape }, names.home);
  const creation =
    action === 'recreateAutomatic'
      ? plain.replace('p INT', 'p INT NOT NULL').replace(/RANGE\(p\).* DISTRIBUTED/, '(p) DISTRIBUTED')
      : plain
          .replace('HASH(k)', 'RANDOM')
          .replace(/\)$/, `, "bucket_size" = "${DEFAULT_ROW_BYTES}", "mutable_bucket_num" = "${shape.buckets}")`);
  return ask(wire, `DROP TABLE ${tableOf(table, names.home)} FORCE`, creation);
}
