/** The data that a job saves. Each version follows from the numbers of those up to it, so whatever is restored can be compared. */
import { createHash } from 'node:crypto';
import { chmodSync, lstatSync, mkdirSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ComparedSnapshot, SourceFault } from '../driver.ts';
import type { JobFile } from './file.ts';

type Files = ReadonlyMap<string, Buffer>;

/** What a restore has given. */
export type Comparison = Omit<ComparedSnapshot, 'id'>;

const names = { data: 'db/data.bin', version: 'version.txt' };

/**
 * One line of text, or a folder in which two files change each time, one never, and two in turn without changing their size.
 * A change that an incremental backup has missed is thus still missing from the next.
 */
export class Source {
  readonly isFile: boolean;
  readonly #bytes: number;
  readonly #versions: number[] = [];
  #fault: SourceFault | undefined;

  constructor(
    readonly path: string,
    { source, sourceMegabytes }: Pick<JobFile, 'source' | 'sourceMegabytes'>,
  ) {
    this.isFile = source === 'file';
    this.#bytes = sourceMegabytes ? sourceMegabytes * 2 ** 20 : 3000;
  }

  /** Times change with the content, since tools look at those first. */
  write(version: number, now: Date, fault?: SourceFault): void {
    this.#fault = fault;
    if (fault === 'missing') {
      rmSync(this.path, { recursive: true, force: true });
      return;
    }
    this.#versions.push(version);
    for (const [name, content] of this.#files(version)) {
      const file = join(this.path, name);
      if (filesIn(file).get('')?.equals(content)) continue;
      mkdirSync(dirname(file), { recursive: true });
      rmSync(file, { force: true });
      writeFileSync(file, content);
      utimesSync(file, now, now);
    }
    if (fault === 'unreadable') chmodSync(join(this.path, this.isFile ? '' : names.data), 0);
  }

  /** How it differs from what was written. */
  damage(): string | undefined {
    return this.#fault ? undefined : this.#differences(filesIn(this.path), this.#versions.at(-1) ?? 0)[0];
  }

  /** Tools restore below the source's name or whole path, and may put files of their own beside it. */
  compare(destination: string): Comparison {
    const all = filesIn(destination);
    const versionIn = (content?: Buffer) => /^version (\d{1,9}) /.exec(content?.toString('latin1', 0, 20) ?? '')?.[1];
    const marker = [...all.keys()].find(
      (name) => (this.isFile || name.endsWith(names.version)) && versionIn(all.get(name)),
    );
    if (marker === undefined) {
      const found = [...all].slice(0, 4).map(([name, { length }]) => `${name || 'a file'} (${length} bytes)`);
      return { restorable: false, problem: `the restore gives ${found.join(', ') || 'nothing'}, and not the source` };
    }
    const [version, root] = [
      Number(versionIn(all.get(marker))),
      this.isFile ? marker : marker.slice(0, -names.version.length),
    ];
    const below = [...all].filter(([name]) => name.startsWith(root));
    const problem = this.#differences(
      new Map(below.map(([name, content]) => [name.slice(root.length), content])),
      version,
    ).join(', ');
    if (problem === '') return { restorable: true, version };
    return { restorable: false, version, problem, lacksUnreadable: problem === `${names.data} is missing` };
  }

  #differences(found: Files, version: number): readonly string[] {
    return [...this.#files(version)].flatMap(([name, wanted]) => {
      const [content, file] = [found.get(name), name || 'the file'];
      if (content === undefined) return `${file} is missing`;
      if (content.length !== wanted.length) return `${file} has ${content.length} bytes instead of ${wanted.length}`;
      return content.equals(wanted) ? [] : `${file} has other content`;
    });
  }

  #files(version: number): Files {
    const noise = (outputLength: number) => createHash('shake128', { outputLength }).update(`${version}`).digest();
    const [head, extra] = [`version ${version} `, version % 251];
    if (this.isFile)
      return new Map([['', Buffer.from(head + noise(0.75 * this.#bytes + 3 * extra).toString('base64url'))]]);
    const inTurn = (turn: number) => this.#versions.findLast((each, nth) => each <= version && nth % 2 === turn);
    return new Map([
      ['constant.txt', Buffer.from('This file is the same in every backup.\n')],
      ...[0, 1].map((turn) => [`db/${turn}.log`, Buffer.from(`${inTurn(turn)}`.padEnd(9))] as const),
      [names.data, noise(this.#bytes + extra)],
      [names.version, Buffer.from(`${head}${'.'.repeat(extra)}\n`)],
    ]);
  }
}

/** The regular files at or below a path. A link, which may lead to the source itself, is no restored file. */
function filesIn(root: string, name = ''): Files {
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
