import type { ChangedMethod, SeedCorpus, Way } from '../../../adapters/adapter.ts';
import type { Prefix } from '../../../engine/scenarios/edits.ts';

/** The first way to a branch that is so many lines from the change is worth as much as the second to the change itself. */
const LINES_OF_A_RANK = 3;

/** The scenarios of the corpus that reach rare branches of these methods, each up to that step, and the nearest to a changed line first. */
export function seedsToward(
  { scenarios, ways }: SeedCorpus,
  changed: readonly ChangedMethod[],
): Omit<Prefix, 'weight'>[] {
  const byMethod = new Map(Object.entries(ways));
  const ranked = changed
    .flatMap((each) => (byMethod.get(each.method.name) ?? []).map((way) => ({ ...way, cost: costOf(way, each) })))
    .sort((one, other) => one.cost - other.cost);
  const lengths = new Map<number, number>();
  for (const { scenario, step } of ranked) lengths.set(scenario, Math.max(step, lengths.get(scenario) ?? 0));
  return [...lengths].flatMap(([nth, length]) =>
    scenarios.slice(nth, nth + 1).map((scenario) => ({ scenario, length })),
  );
}

/** The ids of the fixtures that reach rare branches of these methods: the nearest to a changed line first, and then the rarest. */
export function fixturesToward({ fixtures = {} }: SeedCorpus, changed: readonly ChangedMethod[]): readonly string[] {
  const byMethod = new Map(Object.entries(fixtures));
  const ranked = changed
    .flatMap((each) =>
      (byMethod.get(each.method.name) ?? []).map(({ line, ids }) => ({ ids, cost: costOf({ line, rank: 0 }, each) })),
    )
    .sort((one, other) => one.cost - other.cost || one.ids.length - other.ids.length);
  return [...new Set(ranked.flatMap(({ ids }) => ids))];
}

/** A line that has been edited since the corpus was made counts as the farthest. */
function costOf({ line, rank }: Pick<Way, 'line' | 'rank'>, { method, lines }: ChangedMethod): number {
  const changed = lines.map((each) => method.lines.indexOf(each));
  const distances = method.lines.flatMap(({ digest }, nth) =>
    digest === line ? changed.map((place) => Math.abs(place - nth)) : [],
  );
  return Math.min(method.lines.length, ...distances) + LINES_OF_A_RANK * rank;
}
