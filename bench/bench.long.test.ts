import { describe, expect, it } from 'vitest';
import { isWhole } from '../adapters/testing/effort.ts';
import { type BenchDocument, documentOf } from './document.ts';
import { runBench } from './program.ts';
import { tablesOf } from './tables.ts';
import { median } from './wholeCommands.ts';

it('takes the middle of two as the median of an even number', () => {
  expect(median([4, 1, 3, 2])).toBe(2.5);
  expect(median([])).toBe(0);
});

it('prints the ratio of two commands', () => {
  const timed = (name: string, processorS: number) => ({ name, processorS, wallS: 1, commands: 1 });
  expect(tablesOf(documentOf([timed('certify', 2), timed('certify, earlier', 4)]))).toMatch(/certify +2\.00$/m);
});

describe('the program', () => {
  it.runIf(isWhole)('times whole commands beside those of another clone', async () => {
    const once = ['--repeats', '1', '--runs', '1'];
    const { stdout } = await run([...once, '--against', '.', '--format', 'json']);
    const { commands, ratios }: BenchDocument = JSON.parse(stdout);
    const names = ['certify', 'certify, earlier', 'over stdio', 'over stdio, earlier'];
    expect(commands.slice(0, 4).map(({ name }) => name)).toEqual(names);
    expect(commands.filter((each) => !(each.processorS > 0 && each.commands > 0))).toEqual([]);
    const [own, earlier] = commands.map(({ processorS }) => processorS);
    expect(ratios[0]?.ratio).toBeCloseTo((earlier ?? 0) / (own ?? 1), 1);
  });

  it.each([
    [['--repeats', 'x'], 'must be a whole number'],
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
    expect(stdout).toContain('--gate-seconds');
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
