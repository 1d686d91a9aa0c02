/**
 * Keeps the files that `data.ts` and a user's sample add to a source folder, beside the plain ones of `versions.ts`. It
 * writes them, remembers them for each version, and compares a restore with them.
 */

import { createHash } from 'node:crypto';
import { chmodSync, lutimesSync, readlinkSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { makeFolders } from '../../../../../adapters/folders.ts';
import { type DataSort, LARGE_BYTES, type SourceChange } from '../../data.ts';
import { DAY_MS } from '../clock.ts';
import { entryAt } from '../fence/layout.ts';
import { isWithin, pathsIn } from '../fence/mirror.ts';
import type { Difference } from './differences.ts';
import { CONSTANT_FILE, DATA_FOLDER, type Files, filesIn, plainNames } from './versions.ts';

/** What is at a path. Only a folder that is empty has an entry. */
export type Entry =
  | {
      readonly is: 'file';
      readonly content: Buffer;
      readonly mode: number;
      readonly isOfMany?: true;
      readonly secondsAgo?: number | undefined;
    }
  | { readonly is: 'link'; readonly target: string }
  | { readonly is: 'folder' };

/** Entries by their paths from the source. */
export type Tree = ReadonlyMap<string, Entry>;

const USUAL_MODE = 0o644;
const DEEP_FOLDERS = 8;
const LONGEST_SHOWN = 80;
const LINK_TARGETS = { file: CONSTANT_FILE, folder: DATA_FOLDER, nothing: 'removed-long-ago' };

/** Whether a new entry can have this path: no other is at it, above it or below it. */
export function isFree(tree: Tree, path: string): boolean {
  const collides = (other: string): boolean => isWithin(other, path) || isWithin(path, other);
  return path !== '' && !plainNames.some(collides) && ![...tree.keys()].some(collides);
}

/**
 * Writes a file in place, as a database does, unless it has that content. Its time changes too, since sound tools such as
 * rsync skip a file whose size and time are the same.
 */
export function writeInPlace(path: string, content: Buffer, now: Date, mode = USUAL_MODE): void {
  const entry = entryAt(path);
  if (entry?.isFile() && (entry.mode & 0o777) === mode && filesIn(path).get('')?.equals(content)) return;
  makeFolders(dirname(path));
  if (entry?.isFile()) chmodSync(path, USUAL_MODE);
  else rmSync(path, { recursive: true, force: true });
  writeFileSync(path, content);
  chmodSync(path, mode);
  lutimesSync(path, now, now);
}

/** One for each source folder. */
export class VariedFiles {
  private readonly sample: Tree;
  #tree: Tree = new Map();
  #writes = 0;
  readonly #versions = new Map<number, Tree>();
  /** The paths that have ever had a file. */
  readonly #known = new Set<string>();
  /** The paths that the folder has, and the next version has not. */
  #gone: string[] = [];
  /** How old the next version makes the folders. */
  #ageDays: number | undefined;

  constructor(sample: Tree = new Map()) {
    this.sample = sample;
  }

  /** Whether the folder has, or has had, more than its plain and new files. */
  isVaried = false;

  /** Changes the next version. */
  change(changes: readonly SourceChange[]): void {
    const before = this.#tree;
    const tree = new Map(before);
    for (const change of changes) this.#apply(change, tree);
    this.#gone.push(...[...before].flatMap(([path, { is }]) => (tree.get(path)?.is === is ? [] : path)));
    this.#tree = tree;
    this.isVaried ||= tree.size > 0 || this.#ageDays !== undefined;
  }

  /**
   * Makes a folder hold the files of a new version. A renamed file gets a new time, since the kit cannot move the time
   * of its last change, by which a sound job may notice it.
   */
  write(root: string, version: number, now: Date): void {
    this.#versions.set(version, this.#tree);
    for (const path of this.#gone.splice(0)) removeWithEmptyFolders(root, path);
    for (const [name, entry] of this.#tree) {
      const path = join(root, name);
      if (entry.is === 'file') {
        this.#known.add(name);
        writeInPlace(path, entry.content, new Date(now.getTime() - 1000 * (entry.secondsAgo ?? 0)), entry.mode);
      } else if (entryAt(path) === undefined) {
        makeFolders(entry.is === 'folder' ? path : dirname(path));
        if (entry.is === 'link') symlinkSync(entry.target, path);
        lutimesSync(path, now, now);
      }
    }
    if (this.#ageDays !== undefined) makeOld(root, this.#ageDays);
    this.#ageDays = undefined;
  }

  /** How a folder differs from a version, by default the latest. Files that the source has never had are the tool's own, and do not count. */
  differences(root: string, version?: number): readonly Difference[] {
    const tree = version === undefined ? this.#tree : (this.#versions.get(version) ?? new Map<string, Entry>());
    if (tree.size === 0 && this.#known.size === 0) return [];
    const found = filesIn(root);
    const back = [...this.#known].filter((name) => found.has(name) && !tree.has(name));
    return [
      ...[...tree].flatMap(([name, entry]) => differenceAt(root, name, entry, found) ?? []),
      ...back.map(
        (name): Difference => ({ text: `${shown(name)} is back, although the source lacked it`, sorts: ['deletions'] }),
      ),
    ];
  }

  #apply(change: SourceChange, tree: Map<string, Entry>): void {
    if (change.is === 'sample') {
      const fitting = [...this.sample].filter(([path]) => isFree(tree, path));
      for (const [path, entry] of fitting) tree.set(path, entry);
    }
    if (change.is === 'age') this.#ageDays = change.days;
    if (!('path' in change)) return;
    const { path } = change;
    const old = tree.get(path);
    if (change.is === 'files') this.#addMany(path, change.count, tree);
    else if (change.is === 'file' && (old?.is === 'file' || isFree(tree, path))) {
      const mode = change.mode === undefined ? USUAL_MODE : Number.parseInt(change.mode, 8);
      tree.set(path, { is: 'file', content: this.#noise(change.bytes), mode, secondsAgo: change.secondsAgo });
    } else if (old?.is === 'file') this.#alter(change, old, tree);
    else if (change.is === 'folder' && isFree(tree, path)) tree.set(path, { is: 'folder' });
    else if (change.is === 'link' && isFree(tree, path))
      tree.set(path, { is: 'link', target: relative(dirname(`/${path}`), `/${LINK_TARGETS[change.to ?? 'file']}`) });
  }

  #addMany(folder: string, count: number, tree: Map<string, Entry>): void {
    if (!isFree(tree, folder)) return;
    for (let nth = 0; nth < count; nth += 1) {
      const name = `holiday-with-the-whole-family-at-the-sea-in-the-summer-picture-${nth}.jpg`;
      tree.set(`${folder}/${name}`, { is: 'file', content: this.#noise(20), mode: USUAL_MODE, isOfMany: true });
    }
  }

  #alter(change: SourceChange & { path: string }, file: Entry & { is: 'file' }, tree: Map<string, Entry>): void {
    if (change.is === 'edit')
      tree.set(change.path, { ...file, content: this.#noise(file.content.length), secondsAgo: change.secondsAgo });
    if (change.is === 'delete') tree.delete(change.path);
    if (change.is === 'rename' && isFree(tree, change.to)) tree.set(change.to, file).delete(change.path);
  }

  #noise(outputLength: number): Buffer {
    this.#writes += 1;
    return createHash('shake128', { outputLength }).update(`file ${this.#writes}`).digest();
  }
}

/**
 * Of the files, only the one that every backup has had gets old. A job that selects by time may rightly miss another,
 * which would look as if it had always been there. The time is old by the real clock too.
 */
function makeOld(root: string, days: number): void {
  const time = new Date(Date.now() - days * DAY_MS);
  for (const name of [CONSTANT_FILE, DATA_FOLDER, '']) lutimesSync(join(root, name), time, time);
}

function removeWithEmptyFolders(root: string, name: string): void {
  rmSync(join(root, name), { recursive: true, force: true });
  const folder = dirname(name);
  if (folder !== '.' && pathsIn(join(root, folder)).length === 0) removeWithEmptyFolders(root, folder);
}

function differenceAt(root: string, name: string, wanted: Entry, found: Files): Difference | undefined {
  const entry = entryAt(join(root, name));
  const told = (what: string, ...sorts: readonly DataSort[]): Difference => ({ text: `${shown(name)} ${what}`, sorts });
  if (wanted.is === 'folder') return entry?.isDirectory() ? undefined : told('is missing', 'empty-folders');
  if (wanted.is === 'link') {
    const isRight = entry?.isSymbolicLink() && readlinkSync(join(root, name)) === wanted.target;
    return isRight ? undefined : told(entry ? 'is not that link' : 'is missing', 'links');
  }
  const content = found.get(name);
  if (!content?.equals(wanted.content))
    return told(content ? 'has other content' : 'is missing', ...sortsOf(name, wanted));
  const mode = (entry?.mode ?? 0) & 0o777;
  if (mode === wanted.mode) return undefined;
  return told(`has the mode ${mode.toString(8)} instead of ${wanted.mode.toString(8)}`, 'modes');
}

function shown(name: string): string {
  return name.length > LONGEST_SHOWN ? `"…${name.slice(-LONGEST_SHOWN / 2)}"` : `"${name}"`;
}

function sortsOf(name: string, { content, isOfMany }: Entry & { is: 'file' }): readonly DataSort[] {
  const bytes = content.length;
  const tests: readonly (readonly [DataSort, boolean])[] = [
    ['hidden-files', /(^|\/)\./.test(name)],
    ['odd-names', /(^|\/)-|[^\w./-]/.test(name)],
    ['deep-files', name.split('/').length > DEEP_FOLDERS],
    ['many-files', isOfMany === true],
    ['empty-files', bytes === 0],
    ['large-files', bytes >= LARGE_BYTES],
  ];
  return tests.flatMap(([sort, holds]) => (holds ? sort : []));
}
