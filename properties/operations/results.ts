import type { Observation, TabletView } from '../../adapters/adapter.ts';
import type { Command, OnPartitions, ResultSet } from '../../model/scenario.ts';
import { memoizedByValue, memoizedLatest } from '../../model/util/memo.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import { Cluster, excuses, type Say, type Step } from '../questions/index.ts';

/** How properties read what a statement has shown (R15 to R20). What a target shows is not trusted. */

/** The results of the command; none when it was refused. */
export function resultsOf({ outcome }: Step): readonly ResultSet[] {
  return outcome.kind === 'listed' ? outcome.results : [];
}

/** One row by the names of its columns, whatever else it has. */
export interface Shown {
  /** The cell of a column; the empty text for NULL and where there is no such cell. */
  cell(column: string): string;
}

/**
 * The rows of a result. Where a row lacks cells, which is SQL-1's to judge, its last one is that of the last column all the same:
 * so releases leave cells out of the rows of missing replicas.
 */
export const shownRows = memoizedLatest(({ columns, rows }: ResultSet): readonly Shown[] => {
  const positionOf = memoizedByValue((column: string) => columns.lastIndexOf(column));
  const last = columns.at(-1);
  return rows.map((row) => ({
    cell: (column) => (column === last ? row.at(-1) : row[positionOf(column)]) ?? '',
  }));
});

/** The whole number in a cell, or undefined. */
export function wholeNumber(text: string): number | undefined {
  return /^-?\d{1,15}$/.test(text) ? Number(text) : undefined;
}

/** The tablets that a statement about a table or some of its partitions is about, or undefined when one of those is unknown. */
export function askedTablets(
  observation: Observation,
  { table, partitions }: OnPartitions<string>,
): TabletView[] | undefined {
  const known = Cluster.table(observation, table);
  if (known === undefined) return undefined;
  const all = known.partitions.map(({ name }) => name);
  return Cluster.tabletsIn(observation, table, partitions === undefined || partitions.length === 0 ? all : partitions);
}

/** Statements that show something of the tablets of a table, or of some of its partitions. */
type AboutTablets = 'showReplicaStatus' | 'showReplicaDistribution' | 'showTablets';

/** What such a statement has shown, and of which tablets. */
export interface Answer<Kind extends AboutTablets> {
  readonly command: Extract<Command, { readonly do: Kind }>;
  readonly tablets: readonly TabletView[];
  readonly rows: readonly Shown[];
}

const hasOtherAnswers = excuses<[Step, OnPartitions<string>, readonly TabletView[]]>({
  'a partition is named twice': (_, { partitions = [] }) => new Set(partitions).size !== partitions.length,
  'the tablets have changed meanwhile': ({ before, after }, command, tablets) =>
    (before.tablets !== after.tablets || before.tables !== after.tables) &&
    !isSame(tablets, askedTablets(after, command)),
});

/** The answer to a statement of one of these kinds about tablets that exist. None, with an excuse, where more than one is right. */
export function answerTo<Kind extends AboutTablets>(
  step: Step,
  say: Say,
  ...kinds: readonly Kind[]
): Answer<Kind> | undefined {
  const { command } = step;
  const [result] = resultsOf(step);
  if (result === undefined || !isOneOf(kinds, command)) return undefined;
  const tablets = askedTablets(step.before, command);
  if (tablets === undefined || hasOtherAnswers(say, step, command, tablets)) return undefined;
  return { command, tablets, rows: shownRows(result) };
}

function isOneOf<Kind extends AboutTablets>(
  kinds: readonly Kind[],
  command: Command,
): command is Extract<Command, { readonly do: Kind }> {
  return kinds.some((kind) => kind === command.do);
}

/** Whether two views tell the same. */
export function isSame(one: unknown, other: unknown): boolean {
  return one === other || hasSameMembers(one, other) || JSON.stringify(one) === JSON.stringify(other);
}

/** What did not change is the same object in both lists. */
function hasSameMembers(one: unknown, other: unknown): boolean {
  if (!Array.isArray(one) || !Array.isArray(other) || one.length !== other.length) return false;
  return one.every((member, nth) => member === other[nth]);
}

/** A replica by the ids of its tablet and its own. */
export function replicaKey({ TabletId, ReplicaId }: Pick<ReplicaStatusRow, 'TabletId' | 'ReplicaId'>): string {
  return `${TabletId}/${ReplicaId}`;
}

/** Same for a row that was shown. */
export function shownKey(row: Shown): string {
  return `${row.cell('TabletId')}/${row.cell('ReplicaId')}`;
}

/** At most three of a list, for messages. */
export function some(list: readonly string[]): string {
  return list.length > 3 ? `${list.slice(0, 3).join(', ')} and ${list.length - 3} more` : list.join(', ');
}
