import type { Payload } from '../wire/brpc.ts';
import { ok, type Status, statusCodes } from '../wire/messages/common.ts';
import * as Plans from '../wire/messages/plans.ts';
import { decode, encode } from '../wire/thrift.ts';
import { evaluate, tuplesOf } from './evaluate.ts';
import { ById, Exchange, textOf } from './exchange.ts';
import type { Life } from './machine.ts';
import { type Value, withNewPartitions } from './partitioning.ts';
import { given, NotOffered, Refusal, refusalOf, statusOf } from './refusal.ts';
import { type Written, write, writeToStore } from './sink.ts';

/** What has come of an instance. */
interface Ended extends Partial<Written> {
  /** For the client, or those that were loaded. */
  readonly rows?: readonly (readonly Value[])[];
}

/** Carries out the fragments of queries and loads (service/internal_service.cpp). A crash ends it, and their results are lost. */
export class Fragments {
  readonly #life: Life;
  readonly #exchanges: ById<Exchange>;
  readonly #ended: ById<Promise<Ended>>;

  /** @param exchanges of all backends, by the ids of their queries */
  constructor(life: Life, exchanges: ById<Exchange>) {
    this.#life = life;
    this.#ended = new ById(life.context.clock);
    this.#exchanges = exchanges;
  }

  /** Answers a request over bRPC. */
  async answer(method: string, { body, attachment = Buffer.alloc(0) }: Payload): Promise<Payload> {
    try {
      if (method === 'fetch_data') return await this.#fetch(body);
      // Fragments take no time here, and a backend leaves out the queries that have ended (exec/pipeline/query_context.cpp).
      if (method === 'collect_query_statistics') return { body: Buffer.alloc(0) };
      if (method === 'cancel_plan_fragment') this.#cancel(body);
      else for (const deployment of deploymentsIn(method, body, attachment)) this.#begin(deployment);
      return responseOf(ok);
    } catch (error) {
      return responseOf(statusOf(this.#noted(error)));
    }
  }

  /** All rows come at once. */
  async #fetch(body: Buffer): Promise<Payload> {
    const ended = await this.#ended.get(Plans.fetchRequest.decode(body).instanceId);
    if (ended === undefined) throw new Refusal('no result for this instance');
    const { rows = [], refusal } = ended;
    if (refusal !== undefined) return responseOf(this.#statusOf(refusal));
    const batch = { rows: rows.map(textRow), isCompressed: false, sequence: 0 };
    return { ...responseOf(ok), attachment: rows.length > 0 ? encode(Plans.resultType, batch) : undefined };
  }

  #cancel(body: Buffer): void {
    const { queryId } = Plans.cancelRequest.decode(body);
    if (queryId !== undefined) this.#exchanges.get(queryId)?.fail(new Refusal('Cancelled', statusCodes.cancelled));
  }

  #begin({ fragment, descriptors, instance: wanted, coordinator, number = 0, options }: Plans.Deployment): void {
    const instance = given(wanted, 'an instance');
    const { queryId, id: instanceId } = instance;
    const exchange = this.#exchanges.get(queryId) ?? this.#exchanges.keep(queryId, new Exchange());
    if (descriptors?.slots?.length) exchange.slots = descriptors.slots;
    const ending = this.#run(given(fragment, 'a fragment'), instance, exchange, options?.timeoutSeconds).catch(
      (error: unknown): Ended => {
        const refusal = this.#noted(error);
        exchange.fail(refusal);
        return { refusal };
      },
    );
    const sender = { protocol: 0, queryId, instanceId, number, backendId: this.#life.machine.id, isDone: true };
    void this.#ended
      .keep(instanceId, ending)
      .then((ended) => this.#life.call(Plans.reportExecStatus, { ...sender, ...this.#reportOf(ended) }, coordinator))
      .catch((error: unknown) => this.#life.context.log(`${this.#life.machine.host} ${String(error)}`));
  }

  async #run(
    { plan, outputs = [], sink }: Plans.Fragment,
    instance: Plans.FragmentInstance,
    exchange: Exchange,
    timeoutSeconds: number | undefined,
  ): Promise<Ended> {
    const receive = (nodeId: number) => exchange.receive(instance.id, nodeId, instance.senders.get(nodeId) ?? 0);
    const running = { life: this.#life, instance, slots: exchange.slots, receive };
    const tuples = await tuplesOf(given(plan, 'a plan').nodes, running);
    if (this.#life.signal.aborted) throw new Refusal('the backend is down');
    const { type, table, stream } = given(sink, 'a sink');
    if (type === Plans.sinkTypes.stream) {
      // No node here cares how rows are spread, so the first receiver gets them all.
      const receivers = new Map(instance.receivers?.map(({ id }) => [textOf(id), id]));
      for (const [nth, id] of [...receivers.values()].entries())
        exchange.send(id, given(stream, 'a receiver').nodeId, nth === 0 ? tuples : []);
      return {};
    }
    const rows = tuples.map((tuple) => outputs.map((output) => evaluate(output, tuple)));
    if (type === Plans.sinkTypes.result) return { rows };
    if (type !== Plans.sinkTypes.table) throw new NotOffered(`a sink of type ${type}`);
    const [{ machine, context }, into] = [this.#life, given(table, 'a table')];
    if (machine.worker === undefined)
      return { rows, ...write(context, await withNewPartitions(this.#life, into, rows, timeoutSeconds), rows) };
    return { rows, ...(await writeToStore(machine.worker, into, rows)) };
  }

  /** exec/pipeline/exec_state_reporter.cpp */
  #reportOf({ stored, failed, rows = [], refusal }: Ended) {
    const loaded = [
      ['dpp.norm.ALL', String(rows.length)],
      ['dpp.abnorm.ALL', '0'],
    ] as const;
    const status = refusal === undefined ? ok : this.#statusOf(refusal);
    return { status, stored, failed, counters: stored === undefined ? undefined : new Map(loaded) };
  }

  /** exec/pipeline/pipeline_driver_executor.cpp adds the backend to the message. */
  #statusOf({ code, message }: Refusal): Status {
    return { code, messages: [`${message}: BE:${this.#life.machine.id}`] };
  }

  #noted(error: unknown): Refusal {
    const refusal = refusalOf(error);
    if (refusal instanceof NotOffered) this.#life.context.onNotOffered(refusal.what);
    this.#life.context.log(`${this.#life.machine.host} a fragment failed: ${refusal.message}`);
    return refusal;
  }
}

/** The second form comes when one backend gets several instances at once. */
function deploymentsIn(method: string, body: Buffer, attachment: Buffer): readonly Plans.Deployment[] {
  const isBatch = method === 'exec_batch_plan_fragments';
  if (!isBatch && method !== 'exec_plan_fragment') throw new NotOffered(`the method ${method.slice(0, 64)}`);
  const { protocol = 'binary' } = Plans.execRequest.decode(body);
  if (protocol !== 'binary') throw new NotOffered(`plans in the protocol ${protocol.slice(0, 64)}`);
  if (!isBatch) return [decode(Plans.deploymentType, attachment)];
  const { common, each } = decode(Plans.batchType, attachment);
  return each.map((own) => ({ ...common, ...own, descriptors: common.descriptors }));
}

function responseOf({ code, messages }: Status): Payload {
  return { body: Plans.response.encode({ status: { code, message: messages?.[0] }, sequence: 0, isLast: 1 }) };
}

/** MySQL's text format: NULL is one byte, and anything else has its length before it. */
function textRow(values: readonly Value[]): Buffer {
  const cells = values.flatMap((value) => {
    if (value === null) return [Buffer.of(0xfb)];
    const text = Buffer.from(String(value));
    const { length } = text;
    return [length < 0xfb ? Buffer.of(length) : Buffer.of(0xfd, length, length >> 8, length >> 16), text];
  });
  return Buffer.concat(cells);
}
