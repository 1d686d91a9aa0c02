/** Declares the comparison of two stores as `comparison.json` holds it, with its schema. */

import {
  count,
  described,
  exactly,
  listOf,
  oneOf,
  open,
  optional,
  record,
  type SchemaOf,
  texts,
  words,
} from '../../../model/util/schema.ts';
import type { Table } from '../../../reports/cases/incidents.ts';

/** The schema says what each member means. The texts may quote the stores. */
export interface StoreComparison {
  readonly kind: 'tabletproof-store-comparison';
  readonly version: 1;
  readonly kit?: string;
  readonly base: string;
  readonly target: string;
  readonly verdict: 'violates' | 'no worse' | 'unknown';
  readonly broken: readonly string[];
  readonly moreHarm?: readonly { readonly row: string; readonly column: string }[];
  readonly differences: number;
  readonly headline: string;
  readonly legend: string;
  readonly table: Table;
  readonly remarks: readonly string[];
  readonly verdictLine: string;
}

const table: SchemaOf<Table> = {
  json: { type: 'array', prefixItems: [texts.json, listOf(texts).json], minItems: 2, items: false },
};

/** Older comparisons fit it too. */
export const storeComparisonSchema: SchemaOf<StoreComparison> = open<StoreComparison>({
  kind: exactly('tabletproof-store-comparison'),
  version: exactly(1),
  kit: optional('The version of the kit that wrote it.', words),
  base: words,
  target: words,
  verdict: described('`violates` if `broken` or `moreHarm` has an entry.', oneOf(['violates', 'no worse', 'unknown'])),
  broken: described('The ids of the promises that the target breaks and the base keeps.', texts),
  moreHarm: optional(
    'The cells in which the target does more of a harm that nothing accepts, by the ids of their rows.',
    listOf(record({ row: words, column: words })),
  ),
  differences: described('How many promises, cells and figures of speed differ beyond the noise.', count),
  headline: words,
  legend: described('What the cells of the table list.', words),
  table: described('The heads, and then the rows.', table),
  remarks: texts,
  verdictLine: words,
});
