import { expect, test } from 'vitest';
import { orderOf } from '../../backends/orders.ts';
import { needed } from '../../wire/fields.ts';
import { taskType } from '../../wire/messages/agent.ts';
import { decode, encode, i32, i64, list, struct } from '../../wire/thrift.ts';
import { type Definition, remembering } from '../../wire/thriftFields.ts';
import { IdNames } from './idNames.ts';
import { withSentFields } from './sentFields.ts';

const named = (name: string, type = '') => ({ name, type });
const definitions: Record<string, Definition> = {
  TAgentTaskRequest: { 2: named('task_type'), 3: named('signature'), 6: named('drop', 'TDrop') },
  TDrop: { 1: named('tablet_id'), 3: named('force'), 99: named('delays') },
};

test('an order has the fields that no backend reads, without their order and without ids', async () => {
  const drop = struct({ tabletId: needed(1, i64), delays: needed(99, list(i32)) });
  const sent = struct({ type: needed(2, i32), signature: needed(3, i64), drop: needed(6, drop) });
  const task = decode(
    remembering(taskType),
    encode(sent, { type: 1, signature: -1, drop: { tabletId: 77, delays: [5, 4] } }),
  );
  const [order] = await withSentFields(
    [orderOf(task, 1)],
    {
      order: async (_, name = '') => JSON.stringify(definitions[name] ?? {}),
    },
    new IdNames(),
  );
  expect(order?.fields).toEqual({
    ...{ 'task.task_type': '1', 'task.signature': '-1', 'task.drop': 'set' },
    ...{ 'task.drop.tablet_id': 'set', 'task.drop.force': 'unset', 'task.drop.delays': '4, 5' },
  });
});
