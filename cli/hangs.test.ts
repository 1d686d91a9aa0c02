import { expect, test } from 'vitest';
import { plainAdapter } from '../adapters/module/plainSystem.ts';
import { withUserCode } from '../adapters/module/userCode.ts';
import { executeScenario } from '../engine/index.ts';
import { testScenario } from '../engine/testing/index.ts';
import { basics, Store } from '../examples/subjects/quorum.ts';
import { createTable, load, query } from '../model/commands/script.ts';
import { timed } from '../model/commands/timing.ts';
import { profiles } from '../model/profile.ts';
import type { Command } from '../model/scenario.ts';

const profile = profiles['documented-3.4'];
const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** Runs commands on a store whose queries do this first, and gives the first failure. */
function storeWith(beforeQuery: () => Promise<unknown>) {
  class Stuck extends Store {
    override async apply(command: Command) {
      await (command.do === 'query' ? beforeQuery() : sleep(5));
      return super.apply(command);
    }
  }
  const system = { name: 'stuck', capabilities: basics, fakeTimers: true };
  const adapter = withUserCode(plainAdapter({ ...system, open: (topology) => new Stuck(topology) }, profile));
  return async (...commands: readonly Command[]) => {
    const { failures } = await executeScenario(adapter, testScenario([createTable(), ...commands]), [], profile);
    return failures[0];
  };
}

const waitingIn = (...names: string[]) => ({
  kind: 'no answer to apply query',
  stacks: [{ title: 'where query waits', frames: names.map((name) => expect.stringContaining(name)) }],
});

async function takeLock(): Promise<void> {
  await new Promise(() => undefined);
}

test('the very first hang names the command that hangs, and its innermost await', async () => {
  const run = storeWith(async function read() {
    await sleep(5);
    await takeLock();
  });
  expect(await run(load('l1'), timed(query, { overlap: 1 }))).toMatchObject(waitingIn('takeLock', 'read', 'apply'));
});

test('a command that polls for ever is given an hour only once', async () => {
  let polls = 0;
  const run = storeWith(async function poll() {
    for (polls = 0; ; polls += 1) await sleep(10_000);
  });
  expect(await run(query)).toMatchObject({
    ...waitingIn('poll', 'apply'),
    message: expect.stringContaining('an hour'),
  });
  expect(await run(query)).toMatchObject(waitingIn('poll', 'apply'));
  expect(polls).toBe(12);
});

test('after a hang, a command may still be as slow as one that has answered', async () => {
  let isStuck = false;
  const run = storeWith(() => (isStuck ? takeLock() : sleep(600_000)));
  expect(await run(query)).toBeUndefined();
  isStuck = true;
  expect(await run(query)).toMatchObject({ kind: 'no answer to apply query' });
  isStuck = false;
  expect(await run(query)).toBeUndefined();
});
