import { type Evidence, type SeenTransaction, transactionsIn } from '../evidence/index.ts';
import { asking, type Finding, quotesOf } from '../problem.ts';
import * as ask from '../questions.ts';
import { durationText, sentence, soMany } from '../words.ts';

/** Most loads end sooner. One that does not may have a timeout of hours. */
export const USUAL_LOAD_MS = 600_000;

/** A running cluster lists all its loads, also the large ones. Whoever pastes a load means something by it. */
const LARGE_LOAD_MS = 3_600_000;

const columns =
  'TransactionId|TxnId|Label|Coordinator|TransactionStatus|TxnStatus|PrepareTime|ExecuteStartTime|TimeoutMs';
const why = 'An open load may still commit. Until it ends, schema changes and the removal of replicas may wait for it.';
const lookAt = 'look for its label in the logs of its client and of its coordinator';

/** Loads that have long been neither committed nor aborted. Within its timeout such a load may just be large. */
export function openLoadFindings({ sheets, isCopied }: Evidence): readonly Finding[] {
  const isLong = ({ ageMs }: SeenTransaction) =>
    ageMs === undefined ? isCopied : ageMs > (isCopied ? USUAL_LOAD_MS : LARGE_LOAD_MS);
  const open = transactionsIn(sheets)
    .filter((load) => (load.status === 'PREPARE' || load.status === 'PREPARED') && (isLong(load) || isOverdue(load)))
    .sort((one, other) => Number(isOverdue(other)) - Number(isOverdue(one)) || (other.ageMs ?? 0) - (one.ageMs ?? 0));
  const [worst] = open;
  if (worst === undefined) return [];
  const what = `${openText(worst)}${open.length > 1 ? `, and ${soMany(open.length - 1, 'more load', 'is')} open` : ''}`;
  const quotes = quotesOf(open, columns);
  if (isOverdue(worst))
    return [{ ...asking(), harm: 'weakened', what, why: `The leader should have aborted it. ${why}`, quotes, lookAt }];
  const questions = worst.ageMs === undefined ? [{ ...ask.frontends, tells: ask.clock.tells }] : [];
  return [{ text: `${sentence(what)} ${why} ${sentence(lookAt)}`, quotes, questions }];
}

/** A load that is PREPARED has a timeout of its own, which the view does not show. */
function timeoutMsOf({ status, row }: SeenTransaction): number | undefined {
  return status === 'PREPARE' ? row.id('TimeoutMs') : undefined;
}

/** The time is read from another answer, which may have been given some minutes later. */
function isOverdue(load: SeenTransaction): boolean {
  return Number(load.ageMs) > Number(timeoutMsOf(load)) + USUAL_LOAD_MS;
}

function openText(load: SeenTransaction): string {
  const [{ id, status, ageMs }, timeoutMs] = [load, timeoutMsOf(load)];
  const name = id === undefined ? 'a load' : `the load of transaction ${id}`;
  const age = ageMs === undefined ? 'a time that the text does not tell' : durationText(ageMs);
  const timeout = timeoutMs === undefined ? '' : `, with a timeout of ${durationText(timeoutMs)}`;
  return `${name} has been open (${status}) for ${age}${timeout}`;
}
