import { grouped } from '../../../model/util/lists.ts';
import {
  type Evidence,
  latestIn,
  mayBeSame,
  type Row,
  rowsWith,
  tabletNamedIn,
  textsIn,
  type Unpublished,
} from '../evidence/index.ts';
import { advised, asking, doubt, type Finding, type Problem, type Question, quotesOf } from '../problem.ts';
import * as ask from '../questions.ts';
import { tabletRules } from '../rules.ts';
import { agreeing, distinct, listed, plural, sentence, soMany } from '../words.ts';

/** Publishing takes moments, or the five seconds that a slow backend is waited for. */
const SLOW_MS = 60_000;

const columns =
  'TABLE_NAME|PARTITION_NAME|VISIBLE_VERSION|NEXT_VERSION|TransactionId|TxnId|TransactionStatus|TxnStatus|CommitTime|ExecuteStartTime';

/** Loads that are committed and not visible, unless a problem with tablets has told why. */
export function loadFindings(evidence: Evidence, told: readonly Problem[]): readonly Finding[] {
  const explained = told.filter(({ harm }) => harm !== 'weakened' && harm !== 'uneven');
  const homes = distinct(
    explained.flatMap(({ tablets = [] }) => tablets.flatMap((id) => evidence.tablets.get(id)?.home ?? [])),
  );
  const waiting = (evidence.catalog.unpublished ?? []).filter(
    ({ home }) => !homes.some((each) => mayBeSame(each, home)),
  );
  const lasting = waiting.filter(({ isLasting }) => isLasting);
  const transactions = homes.length > 0 ? [] : lateTransactions(evidence);
  const messages = textsIn(transactions, 'ErrMsg');
  const named = distinct(messages.flatMap((text) => tabletNamedIn(text) ?? []));
  const questions = [
    ...ask.replicas(evidence, named),
    ...waiting.slice(0, 5).flatMap((each) => questionsOf(evidence, each)),
    ask.versions,
  ];
  const isHidden = !evidence.isCopied && lasting.length === 0;
  const remedies = isHidden ? advised('ask again as a user who may see the table') : [];
  const what =
    lasting.length > 0
      ? partitionsText(lasting)
      : `${soMany(transactions.length, 'load', 'is')} committed and not visible`;
  const quotes = quotesOf([...lasting, ...transactions], columns);
  const late = { ...tabletRules['load-not-published'], ...asking(...questions), what, quotes, messages, remedies };
  if (quotes.length > 0) return [{ ...late, harm: 'invisible', tablets: named }];
  if (waiting.length === 0) return [];
  const again = ask.repeated(ask.versions, 'if you ask again after some seconds');
  return [doubt(`${sentence(partitionsText(waiting))} On a busy cluster that lasts only a moment.`, again)];
}

function questionsOf(evidence: Evidence, { home }: Unpublished): readonly Question[] {
  const shown = [...evidence.tablets.values()].find((tablet) => tablet.isWhole && mayBeSame(tablet.home, home));
  return [...ask.status(home), ...(shown === undefined ? [] : ask.quorum(evidence, shown.id))];
}

function lateTransactions({ sheets, backends, isCopied }: Evidence): readonly Row[] {
  const rows = rowsWith(sheets, 'TransactionId|TxnId', 'TransactionStatus|TxnStatus');
  const nowMs =
    latestIn([...rows, ...backends.map(({ row }) => row)], 'LastHeartbeat', 'PrepareTime', 'CommitTime') ?? 0;
  const committed = rows.filter((row) => row.text('TransactionStatus', 'TxnStatus') === 'COMMITTED');
  return [...grouped(committed, (row) => row.id('TransactionId', 'TxnId') ?? row).values()].flatMap(([row, again]) => {
    const isFailing = (isCopied ? row : again)?.text('ErrMsg') !== undefined;
    return isFailing || nowMs - (row.moment('CommitTime', 'ExecuteStartTime') ?? nowMs) > SLOW_MS ? row : [];
  });
}

function partitionsText(partitions: readonly Unpublished[]): string {
  const names = partitions.map(({ home }) => [home.database, home.table, home.partition].filter(Boolean).join('.'));
  return `the ${plural(names.length, 'partition')} ${listed(names)} ${agreeing(names.length, 'has')} a committed version that is not visible`;
}
