import type { Done, Variant } from './variant.ts';

/** How long is measured, in processor time. */
export interface Timing {
  /** How often each variant has its turn. */
  readonly rounds: number;
  /** How long a turn lasts. */
  readonly roundMs: number;
  /** How long each variant runs before anything counts, so that everything is compiled. */
  readonly warmUpMs: number;
  readonly seed: number;
}

/** What one variant did, turn by turn. */
export interface Measured {
  readonly name: string;
  readonly commands: number;
  /** Commands per second of processor time in each round. */
  readonly rates: readonly number[];
  /** What it found wrong with the reference, which makes its speed meaningless. */
  readonly failures: readonly string[];
}

/**
 * Gives the variants their turns one after the other, again and again, so that what else the machine does meets all of
 * them alike.
 */
export async function measure(variants: readonly Variant[], timing: Timing): Promise<Measured[]> {
  const turns = variants.map((variant) => ({ variant, commands: 0, rates: [] as number[], failures: [] as string[] }));
  for (const { variant } of turns) await turnOf(variant, timing.seed, timing.warmUpMs);
  for (let round = 1; round <= timing.rounds; round += 1) {
    for (const turn of turns) {
      const { commands, seconds, failures } = await turnOf(turn.variant, timing.seed + round, timing.roundMs);
      turn.commands += commands;
      turn.rates.push(commands / seconds);
      turn.failures.push(...failures);
    }
  }
  return turns.map(({ variant, ...measured }) => ({ name: variant.name, ...measured }));
}

/** The runs of one turn draw other scenarios than each other, and than those of any other turn. */
const SEEDS_APART = 100_003;

/** On a busy machine a run may reach its limit before it has done anything, so runs follow until the turn is used up. */
async function turnOf(variant: Variant, seed: number, timeMs: number): Promise<Done & { readonly seconds: number }> {
  const startMs = processorMs();
  const failures: string[] = [];
  let commands = 0;
  let attempt = 0;
  do {
    const done = await variant.run(seed + SEEDS_APART * attempt++, { runs: Number.MAX_SAFE_INTEGER, timeMs });
    commands += done.commands;
    failures.push(...done.failures);
  } while (processorMs() - startMs < timeMs);
  return { commands, failures, seconds: (processorMs() - startMs) / 1000 };
}

/** The processor time that this process has used so far: whatever else the machine does is not in it. */
export function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/** The median; 0 of nothing. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((left, right) => left - right);
  const middle = sorted.length >> 1;
  const upper = sorted[middle] ?? 0;
  return sorted.length % 2 === 1 ? upper : ((sorted[middle - 1] ?? upper) + upper) / 2;
}

/** The median of the ratios within each round: a slow moment of the machine slows both sides of a ratio. */
export function ratioOf(one: Measured, other: Measured): number {
  return median(one.rates.map((rate, round) => rate / (other.rates[round] ?? Number.NaN)));
}
