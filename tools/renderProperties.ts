import { properties } from '../properties/catalog.ts';
import { incidentProperties } from '../properties/incidents.ts';
import { type Basis, type Property, suites } from '../properties/questions/index.ts';
import { unchecked } from '../properties/unchecked.ts';
import { citationsOf } from '../reports/story/citations.ts';
import { markdown, markdownTable } from '../reports/text.ts';
import { page } from './page.ts';
import { coverageSection } from './renderCoverage.ts';

const intro = `A property is a MUST unless it is marked as a SHOULD. Either can fail a run. For a certificate, each MUST also has to be exercised. A property that a target lacks the commands for is **unknown**, never a pass.

Each property has a basis:

| basis | means | a system that fails |
| --- | --- | --- |
| stated | the documentation demands it, under the heading that is linked | violates |
| implied | no system can keep the promises of the documentation without it | violates |
| convention | StarRocks does it so, by its source or by another page | gets a note, "differs from StarRocks" |

Conventions are enforced with \`--conventions\`, on StarRocks and its recordings, and with a release's profile or list of deviations.
Elsewhere a MUST that is only a convention counts as a SHOULD. A basis in parentheses applies to some kinds of failure only.

\`npx tabletproof spec WQ-3\` prints all about a property: the reasons for each basis, what a target must be able to do for it, and its [clauses](#by-clause).`;

/** `docs/reference/properties.md`: the properties of each suite, then which of them speak for each clause. */
export function renderProperties(): string {
  const head = ['property', 'promise', 'basis'];
  return page(
    'Properties',
    intro,
    ...suites.flatMap((suite) => [
      `## The suite ${suite}`,
      markdownTable(head, properties.filter((each) => each.suite === suite).map(row)),
    ]),
    '## Inside a simulated frontend',
    'These need no model. They are checked with every suite, and listed only for a simulated frontend.',
    markdownTable(
      head.slice(0, -1),
      incidentProperties.map((each) => row(each).slice(0, -1)),
    ),
    ...coverageSection(),
    '## Not checked',
    'These ids stand for properties that the kit checks on no target.',
    markdownTable(
      ['id', 'clauses', 'why not'],
      unchecked.map(({ id, clauses: own, reason }) => [id, own.join(', ') || '-', markdown(reason)]),
    ),
  );
}

function row({ id, level, title, basis, basisOfKinds = {} }: Property): readonly string[] {
  const others = Object.values(basisOfKinds).filter(({ is }) => is !== basis?.is);
  const parts = new Map(others.map((each) => [each.is, basisCell(each)]));
  const inPart = parts.size === 0 ? '' : ` (${[...parts.values()].join(', ')})`;
  return [
    level === 'must' ? id : `${id} (SHOULD)`,
    markdown(title),
    (basis === undefined ? '' : basisCell(basis)) + inPart,
  ];
}

function basisCell({ is, source, sentences = [] }: Basis): string {
  const [citation] = citationsOf(sentences, source);
  return citation === undefined ? is : `[${is}](${citation.url})`;
}
