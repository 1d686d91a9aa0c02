/** The candidates with the lowest value, in their order; none if any value is not a number. */
export function leastBy<T>(candidates: readonly T[], measure: (candidate: T) => number): { best: T[]; value: number } {
  let best: T[] = [];
  let value = Number.POSITIVE_INFINITY;
  for (const candidate of candidates) {
    const own = measure(candidate);
    if (Number.isNaN(own)) return { best: [], value: own };
    if (own < value) best = [candidate];
    else if (own === value) best.push(candidate);
    value = Math.min(value, own);
  }
  return { best, value };
}
