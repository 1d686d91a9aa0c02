import { createTable, load, wait } from '../../../model/commands/script.ts';
import { type TableAction, tableActions } from '../../../model/commands/unmodelled.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import type { Random } from '../random.ts';
import { withCommands } from './aiming.ts';
import { movesAfter } from './secondActor.ts';

const partitions = ['p1', 'p2'];
const opening = [createTable({ partitions, replicationNum: 2 }), load('l1', 't1', partitions)];
const needs: Partial<Record<TableAction, TableAction>> = {
  recover: 'dropWithoutForce',
  recoverPartition: 'dropPartition',
  replacePartition: 'addTemporaryPartition',
  cancelAlter: 'changeSchema',
};
/** Each way to load. The kind of a table decides which calls a backend makes for them. */
const loads: readonly Command[] = [
  { do: 'beginLoad', load: 'l2', table: 't1', partitions },
  { do: 'commitLoad', load: 'l2' },
  load('l3', 't1', partitions),
  { do: 'beginLoad', load: 'l4', table: 't1', partitions },
  { do: 'prepareLoad', load: 'l4' },
  { do: 'commitLoad', load: 'l4' },
  { do: 'beginLoad', load: 'l5', table: 't1', partitions },
  { do: 'abortLoad', load: 'l5' },
  { do: 'query', table: 't1' },
];

/**
 * A short scenario for each request, with the work of daemons that follows it. A search may come to a request late or never, and a
 * race repeats all the steps before it.
 * @param like gives the profile and the suite
 */
export function requestScenarios(like: Scenario, random: Random): Scenario[] {
  const topology = plainCluster(3);
  const onTable = tableActions.map((last) => [
    ...[needs[last] ?? [], last].flat().map((action): Command => ({ do: 'unmodelled', action, table: 't1' })),
    ...(/^recreate|Storage$/.test(last) ? loads : []),
  ]);
  const others = movesAfter(opening, topology, random)
    .map(({ commands }) => commands)
    .filter(([first]) => first?.do !== 'load' && !(first?.do === 'unmodelled' && first.table !== undefined));
  return [...onTable, ...others].map((request) =>
    withCommands({ ...like, topology }, [...opening, ...request, wait(12_000)]),
  );
}
