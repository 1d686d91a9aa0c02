import type { Order } from '../../../../adapters/adapter.ts';
import { messageOf, type Sent } from '../../backends/orders.ts';
import { sourceOf } from '../../wire/thriftFields.ts';
import type { IdNames, Values } from './idNames.ts';
import { cellOf, comparedOf, type FieldNames, valuesIn } from './messages.ts';

type Fields = NonNullable<Order['fields']>;

const structs = { task: 'TAgentTaskRequest', sink: 'TOlapTableSink' };

/** The orders with all fields of their messages, under the names that this frontend has for them. */
export async function withSentFields(orders: readonly Order[], agent: FieldNames, ids: IdNames): Promise<Order[]> {
  const read = new Map<object | undefined, Values>();
  for (const sent of orders.flatMap((order) => messageOf(order) ?? []))
    if (!read.has(sent.message)) read.set(sent.message, await valuesOf(sent, agent));
  // The order of the tasks of one step is a free choice, so all are known before any id is named.
  for (const values of read.values()) ids.learn(values);
  const byMessage = new Map([...read].map(([message, values]) => [message, fieldsOf(values, ids)]));
  return orders.map((order) => ({ ...order, fields: byMessage.get(messageOf(order)?.message) ?? {} }));
}

async function valuesOf({ as, message }: Sent, agent: FieldNames): Promise<Values> {
  const bytes = sourceOf(message);
  const fields = bytes === undefined ? [] : await valuesIn({ format: 'thrift', type: structs[as], bytes }, agent);
  return new Map([...fields].map(([path, values]) => [as + path, values]));
}

function fieldsOf(fields: Values, ids: IdNames): Fields {
  return Object.fromEntries(
    [...fields, ...ids.namedIn(fields)].map(([path, values]) => [
      path,
      cellOf([...values].map((value) => comparedOf(path, value))),
    ]),
  );
}
