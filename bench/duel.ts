import { processorMs } from './rounds.ts';
import type { Variant } from './variant.ts';

/** How two variants compare over many turns. */
export interface Duel {
  /** Of each side, per second of processor time over all its turns. */
  readonly commandsPerSecond: readonly [number, number];
  readonly ratio: number;
  /** The same ratio within each quarter of the turns, which shows how far it can be trusted. */
  readonly quarters: readonly number[];
  /** Rounds that were left out because the other side threw an error, as an earlier commit may. */
  readonly spoiled: number;
}

interface Turn {
  readonly commands: number;
  readonly ms: number;
}

type Round = readonly [Turn, Turn];

/** The runs of a turn. They are counted and not timed, because a time limit tends to cut off the dearest scenario. */
const RUNS = 100;

/**
 * Lets two variants take turns. They draw different scenarios, of which a few cost a hundred times as much as most, so only the
 * totals of thousands can be compared.
 *
 * @param rounds those that count. A quarter as many come before them, so that both sides are compiled.
 */
export async function duel(one: Variant, other: Variant, rounds: number, seed: number): Promise<Duel> {
  const counted: Round[] = [];
  for (let nth = -Math.ceil(rounds / 4); nth < rounds; nth += 1) {
    const own = await turnOf(one, seed + nth);
    const others = await turnOf(other, seed + nth).catch(() => undefined);
    if (nth >= 0 && others !== undefined) counted.push([own, others]);
  }
  if (counted.length === 0) throw new Error(`the ${other.name} has failed in every turn`);
  return {
    commandsPerSecond: [rateOf(counted, 0), rateOf(counted, 1)],
    ratio: ratioOf(counted),
    quarters: quartersOf(counted).map(ratioOf),
    spoiled: rounds - counted.length,
  };
}

async function turnOf(variant: Variant, seed: number): Promise<Turn> {
  const startMs = processorMs();
  const { commands } = await variant.run(seed, { runs: RUNS, timeMs: NO_LIMIT_MS });
  return { commands, ms: processorMs() - startMs };
}

/** An hour: earlier commits may hand it to a timer, which takes no infinity. */
const NO_LIMIT_MS = 3_600_000;

function quartersOf(rounds: readonly Round[]): Round[][] {
  const size = rounds.length / 4;
  return [0, 1, 2, 3].map((nth) => rounds.slice(nth * size, (nth + 1) * size)).filter(({ length }) => length > 0);
}

function ratioOf(rounds: readonly Round[]): number {
  return rateOf(rounds, 0) / rateOf(rounds, 1);
}

function rateOf(rounds: readonly Round[], side: 0 | 1): number {
  const sum = (field: keyof Turn): number => rounds.reduce((total, round) => total + round[side][field], 0);
  return (1000 * sum('commands')) / sum('ms');
}
