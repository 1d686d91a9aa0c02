import type { Details } from '../../../../adapters/adapter.ts';
import { MAGIC, readFrame } from '../../wire/brpc.ts';
import { Cursor } from '../../wire/cursor.ts';
import { heartbeat, submitTasks } from '../../wire/messages/agent.ts';
import { execRequest } from '../../wire/messages/plans.ts';
import { isCall, readHead } from '../../wire/thriftCalls.ts';
import { SET, UNSET } from '../../wire/thriftFields.ts';
import type { Simulation } from '../simulation.ts';
import { IdNames } from './idNames.ts';
import { cellOf, comparedOf, type SentMessage, valuesIn } from './messages.ts';

/** The structs of Thrift that follow a request of bRPC, by its method. */
const attachments = new Map([
  ['exec_plan_fragment', 'TExecPlanFragmentParams'],
  ['exec_batch_plan_fragments', 'TExecBatchPlanFragmentsParams'],
]);

/** What differs between two starts of one build, and what follows from the choice of the replicas that a query reads. */
const ARBITRARY = /[._](token|ip|hostname|timestamp_us|backend_num|num_senders|instances_number|sender_id)$/;
/** UUIDs and moments within a text. The kit's own loads write the time into their rows. */
const UNIQUE = /[\da-f]{8}(?:[-_][\da-f]{4}){3}[-_][\da-f]{12}|(?<=\D)1\d{12}(?!\d)/g;

/**
 * The calls of a frontend to its backends, whichever their method. Which backend gets one, and how often, is mostly a free choice. So
 * each field is compared by the values that it has had in a scenario.
 */
export class Requests {
  /** The orders of the scenario use the same names. */
  readonly ids = new IdNames();
  readonly #unread: Buffer[] = [];
  /** Heartbeats repeat, and are read once. */
  readonly #read = new Set<string>();
  readonly #values = new Map<string, Map<string, Set<string>>>();

  /** The fields that have got another value since the last time. Listening begins with the first, so only a comparison pays for it. */
  async news(simulation: Pick<Simulation, 'order' | 'onCall'>): Promise<NonNullable<Details['requests']>> {
    simulation.onCall = (request) => void this.#unread.push(request);
    const news = new Map<string, Record<string, string>>();
    for (const { method, ...message } of this.#unread.splice(0).flatMap(messagesIn)) {
      const { size } = this.#read;
      if (this.#read.add(message.type + message.bytes.toString('latin1')).size === size) continue;
      news.set(method, { ...news.get(method), ...this.#add(method, await valuesIn(message, simulation)) });
    }
    return Object.fromEntries(news);
  }

  #add(method: string, fields: ReadonlyMap<string, ReadonlySet<string>>): Record<string, string> {
    const [known, changed] = [this.#values.get(method) ?? new Map<string, Set<string>>(), new Map<string, string>()];
    this.#values.set(method, known);
    this.ids.learn(fields);
    for (const [path, values] of [...fields, ...this.ids.namedIn(fields)]) {
      const all = known.get(path) ?? new Set<string>();
      const { size } = all;
      for (const value of values) if (!all.has(value)) all.add(steadyPartOf(path, value));
      if (all.size === size) continue;
      known.set(path, all);
      changed.set(`request${path}`, cellOf(all));
    }
    return Object.fromEntries(changed);
  }
}

function steadyPartOf(path: string, value: string): string {
  return value !== UNSET && ARBITRARY.test(path) ? SET : comparedOf(path, value).replace(UNIQUE, '#');
}

/** Tasks are compared one by one, as orders. Calls of the store and of the star manager's library are neither Thrift nor bRPC. */
function messagesIn(request: Buffer): (SentMessage & { readonly method: string })[] {
  const cursor = new Cursor(request);
  if (isCall(request)) {
    const { name: method } = readHead(cursor);
    const type = `${method === heartbeat.name ? 'Heartbeat' : 'Backend'}Service$${method}_args`;
    return method === submitTasks.name ? [] : [{ method, format: 'thrift', type, bytes: cursor.rest }];
  }
  if (request.toString('latin1', 0, MAGIC.length) !== MAGIC) return [];
  const { meta, body, attachment } = readFrame(cursor);
  const method = meta.request?.method ?? '';
  const [own, type] = [{ method, format: 'protobuf', type: method, bytes: body } as const, attachments.get(method)];
  const hasPlan = type !== undefined && (execRequest.decode(body).protocol ?? 'binary') === 'binary';
  return hasPlan ? [own, { method, format: 'thrift', type, bytes: attachment }] : [own];
}
