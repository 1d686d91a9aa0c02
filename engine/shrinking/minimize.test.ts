import { expect, test } from 'vitest';
import { asyncStore } from '../../adapters/testing/racy/adapter.ts';
import { createTable, load, query } from '../../model/commands/script.ts';
import { timed } from '../../model/commands/timing.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import { properties as catalog } from '../../properties/catalog.ts';
import { newJudge } from '../running/checker/judge.ts';
import { runOn } from '../running/execute.ts';
import { minimize } from './minimize.ts';

const profile = profiles['documented-3.4'];
const properties = catalog.filter(({ id }) => id === 'DU-1');
const adapter = asyncStore('quorum', { race: 'writes back the rows that it read before the wait' });
const options = { adapter, profile, properties, executions: 40 };

async function lostWrite() {
  const commands = [createTable(), load('l7'), load('l8'), timed(load('l9'), { overlap: 0 }), query];
  const scenario = { profile: profile.name, suite: 'replication', topology: plainCluster(3), commands, choices: [] };
  const judge = newJudge(properties, profile);
  await runOn(adapter, scenario, judge);
  return { scenario, failure: judge.failures[0] ?? expect.fail('no write is lost'), run: 1 };
}

test('a counterexample that is not run again has the message of its own steps', async () => {
  const found = await lostWrite();
  const told = await minimize(found, options);
  const untold = await minimize(found, { ...options, isUntold: true });
  expect(told.message).not.toBe(found.failure.message);
  expect(untold.message).toBe(told.message);
});

test('a race keeps its timeline when the time for shrinking is over', async () => {
  const { evidence } = await minimize(await lostWrite(), { ...options, endMs: 0 });
  expect(evidence.form === 'scenario' && evidence.trace.some(({ happenings }) => happenings !== undefined)).toBe(true);
});
