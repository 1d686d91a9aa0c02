import { turns } from '../../../adapters/starrocks/connection/inTurn.ts';
import type { TwoStepLoad } from '../../../adapters/starrocks/live/owner.ts';
import type { Outcome } from '../../../model/scenario.ts';
import { type Status, statusCodes } from '../wire/messages/common.ts';
import {
  loadTxnBegin,
  loadTxnCommit,
  loadTxnPrepare,
  loadTxnRollback,
  streamLoadPut,
} from '../wire/messages/frontendService.ts';
import type { Deployment } from '../wire/messages/plans.ts';
import type { BackendContext, Life } from './machine.ts';
import { withNewPartitions } from './partitioning.ts';
import { given, NotOffered, Refusal } from './refusal.ts';
import { type Written, write } from './sink.ts';

/** Who loads. */
export interface Login {
  readonly user: string;
  readonly password: string;
}

interface Transaction extends Login, Written, Pick<TwoStepLoad, 'database' | 'table'> {
  readonly transactionId: number;
  /** A backend always sends it (`collect_load_stat`), and a frontend of 3.5 cannot end a load without. */
  readonly attachment: { readonly loadType: number; readonly byHand: { readonly loadedRows: number } };
}

/** The rows come as a stream of CSV. */
const input = { fileType: 2, format: 0 };
const MANUAL_LOAD = 0;
/** The frontend waits for the publication for three quarters of this. */
const COMMIT_MS = 4_000;

/**
 * Loads that are written in one step and committed in a later one, by the calls that a backend makes for a stream load
 * (runtime/stream_load/stream_load_executor.cpp). They are made as by a backend without replicas, which no fault reaches.
 */
export class StreamLoads {
  readonly #context: BackendContext;
  readonly #call: Life['call'];
  /** A frontend mixes up loads that begin at once with one label, also in different databases (StreamLoadMgr.java, addLoadTask). */
  readonly #inTurn = turns();
  /** By database and label. */
  readonly #open = new Map<string, Transaction>();
  readonly #unanswered: Transaction[] = [];
  #repeats = false;
  #begun = 0n;

  constructor(context: BackendContext, call: Life['call']) {
    this.#context = context;
    this.#call = call;
  }

  /** Plans a load and writes its rows. */
  async begin({ database, table, label, partitions, rows }: TwoStepLoad, login: Login): Promise<Outcome> {
    this.#begun += 1n;
    const loadId = { hi: BigInt(this.#context.clock.now()), lo: this.#begun << 32n };
    const loader = { ...login, database, table, loadId };
    const begun = await this.#inTurn(() => this.#call(loadTxnBegin, { ...loader, clientHost: '127.0.0.1', label }));
    if (begun.status.code !== statusCodes.ok) return refused(begun.status);
    const transaction = {
      ...loader,
      transactionId: given(begun.transactionId, 'a transaction'),
      attachment: { loadType: MANUAL_LOAD, byHand: { loadedRows: rows.length } },
      stored: [],
      failed: [],
    };
    const { status, plan } = await this.#call(streamLoadPut, {
      ...transaction,
      ...input,
      partitions: partitions.join() || undefined,
    });
    if (status.code !== statusCodes.ok) return this.#giveUp(transaction, refused(status));
    const written = { ...transaction, ...(await this.#write(plan, rows)) };
    if (written.refusal !== undefined)
      return this.#giveUp(written, { kind: 'refused', message: written.refusal.message });
    this.#open.set(`${database}.${label}`, written);
    return { kind: 'done' };
  }

  /**
   * The first phase of a commit in two (`prepare_txn`). The second comes from a client that knows only the label, so the frontend is
   * not told again which replicas have the rows (loads.md#prepared-loads).
   */
  async prepare(database: string, label: string): Promise<Outcome> {
    const key = `${database}.${label}`;
    const transaction = this.#open.get(key);
    if (transaction === undefined) return notBegun(label);
    const { status } = await this.#noting(
      transaction,
      this.#call(loadTxnPrepare, { ...transaction, waits: true, timeoutMs: COMMIT_MS }),
    ).finally(() => this.#open.delete(key));
    if (status.code !== statusCodes.ok) return this.#giveUp(transaction, refused(status));
    this.#open.set(key, { ...transaction, stored: [], failed: [] });
    return { kind: 'done' };
  }

  /** Commits or aborts a load that was begun. Until the answer, a second client can do so too. */
  async end(database: string, label: string, how: 'commitLoad' | 'abortLoad'): Promise<Outcome> {
    const transaction = this.#open.get(`${database}.${label}`);
    if (transaction === undefined) return notBegun(label);
    const ending = how === 'commitLoad' ? this.#commit(transaction) : this.#abort(transaction);
    return ending.finally(() => this.#open.delete(`${database}.${label}`));
  }

  async #abort(transaction: Transaction): Promise<Outcome> {
    const { status } = await this.#noting(
      transaction,
      this.#call(loadTxnRollback, { ...transaction, reason: 'the client aborts it' }),
    );
    return status.code === statusCodes.ok ? { kind: 'done' } : refused(status);
  }

  /** The next commit takes effect, but its answer is lost, so it is sent again (stream_load_executor.cpp, commit_txn). */
  repeatCommit(): void {
    this.#repeats = true;
  }

  /** Ends every load of a database that was begun. One whose last call has failed is aborted, as its client would do. */
  async endAll(database: string): Promise<void> {
    for (const key of [...this.#open.keys()])
      await this.end(database, key.slice(database.length + 1), 'commitLoad').catch(() => {});
    for (const each of this.#unanswered.splice(0))
      await this.#call(loadTxnRollback, { ...each, reason: 'no answer' }).catch(() => {});
  }

  async #write(plan: Deployment | undefined, rows: TwoStepLoad['rows']): Promise<Written> {
    const planned = given(plan?.fragment?.sink?.table, 'a sink');
    const life = { context: this.#context, call: this.#call };
    try {
      return write(life.context, await withNewPartitions(life, planned, rows, plan?.options?.timeoutSeconds), rows);
    } catch (refusal) {
      if (refusal instanceof Refusal && !(refusal instanceof NotOffered)) return { stored: [], failed: [], refusal };
      throw refusal;
    }
  }

  /** Notes a transaction whose call gets no answer. */
  #noting<T>(transaction: Transaction, call: Promise<T>): Promise<T> {
    call.catch(() => this.#unanswered.push(transaction));
    return call;
  }

  async #commit(transaction: Transaction): Promise<Outcome> {
    if (this.#repeats) {
      this.#repeats = false;
      await this.#noting(transaction, this.#call(loadTxnCommit, { ...transaction, waits: true, timeoutMs: COMMIT_MS }));
    }
    const { status } = await this.#noting(
      transaction,
      this.#call(loadTxnCommit, { ...transaction, waits: true, timeoutMs: COMMIT_MS }),
    );
    if (status.code === statusCodes.ok) return { kind: 'loaded', status: 'VISIBLE' };
    if (status.code === statusCodes.publishTimeout) return { kind: 'loaded', status: 'COMMITTED' };
    return this.#giveUp(transaction, refused(status));
  }

  async #giveUp(transaction: Transaction, refusal: Extract<Outcome, { kind: 'refused' }>): Promise<Outcome> {
    await this.#noting(transaction, this.#call(loadTxnRollback, { ...transaction, reason: refusal.message }));
    return refusal;
  }
}

function notBegun(label: string): Outcome {
  return { kind: 'refused', message: `no load '${label}' was begun` };
}

function refused({ code, messages = [] }: Status): Extract<Outcome, { kind: 'refused' }> {
  return { kind: 'refused', message: messages.join('; ') || `the status is ${code}` };
}
