import type { Order } from '../../../adapter.ts';
import { messageOf, type Sent } from '../../backends/orders.ts';
import { sourceOf } from '../../wire/thriftFields.ts';
import { type Agent, cellOf, comparedOf, valuesIn } from './messages.ts';

type Fields = NonNullable<Order['fields']>;

const structs = { task: 'TAgentTaskRequest', sink: 'TOlapTableSink' };

/** The orders with all fields of their messages, under the names that this frontend has for them. */
export async function withSentFields(orders: readonly Order[], agent: Agent): Promise<Order[]> {
  const byMessage = new Map<object | undefined, Fields>();
  for (const sent of orders.flatMap((order) => messageOf(order) ?? []))
    if (!byMessage.has(sent.message)) byMessage.set(sent.message, await fieldsIn(sent, agent));
  return orders.map((order) => ({ ...order, fields: byMessage.get(messageOf(order)?.message) ?? {} }));
}

async function fieldsIn({ as, message }: Sent, agent: Agent): Promise<Fields> {
  const bytes = sourceOf(message);
  const fields = bytes === undefined ? [] : await valuesIn({ format: 'thrift', type: structs[as], bytes }, agent);
  return Object.fromEntries(
    [...fields].map(([path, values]) => [as + path, cellOf([...values].map((value) => comparedOf(path, value)))]),
  );
}
