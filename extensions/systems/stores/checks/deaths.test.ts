import { expect, test } from 'vitest';
import { type Exit, Scope } from '../../../host/processes/scope.ts';
import { memoryCluster } from '../../testing/memoryCluster.ts';
import { check, withVerdict } from '../../testing/verdicts.ts';
import type { Replicated } from '../driver/store.ts';

const BUG = 'ended with exit code 1: Error: BUG: revision 7 not locked';
const ON_PURPOSE = 'ended with exit code 1: this member has been expelled';

/** A sound cluster, in which a node ends soon after each such call for it, and is started again at once. */
function endingAfter(method: 'start' | 'freeze' | 'replace', words: string, more: Partial<Replicated> = {}) {
  return (): Replicated => {
    const sound = memoryCluster();
    const ends: Exit[] = [];
    Scope.adopt({ close: async () => {}, takeRestarts: () => ends.splice(0) });
    async function call(node: string, on: boolean) {
      await sound[method]?.(node, on);
      if (!on) ends.push({ node, text: `${node} ${words}` });
    }
    return { ...sound, [method]: call, ...more };
  };
}

const only = (scenario: string) => ({ scenarios: [scenario], shrinkExecutions: 0 });

test.each([
  ['start', ON_PURPOSE, 'crash-leader'],
  ['freeze', BUG, 'freeze-leader'],
  ['freeze', 'ended with exit code 2: panic: runtime error: index out of range [3]', 'freeze-leader'],
  ['freeze', "ended with exit code 101: thread 'main' panicked at src/raft.rs:7:9", 'freeze-leader'],
  ['freeze', 'ended with exit code 1: java.lang.NullPointerException', 'freeze-leader'],
  ['freeze', 'ended with exit code 1: TypeError: Cannot read properties of undefined', 'freeze-leader'],
  ['freeze', 'was ended by SIGBUS', 'freeze-leader'],
] as const)('a node that dies after %s is a finding, with its last words', async (method, words, scenario) => {
  const result = await check(endingAfter(method, words), only(scenario));
  expect([result.verdict, withVerdict('fail', result)]).toEqual(['violates', ['EX-2']]);
  expect(result.findings[0]?.failure.message).toContain(words);
});

test.each([
  ['has lost its quorum', endingAfter('freeze', ON_PURPOSE), 'freeze-leader'],
  ['has lost its disk', endingAfter('replace', BUG), 'lost-disk'],
  ['need not stay up', endingAfter('start', BUG, { notPromised: { 'EX-2': 'it is supervised' } }), 'crash-leader'],
])('a node may stop if it %s', async (_, open, scenario) => {
  const result = await check(open, only(scenario));
  expect(result).toMatchObject({ verdict: 'conforms', findings: [] });
  expect(result.properties.map(({ id }) => id)).not.toContain('EX-2');
});

test('a node that keeps ending with one error is not excused by a slow machine', async () => {
  const stuck = (isLooping: boolean) => (): Replicated => {
    const flawed = memoryCluster('empty node stays empty');
    let looping: string | undefined;
    const text = 'ended with exit code 1: the replication slot exists already';
    const takeRestarts = () => (isLooping && looping ? [{ node: looping, text: `${looping} ${text}` }] : []);
    Scope.adopt({ close: async () => {}, takeRestarts });
    async function replace(node: string) {
      looping = node;
      await flawed.replace?.(node);
    }
    return { ...flawed, replace };
  };
  const failureOf = async (isLooping: boolean) =>
    (await check(stuck(isLooping), only('lost-disk'))).findings[0]?.failure;
  expect(await failureOf(false)).toMatchObject({ property: 'SC-11', mustRecur: true });
  const certain = await failureOf(true);
  expect([certain?.property, certain?.mustRecur]).toEqual(['SC-11', undefined]);
});

test('a node may stop while its disk is still being filled', async () => {
  const open = (): Replicated => {
    const sound = memoryCluster('machine faults');
    const ends: Exit[] = [];
    Scope.adopt({ close: async () => {}, takeRestarts: () => ends.splice(0) });
    async function fillDisk(node: string, on: boolean) {
      if (on) ends.push({ node, text: `${node} ended with exit code 1: no space left on device` });
      await new Promise((resolve) => setTimeout(resolve, 1000));
      return await sound.fillDisk?.(node, on);
    }
    return { ...sound, fillDisk };
  };
  expect(await check(open, only('disks are full'))).toMatchObject({ verdict: 'conforms', findings: [] });
});
