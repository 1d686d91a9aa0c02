import { describe, expect, it } from 'vitest';
import { type Adapter, type AsyncAdapter, TargetError } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { asAsync, overriding } from '../../adapters/testing/doubles.ts';
import { profiles } from '../../model/profile.ts';
import { tabletRuns } from '../../model/replication/recall.ts';
import type { Outcome, Scenario } from '../../model/scenario.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { sample } from '../../properties/fastCheck.ts';
import type { Property } from '../../properties/questions/index.ts';
import { runCampaign } from '../runCampaign.ts';
import { ScenarioArbitrary } from '../shrinking/arbitrary.ts';

const profile = profiles['documented-3.4'];
const honest = memoryAdapter(profile);

/** Those that commands are needed for, so that the wire breaks while scenarios run. */
const scenarioProperties = propertiesOf(['replication']).filter((property) => property.form !== 'law');

async function certify(
  adapter: Adapter,
  runs = 8,
  judged: readonly Property[] = propertiesOf(['replication']),
): Promise<Awaited<ReturnType<typeof runCampaign>>> {
  return runCampaign({
    adapter,
    profile,
    suites: ['replication'],
    properties: judged,
    seed: 2,
    runs,
    length: 120,
    timeLimitMs: undefined,
    // What is judged here are verdicts.
    shrinkExecutions: 0,
  });
}

/** The honest model with its answers bent. */
function bent(bend: (outcome: Outcome) => Outcome): Adapter {
  return overriding({ ...honest, target: 'bent' }, (session) => ({
    apply: (command, choices) => bend(session.apply(command, choices)),
  }));
}

/** The honest model behind a wire that breaks after some answers. */
function breakingAfter(answers: number, fault: 'disconnected' | 'timeout' | 'nonsense'): AsyncAdapter {
  let left = answers;
  const answer = async <T>(value: () => T): Promise<T> => {
    left -= 1;
    if (left < 0) throw new TargetError(fault, `the target is gone (${fault})`);
    return value();
  };
  const adapter = asAsync(honest, (session) => ({
    apply: (command, choices) => answer(() => session.apply(command, choices)),
    observe: () => answer(() => session.observe()),
  }));
  return { ...adapter, target: 'wire', law: (call) => answer(() => honest.law(call)) };
}

describe('an adapter', () => {
  it('that refuses everything is not certified', { tags: 'long' }, async () => {
    const result = await certify(bent(() => ({ kind: 'refused', message: 'no' })));
    expect(result.verdict).toBe('violates');
  });

  it('that accepts everything is not certified', { tags: 'long' }, async () => {
    const result = await certify(bent((outcome) => (outcome.kind === 'refused' ? { kind: 'done' } : outcome)));
    expect(result.verdict).toBe('violates');
  });

  it('that loses answers is not certified', { tags: 'long' }, async () => {
    const result = await certify(
      bent((outcome) =>
        outcome.kind === 'answered'
          ? { ...outcome, contents: outcome.contents.map((content) => ({ ...content, loads: content.loads.slice(1) })) }
          : outcome,
      ),
    );
    expect(result.properties.find((property) => property.id === 'DU-1')?.verdict).toBe('fail');
  });

  it('that answers laws wrongly is caught by them', async () => {
    const result = await certify({ ...honest, law: () => 'nonsense' }, 0);
    const laws = result.properties.filter(
      (property) => property.exercised > 0 && ['WQ-1', 'TH-1', 'TH-6', 'WQ-17'].includes(property.id),
    );
    expect(laws.map(({ id, verdict, notes }) => [id, verdict, notes?.length])).toEqual([
      ['WQ-1', 'fail', undefined],
      ['WQ-17', 'pass', 1],
      ['TH-1', 'pass', 1],
      ['TH-6', 'fail', 1],
    ]);
  });

  it.each(['disconnected', 'timeout', 'nonsense'] as const)(
    'that breaks the conversation (%s) leaves the verdict unknown',
    { tags: 'long' },
    async (fault) => {
      const result = await certify(breakingAfter(4000, fault), 30, scenarioProperties);
      expect(result.verdict).toBe('unknown');
      expect(result.interrupted).toEqual({ fault, message: `the target is gone (${fault})` });
      expect(result.properties.every((property) => property.verdict !== 'fail')).toBe(true);
      expect(result.runs).toBeGreaterThan(0);
    },
  );

  it('that answers indefinitely raises no false alarm', { tags: 'long' }, async () => {
    let nth = 0;
    const result = await certify(
      bent((outcome) => {
        nth += 1;
        return outcome.kind === 'loaded' && nth % 5 === 0
          ? { kind: 'indefinite', message: 'connection lost' }
          : outcome;
      }),
      30,
    );
    expect(
      result.counterexamples.map((counterexample) => `${counterexample.property}: ${counterexample.message}`),
    ).toEqual([]);
  });
});

describe('the reference in memory', () => {
  it('shows what it would show without the steps that it recalls from the walk', { tags: 'long' }, () => {
    const arbitrary = new ScenarioArbitrary({
      profile,
      suite: 'replication',
      length: 80,
      capabilities: honest.capabilities,
    });
    const seen = (scenario: Scenario): unknown[] => {
      const session = honest.open(scenario.topology);
      return scenario.commands.map((command, nth) => [
        session.apply(command, scenario.choices[nth] ?? []),
        session.observe(),
      ]);
    };
    for (let seed = 1; seed <= 15; seed += 1) {
      const [scenario = expect.unreachable()] = sample(arbitrary, { seed, numRuns: 1 });
      const stranger = structuredClone(scenario);
      expect(tabletRuns.recall(scenario.topology, profile)?.steps.length).toBe(scenario.commands.length);
      expect(tabletRuns.recall(stranger.topology, profile)).toBeUndefined();
      expect(seen(scenario)).toEqual(seen(stranger));
    }
  });
});
