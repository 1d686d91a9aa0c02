/**
 * Generates the files that a backup job is given to save, in numbered versions whose contents can be computed again. It
 * compares restored files with them, to tell which version a backup holds and whether that is complete.
 */

import { createHash } from 'node:crypto';
import { lstatSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { JobFile } from '../file.ts';
import { type Comparison, GROWTH_BYTES } from './source.ts';

/** Contents by their paths. A source that is one file has the empty path. */
export type Files = ReadonlyMap<string, Buffer>;

/** The files of a folder that change with each version. */
export const names = { data: 'db/data.bin', version: 'version.txt' };

/** The folder that has the data and the logs. */
export const DATA_FOLDER = 'db';

/** The file of a folder that never changes. */
export const CONSTANT_FILE = 'constant.txt';

/** All files that a folder has in each version. */
export const plainNames = [CONSTANT_FILE, 'db/0.log', 'db/1.log', ...Object.values(names)];

/** An archive of this size fills several pages, so that a full disk or a crash can leave a part of it. */
const USUAL_BYTES = 9000;
/** Programs read a file of this size in several calls, between which it can change. */
const CHANGING_FILE_BYTES = 300_000;

/**
 * One line of text, or a folder in which two files change each time, one never, and two in turn without changing their size.
 * A change that an incremental backup has missed is thus still missing from the next.
 */
export class Versions {
  readonly isFile: boolean;
  readonly #bytes: number;
  readonly #written: number[] = [];
  /** The versions that have changed once more while they were saved. A backup may have either state, but no mixture. */
  readonly #amended = new Set<number>();
  readonly #grown = new Set<number>();
  /** The versions in which no file of the data's folder could be read. */
  readonly #closed = new Set<number>();

  constructor({ source, sourceMegabytes, consistent }: Pick<JobFile, 'source' | 'sourceMegabytes' | 'consistent'>) {
    this.isFile = source === 'file';
    const usual = this.isFile && consistent ? CHANGING_FILE_BYTES : USUAL_BYTES;
    this.#bytes = sourceMegabytes ? sourceMegabytes * 2 ** 20 : usual;
  }

  /** The files of a new version. */
  add(version: number, isFolderUnreadable = false): Files {
    if (isFolderUnreadable) this.#closed.add(version);
    this.#written.push(version);
    return this.#files(version, false);
  }

  /** The files of the latest version, which is larger from now on. */
  grow(): Files {
    const version = this.#written.at(-1) ?? 0;
    this.#grown.add(version);
    return this.#files(version, false);
  }

  /** The files that the latest version has after one more change, which keeps their sizes. */
  amend(): Files {
    const version = this.#written.at(-1) ?? 0;
    this.#amended.add(version);
    const before = this.#files(version, false);
    return new Map([...this.#files(version, true)].filter(([name, content]) => !before.get(name)?.equals(content)));
  }

  /** How some files differ from the latest version. */
  firstDifference(found: Files): string | undefined {
    return differences(found, this.#files(this.#written.at(-1) ?? 0, false))[0];
  }

  /** Where the source is among restored files. Tools restore below its name or whole path, and may put files of their own beside it. */
  rootIn(all: Files): string | undefined {
    const isMarker = (name: string): boolean => this.isFile || basename(name) === names.version;
    const marker = [...all.keys()].find((name) => isMarker(name) && versionIn(all.get(name)));
    return this.isFile ? marker : marker?.slice(0, -names.version.length);
  }

  compare(all: Files): Comparison {
    const root = this.rootIn(all);
    if (root === undefined) {
      const found = [...all].slice(0, 4).map(([name, { length }]) => `${name || 'a file'} (${length} bytes)`);
      const problem = `the restore gives ${found.join(', ') || 'nothing'}, and not the source`;
      return { restorable: false, problem, ...(found.length === 0 && { givesNothing: true }) };
    }
    const version = Number(versionIn(all.get(this.isFile ? root : root + names.version)));
    const below = [...all].filter(([name]) => name.startsWith(root));
    const found = new Map(below.map(([name, content]) => [name.slice(root.length), content]));
    const problem = this.#problemWith(found, version);
    if (problem === '') return { restorable: true, version };
    return { restorable: false, version, problem, lacksUnreadable: this.#lacksOnlyUnreadable(found, version) };
  }

  /** In the place of a file that it cannot read, a tool such as rsync keeps the copy from an earlier run. */
  #lacksOnlyUnreadable(found: Files, version: number): boolean {
    const isUnreadable = (name: string): boolean =>
      this.#closed.has(version) ? name.startsWith(`${DATA_FOLDER}/`) : name === names.data;
    const isMissingOrEarlier = (name: string): boolean => {
      const content = found.get(name);
      const isOf = (each: number) => each <= version && content?.equals(this.#files(each, false).get(name) ?? content);
      return content === undefined || this.#written.findLast(isOf) !== undefined;
    };
    const wanted = [...this.#files(version, false)];
    const others = new Map(wanted.filter(([name]) => !isUnreadable(name)));
    return (
      differences(found, others).length === 0 && wanted.every(([name]) => others.has(name) || isMissingOrEarlier(name))
    );
  }

  #problemWith(found: Files, version: number): string {
    const wanted = this.#files(version, false);
    const problem = differences(found, wanted).join(', ');
    if (problem === '' || !this.#amended.has(version)) return problem;
    if (differences(found, this.#files(version, true)).length === 0) return '';
    const hasAllSizes = wanted.entries().every(([name, right]) => found.get(name)?.length === right.length);
    return hasAllSizes ? 'it mixes data from before and after the change' : problem;
  }

  #files(version: number, isAmended: boolean): Files {
    const seed = `${version}${isAmended ? '+' : ''}`;
    const noise = (outputLength: number) => createHash('shake128', { outputLength }).update(seed).digest();
    const head = `version ${version} `;
    const extra = version % 251;
    const bytes = this.#bytes + (this.#grown.has(version) ? GROWTH_BYTES : 0);
    if (this.isFile) return new Map([['', Buffer.from(head + noise(0.75 * bytes + 3 * extra).toString('base64url'))]]);
    const inTurn = (turn: number) => this.#written.findLast((each, nth) => each <= version && nth % 2 === turn);
    return new Map([
      [CONSTANT_FILE, Buffer.from('This file is the same in every backup.\n')],
      ...[0, 1].map((turn) => [`db/${turn}.log`, Buffer.from(`${inTurn(turn)}`.padEnd(9))] as const),
      [names.data, noise(bytes + extra)],
      [names.version, Buffer.from(`${head}${(isAmended ? '+' : '.').repeat(1 + extra)}\n`)],
    ]);
  }
}

function versionIn(content: Buffer | undefined): string | undefined {
  return /^version (\d{1,9}) /.exec(content?.toString('latin1', 0, 20) ?? '')?.[1];
}

function differences(found: Files, wanted: Files): readonly string[] {
  return [...wanted].flatMap(([name, right]) => {
    const content = found.get(name);
    const file = name || 'the file';
    if (content === undefined) return `${file} is missing`;
    if (content.length !== right.length) return `${file} has ${content.length} bytes instead of ${right.length}`;
    return content.equals(right) ? [] : `${file} has other content`;
  });
}

/** The regular files at or below a path. A link, which may lead to the source itself, is no restored file. */
export function filesIn(root: string, name = ''): Files {
  const path = join(root, name);
  try {
    const entry = lstatSync(path);
    if (entry.isDirectory())
      return new Map(readdirSync(path).flatMap((child) => [...filesIn(root, join(name, child))]));
    return new Map(entry.isFile() ? [[name, readFileSync(path)]] : []);
  } catch {
    return new Map();
  }
}
