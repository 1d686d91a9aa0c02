import { cpus } from 'node:os';
import type { CommandTime } from './wholeCommands.ts';

/** How many times as long one command takes as another. */
export interface Ratio {
  readonly name: string;
  readonly ratio: number;
}

/** Everything that the benchmark prints; with `--format json` as it is. */
export interface BenchDocument {
  readonly machine: { readonly node: string; readonly cpu: string; readonly cores: number };
  readonly commands: readonly CommandTime[];
  readonly ratios: readonly Ratio[];
}

/** The earlier commands are those of the clone that `--against` names. */
const pairs = [
  { of: 'certify, earlier', over: 'certify', time: 'processorS' },
  { of: 'over stdio, earlier', over: 'over stdio', time: 'wallS' },
  { of: 'certify, one core', over: 'certify, two cores', time: 'wallS' },
] as const;

/** Puts what was measured into numbers that can be compared. */
export function documentOf(commands: readonly CommandTime[]): BenchDocument {
  const processors = cpus();
  return {
    machine: { node: process.version, cpu: processors[0]?.model.trim() ?? 'unknown', cores: processors.length },
    commands,
    ratios: pairs.flatMap((pair) => ratioOf(pair, commands)),
  };
}

function ratioOf(pair: (typeof pairs)[number], commands: readonly CommandTime[]): Ratio[] {
  const [one, other] = [pair.of, pair.over].map((wanted) => commands.find(({ name }) => name === wanted)?.[pair.time]);
  if (one === undefined || other === undefined) return [];
  const time = pair.time === 'wallS' ? 'wall' : 'processor';
  return [{ name: `${time} time of ${pair.of} / ${pair.over}`, ratio: rounded(one / other) }];
}

function rounded(value: number): number {
  return Math.round(value * 100) / 100;
}
