import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type AsyncAdapter, type AsyncSession, GoneError } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { asAsync } from '../../adapters/testing/doubles.ts';
import { drifting } from '../../adapters/testing/drifting.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import type { Command } from '../../model/scenario.ts';
import { allProperties, propertiesOf } from '../../properties/catalog.ts';
import { runCampaign } from '../runCampaign.ts';
import { judgedWithList } from '../verdict/deviations.ts';

const profile = profiles['documented-3.4'];
const reference = memoryAdapter(profile);
const never = { looks: Number.MAX_SAFE_INTEGER, commands: Number.MAX_SAFE_INTEGER };

/** Runs a campaign as on a running cluster, and tells which commands were sent while another scenario was open. */
async function sharedIn(runs: number): Promise<readonly Command[]> {
  const shared: Command[] = [];
  let open = 0;
  const adapter: AsyncAdapter = {
    ...reference,
    ...asAsync(reference, (session) => {
      open += 1;
      return {
        apply: async (command, choices) => {
          if (open > 1) shared.push(command);
          return session.apply(command, choices);
        },
        close: async () => {
          open -= 1;
        },
      };
    }),
    topology: plainCluster(3),
    capabilities: new Set(['createTable', 'load', 'advance', 'crashBackend', 'setConfig', 'heal']),
  };
  const suites = ['replication'] as const;
  const properties = propertiesOf(suites).filter(({ id }) => id === 'RF-2');
  const drawing = { seed: 1, runs, length: 5, timeLimitMs: undefined, shrinkExecutions: 0 };
  const result = await runCampaign({ adapter, reference, profile, suites, properties, ...drawing });
  expect(result.runs).toBe(runs);
  return shared;
}

test('faults and settings never meet another scenario', { tags: 'long' }, async () => {
  const kinds = new Set((await sharedIn(110)).map((command) => command.do));
  expect([...kinds].sort()).toEqual(['advance', 'createTable', 'load']);
});

test('a campaign of few runs gives each of them the whole cluster', { tags: 'long' }, async () => {
  expect(await sharedIn(10)).toEqual([]);
});

test('a finding does not end the search: what shrinking leaves of the time goes to more scenarios', {
  tags: 'long',
}, async () => {
  // Each command takes a second of a clock that nothing else moves.
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => clock.mockRestore());
  const faulty = memoryAdapter(profile, mutantNamed('unknown-quorum-becomes-majority') ?? expect.unreachable());
  const still = drifting(faulty, never);
  const adapter: AsyncAdapter = {
    ...still,
    topology: plainCluster(3),
    open: async (topology) => {
      const session = await still.open(topology);
      const apply: AsyncSession['apply'] = (command, choices) => {
        nowMs += 1_000;
        return session.apply(command, choices);
      };
      return { ...session, apply };
    },
  };
  const suites = ['replication'] as const;
  const properties = propertiesOf(suites).filter(({ id }) => id === 'WQ-14');
  const drawing = { seed: 1, runs: 10_000, length: 5, timeLimitMs: 600_000, shrinkExecutions: 0 };
  const result = await runCampaign({ adapter, reference, profile, suites, properties, ...drawing });
  const kinds = result.counterexamples.map(({ kind }) => kind);
  expect(kinds).toEqual(['unknown quorum accepted']);
  expect(result.counterexamples[0]?.repetition).toEqual({ runs: 1, failures: 1 });
  expect(nowMs).toBeGreaterThanOrEqual(0.9 * drawing.timeLimitMs);
  expect(result.situations).toEqual([
    { subject: 'write quorum', situation: 'an unknown write quorum', properties: ['WQ-14'] },
  ]);
});

test('a run that has reached too few situations does not conform, though every property has passed', {
  tags: 'long',
}, async () => {
  const adapter = { ...drifting(reference, never), topology: plainCluster(4) };
  const suites = ['replication'] as const;
  const properties = propertiesOf(suites).filter(({ id }) => id === 'WQ-12');
  const drawing = { seed: 1, length: 5, timeLimitMs: undefined, shrinkExecutions: 0 };
  const after = async (runs: number) => {
    const result = await runCampaign({ adapter, reference, profile, suites, properties, runs, ...drawing });
    const tolerated = judgedWithList(
      result,
      { profile: profile.name, deviations: [], unable: [] },
      { ...adapter, today: '2026-01-01', complete: true },
    );
    return [result.properties.map(({ verdict }) => verdict), result.verdict, tolerated.verdict];
  };
  expect(await after(1)).toEqual([['pass'], 'unknown', 'unknown']);
  expect(await after(8)).toEqual([['pass'], 'conforms', 'conforms']);
});

test('without a reference, a running cluster still gets the plan, by its own intervals, and needs its situations', {
  tags: 'long',
}, async () => {
  const inForce = { ...profile, checkerIntervalMs: 1_000, cloneTimeoutMinMs: 20_000 };
  const still = drifting(memoryAdapter(inForce), never);
  const campaign = {
    ...{ adapter: { ...still, inForce, topology: plainCluster(4) }, suites: ['replication'] as const },
    properties: propertiesOf(['replication']).filter(({ form }) => form !== 'law'),
    ...{ seed: 1, runs: 1, length: 5, timeLimitMs: undefined, shrinkExecutions: 0 },
  };

  const result = await runCampaign({ ...campaign, profile });

  expect(result.situations).toContainEqual(expect.objectContaining({ missed: true }));
  expect(result).toEqual(await runCampaign({ ...campaign, profile: inForce, reference: memoryAdapter(inForce) }));
});

test('a second cluster starts without waiting for the audits on the first', { tags: 'long' }, async () => {
  const still = { ...drifting(reference, never), topology: plainCluster(3) };
  const open = (): Promise<never> => setImmediate().then(() => Promise.reject(new GoneError('the audit breaks off')));
  const spare = vi.fn(async () => still);

  const result = await runCampaign({
    ...{ adapter: { ...still, open, isAuditedFromOutside: true, spares: [spare] }, reference, profile },
    ...{ suites: ['replication'], properties: allProperties.filter(({ id }) => id === 'WQ-12' || id === 'CP-1') },
    ...{ seed: 1, runs: 2, length: 5, timeLimitMs: undefined, shrinkExecutions: 0 },
  });

  expect(result.interrupted?.message).toContain('the audit breaks off');
  expect(spare).toHaveBeenCalled();
});
