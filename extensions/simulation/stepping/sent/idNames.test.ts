import { expect, test } from 'vitest';
import { IdNames } from './idNames.ts';

const field = (path: string, ...ids: number[]) => new Map([[path, new Set(ids.map(String))]]);

test.each([
  ['task.publish.partition_id', 15, ['partition 2']],
  ['sink.partition.partitions.id', 12, ['partition 1']],
  ['.partitionId', 11, ['table 1']],
  ['task.alter.schema_id', 14, ['another object']],
  ['task.publish.transaction_id', 11, ['load 1']],
  ['.minActiveTxnId', 12, ['a transaction before load 2']],
  ['task.clone.backend_id', 12, []],
])('%s = %i is %j, wherever a build begins to count', (path, id, expected) => {
  for (const shift of [0, 10_000]) {
    const names = new IdNames();
    names.learn(field('sink.txn_id', shift + 11));
    names.learn(field('task.create_tablet_req.table_id', shift + 11));
    names.learn(field('task.create_tablet_req.partition_id', shift + 15, shift + 12));
    expect([...(names.namedIn(field(path, shift + id)).get(`${path} of`) ?? [])]).toEqual(expected);
  }
});

test('a column keeps its number', () => {
  expect([...new IdNames().namedIn(field('task.columns.col_unique_id', 3)).values()]).toEqual([new Set(['column 3'])]);
});
