import { basename, relative } from 'node:path/posix';
import { type Mutant, mutants } from '../adapters/mutants/catalog.ts';
import { type SoundVariant, soundVariants } from '../adapters/variants/catalog.ts';
import { markdown, markdownTable } from '../reports/text.ts';
import { page } from './page.ts';

const intro = `A planted fault, or mutant, is the reference with one decision replaced by a wrong one. Many of them are bugs that real
systems had; "seen in" links to where they were discussed or described. At least one of the properties under "caught by"
must fail for each fault.

\`npx tabletproof mutants NAME\` plants one and says which property caught it; without a name it plants them all.
\`npx tabletproof certify --target memory:NAME\` shows what a report looks like for a system with that fault. A fault that breaks
only a [convention](../properties.md) gets a note there, unless you add \`--conventions\`.`;

/** `docs/internals/mutants.md`: every planted fault. */
export function renderMutants(): string {
  const head = ['fault', 'clauses', 'caught by', 'what goes wrong', 'seen in'];
  return page(
    'Planted faults',
    intro,
    markdownTable(head, mutants.map(row)),
    sound,
    markdownTable(soundHead, soundVariants.map(soundRow)),
  );
}

const sound = `## Sound variants

The opposite of a planted fault: the reference with something done in another way that the documents allow. No property may object
to any of them, alone or together. \`npx tabletproof mutants --sound\` judges them all, and random combinations.
A variant that states a number tells it to the kit, [as a program can](../programs.md#numbers-of-your-own); of all others the kit knows nothing.
One that departs from a convention of StarRocks may get notes from the properties in the last column, and from no others.`;

const soundHead = ['variant', 'clauses', 'what it does otherwise', 'notes from'];

function soundRow({ name, clauses, story, stated, differs = [] }: SoundVariant): readonly string[] {
  return [
    `\`${name}\``,
    clauses.join(', '),
    markdown(stated === undefined ? story : `${story} (stated)`),
    differs.join(', '),
  ];
}

function row({ name, clauses, expected, story, source }: Mutant): readonly string[] {
  return [
    `\`${name}\``,
    clauses.join(', '),
    expected.join(', '),
    markdown(story),
    source === undefined ? '' : link(source),
  ];
}

/** A section of our own pages, or the address of a discussion, which begins with the host, the owner and the project. */
function link(source: string): string {
  if (!source.startsWith('https://'))
    return `[${basename(source).replace(/\.md.*/, '')}](${relative('docs/internals', source)})`;
  const [, , , , project = source] = source.split('/');
  return `[${project}](${source})`;
}
