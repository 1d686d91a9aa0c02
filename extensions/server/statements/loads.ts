import { randomUUID } from 'node:crypto';
import { SCENARIO_DATABASE } from '../../../model/replication/names.ts';
import type { BeginLoad, Outcome } from '../../../model/scenario.ts';
import { at } from '../../../model/util/vector.ts';
import { beginLoad, commitLoad } from '../../../model/writeQuorum/loads.ts';
import { type Cluster, change, run } from '../clusters/cluster.ts';
import type { KnownTable } from '../data/definition.ts';
import { placeRows, rowsOf } from '../data/placement.ts';
import type { Reply } from '../protocol/index.ts';
import { accept, analyzing, ok, refusal, type Wording } from '../replies/index.ts';
import { type OpenLoad, type Session, takeChoices } from '../session/session.ts';
import { tableNamed } from '../session/tables.ts';
import type { Insert } from '../sql/index.ts';

/** INSERT: a whole load, or only its first half inside a transaction (R02). */
export function executeInsert(session: Session, statement: Insert): Reply {
  const known = tableNamed(session, statement.table);
  const { transaction, cluster } = session;
  if (transaction?.load !== undefined) {
    throw refusal('A transaction holds one INSERT on this server; COMMIT or ROLLBACK first', 'unknownTransaction');
  }
  const { partitions, byTablet } = placeRows(known, rowsOf(statement, known.definition), statement.partitions);
  const label = labelOf(session, known, statement.label);
  const key = labelKey(known, label);
  const command: BeginLoad = { do: 'beginLoad', load: key, table: known.qualified, partitions };
  cluster.rows.set(key, { tableId: known.table.id, byTablet });
  const load = transaction === undefined ? wholeLoad(session, command, label) : firstHalf(session, command, label);
  return { kind: 'ok', affectedRows: statement.rows.length, info: load };
}

/** BEGIN; a second one goes on with the transaction that is open. */
export function beginTransaction(session: Session): Reply {
  session.transaction ??= { load: undefined };
  return ok;
}

/** Prepares the load of the transaction, for which StarRocks has no statement. A refusal ends the transaction. */
export function prepareTransaction(session: Session): Reply {
  const load = session.transaction?.load;
  if (load === undefined) throw refusal('This session has no load to prepare; send BEGIN and an INSERT first');
  const outcome = run(session.cluster, { do: 'prepareLoad', load: load.key }, takeChoices(session));
  if (outcome.kind === 'refused') abandonTransaction(session);
  accept(outcome, loadRefusal);
  return ok;
}

/** COMMIT: the other half of the load that the transaction has begun. */
export function commitTransaction(session: Session): Reply {
  const load = session.transaction?.load;
  session.transaction = undefined;
  if (load === undefined) return ok;
  const { cluster } = session;
  const outcome = run(cluster, { do: 'commitLoad', load: load.key }, takeChoices(session));
  return { kind: 'ok', info: committed(cluster, load, outcome) };
}

/** ROLLBACK. A load that has ended by itself needs none; one that stays open is the client's to know. */
export function rollbackTransaction(session: Session): Reply {
  const key = session.transaction?.load?.key;
  const outcome = abandonTransaction(session);
  if (outcome !== undefined && session.cluster.state.loads.some(({ label }) => label === key)) accept(outcome);
  return ok;
}

/** Aborts the load of a session that leaves, if it has one. */
export function abandonTransaction(session: Session): Outcome | undefined {
  const load = session.transaction?.load;
  session.transaction = undefined;
  if (load === undefined) return undefined;
  const outcome = run(session.cluster, { do: 'abortLoad', load: load.key }, takeChoices(session));
  forgetUnstored(session.cluster, load.key);
  return outcome;
}

function wholeLoad(session: Session, command: BeginLoad, label: string): string {
  const { cluster } = session;
  let transactionId = -1;
  const outcome = change(
    cluster,
    takeChoices(session),
    (draft) => {
      const begun = beginLoad(draft, command);
      if (begun.kind === 'refused') return begun;
      transactionId = draft.state.loads.at(-1)?.id ?? -1;
      return commitLoad(draft, command.load);
    },
    true,
  );
  return committed(cluster, { key: command.load, label, transactionId }, outcome);
}

function firstHalf(session: Session, command: BeginLoad, label: string): string {
  const { cluster } = session;
  const outcome = run(cluster, command, takeChoices(session));
  if (outcome.kind === 'refused') forgetUnstored(cluster, command.load);
  accept(outcome, loadRefusal);
  const transactionId = cluster.state.loads.at(-1)?.id ?? -1;
  const load = { key: command.load, label, transactionId };
  session.transaction = { load };
  return infoOf(load, 'PREPARE');
}

/** What the client is told of a commit; throws when it was refused. */
function committed(cluster: Cluster, load: OpenLoad, outcome: Outcome): string {
  if (outcome.kind === 'refused') forgetUnstored(cluster, load.key);
  const accepted = accept(outcome, loadRefusal);
  cluster.labels.set(load.key, load.transactionId);
  return infoOf(load, accepted.kind === 'loaded' ? accepted.status : 'COMMITTED');
}

/** The info of the OK packet (loads.md#answer-to-the-client). */
function infoOf({ label, transactionId }: OpenLoad, status: 'PREPARE' | 'VISIBLE' | 'COMMITTED'): string {
  const delayed = status === 'COMMITTED' ? ", 'err':'Publish timeout. The data will be visible after a while'" : '';
  return `{'label':'${label}', 'status':'${status}', 'txnId':'${transactionId}'${delayed}}`;
}

/** Refusals of the plan are found while the statement is analyzed, those of the commit afterwards (loads.md#planning, loads.md#commit). */
const loadRefusal: Wording = (message) => {
  if (message.startsWith('Tablet lost replicas')) return analyzing(message);
  return refusal(message.startsWith('Commit failed') ? `fail to execute commit task: ${message}` : message);
};

function labelOf(session: Session, known: KnownTable, given: string | null): string {
  if (given === null) return `insert_${randomUUID()}`;
  if (!/^[\w-]{1,128}$/.test(given)) throw analyzing(`Incorrect label name '${given}'`, 'wrongLabel');
  const { labels, rows, state } = session.cluster;
  const key = labelKey(known, given);
  const used = labels.get(key) ?? state.loads.find((load) => load.label === key)?.id;
  if (used !== undefined) throw refusal(`Label [${given}] has already been used, relate to txn [${used}]`);
  // Rows that a failed load has left in a tablet all the same keep the name that they are found by.
  if (rows.has(key)) throw refusal(`Label [${given}] has already been used.`);
  return given;
}

/** Labels are unique within a database, the model's loads within a cluster. */
function labelKey({ table }: KnownTable, label: string): string {
  return table.database === SCENARIO_DATABASE ? label : `${table.database}.${label}`;
}

/** Forgets the rows of a load that failed, unless the model has stored them somewhere all the same. */
function forgetUnstored(cluster: Cluster, key: string): void {
  const rows = cluster.rows.get(key);
  const stored = [...(rows?.byTablet.keys() ?? [])].some((ordinal) =>
    at(cluster.state.tablets, ordinal)?.copies.some((copy) =>
      copy.rowsets.some((rowset) => rowset.loads.includes(key)),
    ),
  );
  if (!stored) cluster.rows.delete(key);
}
