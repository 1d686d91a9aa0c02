import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './sites.ts';

/** The mutants that a client can see and that the documentation allows: the reason by the key of the site. */
export function allowedMutants(): ReadonlyMap<string, string> {
  const [, ...lines] = readFileSync(join(root, 'tools', 'mechanical', 'allowed.tsv'), 'utf8').split(/\r?\n/);
  const rows = lines.filter((line) => line.trim() !== '').map((line) => line.split('\t'));
  return new Map(rows.map((cells) => [cells.slice(0, 4).join('\t'), cells[4] ?? '']));
}
