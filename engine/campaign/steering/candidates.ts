import { setImmediate as turn } from 'node:timers/promises';

/**
 * Every scenario that is chosen is chosen here: candidates are tried on the reference, and the one with the highest gain runs on the
 * target. Callers differ only in what they count as gain. Of equal candidates the earliest wins.
 *
 * @returns the candidates, the best one first.
 */
export function ranked<T>(candidates: Iterable<T>, gainOf: (candidate: T) => number): readonly [T, ...T[]] {
  const [best, ...others] = Array.from(candidates, (candidate) => ({ candidate, gain: gainOf(candidate) }))
    .sort((one, other) => other.gain - one.gain)
    .map(({ candidate }) => candidate);
  if (best === undefined) throw new RangeError('nothing to choose from');
  return [best, ...others];
}

/** Draws candidates, and lets the event loop turn after each, since scenarios may be under way. */
export async function drawInTurns<T>(count: number, draw: (nth: number) => T): Promise<readonly T[]> {
  const drawn: T[] = [];
  while (drawn.length < count) {
    drawn.push(draw(drawn.length));
    await turn();
  }
  return drawn;
}
