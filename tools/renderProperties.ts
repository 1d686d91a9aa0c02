import { properties } from '../properties/catalog.ts';
import type { Basis, Property } from '../properties/judging/index.ts';
import { unchecked } from '../properties/unchecked.ts';
import { basisText } from '../reports/basis.ts';
import { citationsOf } from '../reports/story/citations.ts';
import { markdown, markdownTable } from '../reports/text.ts';
import { codes, page } from './page.ts';
import { coverageSection } from './renderCoverage.ts';

const intro = `A property is one thing that must hold of a target. If a MUST fails or could not be judged, the target gets no
certificate; a SHOULD that could not be judged does not prevent it. "Needs" lists what a target must be able to do, so
that the property can be judged. If it cannot, the property is **unknown**, never a pass. The [clauses](#by-clause) are the promises of the documentation.

Each demand has a basis. The table gives it in our own words, with the section of the documentation. What is stated links to
the heading under which it stands.

| basis | means | a system that fails |
| --- | --- | --- |
| stated | a sentence of the documentation demands it | violates |
| implied | no system can keep the sentences without it | violates |
| a convention | StarRocks does it so, by its source or by another page | gets a note, "differs from StarRocks" |

Conventions bind like the rest with \`--conventions\`, and where StarRocks itself is judged: as it runs, in a recording of that, by the
profile of a release, or with the list of one. Elsewhere a MUST that is only a convention counts as a SHOULD. Where a kind of failure
rests on something else than its property, the table names it.

| form | what the property looks at |
| --- | --- |
| law | a pure decision that the target answers, such as the quorum of three replicas |
| outcome | how one command ended, given what was seen before and after it |
| always | every single look at the target |
| step | two looks in a row |
| eventually | a whole run: something must have happened within a certain time |`;

/** `docs/properties.md`: every property, then which of them speak for each clause. */
export function renderProperties(): string {
  return page(
    'Properties',
    intro,
    markdownTable(['property', 'level', 'form', 'clauses', 'promise', 'basis', 'needs'], properties.map(row)),
    ...coverageSection(),
    '## Not judged',
    'What systems could get wrong, too, but what no target can be judged by.',
    markdownTable(
      ['id', 'clauses', 'why not'],
      unchecked.map(({ id, clauses: own, reason }) => [id, own.join(', ') || '-', markdown(reason)]),
    ),
  );
}

function row({ id, level, form, clauses: own, title, needs, basis, basisOfKinds = {} }: Property): readonly string[] {
  const kinds = Object.entries(basisOfKinds).map(([kind, each]) => `*${kind}* is ${basisCell(each)}`);
  const bases = [...(basis === undefined ? [] : [basisCell(basis)]), ...kinds];
  return [id, level, form, own.join(', '), markdown(title), bases.join('<br>'), codes(needs)];
}

function basisCell(basis: Basis): string {
  const links = citationsOf(basis.sentences ?? [], basis.source).map(({ clause, url }) => `[${clause}](${url})`);
  return markdown(basisText(basis)) + (links.length === 0 ? '' : ` (${links.join(', ')})`);
}
