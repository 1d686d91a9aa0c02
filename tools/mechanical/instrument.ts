import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'rolldown';
import { makeFolders } from '../../adapters/folders.ts';
import type * as mutated from './mutated.ts';
import { root, type Site } from './sites.ts';

/** A copy of the model with a probe at some sites. */
export type Instrumented = typeof mutated;

const folder = join(root, 'tools', 'mechanical');

/** Builds and loads a copy of the model in which each of these sites can be mutated, by its place in the list. The kit keeps its own. */
export async function instrumentedAt(sites: readonly Site[]): Promise<Instrumented> {
  // There the copy finds the packages.
  const cache = join(root, 'node_modules', '.cache');
  makeFolders(cache);
  const dir = mkdtempSync(join(cache, 'mutated-'));
  const transform = (source: string, id: string): string | undefined => {
    const own = [...sites.entries()].filter(([, { file }]) => join(root, 'model', file) === id);
    const head = `import * as $probe from ${JSON.stringify(join(folder, 'probe.ts'))};`;
    return own.length === 0 ? undefined : head + withProbes(source, own);
  };
  try {
    await build({
      input: join(folder, 'mutated.ts'),
      platform: 'node',
      external: /^[\w@][^:]*$/,
      plugins: [{ name: 'probes', transform }],
      output: { file: join(dir, 'model.mjs') },
    });
    return await import(pathToFileURL(join(dir, 'model.mjs')).href);
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
}

/** Text that takes the place of a span. Of those at one place, the lowest `order` stands first. */
type Edit = readonly [start: number, end: number, text: string, order: number];

/** The source with a call of the probe around each site. Sites may lie within each other. */
export function withProbes(source: string, sites: readonly (readonly [number, Site])[]): string {
  // Of two probes around the same code, the one that replaces its operator must be the inner one, since it takes both operands.
  const nesting = ({ operator }: Site): number => Number(operator !== undefined);
  const outerFirst = sites.toSorted(
    ([, one], [, other]) => one.start - other.start || other.end - one.end || nesting(one) - nesting(other),
  );
  const edits = outerFirst.flatMap(([number, site], nth) => editsOf(number, site, nth + 1));
  let text = '';
  let position = 0;
  for (const [start, end, inserted] of edits.sort((one, other) => one[0] - other[0] || one[3] - other[3])) {
    text += source.slice(position, start) + inserted;
    position = end;
  }
  return text + source.slice(position);
}

function editsOf(number: number, { probe, start, end, operator }: Site, depth: number): readonly Edit[] {
  const [opening, closing] =
    probe === 'departs' ? [`{ if (!$probe.departs(${number})) `, ' }'] : [`$probe.${probe}(${number}, `, ')'];
  const comma: readonly Edit[] = operator === undefined ? [] : [[...operator, ', ', 0]];
  return [[start, start, opening, depth], ...comma, [end, end, closing, -depth]];
}
