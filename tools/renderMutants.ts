import { type Mutant, mutants } from '../adapters/mutants/catalog.ts';
import { soundVariants } from '../adapters/variants/catalog.ts';
import { markdown, markdownTable } from '../reports/text.ts';
import { page } from './page.ts';

const faults = `A planted fault, or mutant, is the reference with one decision replaced by a wrong one. There are ${mutants.length}, and each names the
properties of which at least one must catch it.

| command | does |
| --- | --- |
| \`npx tabletproof mutants --list\` | says what goes wrong in each. \`--format json\` adds its clauses and properties, and where it was seen |
| \`npx tabletproof mutants NAME\` | plants one, and says which property caught it. Without a name it plants them all |
| \`npx tabletproof certify --target memory:NAME\` | shows the report of a system with that fault. One that breaks only a [convention](../properties.md) gets a note, unless you add \`--conventions\` |`;

const sound = `## Sound variants

A sound variant is the opposite: the reference with something done in another way that the documentation allows. There are ${soundVariants.length}.
No property may object to any of them, alone or together. \`npx tabletproof mutants --sound\` judges them all, and random combinations.

With \`--list\` it says what each does. One that departs from a convention of StarRocks may get notes, but only from the properties that \`--format json\` names under \`differs\`.
A variant may tell its numbers to the kit, [as a program can](../protocol.md#numbers-of-your-own). Of all else the kit knows nothing.`;

/** `docs/internals/mutants.md`: what planted faults and sound variants are, and the faults that real systems had. */
export function renderMutants(): string {
  return page(
    'Planted faults',
    faults,
    sound,
    '## Faults that real systems had',
    'Each links to where it was discussed.',
    markdownTable(['fault', 'caught by', 'what goes wrong'], mutants.flatMap(rowIfPublic)),
  );
}

function rowIfPublic({ name, expected, story, source }: Mutant): readonly (readonly string[])[] {
  return source?.startsWith('https://') ? [[`[${name}](${source})`, expected.join(', '), markdown(story)]] : [];
}
