import { expect, test } from 'vitest';
import type { Answer } from '../../../adapters/starrocks/connection/wire.ts';
import { subjects } from '../../../model/grammar/grammar.ts';
import { values } from '../../../model/grammar/names.ts';
import { hosts } from '../backends/backends.ts';
import { sharedDataAbilities } from '../sharedData/stepped/abilities.ts';
import { properties } from '../sharedData/stepped/store.ts';
import { steppedRefusalOf } from '../virtualTime/refusals.ts';
import { monitor } from './monitoring.ts';
import { runStatement, withoutGrammarObjects } from './statements.ts';

const refusal: Answer = { kind: 'error', errno: 1064, message: 'no' };
const listing = (...names: string[]): Answer => ({
  kind: 'rows',
  columns: ['Name'],
  rows: names.map((name) => [name]),
});

function answering(answer: Answer) {
  const asked: string[] = [];
  const ask = async (sql: string): Promise<Answer> => {
    asked.push(sql);
    return answer;
  };
  return { asked, ask, isOpen: () => true, close: () => undefined };
}

test('text that the grammar does not derive never reaches the frontend', async () => {
  const [wire, command] = [answering(refusal), { do: 'statement', sql: 'SELECT 1' } as const];
  await expect(runStatement(command, wire)).rejects.toThrow('does not derive');
  expect(wire.asked).toEqual([]);
  for (const why of [steppedRefusalOf, sharedDataAbilities.refusalOf]) expect(why(command)).toMatch('does not derive');
});

test('an error of the frontend is a refusal', async () => {
  const outcome = await runStatement({ do: 'statement', sql: 'CREATE DATABASE g_db' }, answering(refusal));
  expect(outcome).toEqual({ kind: 'refused', message: 'no' });
});

test("the grammar's volumes lie in the simulated store, and no backend has its host", () => {
  for (const { key, value } of properties)
    expect(subjects.volumes.rules?.inStore?.join()).toContain(`"${key}" = "${value}"`);
  expect(values.nowhere?.filter((address) => hosts.includes(address.replace(/:.*/, '')))).toEqual([]);
});

test("the observer does not see the grammar's objects", async () => {
  const wire = withoutGrammarObjects(answering(listing('g1', 'g_db', "'g_ann'@'%'")));
  expect(await wire.ask('SHOW USERS')).toEqual(listing('g1'));
});

test.each(['proc', 'cluster'] as const)('monitoring %s is refused if no call is answered', async (group) => {
  const jvm = { simulation: { order: async () => '' }, readingWire: answering(refusal) };
  expect(await monitor({ do: 'monitor', group }, jvm)).toMatchObject({ kind: 'refused' });
});
