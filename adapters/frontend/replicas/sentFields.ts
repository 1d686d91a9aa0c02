import { mapOf, record, words } from '../../../model/util/schema.ts';
import type { Order } from '../../adapter.ts';
import { validatorOf } from '../../documents/schemaCompiler.ts';
import { messageOf, type Sent } from '../backends/orders.ts';
import { SteppingError } from '../stepping/line.ts';
import type { Simulation } from '../stepping/simulation.ts';
import { type Definition, fieldsOf, SET, UNSET } from '../wire/thriftFields.ts';

type Agent = Pick<Simulation, 'order'>;
type Fields = NonNullable<Order['fields']>;

const structs = { task: 'TAgentTaskRequest', sink: 'TOlapTableSink' };
const validate = validatorOf(mapOf(record({ name: words, type: words })), 'the fields of a struct');

/** Ids, addresses and moments. Another free choice gives them other values, so only whether they have one is compared. */
const INCIDENTAL =
  /[._](u?ids?|gtid|signature|hash|host|port|time|timestamp|timestamp_ms|now_string|trace_parent|label|hi|lo|tablets|indexes|partitions)$|[a-z]Ids?$/;
const BLANK: ReadonlySet<string> = new Set([UNSET, 'empty', '', '0', '-1']);

const known = new WeakMap<Agent, Map<string, Definition>>();

/** The orders with all fields of their messages, under the names that this frontend has for them. */
export async function withSentFields(orders: readonly Order[], agent: Agent): Promise<Order[]> {
  const byMessage = new Map<object | undefined, Fields>();
  for (const sent of orders.flatMap((order) => messageOf(order) ?? []))
    if (!byMessage.has(sent.message)) byMessage.set(sent.message, await fieldsIn(sent, agent));
  return orders.map((order) => ({ ...order, fields: byMessage.get(messageOf(order)?.message) ?? {} }));
}

/** The agent is asked for each struct when that is first met. */
async function fieldsIn(sent: Sent, agent: Agent): Promise<Fields> {
  const [definitions, lacking] = [known.get(agent) ?? new Map<string, Definition>(), new Set<string>()];
  known.set(agent, definitions);
  const fields = fieldsOf(sent.message, structs[sent.as], (struct) => {
    if (!definitions.has(struct)) lacking.add(struct);
    return definitions.get(struct) ?? {};
  });
  if (lacking.size === 0)
    return Object.fromEntries([...fields].map(([path, values]) => [sent.as + path, cellOf(path, values)]));
  for (const struct of lacking) {
    const read = validate(JSON.parse(await agent.order('thriftNames', struct)));
    if (!('value' in read)) throw new SteppingError(read.malformed);
    definitions.set(struct, read.value);
  }
  return fieldsIn(sent, agent);
}

/** Many lists come from hash tables, so the order of values is left out. */
function cellOf(path: string, values: ReadonlySet<string>): string {
  const shown = INCIDENTAL.test(path) ? new Set([...values].map((value) => (BLANK.has(value) ? value : SET))) : values;
  return [...shown].sort().join(', ');
}
