import { cpus } from 'node:os';
import type { ExploreSpeed } from './explore.ts';
import type { PasteCost } from './pasteCosts.ts';
import { type Measured, median, ratioOf } from './rounds.ts';
import type { StepCost } from './stepCost.ts';
import type { CommandTime } from './wholeCommands.ts';

/** One variant in numbers. */
export interface VariantNumbers {
  readonly name: string;
  readonly commands: number;
  /** Median of the rounds. */
  readonly commandsPerSecond: number;
  readonly failures: readonly string[];
}

/** A ratio that the project promises. */
export interface Target {
  readonly name: string;
  readonly ratio: number;
  readonly atLeast: number;
  readonly reached: boolean;
}

/** The cost of a step with its growth since the smallest cluster. */
export interface StepCostNumbers extends StepCost {
  readonly stepRatio: number;
  readonly judgedRatio: number;
}

/** Everything that the benchmark prints; with `--format json` as it is. */
export interface BenchDocument {
  readonly machine: { readonly node: string; readonly cpu: string; readonly cores: number };
  readonly profile: string;
  readonly rounds: number;
  readonly commands: readonly CommandTime[];
  readonly pastes: readonly PasteCost[];
  readonly variants: readonly VariantNumbers[];
  readonly targets: readonly Target[];
  readonly stepCost: readonly StepCostNumbers[];
  readonly explore: ExploreSpeed;
}

/** Ratios that are promised: how many times as fast the one must be as the other. */
const promises = [{ of: 'campaign', over: 'bare loop', atLeast: 0.4 }] as const;

/** How many times as long the one command must take as the other. The earlier ones are meant to be those of commit 48da9d6. */
const commandAims = [
  { of: 'certify, earlier', over: 'certify', time: 'processorS', atLeast: 2.5 },
  { of: 'over stdio, earlier', over: 'over stdio', time: 'wallS', atLeast: 2 },
  { of: 'certify, one core', over: 'certify, two cores', time: 'wallS', atLeast: 1.5 },
] as const;

/** Puts what was measured into numbers that can be compared. */
export function documentOf(
  profile: string,
  commands: readonly CommandTime[],
  measured: readonly Measured[],
  costs: readonly StepCost[],
  explore: ExploreSpeed,
  pastes: readonly PasteCost[],
): BenchDocument {
  const processors = cpus();
  return {
    machine: { node: process.version, cpu: processors[0]?.model.trim() ?? 'unknown', cores: processors.length },
    profile,
    rounds: measured[0]?.rates.length ?? 0,
    commands,
    pastes,
    variants: measured.map(numbersOf),
    targets: [
      ...commandAims.flatMap((aim) => commandTarget(aim, commands)),
      ...promises.flatMap((promise) => targetOf(promise, measured)),
      target('largest / smallest cluster', (costs[0]?.judgedUs ?? 0) / (costs.at(-1)?.judgedUs ?? 1), 0.5),
      ...pastes.flatMap(pasteTargets),
    ],
    stepCost: costs.map((cost) => withGrowth(cost, costs[0] ?? cost)),
    explore,
  };
}

/** What was found wrong with the reference, with who found it. */
export function failuresIn(document: BenchDocument): string[] {
  return [
    ...document.variants.flatMap(({ name, failures }) => failures.map((failure) => `${name}: ${failure}`)),
    ...document.stepCost.flatMap(({ tablets, failures }) =>
      failures.map((failure) => `${tablets} tablets: ${failure}`),
    ),
    ...document.explore.failures.map((failure) => `search: ${failure}`),
  ];
}

function numbersOf({ name, commands, rates, failures }: Measured): VariantNumbers {
  return { name, commands, commandsPerSecond: Math.round(median(rates)), failures };
}

function targetOf({ of, over, atLeast }: (typeof promises)[number], measured: readonly Measured[]): Target[] {
  const one = measured.find(({ name }) => name === of);
  const other = measured.find(({ name }) => name === over);
  if (one === undefined || other === undefined) return [];
  return [target(`${of} / ${over}`, ratioOf(one, other), atLeast)];
}

function commandTarget(aim: (typeof commandAims)[number], commands: readonly CommandTime[]): Target[] {
  const [one, other] = [aim.of, aim.over].map((wanted) => commands.find(({ name }) => name === wanted)?.[aim.time]);
  if (one === undefined || other === undefined) return [];
  const time = aim.time === 'wallS' ? 'wall' : 'processor';
  return [target(`${time} time of ${aim.of} / ${aim.over}`, one / other, aim.atLeast)];
}

/** A paste is explained within the time and the memory in which it is judged. */
function pasteTargets({ name, certify, explain }: PasteCost): Target[] {
  return [
    target(`processor time of certify / explain, ${name}`, certify.processorS / explain.processorS, 1),
    target(`memory of certify / explain, ${name}`, certify.peakMb / explain.peakMb, 1),
  ];
}

function target(name: string, ratio: number, atLeast: number): Target {
  return { name, ratio: rounded(ratio), atLeast, reached: ratio >= atLeast };
}

function withGrowth(cost: StepCost, smallest: StepCost): StepCostNumbers {
  return {
    ...cost,
    stepUs: rounded(cost.stepUs),
    judgedUs: rounded(cost.judgedUs),
    stepRatio: rounded(cost.stepUs / smallest.stepUs),
    judgedRatio: rounded(cost.judgedUs / smallest.judgedUs),
  };
}

function rounded(value: number): number {
  return Math.round(value * 100) / 100;
}
