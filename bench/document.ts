import { cpus } from 'node:os';
import type { CommandTime } from './wholeCommands.ts';

/** A ratio that the project promises. */
export interface Target {
  readonly name: string;
  readonly ratio: number;
  readonly atLeast: number;
  readonly reached: boolean;
}

/** Everything that the benchmark prints; with `--format json` as it is. */
export interface BenchDocument {
  readonly machine: { readonly node: string; readonly cpu: string; readonly cores: number };
  readonly commands: readonly CommandTime[];
  readonly targets: readonly Target[];
}

/** How many times as long the one command must take as the other. The earlier ones are meant to be those of commit 48da9d6. */
const commandAims = [
  { of: 'certify, earlier', over: 'certify', time: 'processorS', atLeast: 2.5 },
  { of: 'over stdio, earlier', over: 'over stdio', time: 'wallS', atLeast: 2 },
  { of: 'certify, one core', over: 'certify, two cores', time: 'wallS', atLeast: 1.5 },
] as const;

/** Puts what was measured into numbers that can be compared. */
export function documentOf(commands: readonly CommandTime[]): BenchDocument {
  const processors = cpus();
  return {
    machine: { node: process.version, cpu: processors[0]?.model.trim() ?? 'unknown', cores: processors.length },
    commands,
    targets: commandAims.flatMap((aim) => commandTarget(aim, commands)),
  };
}

function commandTarget(aim: (typeof commandAims)[number], commands: readonly CommandTime[]): Target[] {
  const [one, other] = [aim.of, aim.over].map((wanted) => commands.find(({ name }) => name === wanted)?.[aim.time]);
  if (one === undefined || other === undefined) return [];
  const time = aim.time === 'wallS' ? 'wall' : 'processor';
  return [target(`${time} time of ${aim.of} / ${aim.over}`, one / other, aim.atLeast)];
}

function target(name: string, ratio: number, atLeast: number): Target {
  return { name, ratio: rounded(ratio), atLeast, reached: ratio >= atLeast };
}

function rounded(value: number): number {
  return Math.round(value * 100) / 100;
}
