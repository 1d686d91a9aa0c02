import type { Outcome } from '../../../model/scenario.ts';
import { GoneError, TargetError } from '../../adapter.ts';
import { unreadable } from '../connection/failures.ts';
import { type Pool, withWire } from '../connection/pool.ts';
import type { Target } from '../connection/target.ts';
import type { TwoStepLoad } from '../live/owner.ts';
import { cell, rows } from '../sharedData/catalog.ts';
import { type Call, type Endpoint, send } from './http.ts';

type Operation = 'begin' | 'load' | 'prepare' | 'commit' | 'rollback' | 'cancel';
type Transaction = Pick<TwoStepLoad, 'database' | 'table' | 'label'> & { readonly isPrepared?: true };

/** From a follower to the leader, and from there to the backend that coordinates the load. */
const MOST_REDIRECTIONS = 2;
/** So long the commit of a prepared load waits for its publication. */
const COMMIT_SECONDS = 5;
/** A new leader says this of a load that was not prepared, and passes nothing on to its coordinator. */
const FORGOTTEN = /No transaction found/;

/** Loads in several steps by `/api/transaction`, as the connectors of Flink and Kafka make them. */
export class HttpLoads {
  readonly #target: Target;
  readonly #pool: Pool;
  readonly #entrance: () => Endpoint;
  /** By their labels, which this interface does not keep apart by database. */
  readonly #open = new Map<string, Transaction>();
  /** The backend that has taken the rows of each load, by its label. */
  readonly #coordinators = new Map<string, Endpoint>();
  readonly #nodes = new Set<string>();

  /** @param entrance a frontend that runs */
  constructor(target: Target, pool: Pool, entrance: () => Endpoint) {
    this.#target = target;
    this.#pool = pool;
    this.#entrance = entrance;
  }

  /** Begins a load, and hands its rows to the backend that coordinates it. That one writes them only in the next step. */
  async beginLoad(load: TwoStepLoad): Promise<Outcome> {
    const begun = await this.#ask('begin', load);
    // The label may be that of another load, which must not be rolled back.
    if (begun.kind === 'refused' || this.#open.has(load.label)) return begun;
    if (begun.kind !== 'done') return this.#keptIfDone(load, begun);
    const headers = {
      column_separator: ',',
      columns: load.columns ?? 'p,k,v',
      ...(load.partitions.length > 0 && { partitions: load.partitions.join() }),
    };
    return this.#keptIfDone(load, await this.#ask('load', load, headers, load.rows.join('\n')));
  }

  /** Prepares it. If that is refused, it is aborted. */
  async prepareLoad(label: string): Promise<Outcome> {
    const load = this.#open.get(label);
    if (load === undefined) return notBegun(label);
    return this.#keptIfDone({ ...load, isPrepared: true }, await this.#ask('prepare', load));
  }

  /** Commits or aborts it. */
  async endLoad(label: string, how: 'commitLoad' | 'abortLoad'): Promise<Outcome> {
    const load = this.#open.get(label);
    if (load === undefined) return notBegun(label);
    this.#open.delete(label);
    if (how === 'abortLoad') return this.#rollBack(load);
    // A backend that commits in one step waits for the publication as long as the whole load may take, and blocks a thread meanwhile.
    const prepared = load.isPrepared ? undefined : await this.#ask('prepare', load);
    const outcome =
      prepared !== undefined && prepared.kind !== 'done'
        ? prepared
        : await this.#ask('commit', load, { timeout: String(COMMIT_SECONDS) });
    if (outcome.kind !== 'loaded') await this.#rollBack(load);
    this.#coordinators.delete(label);
    return outcome;
  }

  async #keptIfDone(load: Transaction, outcome: Outcome): Promise<Outcome> {
    this.#open.delete(load.label);
    if (outcome.kind === 'done') this.#open.set(load.label, load);
    else await this.#rollBack(load);
    return outcome;
  }

  /** A coordinator that is away or has restarted cannot. The frontend would keep the load open, and remove no replica meanwhile. */
  async #rollBack(load: Transaction): Promise<Outcome> {
    const outcome = await this.#ask('rollback', load);
    if (outcome.kind === 'refused' && FORGOTTEN.test(outcome.message)) await this.#rollBackOnCoordinator(load);
    this.#coordinators.delete(load.label);
    return outcome.kind === 'done' ? outcome : this.#ask('cancel', load);
  }

  /** The writers of a forgotten load stay open until its timeout, and no clone can replace a dropped replica that one of them holds. */
  async #rollBackOnCoordinator({ database: db, table, label }: Transaction): Promise<void> {
    const coordinator = this.#coordinators.get(label);
    const call = { path: '/api/transaction/rollback', headers: { db, table, label }, body: undefined };
    if (coordinator !== undefined) await send(this.#target, coordinator, call).catch(indefiniteAfter);
  }

  async #ask(
    operation: Operation,
    { database: db, table, label }: Transaction,
    more = {},
    body?: string,
  ): Promise<Outcome> {
    try {
      // A frontend of 3.4 takes the label in the path of `_cancel` for a table, so the query repeats it.
      const { text, endpoint } = await this.#follow({
        path: operation === 'cancel' ? `/api/${db}/${label}/_cancel?label=${label}` : `/api/transaction/${operation}`,
        headers: { db, table, label, ...more },
        body,
      });
      if (operation === 'load') this.#coordinators.set(label, endpoint);
      return outcomeOfReply(operation, text);
    } catch (error) {
      return indefiniteAfter(error);
    }
  }

  async #follow(call: Call): Promise<{ readonly text: string; readonly endpoint: Endpoint }> {
    let endpoint = this.#entrance();
    for (let followed = 0; followed <= MOST_REDIRECTIONS; followed += 1) {
      const { location, text } = await send(this.#target, endpoint, call);
      if (location === undefined) return { text, endpoint };
      endpoint = await this.#nodeAt(location, call);
    }
    throw unreadable(call.path, 'it is redirected again and again');
  }

  /** The password goes with each request, so it is sent only to nodes that the cluster lists. */
  async #nodeAt(location: string, { path }: Call): Promise<Endpoint> {
    const { hostname: host = '', port = '' } = URL.canParse(location) ? new URL(location) : {};
    for (const sql of ["SHOW PROC '/backends'", 'SHOW FRONTENDS']) {
      const listed = this.#nodes.has(`${host}:${port}`) ? [] : await withWire(this.#pool, (wire) => rows(wire, sql));
      for (const row of listed) this.#nodes.add(`${cell(row, 'IP')}:${cell(row, 'HttpPort')}`);
    }
    if (this.#nodes.has(`${host}:${port}`)) return { host, port: Number(port) };
    throw unreadable(path, `it is redirected to ${host}:${port}, which is no node of the cluster`);
  }
}

/**
 * How a step of a load has ended. A commit whose publication takes too long is answered as a failure, although it holds.
 * @throws TargetError `nonsense` for anything but JSON with a status
 */
export function outcomeOfReply(operation: Operation, text: string): Outcome {
  const fields = fieldsOf(text);
  const [status, said] = [fields.get('status'), fields.get('message') ?? fields.get('msg') ?? ''];
  if (status === undefined) throw unreadable(`/api/transaction/${operation}`, `it has no Status: ${text.slice(0, 80)}`);
  if (status === 'OK') return operation === 'commit' ? { kind: 'loaded', status: 'VISIBLE' } : { kind: 'done' };
  const message = `${status}: ${said}`;
  // The frontend aborts the loads of a dead coordinator by itself.
  if (operation === 'cancel' && /transaction not found/i.test(message)) return { kind: 'done' };
  if (operation === 'commit' && /publish.timeout/i.test(message)) return { kind: 'loaded', status: 'COMMITTED' };
  return { kind: ['THRIFT_RPC_ERROR', 'TIMEOUT'].includes(status) ? 'indefinite' : 'refused', message };
}

/** Frontends and backends spell the names differently. */
function fieldsOf(text: string): ReadonlyMap<string, string> {
  try {
    return new Map(Object.entries(JSON.parse(text)).map(([name, value]) => [name.toLowerCase(), String(value)]));
  } catch {
    return new Map();
  }
}

/** The outcome of a call that had no answer. Any other error is thrown again. */
function indefiniteAfter(error: unknown): Outcome {
  if (!(error instanceof TargetError) || error instanceof GoneError || error.fault === 'nonsense') throw error;
  return { kind: 'indefinite', message: error.message };
}

function notBegun(label: string): Outcome {
  return { kind: 'refused', message: `no load '${label}' was begun` };
}
