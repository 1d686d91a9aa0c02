import { expect, test } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { runCampaign } from '../../engine/index.ts';
import { profiles } from '../../model/profile.ts';
import { isConclusive } from '../questions/index.ts';
import { suitesOf } from '../selection.ts';
import { type CustomProperty, customProperties, type Report } from './index.ts';

const profile = profiles['documented-3.4'];
const named = { id: 'X-a', title: 'a promise' } as const;
const idle = { ...named, check: () => {} };

function campaignBy(definition: unknown) {
  const properties = customProperties(definition);
  const size = { seed: 1, runs: 3, length: 30, timeLimitMs: undefined, shrinkExecutions: 300 };
  return runCampaign({ adapter: memoryAdapter(profile), profile, suites: suitesOf(properties), properties, ...size });
}

test.each<[unknown, RegExp]>([
  [[idle, null], /^mine.ts, property 2: it is null, expected an object/],
  [{ ...idle, id: 'WQ-3' }, /property 1: id is 'WQ-3', expected X-/],
  [{ ...idle, id: 'X-../x' }, /id is 'X-..\/x'/],
  [
    { ...idle, title: undefined, level: 'may' },
    /X-a: title is missing.*; level is 'may', expected one of must, should/,
  ],
  [{ ...named, chek: idle.check }, /unknown field chek.*did you mean check.*exactly one of check and start/],
  [{ ...idle, start: idle.check }, /exactly one of check and start/],
  [{ ...idle, suite: 'snapshots' }, /did you mean snapshot/],
  [{ ...idle, needs: 'load' }, /needs is 'load', expected an array/],
  [{ ...idle, needs: ['load', 'virtualtime'] }, /did you mean virtualTime/],
  [[idle, { ...idle, id: 'X-A' }], /X-A: an earlier property has the same id/],
])('the definition %j is refused with its place and flaw', (definition, why) => {
  expect(() => customProperties(definition, 'mine.ts')).toThrow(why);
});

test.each<[string, object, RegExp]>([
  ['throws', { check: () => JSON.parse('{') }, /X-a: the check after \w+ threw SyntaxError.*custom.test.ts:\d+/],
  ['is asynchronous', { check: () => Promise.reject(new Error('late')) }, /must be synchronous/],
  ['is a predicate', { check: () => false }, /returned false; call report.violated/],
  ['names no kind', { check: (_: unknown, report: Report) => report.violated('', 'x') }, /violated takes two texts/],
  ['starts no check', { start: () => {} }, /start must return a function/],
])('code that %s ends the campaign without a verdict', async (_, code, why) => {
  await expect(campaignBy({ ...named, ...code })).rejects.toThrow(why);
});

test('one that is never exercised does not pass', { tags: 'long' }, async () => {
  expect(await campaignBy(idle)).toMatchObject({ verdict: 'unknown', properties: [{ verdict: 'vacuous' }] });
});

test('its memory begins anew with each scenario, so that it shrinks to just what it needs', {
  tags: 'long',
}, async () => {
  const { counterexamples } = await campaignBy({
    ...named,
    start() {
      let loads = 0;
      return ({ command }, report) => {
        if (command.do === 'load') loads += 1;
        if (loads === 2) report.violated('second load', 'one is allowed');
      };
    },
  } satisfies CustomProperty);
  const commands = counterexamples.flatMap(({ evidence }) =>
    evidence.form === 'law' ? [] : evidence.scenario.commands,
  );
  expect(commands.filter((command) => command.do === 'load')).toHaveLength(2);
  expect(commands.length).toBeLessThanOrEqual(3);
});

test('one about snapshots gets the views of shared data', async () => {
  const { verdict } = await campaignBy({
    ...named,
    suite: 'snapshot',
    check({ after }, report) {
      if (after.intervalMs > 0) report.exercised();
    },
  } satisfies CustomProperty);
  expect(verdict).toBe('conforms');
});

test('in real time its failure must come again, unless it is conclusive', () => {
  const both = customProperties([idle, { ...idle, id: 'X-b', conclusive: true }]);
  expect(both.map((property) => isConclusive(property, 'any'))).toEqual([false, true]);
});
