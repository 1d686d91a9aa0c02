import {
  addBackend,
  createTable,
  load,
  markBad,
  replicate,
  snapshotsOff,
  snapshotsOn,
  write,
} from '../../../model/commands/script.ts';
import type { TableAction } from '../../../model/commands/unmodelled.ts';
import type { Command, CreateTable, Topology } from '../../../model/scenario.ts';
import { oneOf, type Random } from '../random.ts';

/**
 * Commands that change, or take away, what a held thread may be working on. Nobody knows which table that is, so they go to all.
 * @param before the commands of the scenario so far
 */
export function rivalsAfter(before: readonly Command[], topology: Topology, random: Random): readonly Command[] {
  const fresh = `r${before.length}`;
  if (topology.sharedData !== undefined) return oneOf(random, withSharedData(before, fresh));
  const tables = [
    ...new Map(before.flatMap((each) => (each.do === 'createTable' ? [[each.table, each] as const] : []))).values(),
  ];
  const backend = oneOf(random, topology.backends).name;
  const onEach = (rival: (table: CreateTable) => Command): readonly Command[] => tables.map(rival);
  const doing = (action: TableAction) => onEach(({ table }) => ({ do: 'unmodelled', action, table }));
  const removals = [doing('truncate'), onEach(({ table }) => ({ do: 'dropTable', table })), doing('dropWithoutForce')];
  const changes: readonly (readonly Command[])[] = [
    onEach(({ table, partitions }) => load(`${fresh}${table}`, table, partitions)),
    onEach(({ table }) => markBad(backend, { table })),
    onEach(({ table }) => replicate(table, 1 + random.below(3))),
    doing('addPartition'),
    doing('dropPartition'),
    [createTable({ table: fresh, replicationNum: 1, buckets: topology.backends.length })],
    [{ do: 'dropBackend', backend }],
    [{ do: 'unmodelled', action: 'rejoin', backend }],
    [addBackend(fresh)],
  ];
  return oneOf(random, oneOf(random, [removals, changes]));
}

function withSharedData(before: readonly Command[], fresh: string): readonly (readonly Command[])[] {
  const objects = before.flatMap((each) => (each.do === 'createObject' ? [each.object] : []));
  const drops = objects.map((object): Command => ({ do: 'dropObject', object }));
  return [[snapshotsOff], [snapshotsOff, snapshotsOn], [write(fresh)], drops.toReversed()];
}
