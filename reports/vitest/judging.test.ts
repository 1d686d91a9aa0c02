import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Adapter, Capability, SyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { overriding } from '../../adapters/testing/doubles.ts';
import type { Profile } from '../../model/profile.ts';
import { properties } from '../../properties/catalog.ts';
import { selectedAmong } from '../../properties/selection.ts';
import { judge } from './judging.ts';
import { type ConformanceSettings, expectValidSettings } from './options.ts';
import { endingOf, whyNoVerdict } from './telling.ts';

function judged(options: ConformanceSettings) {
  const folder = tempFolder();
  return judge({ ...options, out: join(folder, 'report') }, ['replication'], selectedAmong(properties, options));
}

function little(profile: Profile): Adapter {
  const capabilities = new Set<Capability>(['createTable', 'load', 'query', 'advance', 'virtualTime', 'exclusive']);
  return { ...memoryAdapter(profile), capabilities };
}

test('what a system cannot do is skipped, and what had too few runs fails', { tags: 'long' }, async () => {
  const findings = await judged({ adapter: little, runs: 1, length: 1, properties: ['WQ-1', 'WQ-20', 'WQ-8'] });
  expect(endingOf('WQ-1', findings)).toEqual({ kind: 'skip', why: 'not checked: the target cannot do: laws' });
  expect(endingOf('WQ-20', findings)).toMatchObject({
    kind: 'skip',
    why: expect.stringContaining('cannot do: failWrites'),
  });
  expect(endingOf('WQ-8', findings)).toMatchObject({ kind: 'fail', why: expect.stringContaining('vacuous') });
  expect(whyNoVerdict(findings.result, false)).toMatch(/none of the properties/);
});

test('a subject whose main promise the system gives no chance fails the first test', { tags: 'long' }, async () => {
  const { result } = await judged({ adapter: little, runs: 2, length: 30, clauses: ['R03'] });
  expect(whyNoVerdict(result, false)).toMatch(/a main promise was not checked: WQ-3.*capabilities: .*crashBackend/s);
});

test('so does a main promise that is named beside those of other subjects', { tags: 'long' }, async () => {
  const { result } = await judged({ adapter: little, runs: 2, length: 30, properties: ['WQ-8', 'WQ-13', 'SL-1'] });
  expect(whyNoVerdict(result, false)).toMatch(/a main promise was not checked: WQ-13/);
});

test('a finding is shrunk although the system throws in a later run', { tags: 'long' }, async () => {
  let hasThrown = false;
  const adapter = (profile: Profile): SyncAdapter => {
    const faulty = memoryAdapter(profile, mutantNamed('lagging-replica-read'));
    let opened = 0;
    return {
      ...faulty,
      open: (topology) => {
        opened += 1;
        if (opened !== 12) return faulty.open(topology);
        hasThrown = true;
        throw new Error('out of order');
      },
    };
  };
  const { result } = await judged({ adapter, bail: false, runs: 20, shrinkExecutions: 200, properties: ['DU-1'] });
  expect(hasThrown).toBe(true);
  expect(whyNoVerdict(result, false)).toMatch(/broke off.*out of order/);
  expect(result.counterexamples[0]?.shrinkExecutions).toBeGreaterThan(0);
  expect(result.counterexamples[0]?.evidence).toHaveProperty('timeline');
});

test('a command of the user is mixed in, shrunk and told', { tags: 'long' }, async () => {
  // After a large eviction this system answers queries without their rows.
  const adapter = (profile: Profile): SyncAdapter =>
    overriding(memoryAdapter(profile), (session) => {
      let isEvicted = false;
      return {
        apply: (command, choices) => {
          isEvicted ||= command.do === 'advance' && Number(command.own?.pages) >= 40;
          const outcome = session.apply(command, choices);
          if (!isEvicted || outcome.kind !== 'answered') return outcome;
          return { ...outcome, contents: outcome.contents.map((each) => ({ ...each, loads: [] })) };
        },
      };
    });
  const ownCommands = fc.record({ do: fc.constant('evict'), pages: fc.nat(99) });
  const findings = await judged({ adapter, ownCommands, runs: 2, length: 40, properties: ['DU-1'] });
  expect(endingOf('DU-1', findings)).toMatchObject({
    why: expect.stringContaining('do {"do":"evict","pages":40}, then'),
  });
  expect(findings.result.counterexamples[0]?.evidence).toHaveProperty('scenario.commands.length', 4);
});

test.each([{ target: 'stdio:./mine' }, { adaptor: little }, { adapter: undefined }])(
  'the reference does not answer for %o',
  (options) => {
    expect(() => expectValidSettings(Object.fromEntries(Object.entries(options)))).toThrow(
      /give your system as adapter/,
    );
  },
);

test('a misspelt option is refused, since its property would never run', () => {
  const options = { adapter: little, customProperty: [] };
  expect(() => expectValidSettings(options)).toThrow('unknown option customProperty (did you mean customProperties?)');
});

test('properties are selected by their ids and clauses, and an id that means nothing is refused', () => {
  const ids = selectedAmong(properties, { properties: ['du-1'], clauses: ['R04'] }).map(({ id }) => id);
  expect(ids).toEqual(expect.arrayContaining(['DU-1', 'WQ-14']));
  expect(ids).not.toContain('SL-4');
  expect(() => selectedAmong(properties, { clauses: ['R99'] })).toThrow(/unknown clause 'R99'/);
  expect(() => selectedAmong([], { properties: ['DU-1'] })).toThrow(/not checked by the suites/);
});

test('a function that never gives its adapter ends the tests', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const ended = expect(judged({ adapter: () => new Promise(() => undefined) })).rejects.toThrow(/within 10 minutes/);
  await vi.runAllTimersAsync();
  await ended;
});
