import type { Order } from '../../../adapters/adapter.ts';
import { media, type Task, taskTypes } from '../wire/messages/agent.ts';
import { quorums, type TableSink } from '../wire/messages/plans.ts';

/** The Thrift message in which an order came. */
export interface Sent {
  readonly as: 'task' | 'sink';
  readonly message: object;
}

const messages = new WeakMap<Order, Sent>();

/** The message of an order that was made here. */
export function messageOf(order: Order): Sent | undefined {
  return messages.get(order);
}

function sentIn(sent: Sent, order: Order): Order {
  messages.set(order, sent);
  return order;
}

/** A task as a comparison sees it. The ends of a clone show in the scheduler's views. */
export function orderOf(task: Task, backendId: number | undefined): Order {
  const { create, drop, clone, migrate, publish, clearTransaction, alter } = task;
  const [kind = `do a task of type ${task.type}`] =
    Object.entries(taskTypes).find(([, type]) => type === task.type) ?? [];
  const [onTablet, onLoad] = [create ?? drop ?? clone ?? migrate ?? alter, publish ?? clearTransaction];
  const versions = publish?.partitions.map(({ version }) => version).sort((one, other) => one - other);
  const order = {
    verb: kind === 'clearTransaction' ? 'clear' : kind,
    backendId: String(backendId),
    ...(onTablet && { tabletId: String(onTablet.tabletId) }),
    ...(onLoad && { transactionId: String(onLoad.transactionId) }),
    terms: {
      Version: (create ?? clone ?? alter)?.version ?? versions?.join(', '),
      Medium: media[(create ?? clone ?? migrate)?.medium ?? -1],
      SchemaVersion: create?.schema.version || undefined,
      Force: drop?.isForced,
      Local: clone?.isLocal,
      Timeout: clone?.timeoutSeconds,
      Synchronous: publish?.isSynchronous,
    },
  };
  return sentIn({ as: 'task', message: task }, order);
}

/** Each replica that the plan of a load names. Which of them is the primary is a free choice. */
export function ordersIn(sink: TableSink): Order[] {
  const { location, transactionId, replicationNum, quorum = 1 } = sink;
  const orders = location.tablets.flatMap(({ tabletId, backendIds }) =>
    backendIds.map((backendId) => ({
      verb: 'write',
      backendId: String(backendId),
      tabletId: String(tabletId),
      transactionId: String(transactionId),
      terms: { ReplicationNum: replicationNum, WriteQuorum: quorums[quorum] },
    })),
  );
  return orders.map((order) => sentIn({ as: 'sink', message: sink }, order));
}
