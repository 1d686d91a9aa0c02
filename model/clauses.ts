/** A clause of the documents, such as R03; docs/reference/properties.md#by-clause lists them all. */
export type ClauseId = `R${number}` | `S${number}`;

/** Rules of which each names the clauses that it carries out. */
export type Cited<Rules> = {
  readonly [Name in keyof Rules]: Rules[Name] & { readonly clauses: readonly ClauseId[] };
};

/** A rule that names the clauses that it carries out. */
export function cited<Rule extends (...facts: never[]) => unknown>(
  clauses: readonly ClauseId[],
  rule: Rule,
): Rule & { readonly clauses: readonly ClauseId[] } {
  return Object.assign(rule, { clauses });
}
