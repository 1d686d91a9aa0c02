import type { Observation } from '../../../adapters/adapter.ts';
import type { Aliases } from '../../../engine/running/timeline/aliases.ts';
import type { Command, Outcome, ResultSet, TabletContent } from '../../../model/scenario.ts';
import { grouped } from '../../../model/util/lists.ts';
import { toArray } from '../../../model/util/vector.ts';
import type { CanonicalRow } from '../types.ts';

/** The name of the row that says how a command ended. */
export const ANSWER = 'the answer';

const BACKEND_IDS = /^(BackendId|BeId|SrcBe|DestBe)$/;
const TABLET_IDS = /^(TabletId|(Unhealthy|Inconsistent|Cloning|ErrorState)Tablets)$/;
/** Other ids, addresses, and prose. */
const INCIDENTAL =
  /(Id|ID|Hash|Path|Url|Cmd|Msg|MESSAGE)$|^(Database|Table|Partition|CompactionStatus|Graph|BalanceType)$/;
const AMOUNT = /^-?\d+(\.\d+)?(e-?\d+)?(?= ?(%|[KMGT]?B)?$)/i;
const TIME = /^\d{4}-\d\d-\d\d /;

/** How a command between two observations ended, and what it has listed. */
export function answerRows(
  command: Command,
  outcome: Outcome,
  [before, after]: readonly [Observation, Observation],
  names: Aliases,
): CanonicalRow[] {
  const took = command.do === 'advance' ? {} : { Duration: `${Math.round((after.nowMs - before.nowMs) / 1000)} s` };
  const results = outcome.kind === 'listed' ? outcome.results : [];
  return [
    {
      subject: 'answer',
      name: ANSWER,
      owners: [],
      cells: { ...outcomeCells(outcome), ...took, ...readCells(before, after) },
    },
    ...results.map((result, nth): CanonicalRow => {
      return { subject: 'listing', name: `result ${nth + 1}`, owners: [], cells: listed(command, result, names) };
    }),
  ];
}

function outcomeCells(outcome: Outcome): CanonicalRow['cells'] {
  if (outcome.kind === 'loaded') return { Outcome: outcome.status };
  if ('message' in outcome) return { Outcome: outcome.kind, Error: outcome.message };
  if (outcome.kind !== 'answered') return { Outcome: outcome.kind };
  return { Outcome: outcome.kind, Content: contentOf(outcome.contents) };
}

function contentOf(contents: readonly TabletContent[]): string {
  const rowsIn = ({ loads }: TabletContent): string => loads.toSorted().join(' ') || 'nothing';
  const groups = [...grouped(contents, rowsIn)].map(([rows, tablets]) => {
    const names = tablets.map(({ table, partition, bucket }) => `${table}.${partition}[${bucket}]`).sort();
    return `${rows} in ${names.length > 1 && names.length === contents.length ? `all ${names.length} tablets` : names.join(' ')}`;
  });
  return groups.sort().join(', ');
}

/** Which healthy replica a query reads is a free choice. Where the kit plays the backends, it sees any other read. */
function readCells({ tablets }: Observation, { witnessed = [] }: Observation): CanonicalRow['cells'] {
  const reads = new Set(
    witnessed.filter(({ saw }) => saw === 'read').map(({ tabletId, backendId }) => `${tabletId} ${backendId}`),
  );
  const flaws = toArray(tablets)
    .flatMap((tablet) => tablet?.replicas ?? [])
    .filter(({ TabletId, BackendId }) => reads.has(`${TabletId} ${BackendId}`))
    .flatMap(({ IsBad, Status, State }) => [IsBad === 'true' ? 'BAD' : Status, State])
    .filter((word) => word !== 'OK' && word !== 'NORMAL');
  return flaws.length === 0 ? {} : { UnhealthyReads: [...new Set(flaws)].sort().join(', ') };
}

/** The values of each column. Only ORDER BY gives them an order, and LIMIT may take any of the rows that it leaves equal. */
function listed(command: Command, { columns, rows }: ResultSet, names: Aliases): CanonicalRow['cells'] {
  const { orderBy = [], limit = undefined } = command.do === 'showTablets' ? command : {};
  const cells = columns.flatMap((column, place) => {
    const isId = BACKEND_IDS.test(column) || TABLET_IDS.test(column);
    const isOrdered = !isId && orderBy[0]?.column.toLowerCase() === column.toLowerCase();
    if (!isOrdered && limit !== undefined) return [];
    if (!isId && INCIDENTAL.test(column)) return [];
    // That of tasks is compared in their own rows.
    if (column === 'Status' && columns.includes('OrigPrio')) return [];
    const values = rows.map((row) => canonical(column, row[place] ?? 'NULL', names));
    return [[column, `[${(isOrdered ? values : values.sort()).join(', ')}]`]];
  });
  return { Rows: String(rows.length), ...Object.fromEntries(cells) };
}

/** Whether a column holds ids other than those of backends and tablets, addresses, or prose. */
export function isIncidental(column: string): boolean {
  return INCIDENTAL.test(column);
}

/** A cell without ids, and without the noise of rounding. */
export function canonical(column: string, cell: string, names: Aliases): string {
  if (BACKEND_IDS.test(column)) return withoutIds(names.of('backend', cell));
  if (TABLET_IDS.test(column))
    return (cell.match(/\d+/g) ?? [])
      .map((id) => withoutIds(names.of('tablet', id)))
      .sort()
      .join(' ');
  if (column === 'RemainingTimeMs') return `${Math.round(Number(cell) / 1000)} s`;
  // The last digits of a sum depend on the order of its terms.
  if (AMOUNT.test(cell)) return cell.replace(AMOUNT, (amount) => String(Number(Number(amount).toPrecision(10))));
  // Such an object names one of the backends that are out of balance, and may gain members.
  const [balanced] = /"balanced": ?\w+/.exec(cell) ?? [];
  return balanced ?? (TIME.test(cell) ? cell : withoutIds(cell));
}

function withoutIds(text: string): string {
  return text.replace(/(?<![\w[-])\d+\b/g, '#');
}
