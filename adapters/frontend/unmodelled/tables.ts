import type { TableAction } from '../../../model/commands/unmodelled.ts';
import { SCENARIO_DATABASE } from '../../../model/replication/names.ts';
import type { Outcome } from '../../../model/scenario.ts';
import { tableOf } from '../../starrocks/statements/quoting.ts';
import { createTableStatement } from '../../starrocks/statements/tables.ts';
import { ROW_BYTES } from '../backends/tablet.ts';
import { ask, askAny, refused } from './ask.ts';
import type { Scene } from './scene.ts';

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
  return askAny(scene.wire, statementsOn(tableOf(name, SCENARIO_DATABASE), count, values)[action]);
}

/** Of several statements, the first that is taken counts. */
function statementsOn(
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
  const plain = createTableStatement(
    { do: 'createTable', table, replicationNum, writeQuorum, ...shape },
    SCENARIO_DATABASE,
  );
  const creation =
    action === 'recreateAutomatic'
      ? plain.replace('p INT', 'p INT NOT NULL').replace(/RANGE\(p\).* DISTRIBUTED/, '(p) DISTRIBUTED')
      : plain
          .replace('HASH(k)', 'RANDOM')
          .replace(/\)$/, `, "bucket_size" = "${ROW_BYTES}", "mutable_bucket_num" = "${shape.buckets}")`);
  return ask(wire, `DROP TABLE ${tableOf(table, SCENARIO_DATABASE)} FORCE`, creation);
}
