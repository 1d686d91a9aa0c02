/** Which operations have met which faults in a run, and which have not. */
import type { Totals } from '../../engine/search/index.ts';
import { grouped } from '../../model/util/lists.ts';
import type { ListedPair } from './kind.ts';

/** A run may meet further pairs by chance. Reports leave those out, so that every count is one of the possible pairs. */
export function triedPairs(possible: readonly ListedPair[] = [], totals?: Totals): readonly ListedPair[] {
  return possible.filter(({ id }) => totals?.pairs?.includes(id));
}

/** How many have met; nothing for a target that has none. */
export function pairLines(possible: readonly ListedPair[] = [], totals?: Totals): readonly string[] {
  const tried = triedPairs(possible, totals);
  const count = tried.length === possible.length ? `all ${tried.length}` : `${tried.length} of ${possible.length}`;
  const [first] = tried;
  const example = first === undefined ? '' : `, such as ${first.operation} with ${first.fault}`;
  return possible.length < 2 ? [] : [`Tried ${count} pairs of an operation and a fault${example}.`];
}

/** Lines for the list of what was not tried, one for each fault. */
export function untriedPairLines(possible: readonly ListedPair[] = [], totals?: Totals): readonly string[] {
  const tried = triedPairs(possible, totals);
  const untried = possible.filter((pair) => !tried.includes(pair));
  return [...grouped(untried, ({ fault }) => fault)].map(
    ([fault, own]) => `${fault}, together with ${own.map(({ operation }) => operation).join(', or ')} (see --runs)`,
  );
}

/** Explains the cells of {@link pairTable}. */
export const PAIR_LEGEND =
  'A tick says that the operation came just before the fault or during it. An empty cell is a pair that the kit does not aim at.';

/** A row for each fault, and a column for each operation. */
export function pairTable(
  possible: readonly ListedPair[] = [],
  totals?: Totals,
): readonly [heads: readonly string[], rows: readonly (readonly string[])[]] {
  const tried = triedPairs(possible, totals);
  const columns = [...new Set(possible.map(({ operation }) => operation))];
  const cell = (pair: ListedPair | undefined): string => {
    if (pair === undefined) return '';
    return tried.includes(pair) ? '✓' : 'not tried';
  };
  const rows = [...grouped(possible, ({ fault }) => fault)].map(([fault, own]) => [
    fault,
    ...columns.map((column) => cell(own.find(({ operation }) => operation === column))),
  ]);
  return [['fault', ...columns], rows];
}
