import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { AsyncAdapter } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { asAsync, overriding } from '../../../adapters/testing/doubles.ts';
import { profileNamed } from '../../../model/profile.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import { propertiesOf } from '../../../properties/catalog.ts';
import { runCampaign } from '../../runCampaign.ts';
import { newJudge } from '../../running/checker/judge.ts';
import { runAsync } from '../../running/execute.ts';
import { judgeLaw } from '../../running/laws.ts';

const profile = profileNamed('documented-3.4') ?? expect.unreachable();
const reference = memoryAdapter(profile);
const properties = propertiesOf(['replication']).filter(({ form }) => form !== 'law');

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }));
afterEach(() => void vi.useRealTimers());

/** Says of every load that it failed. Each command takes a millisecond, and nothing else takes any time. */
function lie(command: Command, outcome: Outcome): Outcome {
  vi.advanceTimersByTime(1);
  return command.do === 'load' ? { kind: 'refused', message: 'no quorum' } : outcome;
}

const lying = overriding(reference, (session) => ({
  apply: (command, choices) => lie(command, session.apply(command, choices)),
}));

/** The same behind a wire; what it is told is noted. */
function lyingBehindWire(isStill: boolean, told: Command[] = []): AsyncAdapter {
  const capabilities = new Set(reference.capabilities);
  if (!isStill) capabilities.delete('virtualTime');
  const adapter = asAsync(reference, (session) => ({
    apply: async (command, choices) => {
      told.push(command);
      return lie(command, session.apply(command, choices));
    },
  }));
  return { ...reference, ...adapter, capabilities };
}

test.each([
  ['in memory', lying],
  ['behind a wire', lyingBehindWire(true)],
  ['where time passes by itself', lyingBehindWire(false)],
])(
  'the time limit holds for the whole campaign %s, and what was found is reported',
  { tags: 'long' },
  async (_, adapter) => {
    const startedMs = performance.now();
    const drawing = { seed: 7, runs: 100_000, length: 20, timeLimitMs: 3_000, shrinkExecutions: 1_000_000 };
    const result = await runCampaign({ adapter, profile, suites: ['replication'], properties, ...drawing });
    expect(result.counterexamples.map(({ property }) => property)).toContain('WQ-6');
    // What is under way at the end is finished.
    expect(performance.now() - startedMs).toBeLessThan(3_500);
  },
);

test('where time passes by itself nobody waits beyond the end', async () => {
  const told: Command[] = [];
  const backends = [{ name: 'b1', disks: [] }];
  const wait: Command = { do: 'advance', seconds: 600 };
  const scenario = { profile: profile.name, suite: 'replication', topology: { backends }, choices: [] };
  const judge = newJudge(properties, profile);
  const commands = [wait, wait];
  const adapter = lyingBehindWire(false, told);
  await runAsync(adapter, { ...scenario, commands }, judge, undefined, performance.now() + 30_000);
  expect(told[0]).toMatchObject({ do: 'advance', seconds: expect.toSatisfy((seconds: number) => seconds <= 30) });
  await runAsync(adapter, { ...scenario, commands }, judge, undefined, performance.now());
  expect(told).toHaveLength(2);
});

test('no law is asked about when there is no time left', async () => {
  const law = propertiesOf(['replication']).find((each) => each.form === 'law');
  if (law?.form !== 'law') expect.unreachable();
  expect(await judgeLaw(law, reference, profile, 1, 50, performance.now())).toEqual({ exercised: 0 });
});
