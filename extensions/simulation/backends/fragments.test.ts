import { expect, it } from 'vitest';
import { threeMachines } from '../testing/machines.ts';
import { ById } from './exchange.ts';
import { Fragments } from './fragments.ts';

async function answerTo(method: string) {
  const { machines, context, notOffered, lifeOf } = threeMachines();
  const fragments = new Fragments(lifeOf(machines[0]), new ById(context.clock));
  const { body } = await fragments.answer(method, { body: Buffer.from('0a0408011002', 'hex') });
  return { body, notOffered };
}

it('has no statistics of a query that has ended', async () => {
  expect(await answerTo('collect_query_statistics')).toEqual({ body: Buffer.alloc(0), notOffered: [] });
});

it('reports a method that it does not know', async () => {
  expect((await answerTo('get_pulsar_info')).notOffered).toEqual(['the method get_pulsar_info']);
});
