import { type ClauseCoverage, coverage } from '../fixtures/coverage.ts';
import { citationsOf } from '../reports/story/citations.ts';
import { markdown, markdownTable } from '../reports/text.ts';

const intro = `A clause is one thing that the StarRocks documentation promises, in our own words: R01 to R31 are about replicated
tablets, S01 to S16 about cluster snapshots. The documentation of 4.0 adds R32 to R34 and S17 to S21, which only the profile
\`documented-4.0\` checks. \`npx tabletproof spec R05\` prints where the reference model implements that clause, which deliberate bugs break it, and which saved scenarios show those bugs.

A clause counts as covered if the reference model implements it, a property checks it, that property catches a [mutant](../../adapters/mutants/README.md) which breaks the clause,
a saved scenario shows that mutant, and the clause can be checked over the MySQL protocol too. \`npx tabletproof spec --coverage\` counts the covered clauses.`;

/** The section of `docs/reference/properties.md` that says what the kit has for each clause. */
export function coverageSection(): readonly string[] {
  const { clauses } = coverage();
  const gaps = clauses.filter((clause) => !isCovered(clause)).map(({ id }) => id);
  const summary = `Covered: ${clauses.length - gaps.length} of ${clauses.length} clauses${gaps.length === 0 ? '' : `, not ${gaps.join(', ')}`}.`;
  const head = ['clause', 'promise', 'properties'];
  return ['## By clause', intro, summary, markdownTable(head, clauses.map(row))];
}

function isCovered({ rules, properties, mutants, fixtures, wire }: ClauseCoverage): boolean {
  return wire && [rules, properties, mutants, fixtures].every((names) => names.length > 0);
}

function row({ id, promise, properties }: ClauseCoverage): readonly string[] {
  const [citation] = citationsOf([id]);
  return [citation === undefined ? id : `[${id}](${citation.url})`, markdown(promise), properties.join(' ') || '-'];
}
