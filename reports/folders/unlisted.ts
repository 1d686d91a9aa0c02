/**
 * Tells the kit's files in a folder that has no list of them: one of release 1.0.0 or before, or a download that lacks
 * hidden files. A name proves nothing, so the folder must hold a report, and each file must look like a part of it.
 */

import { closeSync, globSync, openSync, readSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { entryAt } from '../../fixtures/fileList.ts';

/** Files by a glob, and what the beginning or the end of each must show. */
export type Marks = Readonly<Record<string, RegExp>>;

/** A report was written all at once. A file that is so much younger has been edited. */
const WRITING_MS = 60_000;
/** These were still open when the report was written. */
const growing = /\.(log|jsonl|jsonl\.gz)$/;
const EXCERPT_BYTES = 64 * 1024;

/** For a file whose place in a report is evidence enough. */
export const anyContent = /^/;

/** A mention of the kit's name is not enough, since a summary of the user's may have one too. */
const markdownMark = new RegExp(
  [
    /^tabletproof: .*\n\nTarget: /,
    /^## tabletproof: /,
    /^Made by tabletproof \d/,
    /; profile \S+, seed -?\d+, /,
    /^###? Properties\n\n\| property \| verdict \| checks \| promise \|$/,
    /^###? Properties\n\n\| property \| clauses \| level \| verdict \| exercised \| what it promises \|$/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'm',
);

/** The marks of the formats that all reports have. */
export function formatMarks(name: string): Marks {
  return {
    [`${name}.json`]: anyContent,
    [`${name}.md`]: markdownMark,
    [`${name}.html`]: / · tabletproof<\/title>/,
    [`${name}.sarif`]: /"driver": \{\s*"name": "tabletproof"/,
    'summary.md': markdownMark,
    'junit.xml': /^<\?xml[^>]*>\s*<testsuites name="tabletproof"/,
    'badge.svg': /^<svg [^>]*aria-label="tabletproof /,
    'unrepeatable/[0-9]*/{fixture,answers}.json': anyContent,
  };
}

/**
 * The paths of the files that have their marks.
 *
 * @param name that of the report's files, such as `report`.
 */
export function unlistedFiles(folder: string, name: string, marks: Marks): readonly string[] {
  const shows = (path: string, mark: RegExp) => entryAt(folder, path) === 'file' && mark.test(excerpt(folder, path));
  const timeOf = (path: string): number => statSync(join(folder, path)).mtimeMs;
  if (!shows(`${name}.json`, new RegExp(`^\\{\\s*"kind": ?"tabletproof-(store-)?${name}"`))) return [];
  const latestMs = timeOf(`${name}.json`) + WRITING_MS;
  return Object.entries(marks).flatMap(([glob, mark]) =>
    globSync(glob, { cwd: folder })
      .map((path) => path.replaceAll(sep, '/'))
      .filter((path) => shows(path, mark) && (growing.test(path) || timeOf(path) <= latestMs)),
  );
}

function excerpt(folder: string, path: string): string {
  const file = join(folder, path);
  const descriptor = openSync(file, 'r');
  try {
    const bytes = Buffer.allocUnsafe(EXCERPT_BYTES);
    const from = (position: number) => bytes.toString('utf8', 0, readSync(descriptor, bytes, { position }));
    return `${from(0)}\n${from(Math.max(0, statSync(file).size - EXCERPT_BYTES))}`;
  } finally {
    closeSync(descriptor);
  }
}
