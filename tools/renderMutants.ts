import { type Mutant, mutants } from '../adapters/mutants/catalog.ts';
import { soundVariants } from '../adapters/variants/catalog.ts';
import { page } from './page.ts';

const faults = `A mutant is the reference with one decision replaced by a wrong one. There are ${mutants.length}, and each names the
properties of which at least one must catch it.

| command | does |
| --- | --- |
| \`npx tabletproof mutants --list\` | says what goes wrong in each. \`--format json\` adds its clauses and properties, and where it was seen |
| \`npx tabletproof mutants NAME\` | runs one, and says which property caught it. Without a name it runs them all |
| \`npx tabletproof certify --target memory:NAME\` | shows the report of a system with that bug. One that breaks only a [convention](../../docs/reference/properties.md) gets a note, unless you add \`--conventions\` |`;

const sound = `## Conforming implementations

A conforming implementation, or variant, is the opposite: the reference with something done in another way that the documentation allows. There are ${soundVariants.length}.
No property may reject any of them, alone or together. \`npx tabletproof mutants --sound\` checks them all, and random combinations.

With \`--list\` it says what each does. One that departs from a convention of StarRocks may get notes, but only from the properties that \`--format json\` names under \`differs\`.
A variant may declare its intervals and limits, [as a program can](../../docs/reference/protocol.md#declaring-your-timings-and-limits). The properties know nothing else about it.`;

/** `adapters/mutants/README.md`: what planted faults and sound variants are, and the faults that real systems had. */
export function renderMutants(): string {
  return page(
    'Mutants',
    faults,
    sound,
    '## Bugs that real systems had',
    'These mutants imitate bugs of StarRocks, Doris and other systems. Each links to the public issue or fix.',
    mutants.flatMap(linkIfPublic).join(',\n'),
  );
}

function linkIfPublic({ name, source }: Mutant): readonly string[] {
  return source?.startsWith('https://') ? [`[${name}](${source})`] : [];
}
