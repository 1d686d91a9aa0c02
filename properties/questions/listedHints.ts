/**
 * Works out which partition each row in the list of repair hints belongs to.
 *
 * That list names a partition by an id that no other view shows. So the kit notes after which command a row first appeared.
 * The row then belongs to one of the partitions that this command named, which are its candidates.
 */

import type { Observation } from '../../adapters/adapter.ts';
import type { Ledger } from '../../model/history/ledger.ts';
import type { Command, Outcome } from '../../model/scenario.ts';
import type { HintRow } from '../../model/views/replication.ts';
import * as Cluster from './cluster.ts';
import { hintedPartition } from './tasks.ts';

/** The candidates of a row, as `table/partition`. A row that no command explains has none. */
export function partitionsOf({ listedHints }: Ledger, row: HintRow): readonly string[] {
  return listedHints?.get(hintedPartition(row)) ?? [];
}

/** The rows that have this partition among their candidates. */
export function rowsFor(ledger: Ledger, { hints }: Observation, partition: string): readonly HintRow[] {
  return hints.filter((row) => partitionsOf(ledger, row).includes(partition));
}

/** The candidates of all these rows together. */
export function coveredBy(ledger: Ledger, rows: readonly HintRow[]): readonly string[] {
  return [...new Set(rows.flatMap((row) => partitionsOf(ledger, row)))];
}

/** Whether a hint for the partition is certainly listed. That is so if there are as many rows as candidates, since each candidate then has a row. */
export function has(ledger: Ledger, seen: Observation, partition: string): boolean {
  const rows = rowsFor(ledger, seen, partition);
  return rows.length > 0 && rows.length >= coveredBy(ledger, rows).length;
}

/** Whether any listed hint may be for the partition. */
export function mayHave(ledger: Ledger, { hints }: Observation, partition: string): boolean {
  return hints.map((row) => partitionsOf(ledger, row)).some((all) => all.length === 0 || all.includes(partition));
}

/** The partitions for which a command may give or withdraw a hint, as `table/partition`. */
export function namedBy(command: Command, seen: Observation): readonly string[] {
  if (command.do === 'setReplicaStatus') return [Cluster.partitionKey(command.table, command.partition)];
  if (command.do !== 'repairTable' && command.do !== 'cancelRepair') return [];
  const names = command.partitions ?? Cluster.table(seen, command.table)?.partitions.map(({ name }) => name) ?? [];
  return [...new Set(names)].map((name) => Cluster.partitionKey(command.table, name));
}

/** Notes the rows that have come and gone with a command. */
export function enter(ledger: Ledger, command: Command, outcome: Outcome, after: Observation): void {
  const { listedHints } = ledger;
  const named = outcome.kind === 'done' ? namedBy(command, after) : [];
  if (listedHints === undefined || (named.length === 0 && listedHints.size === after.hints.length)) return;
  const listed = new Set(after.hints.map(hintedPartition));
  const withdrawn = command.do === 'cancelRepair' ? named : [];
  for (const [row, partitions] of listedHints) {
    if (listed.has(row)) listedHints.set(row, without(partitions, withdrawn));
    else listedHints.delete(row);
  }
  const fresh = without(named, withdrawn).filter((partition) => !has(ledger, after, partition));
  for (const row of listed) if (!listedHints.has(row)) listedHints.set(row, fresh);
}

function without(all: readonly string[], some: readonly string[]): readonly string[] {
  return all.filter((each) => !some.includes(each));
}
