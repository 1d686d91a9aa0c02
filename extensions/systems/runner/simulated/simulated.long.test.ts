import { afterEach, describe, expect, test, vi } from 'vitest';
import { isWhole, testSeed } from '../../../../adapters/testing/effort.ts';
import { sample } from '../../../../properties/fastCheck.ts';
import type { Step } from '../../scenarios/check.ts';
import { stepsOf } from '../../stores/goals/goals.ts';
import { stop, writers } from '../../stores/goals/shorthands.ts';
import openJob from '../../testing/copyJob/driver.ts';
import { designs } from '../../testing/generated/design.ts';
import { openStore } from '../../testing/generated/store.ts';
import { memoryCluster } from '../../testing/memoryCluster.ts';
import { MemoryShards, type ShardFlaw } from '../../testing/memoryShards.ts';
import openRaft from '../../testing/raft/driver.ts';
import type { RaftFlaw } from '../../testing/raft/flaws.ts';
import { complaints, withVerdict } from '../../testing/verdicts.ts';
import { checkSystem, type SystemOptions } from '../checkSystem.ts';
import { SimulatedTarget } from './target.ts';

afterEach(() => void vi.unstubAllEnvs());

const briefly: SystemOptions = { simulate: true, runs: 0, bail: true, shrinkExecutions: 0 };

describe('each fault of a simulation shows a flaw', () => {
  const mutants: readonly [RaftFlaw, scenario: string, nemesis: string, property: string][] = [
    ['calls a timeout a failure', 'delay-leader', 'delay', 'WQ-6'],
    ['calls a reset a failure', 'reset-all', 'reset', 'WQ-6'],
    ['answers before it saves', 'slow-disk-all', 'slow-disk,power', 'DU-1'],
    ['ignores a failed sync', 'disk-error-sync', 'disk-error,power', 'DU-1'],
    ['trusts its clock', 'clock-back', 'clock,partition', 'DU-1'],
    ['overwrites its term in place', 'crash-amid-election-1', 'none', 'SC-24'],
  ];

  /** A race needs its timing, so several seeds are tried. */
  async function failing(
    flaw: RaftFlaw | undefined,
    options: SystemOptions,
    seeds: number,
  ): Promise<readonly string[]> {
    vi.stubEnv('FLAW', flaw);
    for (let seed = 1; seed <= seeds; seed += 1) {
      const failed = withVerdict('fail', await checkSystem(openRaft, { ...briefly, ...options, seed }));
      if (failed.length > 0) return failed;
    }
    return [];
  }

  test.each(mutants)('in a store that %s, and in no sound one', async (flaw, scenario, nemesis, property) => {
    const options = { scenarios: [scenario], nemesis };
    expect(await failing(flaw, options, 12)).toContain(property);
    expect(await failing(undefined, options, 2)).toEqual([]);
  });

  test('clocks stay right unless the store promises to survive wrong ones', async () => {
    const untried = async (open: typeof openRaft) => {
      const { notTried = [] } = await checkSystem(open, { ...briefly, scenarios: ['crash-all'] });
      return notTried.join('\n');
    };
    expect(await untried(openRaft)).toContain('declare survivesClockFaults');
    expect(await untried(async () => ({ ...(await openRaft()), survivesClockFaults: true }))).not.toContain(
      'declare surv',
    );
  });
});

describe('a crash loop shows a flaw that one crash does not', () => {
  const nodes = ['follower1', 'follower2', 'leader'];
  const bridge = { do: 'partition', nodes: ['follower2'], how: 'bridge' };
  const roaming = { do: 'reset', nodes, onlyClients: true };

  test.each<[RaftFlaw, ...Step[]]>([
    ['forgets its vote', bridge, roaming, stepsOf('crash-loop', { during: 'elections' })(...nodes)],
    ['keeps a torn tail', stepsOf('power-loop', { during: 'writes' })(...nodes), stop(...nodes)],
  ])('in a store that %s', async (flaw, ...steps) => {
    const target = await SimulatedTarget.open({ open: openRaft }, {});
    const fails = async (seed: number): Promise<boolean> => {
      const scenario = { system: 'replicated', seed, steps: [writers, ...steps] };
      return (await target.run(scenario, { purpose: 'search', isOver: () => false })).violations.length > 0;
    };
    vi.stubEnv('FLAW', flaw);
    let seed = 1;
    while (seed < 200 && !(await fails(seed))) seed += 1;
    expect(await fails(seed)).toBe(true);
    vi.stubEnv('FLAW', undefined);
    expect(await fails(seed)).toBe(false);
  });
});

test('overlapping faults do not get a sound store accused', async () => {
  const options = { ...briefly, seed: testSeed, scenarios: ['crash-all'], runs: isWhole ? 1000 : 25 };
  const { findings, runs } = await checkSystem(openRaft, options);
  expect([findings, runs]).toEqual([[], options.runs]);
});

describe('all subjects are checked', () => {
  test.each<[ShardFlaw, property: string]>([
    ['never rebuilds', 'SC-11'],
    ['has no limit for repairs', 'SL-1'],
    ['never balances', 'LB-10'],
  ])('a sharded store that %s breaks %s', async (flaw, property) => {
    const result = await checkSystem(() => new MemoryShards(flaw), { ...briefly, properties: [property] });
    expect(withVerdict('fail', result)).toEqual([property]);
  });

  test('a backup job that deletes first loses its backups, and a sound one conforms', async () => {
    expect(complaints(await checkSystem(openJob, briefly))).toEqual([]);
    vi.stubEnv('FLAW', 'deletes first');
    expect(withVerdict('fail', await checkSystem(openJob, briefly))).toContain('SN-2');
  });

  const sound = sample(designs, { seed: testSeed, numRuns: isWhole ? 100 : 3, unbiased: true });

  test.each([...sound.entries()])('the sound generated store %i is not accused', async (_, design) => {
    const { findings } = await checkSystem(() => openStore({ design }), { ...briefly, runs: 10 });
    expect(
      findings.map(({ failure }) => failure.message),
      JSON.stringify(design),
    ).toEqual([]);
  });
});

test('a finding that does not come again alike names the difference, and has no fixture', async () => {
  let opened = 0;
  const open = () => {
    opened += 1;
    const forgotten = `w${4 + opened}`;
    const { read, ...cluster } = memoryCluster();
    return { ...cluster, read: async () => (await read()).filter((id) => id !== forgotten) };
  };
  const { verdict, findings, interrupted } = await checkSystem(open, briefly);
  expect([verdict, findings]).toEqual(['unknown', []]);
  expect(interrupted?.message).toMatch(/not deterministic, so DU-1 .* the first run had .*w7.* the second had .*w6/);
});
