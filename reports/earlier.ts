import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { codeOf, OutputError } from '../fixtures/errors.ts';

/** Where a report has what its run has found, and where it keeps what the runs before have found: a folder for each. */
const foundFolder = 'counterexamples';
export const earlierFolder = 'earlier';

/** The most counterexamples of earlier runs with which another run may begin. They take some 50 MB. */
const MOST_KEPT = 1_000;

/** Reports that a run of this process is still writing: the counterexamples in them are its own. */
const unfinished = new Set<string>();

/**
 * Says that a new run will write this report: what the folder holds until then was found by earlier ones.
 *
 * @throws OutputError when it keeps so much already that it must be cleared first.
 */
export function beginRun(report: string): void {
  unfinished.delete(resolve(report));
  const kept = countEarlier(report);
  if (kept < MOST_KEPT) return;
  const place = join(report, earlierFolder);
  throw new OutputError(place, `it keeps ${kept} counterexamples of earlier runs. Move or delete it, then try again.`);
}

/** How many counterexamples of earlier runs a report keeps. */
export function countEarlier(report: string): number {
  return namesIn(join(report, earlierFolder)).length;
}

/** The folders of all findings in a report, those of its own run first. */
export function findingFolders(report: string): readonly string[] {
  return [foundFolder, earlierFolder].flatMap((parent) => foldersIn(join(report, parent)).map(([, folder]) => folder));
}

/** What a report takes over from the one that it replaces. */
export interface EarlierFindings {
  /** How many counterexamples. */
  readonly count: number;
  /** Where each of their files will lie within the report, and where it lies now. */
  readonly files: ReadonlyMap<string, string>;
}

/**
 * What a report must take over, so that no run removes what an earlier one has found.
 *
 * @param report the folder.
 * @param found the files of the counterexamples that it will hold: path within it, and text.
 * @param complete whether the run has ended. Until then nothing is left out for having been found once more.
 */
export function earlierFindings(
  report: string,
  found: ReadonlyMap<string, string>,
  complete: boolean,
): EarlierFindings {
  const place = resolve(report);
  const isFirst = !unfinished.has(place);
  if (isFirst) beginRun(report);
  const folders = new Map([
    ...foldersIn(join(place, earlierFolder)),
    ...(isFirst
      ? foldersIn(join(place, foundFolder)).map(([name, folder]) => [keptName(name, filesIn(folder)), folder] as const)
      : []),
  ]);
  if (complete) for (const name of foundAgain(found)) folders.delete(name);
  if (complete) unfinished.delete(place);
  else unfinished.add(place);
  const files = [...folders].flatMap(([name, folder]) =>
    namesIn(folder).map((file) => [`${earlierFolder}/${name}/${inert(file)}`, join(folder, file)] as const),
  );
  return { count: folders.size, files: new Map(files) };
}

/** Reports used to hold tests, which a test runner collects. They are kept as text. */
function inert(file: string): string {
  return file.replace(/\.test\.ts$/, '.txt');
}

/** The names under which the counterexamples of a new report would be kept. */
function foundAgain(files: ReadonlyMap<string, string>): readonly string[] {
  const folders = new Map<string, [string, string][]>();
  for (const [path, text] of files) {
    const [parent, name = '', file = ''] = path.split('/');
    if (parent === foundFolder) folders.set(name, [...(folders.get(name) ?? []), [file, text]]);
  }
  return [...folders].map(([name, files]) => keptName(name, files));
}

function filesIn(folder: string): readonly (readonly [name: string, text: string])[] {
  const small = namesIn(folder).filter((name) => !name.startsWith('history.'));
  return small.map((name) => [name, readFileSync(join(folder, name), 'utf8')]);
}

/** The name of the property, and what tells this counterexample from others of it. */
function keptName(name: string, files: readonly (readonly [name: string, text: string])[]): string {
  const hash = createHash('sha256');
  // The other files tell the same case, and differ with the reporters.
  const telling = files.filter(([file]) => /^(fixture|law|worst|default-timings|target|regression)\./.test(file));
  for (const part of telling.sort(([left], [right]) => (left < right ? -1 : 1)).flat()) hash.update(part).update('\0');
  return `${name}-${hash.digest('hex').slice(0, 12)}`;
}

function foldersIn(parent: string): readonly (readonly [name: string, folder: string])[] {
  return namesIn(parent).map((name) => [name, join(parent, name)]);
}

/** What a folder holds; nothing when it is not there. */
function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return [];
    throw error;
  }
}
