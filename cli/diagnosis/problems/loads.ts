import { counted } from '../../../reports/text.ts';
import type { Evidence } from '../evidence/evidence.ts';
import { mayBeSame, type Unpublished } from '../evidence/homes.ts';
import { tabletNamedIn } from '../evidence/messages.ts';
import { latestIn, type Row, rowsWith } from '../evidence/sheets.ts';
import { type Finding, type Problem, type Question, quotesOf, untold } from '../problem.ts';
import { quorumQuestions, repeated, replicaQuestions, statusQuestions, versionsQuestion } from '../questions.ts';
import { agreeing, distinct, listed, sentence } from '../words.ts';
import { tabletRules } from './rules.ts';

/** Publishing takes moments, or the five seconds that a slow backend is waited for. */
const SLOW_MS = 60_000;

/** Loads that are committed and not visible, unless a problem with tablets has told why. */
export function loadFindings(evidence: Evidence, told: readonly Problem[]): readonly Finding[] {
  const explained = told.filter(({ harm }) => harm !== 'weakened' && harm !== 'uneven');
  const homes = distinct(
    explained.flatMap(({ tablets = [] }) => tablets.flatMap((id) => evidence.tablets.get(id)?.home ?? [])),
  );
  const waiting = (evidence.catalog.unpublished ?? []).filter(
    ({ home }) => !homes.some((each) => mayBeSame(each, home)),
  );
  const [lasting, transactions] = [
    waiting.filter(({ isLasting }) => isLasting),
    homes.length > 0 ? [] : lateTransactions(evidence),
  ];
  // Where the versions were shown, they tell whether it still waits.
  const isUntold = evidence.catalog.unpublished === undefined && homes.length === 0;
  const timeouts = evidence.messages.filter(({ complaint }) => complaint === 'invisible' && isUntold);
  const said = [...transactions.map((row) => row.text('ErrMsg') ?? ''), ...timeouts.map(({ text }) => text)];
  const named = distinct(said.flatMap((text) => tabletNamedIn(text) ?? []));
  const questions = [
    ...replicaQuestions(evidence, named),
    ...waiting.slice(0, 5).flatMap((each) => questionsOf(evidence, each)),
  ];
  if (lasting.length + said.length > 0)
    return [{ ...lateProblem(lasting, transactions), tablets: named, questions: [...questions, versionsQuestion] }];
  if (waiting.length === 0) return [];
  const again = repeated(versionsQuestion, 'if you ask again after some seconds');
  return [{ text: `${partitionsText(waiting)} On a busy cluster that lasts only a moment.`, questions: [again] }];
}

function questionsOf(evidence: Evidence, { home }: Unpublished): readonly Question[] {
  const shown = [...evidence.tablets.values()].find((tablet) => tablet.isWhole && mayBeSame(tablet.home, home));
  return [...statusQuestions(home), ...(shown === undefined ? [] : quorumQuestions(evidence, shown.id))];
}

function lateTransactions({ sheets, backends }: Evidence): readonly Row[] {
  const rows = rowsWith(sheets, 'TransactionId|TxnId', 'TransactionStatus|TxnStatus');
  const nowMs =
    latestIn([...rows, ...backends.map(({ row }) => row)], 'LastHeartbeat', 'PrepareTime', 'CommitTime') ?? 0;
  return rows.filter((row) => {
    const isLate =
      row.text('ErrMsg') !== undefined || nowMs - (row.moment('CommitTime', 'ExecuteStartTime') ?? nowMs) > SLOW_MS;
    return row.text('TransactionStatus', 'TxnStatus') === 'COMMITTED' && isLate;
  });
}

function partitionsText(partitions: readonly Unpublished[]): string {
  const names = partitions.map(({ home }) =>
    [home.database, home.table, home.partition].filter((part) => part !== undefined).join('.'),
  );
  return sentence(
    `${agreeing(names.length, 'the partition', 'the partitions')} ${listed(names)} ${agreeing(names.length, 'has', 'have')} a committed version that is not visible`,
  );
}

function lateProblem(partitions: readonly Unpublished[], transactions: readonly Row[]): Problem {
  const loads = sentence(
    transactions.length === 0
      ? 'a load was committed, and was not visible yet when its client was answered'
      : `${counted(transactions.length, 'load')} ${agreeing(transactions.length, 'is', 'are')} committed and not visible`,
  );
  return {
    cause: 'undecided',
    harm: 'invisible',
    what: partitions.length > 0 ? partitionsText(partitions) : loads,
    quotes: [
      ...quotesOf(partitions, 'TABLE_NAME|PARTITION_NAME|VISIBLE_VERSION|NEXT_VERSION'),
      ...quotesOf(transactions, 'TransactionId|TxnId|TransactionStatus|TxnStatus|CommitTime|ExecuteStartTime'),
    ],
    messages: transactions.map((row) => row.text('ErrMsg') ?? ''),
    ...tabletRules['load-not-published'],
    outlook: untold,
  };
}
