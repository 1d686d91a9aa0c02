import { statSync } from 'node:fs';
import { isAbsolute, relative, resolve, sep } from 'node:path';
import { lexLocal } from '../../adapters/stdio/words.ts';

/**
 * The file at which tools show a finding: the user's own adapter or program, which is in their repository, or else the fixture.
 *
 * @param root the folder from which tools resolve paths.
 */
export function locationOf(fixture: string, sources: readonly string[], root: string): string {
  const own = sources.findLast((file) => isFile(file) && !isAbsolute(fromRoot(file, root)));
  return fromRoot(own ?? fixture, root);
}

/** A path with slashes: relative if it lies within the root, else absolute. */
export function fromRoot(path: string, root: string): string {
  const parts = relative(root, path).split(sep);
  return parts[0] === '..' ? resolve(path) : parts.join('/');
}

/** The words of a target's name that may be the user's own files. */
export function sourcesOf(target: string): readonly string[] {
  if (target.startsWith('module:')) return [target.slice('module:'.length).replace(/#\w+$/, '')];
  if (!target.startsWith('stdio:')) return [];
  // The program, or the script that an interpreter runs.
  return lexLocal(target.slice('stdio:'.length))
    .tokens.flatMap(({ kind, text }) => (kind === 'word' && !text.startsWith('-') ? text : []))
    .slice(0, 2);
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
