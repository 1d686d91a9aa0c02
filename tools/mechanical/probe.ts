/**
 * What the model calls at each of its sites once it is instrumented. One site at a time is mutated. All others give what the source says,
 * and note whether their mutant would have differed: a scenario in which it never would need not be run for it.
 */

/** A mutant's step never ends if it passes so many sites, and so many times as many as any step of the source. */
const limits = { passes: 5_000_000, times: 4 };

let mutated = -1;
let passes = 0;
let mostPasses = limits.passes;
let felt = new Set<number>();

/** Mutates the site with this number from now on, or none for -1. */
export function mutate(site: number): void {
  mutated = site;
}

/** Says that a step of the model begins. */
export function beginStep(): void {
  passes = 0;
}

/** The sites whose mutants would have differed since this was last asked. */
export function takeFelt(): ReadonlySet<number> {
  const taken = felt;
  felt = new Set();
  return taken;
}

/** Asked where the mutant of a site differs from the source. */
export function departs(site: number): boolean {
  passes += 1;
  if (mutated < 0) {
    felt.add(site);
    mostPasses = Math.max(mostPasses, limits.times * passes);
  }
  if (passes > mostPasses) throw new RangeError('a step never ends');
  return site === mutated;
}

function either<T>(site: number, original: T, mutant: T): T {
  return original !== mutant && departs(site) ? mutant : original;
}

/** `&&` and `||` also pass on objects and numbers, which stay as they are. */
function constant(site: number, value: unknown, mutant: boolean): unknown {
  return typeof value === 'boolean' ? either(site, value, mutant) : value;
}

export const alwaysTrue = (site: number, value: unknown): unknown => constant(site, value, true);
export const alwaysFalse = (site: number, value: unknown): unknown => constant(site, value, false);
export const negated = (site: number, value: boolean): boolean => either(site, value, !value);
export const less = (site: number, left: number, right: number): boolean => either(site, left < right, left <= right);
export const atMost = (site: number, left: number, right: number): boolean => either(site, left <= right, left < right);
export const more = (site: number, left: number, right: number): boolean => less(site, right, left);
export const atLeast = (site: number, left: number, right: number): boolean => atMost(site, right, left);
export const minus = (site: number, left: number, right: number): number => either(site, left - right, left + right);
export const plus = (site: number, left: number, right: number): number => either(site, left + right, left - right);
