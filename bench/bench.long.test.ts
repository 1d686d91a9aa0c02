import { describe, expect, it } from 'vitest';
import { mutantNamed } from '../adapters/mutants/catalog.ts';
import { isWhole } from '../adapters/testing/effort.ts';
import { profiles } from '../model/profile.ts';
import { toArray } from '../model/util/vector.ts';
import { variantsOf } from './bench.ts';
import type { BenchDocument } from './document.ts';
import { largeCluster } from './largeCluster.ts';
import { runBench } from './program.ts';
import { type Measured, measure, median, ratioOf } from './rounds.ts';
import { stepCosts } from './stepCost.ts';
import { tablesOf } from './tables.ts';
import { type Limit, settingOf } from './variant.ts';

const profile = profiles['documented-3.4'];
const few: Limit = { runs: 5, timeMs: 60_000 };
const many: Limit = { runs: 20, timeMs: 60_000 };

describe.each(variantsOf(settingOf(profile)))('$name', (variant) => {
  it('executes commands and finds nothing wrong with the reference', async () => {
    const { commands, failures } = await variant.run(1, few);
    expect(commands).toBeGreaterThan(50);
    expect(failures).toEqual([]);
  });

  it('does the same for the same seed', async () => {
    expect(await variant.run(7, few)).toEqual(await variant.run(7, few));
  });

  it('makes one run when there is no time at all', async () => {
    const { commands, failures } = await variant.run(2, { runs: Number.MAX_SAFE_INTEGER, timeMs: 0 });
    expect(commands).toBeLessThan(200);
    expect(failures.length).toBeLessThan(2);
  });
});

describe('planted faults', () => {
  it('are caught by every variant', async () => {
    const { rules, expected } = mutantNamed('slot-kept-on-cancel') ?? expect.unreachable();
    const setting = settingOf(profile, rules);
    // Each further property that fails would be cross-checked on every conforming implementation.
    const properties = setting.properties.filter(({ id }) => id === expected[0]);
    for (const variant of variantsOf({ ...setting, properties })) {
      expect((await variant.run(1, many)).failures, variant.name).not.toEqual([]);
    }
  });
});

describe('the cost of a step', () => {
  it('is measured in a cluster of exactly so many healthy tablets', () => {
    const { session } = largeCluster(profile, 1_000);
    const tablets = toArray(session.observe().tablets);
    expect(tablets).toHaveLength(1_000);
    expect(tablets.every((tablet) => tablet?.missing === 0 && tablet.replicas.length === 3)).toBe(true);
    expect(session.observe().pending).toEqual([]);
  });

  it('is a time, and nothing is wrong with the reference', () => {
    const { stepUs, judgedUs, failures } = stepCosts(settingOf(profile), [100], 20)[0] ?? expect.unreachable();
    expect(stepUs).toBeGreaterThan(0);
    expect(judgedUs).toBeGreaterThan(stepUs);
    expect(failures).toEqual([]);
  });
});

describe('a turn', () => {
  it('goes on until its processor time is used up, when a busy machine has let the first runs do nothing', async () => {
    let runs = 0;
    const run = async () => {
      runs += 1;
      return { commands: runs > 2 ? 1 : 0, failures: [] };
    };
    const [measured] = await measure([{ name: 'x', run }], { rounds: 1, roundMs: 1, warmUpMs: 0, seed: 1 });
    expect(measured?.commands).toBeGreaterThan(0);
    expect(measured?.rates.every((rate) => rate > 0)).toBe(true);
  });
});

describe('ratios', () => {
  const measured = (rates: readonly number[]): Measured => ({ name: 'x', commands: 0, rates, failures: [] });

  it('are medians within the rounds, so that a slow moment of the machine does not count', () => {
    expect(ratioOf(measured([10, 1, 20]), measured([5, 0.5, 40]))).toBe(2);
  });

  it('have the middle of two as the median of an even number', () => {
    expect(median([4, 1, 3, 2])).toBe(2.5);
    expect(median([])).toBe(0);
  });
});

describe('the program', () => {
  const quick = ['--rounds', '1', '--round-ms', '2', '--tablets', '100,200', '--depth', '4', '--repeats', '0'];

  it('prints one JSON document, or tables of the same', async () => {
    const { code, stdout } = await run([...quick, '--format', 'json']);
    expect(code).toBe(0);
    const document = JSON.parse(stdout);
    // JSON has no number for a ratio that so short a turn cannot tell.
    const tables = tablesOf(JSON.parse(stdout, (_, value) => value ?? Number.NaN));
    for (const word of ['campaign', 'bare loop', 'campaign / bare loop', 'tablets']) {
      expect(tables).toContain(word);
    }
    expect(document).toMatchObject({
      profile: 'documented-3.4',
      rounds: 1,
      variants: [{ name: 'campaign' }, { name: 'campaign, no recall' }, { name: 'bare loop' }],
      targets: [{ atLeast: 0.4 }, { atLeast: 0.5 }],
      stepCost: [
        { tablets: 100, stepRatio: 1, judgedRatio: 1 },
        { tablets: 200, failures: [] },
      ],
    });
  });

  it.runIf(isWhole)('times whole commands beside those of another clone', async () => {
    const once = ['--repeats', '1', '--runs', '1', '--paste-kb', '20'];
    const { stdout } = await run([...quick, ...once, '--against', '.', '--format', 'json']);
    const { commands, pastes, targets }: BenchDocument = JSON.parse(stdout);
    const names = ['certify', 'certify, earlier', 'over stdio', 'over stdio, earlier'];
    expect(commands.slice(0, 4).map(({ name }) => name)).toEqual(names);
    expect(commands.filter((each) => !(each.processorS > 0 && each.commands > 0))).toEqual([]);
    const costs = pastes.flatMap(({ certify, explain }) => [certify, explain]);
    expect(costs.filter(({ processorS, peakMb }) => processorS > 0 && peakMb > 0)).toHaveLength(6);
    const [own, earlier] = commands.map(({ processorS }) => processorS);
    expect(targets[0]?.ratio).toBeCloseTo((earlier ?? 0) / (own ?? 1), 1);
  });

  it.each([
    [['--tablets', '1000,100'], 'must begin with the smallest cluster'],
    [['--tablets', '0'], 'must be a whole number'],
    [['--rounds', 'x'], 'must be a whole number'],
    [['--format', 'xml'], 'unknown format'],
    [['--against', 'nowhere'], 'npm run build'],
    [['--fast'], 'unknown option'],
  ])('refuses %j', async (args, message) => {
    const { code, stdout, stderr } = await run(args);
    expect({ code, stdout }).toEqual({ code: 64, stdout: '' });
    expect(stderr).toContain(message);
  });

  it('explains itself', async () => {
    const { code, stdout } = await run(['--help']);
    expect(code).toBe(0);
    expect(stdout).toContain('--round-ms');
  });
});

async function run(args: readonly string[]): Promise<{ code: number; stdout: string; stderr: string }> {
  const written = { stdout: '', stderr: '' };
  const code = await runBench(args, {
    stdout: { write: (text) => (written.stdout += text) },
    stderr: { write: (text) => (written.stderr += text) },
    env: {},
  });
  return { code, ...written };
}
