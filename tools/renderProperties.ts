import { noBreakdown } from '../properties/breakdown.ts';
import { properties } from '../properties/catalog.ts';
import { incidentProperties } from '../properties/incidents.ts';
import { type Basis, type Property, suites } from '../properties/questions/index.ts';
import { unchecked } from '../properties/unchecked.ts';
import { citationsOf } from '../reports/story/citations.ts';
import { markdown, markdownTable } from '../reports/text.ts';
import { page } from './page.ts';
import { coverageSection } from './renderCoverage.ts';

const intro = `These are the properties that the kit checks against its reference model. The [glossary](../howItWorks.md#glossary) explains their terms. "FE" is a frontend, and "ON" and "OFF" mean that automated snapshots are switched on or off.

A property is required (a MUST) unless it is marked as a SHOULD. A failure of either kind fails the run. For a certificate, the run must also have put each MUST to the test.
If a target lacks a command that a property needs, the property's verdict is **unknown**, and never a pass.

Each property has a basis, which says why the kit demands it:

| basis | means | a system that fails |
| --- | --- | --- |
| stated | the documentation demands it, under the heading that is linked | violates |
| implied | no system can keep the promises of the documentation without it | violates |
| convention | StarRocks behaves this way, according to its source or to another page of its documentation, but the two pages on replicas and snapshots do not demand it | gets a note, "differs from StarRocks" |

Breaking a convention fails the run in three cases: you pass \`--conventions\`, the target is StarRocks or a recording of it, or you use the profile or the list of known bugs of a StarRocks release.
In all other runs, a MUST that is only a convention need not be exercised. If the table gives a second basis in parentheses, some kinds of failure of that property have that other basis.

\`npx tabletproof spec WQ-3\` prints everything about one property: the reasoning behind its basis, the commands that a target needs for it, and its [clauses](#by-clause).`;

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
    '## In your own code',
    'The kit checks this property on every `module:` and `stdio:` target, whatever you select. A report lists it only when it fails.',
    markdownTable(head.slice(0, -1), [row(noBreakdown).slice(0, -1)]),
    'A StarRocks frontend has [further properties](../starrocksManual/properties.md).',
    ...coverageSection(),
    '## Not checked',
    'These ids stand for properties that the kit checks on no target.',
    markdownTable(
      ['id', 'clauses', 'why not'],
      unchecked.map(({ id, clauses: own, reason }) => [id, own.join(', ') || '-', markdown(reason)]),
    ),
  );
}

/** `docs/starrocksManual/properties.md`. */
export function renderFrontendProperties(): string {
  return page(
    'Properties inside a simulated frontend',
    'Unlike [the others](../reference/properties.md), these properties do not depend on the reference model. The kit checks them whatever suite you choose, but only on a simulated StarRocks frontend.',
    markdownTable(
      ['property', 'promise'],
      incidentProperties.map((each) => row(each).slice(0, -1)),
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
