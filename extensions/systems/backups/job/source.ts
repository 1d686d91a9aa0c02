/** The data that a job saves. Each version follows from its number, so whatever is restored can be compared. */
import { createHash } from 'node:crypto';
import { chmodSync, lstatSync, mkdirSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ComparedSnapshot, SourceFault } from '../driver.ts';
import type { JobFile } from './file.ts';

type Files = ReadonlyMap<string, Buffer>;

/** What a restore has given. */
export type Comparison = Omit<ComparedSnapshot, 'id'>;

const names = { constant: 'constant.txt', data: 'db/data.bin', version: 'version.txt' };

/** A folder of three files, of which one never changes, or one line of text. */
export class Source {
  readonly isFile: boolean;
  readonly #bytes: number;
  #written: { readonly version: number; readonly fault?: SourceFault | undefined } = { version: 0 };
  #createdAt: Date | undefined;

  constructor(
    readonly path: string,
    { source, sourceMegabytes }: Pick<JobFile, 'source' | 'sourceMegabytes'>,
  ) {
    this.isFile = source === 'file';
    this.#bytes = sourceMegabytes ? sourceMegabytes * 2 ** 20 : 3000;
  }

  /** Sizes and times change with the content, since tools look at those first. */
  write(version: number, now: Date, fault?: SourceFault): void {
    this.#written = { version, fault };
    this.#createdAt ??= now;
    if (fault === 'missing') rmSync(this.path, { recursive: true, force: true });
    for (const [name, content] of fault === 'missing' ? [] : this.#files(version)) {
      const [file, time] = [join(this.path, name), name === names.constant ? this.#createdAt : now];
      if (name === names.constant && filesIn(file).get('')?.equals(content)) continue;
      mkdirSync(dirname(file), { recursive: true });
      rmSync(file, { force: true });
      writeFileSync(file, content);
      utimesSync(file, time, time);
    }
    if (fault === 'unreadable') chmodSync(join(this.path, this.isFile ? '' : names.data), 0);
  }

  /** How it differs from what was written. */
  damage(): string | undefined {
    const { version, fault } = this.#written;
    return fault ? undefined : this.#differences(filesIn(this.path), version)[0];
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
    return new Map([
      [names.constant, Buffer.from('This file is the same in every backup.\n')],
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
