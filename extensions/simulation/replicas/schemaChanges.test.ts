import { expect, test } from 'vitest';
import type { Answer } from '../../../adapters/starrocks/connection/wire.ts';
import { threeMachines } from '../testing/machines.ts';
import { schemaChangesOf } from './disturbances.ts';

function withJobIn(state: string) {
  const backends = threeMachines();
  const verbs: unknown[] = [];
  const ask = async (sql: string): Promise<Answer> => {
    verbs.push(sql.split(' ')[0]);
    return sql.startsWith('SHOW')
      ? { kind: 'rows', columns: ['State'], rows: [['CANCELLED'], [state]] }
      : { kind: 'ok', info: '' };
  };
  const wire = { ask, isOpen: () => true, close: () => undefined };
  const changes = schemaChangesOf({ wire, backends, simulation: { order: async () => '' } });
  const { switches } = backends.machines[0];
  return { changes, verbs, switches, held: () => [7, 8].filter((id) => switches.has('alters stall', id)) };
}

test('the tasks of the table are held until its job is cancelled, also when faults end', async () => {
  const { changes, verbs, switches, held } = withJobIn('RUNNING');

  expect(await changes.begin('t1', [7])).toEqual({ kind: 'done' });
  switches.heal();
  expect(held()).toEqual([7]);
  await changes.endAll();
  expect([verbs, held()]).toEqual([['ALTER', 'SHOW', 'CANCEL'], []]);
});

test('a job that waits for a stable table is cancelled, and the command is refused', async () => {
  const { changes, verbs, held } = withJobIn('PENDING');

  expect(await changes.begin('t1', [7])).toMatchObject({ kind: 'refused' });
  expect([verbs, held()]).toEqual([['ALTER', 'SHOW', 'CANCEL'], []]);
});
