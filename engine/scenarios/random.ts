/** A source of whole numbers: `below(n)` is one of 0 up to n - 1. */
export interface Random {
  below(count: number): number;
}

/** One of `values`, which must not be empty. */
export function oneOf<T>(random: Random, values: readonly [T, ...T[]] | readonly T[]): T {
  const value = values[random.below(values.length)];
  if (value === undefined) throw new RangeError('nothing to choose from');
  return value;
}

/** The one of `values` whose turn it is, from 0. After the last comes the first again. */
export function inTurn<T>(values: readonly T[], turn: number): T {
  return oneOf({ below: (count) => turn % count }, values);
}

/** True in one of `count` draws. */
export function oneIn(random: Random, count: number): boolean {
  return random.below(count) === 0;
}

/** One of `values`, each as often as it weighs. The weights are whole numbers, and not all 0. */
export function oneByWeight<T extends { readonly weight: number }>(random: Random, values: readonly T[]): T {
  let left = random.below(values.reduce((sum, { weight }) => sum + weight, 0));
  for (const value of values) {
    left -= value.weight;
    if (left < 0) return value;
  }
  throw new RangeError('nothing to choose from');
}

/** The values in any order. */
export function shuffled<T>(random: Random, values: readonly T[]): T[] {
  const left = [...values];
  return values.flatMap(() => left.splice(random.below(left.length), 1));
}
