import { distinctBy } from '../../model/util/lists.ts';
import type { Counterexample, ScenarioFinding } from '../running/findings.ts';
import { findingKey } from '../search/finding.ts';
import type { Totals } from './result.ts';
import { addFound, isNews, sumOf } from './tally.ts';
import type { Tally } from './types.ts';

/**
 * What the shards of a campaign have gathered together. Each has shrunk its own failures; for each property and kind the
 * counterexample stays that comes from the earliest run.
 */
export function mergeShards(shards: readonly Tally[]): Totals {
  const totals = sumOf(shards);
  const all = totals.counterexamples;
  const laws = all.filter(({ evidence }) => evidence.form === 'law');
  const earliest = [...totals.found].flatMap(([key, { run, worst }]) =>
    all
      .filter((each) => findingKey(each) === key && each.foundRun === run)
      .map((each) => withWorstOf(worst?.run, each, shards)),
  );
  // Failures that were only met while others were shrunk come last.
  const ranked = [...laws, ...earliest, ...all.toSorted((one, other) => one.foundRun - other.foundRun)];
  // What one shard has found harmless must not hide another's violation of the same kind.
  const rankOf = ({ needsShortTimings }: Counterexample): number => (needsShortTimings === true ? 1 : 0);
  const violationsFirst = ranked.toSorted((one, other) => rankOf(one) - rankOf(other));
  return { ...totals, counterexamples: distinctBy(violationsFirst, findingKey) };
}

/** The most harmful run may have been that of another shard. */
function withWorstOf(run: number | undefined, shortest: Counterexample, shards: readonly Tally[]): Counterexample {
  const key = findingKey(shortest);
  const owner = shards.find(({ found }) =>
    found.some((each) => findingKey(each.failure) === key && each.worst?.run === run),
  );
  const worst = owner?.counterexamples.find((each) => findingKey(each) === key)?.worst;
  return worst === undefined || run === undefined ? shortest : { ...shortest, worst };
}

/**
 * Adds the counterexamples of failures that were shrunk elsewhere, in the order in which one process would have.
 *
 * @param shrunkOf the tally of the job that has shrunk a failure, if there was one.
 * @returns the failures that nobody has shrunk yet.
 */
export function addShrunk(
  totals: Totals,
  shrunkOf: (found: ScenarioFinding) => Tally | undefined,
): readonly ScenarioFinding[] {
  const waiting: ScenarioFinding[] = [];
  // The loop also visits what it adds.
  for (const found of totals.found.values()) {
    const tally = shrunkOf(found);
    if (tally === undefined) waiting.push(found);
    totals.counterexamples.push(...(tally?.counterexamples ?? []));
    for (const other of tally?.found ?? []) {
      if (isNews(totals, other)) addFound(totals, other);
    }
  }
  return waiting;
}
