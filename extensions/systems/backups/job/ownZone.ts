/**
 * Tells whether a job sets a time zone of its own. Its days then end at an hour that the kit does not know, and two runs
 * at different hours of two days could fall on one of them.
 */

import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';

/** An assignment to TZ, or the name of a zone as any language's library takes it. UTC is the kit's own. */
const ZONE =
  /\bTZ=(?!['"]?(Etc\/)?(UTC|GMT)0?(?![\w+-]))|\b(Africa|America|Asia|Atlantic|Australia|Europe|Indian|Pacific|US)\/[A-Z]/;

/** Anything larger is a program or data, and no script. */
const LARGEST_SCRIPT_BYTES = 500_000;
const MOST_FILES = 50;

/** @param texts the commands and variables of the job. The files that they name are read too, and so on. */
export function hasOwnZone(texts: readonly string[], folder: string): boolean {
  const all = [...texts];
  const read = new Set<string>();
  for (const text of all) {
    if (ZONE.test(text)) return true;
    // A script often names another by its own folder, as in "$(dirname "$0")/settings.sh".
    const paths = (text.match(/[\w./-]+/g) ?? []).flatMap((word) => [word, `./${word}`]);
    for (const path of new Set(paths.map((each) => resolve(folder, each)))) {
      const script = read.size < MOST_FILES && !read.has(path) ? scriptAt(path) : undefined;
      if (script === undefined) continue;
      read.add(path);
      all.push(script);
    }
  }
  return false;
}

function scriptAt(path: string): string | undefined {
  try {
    const entry = statSync(path);
    // Reading one of the kernel's files may block. Those in /proc have no size.
    if (!entry.isFile() || entry.size === 0 || entry.size > LARGEST_SCRIPT_BYTES || path.startsWith('/sys/')) return;
    const text = readFileSync(path, 'latin1');
    return text.includes('\0') ? undefined : text;
  } catch {
    // Most words name no file.
    return undefined;
  }
}
