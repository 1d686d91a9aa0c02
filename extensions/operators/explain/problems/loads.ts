import {
  computeNodesIn,
  type Evidence,
  mayBeSame,
  type SeenTransaction,
  sharesData,
  tabletNamedIn,
  textsIn,
  transactionsIn,
  type Unpublished,
} from '../evidence/index.ts';
import { asking, doubt, type Finding, type Problem, type Question, quotesOf } from '../problem.ts';
import * as ask from '../questions.ts';
import { tabletRules } from '../rules.ts';
import { agreeing, distinct, durationText, listed, plural, sentence, soMany } from '../words.ts';

/** Publishing takes moments, or the five seconds that a slow backend is waited for. */
const SLOW_MS = 60_000;

const columns =
  'TABLE_NAME|PARTITION_NAME|VISIBLE_VERSION|NEXT_VERSION|TransactionId|TxnId|TransactionStatus|TxnStatus|CommitTime|ExecuteStartTime';

/** Loads that are committed and not visible, unless a problem with tablets has told why. */
export function loadFindings(evidence: Evidence, reported: readonly Problem[]): readonly Finding[] {
  const explained = reported.filter(({ harm }) => harm !== 'weakened' && harm !== 'uneven');
  const homes = distinct(
    explained.flatMap(({ tablets = [] }) => tablets.flatMap((id) => evidence.tablets.get(id)?.home ?? [])),
  );
  const waiting = (evidence.catalog.unpublished ?? []).filter(
    ({ home }) => !homes.some((each) => mayBeSame(each, home)),
  );
  const lasting = waiting.filter(({ isLasting }) => isLasting);
  const transactions = homes.length > 0 ? [] : lateTransactions(evidence);
  const messages = textsIn(
    transactions.map(({ row }) => row),
    'ErrMsg',
  );
  const named = distinct(messages.flatMap((text) => tabletNamedIn(text) ?? []));
  const questions = [
    ...ask.replicas(evidence, named),
    ...(hasSharedData(evidence) ? [] : waiting.slice(0, 5).flatMap((each) => questionsOf(evidence, each))),
    ask.versions,
  ];
  const isHidden = !evidence.isCopied && lasting.length === 0 && !hasSharedData(evidence);
  const lookAt = isHidden ? 'run explain as a user who may see the table' : publishLogs(evidence);
  const what = [
    ...(transactions.length > 0 ? [committedText(transactions)] : []),
    ...(lasting.length > 0 ? [partitionsText(lasting)] : []),
  ].join('; ');
  const quotes = quotesOf([...lasting, ...transactions], columns);
  const late = { ...tabletRules['load-not-published'], ...asking(...questions), what, quotes, messages, lookAt };
  if (quotes.length > 0) return [{ ...late, harm: 'invisible', tablets: named }];
  if (waiting.length === 0) return [];
  const again = ask.repeated(ask.versions, 'if you ask again after some seconds');
  return [doubt(`${sentence(partitionsText(waiting))} On a busy cluster that lasts only a moment.`, again)];
}

function questionsOf(evidence: Evidence, { home }: Unpublished): readonly Question[] {
  const shown = [...evidence.tablets.values()].find((tablet) => tablet.isWhole && mayBeSame(tablet.home, home));
  return [...ask.status(home), ...(shown === undefined ? [] : ask.quorum(evidence, shown.id))];
}

function hasSharedData({ backends, sheets, hasNoBackend, settings }: Evidence): boolean {
  const nodes = computeNodesIn(sheets).map((row) => ({ row }));
  const isSetSo = settings.get('run_mode')?.text('Value') === 'shared_data';
  return isSetSo || sharesData([...backends, ...nodes]) || (hasNoBackend && nodes.length > 0);
}

/** Where the reason stands for which a committed load is not published. */
export function publishLogs(evidence: Evidence): string {
  const nodes = hasSharedData(evidence) ? 'the logs of the compute nodes' : 'be.WARNING of the backends';
  return `look for the id of the transaction in ${nodes}, and in fe.log of the leader`;
}

function lateTransactions({ sheets, isCopied }: Evidence): readonly SeenTransaction[] {
  return transactionsIn(sheets).filter(({ status, row, isRepeated, ageMs = 0 }) => {
    const isFailing = (isCopied || isRepeated) && row.text('ErrMsg') !== undefined;
    return status === 'COMMITTED' && (isFailing || ageMs > SLOW_MS);
  });
}

function committedText(loads: readonly SeenTransaction[]): string {
  const longestMs = loads.reduce((most, { ageMs = 0 }) => Math.max(most, ageMs), 0);
  const age = longestMs > SLOW_MS ? `, ${loads.length > 1 ? 'the oldest ' : ''}for ${durationText(longestMs)}` : '';
  return `${soMany(loads.length, 'load', 'is')} committed and not visible${age}`;
}

function partitionsText(partitions: readonly Unpublished[]): string {
  const names = partitions.map(({ home }) => [home.database, home.table, home.partition].filter(Boolean).join('.'));
  return `the ${plural(names.length, 'partition')} ${listed(names)} ${agreeing(names.length, 'has')} a committed version that is not visible`;
}
