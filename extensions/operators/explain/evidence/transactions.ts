import { grouped } from '../../../../model/util/lists.ts';
import { latestIn, type Row, rowsWith, type Sheet } from './sheets.ts';

/** The transaction of a load, as it was shown last. */
export interface SeenTransaction {
  readonly id: number | undefined;
  readonly status: string | undefined;
  readonly row: Row;
  /** An earlier answer has it with the same status. */
  readonly isRepeated: boolean;
  /** At least so long ago it was committed, or has begun if it is not committed. Undefined if the text does not tell. */
  readonly ageMs: number | undefined;
}

const idOf = (row: Row) => row.id('TransactionId', 'TxnId');
const statusOf = (row: Row) => row.text('TransactionStatus', 'TxnStatus');

/** The transactions in these answers, except those that a later answer to the same statement no longer lists. */
export function transactionsIn(sheets: readonly Sheet[]): readonly SeenTransaction[] {
  const rows = rowsWith(sheets, 'TransactionId|TxnId|Label', 'TransactionStatus|TxnStatus');
  const lastLines = new Map(sheets.flatMap(({ sql, line, isComplete }) => (sql && isComplete ? [[sql, line]] : [])));
  const clockMs = clockIn(sheets);
  const nowMs = Math.max(clockMs ?? 0, latestIn(rows, 'PrepareTime', 'CommitTime') ?? 0);
  return [...grouped(rows.toReversed(), (row) => idOf(row) ?? row).values()]
    .filter(([{ sheet }]) => sheet.line >= (lastLines.get(sheet.sql ?? '') ?? 0))
    .reverse()
    .map(([row, before]) => {
      const status = statusOf(row);
      const ageMs =
        nowMs - Number(row.moment(status === 'COMMITTED' ? 'CommitTime' : 'PrepareTime', 'ExecuteStartTime'));
      const isShown = clockMs === undefined ? ageMs > 0 : !Number.isNaN(ageMs);
      const isRepeated = before !== undefined && statusOf(before) === status;
      return { id: idOf(row), status, row, isRepeated, ageMs: isShown ? ageMs : undefined };
    });
}

/** Heartbeats come first, because SELECT may have another time zone than SHOW. */
function clockIn(sheets: readonly Sheet[]): number | undefined {
  const latest = (...names: string[]) => latestIn(rowsWith(sheets, names.join('|')), ...names);
  return latest('LastHeartbeat') ?? latest('now()', 'current_timestamp()');
}
