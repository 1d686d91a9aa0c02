/** Draws small programs over the interfaces of `node:fs`, and runs them in a folder, which may be real or simulated. */

import { once } from 'node:events';
import fs, { Dirent, Stats } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { finished } from 'node:stream/promises';
import * as fc from 'fast-check';

type Style = 'sync' | 'callback' | 'promise';

/** A path within the folder. */
interface Path {
  readonly path: string;
}

/** A call by its name in `node:fs`. */
export interface Step {
  readonly style: Style;
  readonly name: string;
  readonly args: readonly unknown[];
  /** Which of the open files it uses, if any. */
  readonly file?: number;
}

const { O_RDONLY, O_RDWR, O_CREAT, O_DIRECTORY, O_NOFOLLOW, COPYFILE_EXCL } = fs.constants;

// Links lead only downwards, and `..` only follows a name, so no path leaves the folder.
const plain = fc.constantFrom('a', 'a', 'b', 'c', 'd', 'd/a', 'd/b', 'd/e', 'd/e/a', 'l', 'l/a');
const odd = fc.constantFrom('a/', 'c/', 'd/', 'l/', 'a/b', 'c/x/y', 'd/../a', './d//a', 'd/.', 'é');
const asPath = (path: string): Path => ({ path });
const path = fc.oneof({ weight: 5, arbitrary: plain }, odd).map(asPath);
const plainPath = plain.map(asPath);
const flags = fc.constantFrom<string | number>(
  ...['r', 'r+', 'r+', 'w', 'wx', 'w+', 'w+', 'a', 'ax', 'a+', 'as'],
  ...[O_RDWR | O_CREAT, O_RDONLY | O_DIRECTORY, O_RDONLY | O_NOFOLLOW],
);
const text = fc.constantFrom('', 'x', 'héllo\n', 'y'.repeat(5000));
const data = fc.oneof(
  text,
  text.map((each) => Buffer.from(each)),
);
const position = fc.constantFrom(null, null, 0, 3, 4095, 9000);
const size = fc.constantFrom(0, 2, 4096, 6000);
const mode = fc.constantFrom(0o600, 0o644, 0o755, 0o444, 0o777);
const one = <Value>(value: Value): fc.Arbitrary<Value> => fc.constant(value);
const options = (model: Record<string, fc.Arbitrary<unknown>>) => fc.record(model, { requiredKeys: [] });
const encoding = fc.constantFrom('utf8', 'hex', 'latin1');

const onPaths: Readonly<Record<string, readonly fc.Arbitrary<unknown>[]>> = {
  open: [path, flags, mode],
  writeFile: [path, data, options({ flag: fc.constantFrom('w', 'wx', 'a', 'r+'), mode, flush: one(true) })],
  appendFile: [path, data],
  readFile: [path, options({ encoding })],
  truncate: [path, size],
  rename: [path, path],
  link: [path, path],
  symlink: [fc.constantFrom('a', 'c', 'd', 'e', 'l', 'd/a'), path],
  readlink: [path],
  realpath: [plainPath],
  unlink: [path],
  mkdir: [plainPath, options({ recursive: fc.boolean(), mode: one(0o750) })],
  rmdir: [path],
  rm: [plainPath, options({ recursive: one(true), force: one(true) })],
  readdir: [path, options({ withFileTypes: one(true), recursive: one(true) })],
  stat: [path, options({ throwIfNoEntry: one(false) })],
  lstat: [path],
  access: [path, fc.constantFrom(0, 1, 2, 4)],
  chmod: [plainPath, fc.constantFrom(0o700, 0o755)],
  utimes: [path, one(1000), one(2000.5)],
  copyFile: [path, path, fc.constantFrom(0, COPYFILE_EXCL)],
  cp: [fc.constantFrom('a', 'd').map(asPath), fc.constantFrom('b', 'c', 'm/x/y').map(asPath), one({ recursive: true })],
  createWriteStream: [path, options({ flags: fc.constantFrom('a', 'r+', 'wx'), start: size, flush: one(true) }), data],
  createReadStream: [path, options({ start: one(1), end: one(4500), highWaterMark: one(2000) })],
};

const onFiles: Readonly<Record<string, readonly fc.Arbitrary<unknown>[]>> = {
  write: [text, position],
  writev: [fc.array(text.map((each) => Buffer.from(each))), position],
  read: [size, position],
  readv: [size, position],
  readFile: [],
  writeFile: [data],
  ftruncate: [size],
  fsync: [],
  fdatasync: [],
  fstat: [],
  fchmod: [fc.constantFrom(0o700, 0o755)],
  close: [],
};

const style = fc.constantFrom<Style>('sync', 'callback', 'promise');
const stepsOf = (calls: typeof onPaths) =>
  Object.entries(calls).map(([name, args]) => fc.record({ style, name: one(name), args: fc.tuple(...args) }));
const [opening = fc.constant({ style: 'sync', name: 'sync', args: [] } as const)] = stepsOf(onPaths);
const onFile = fc.tuple(fc.oneof(...stepsOf(onFiles)), fc.nat(3)).map(([step, file]) => ({ ...step, file }));

export const programs: fc.Arbitrary<readonly Step[]> = fc.array(
  fc.oneof({ weight: 4, arbitrary: fc.oneof(...stepsOf(onPaths)) }, { weight: 3, arbitrary: onFile }, opening),
  { maxLength: 30, size: 'max' },
);

/** What each program finds in its folder. */
export function prepare(folder: string): void {
  fs.mkdirSync(`${folder}/d`);
  fs.writeFileSync(`${folder}/a`, 'first');
  fs.writeFileSync(`${folder}/d/a`, 'z'.repeat(4100));
  fs.symlinkSync('d', `${folder}/l`);
}

const member = (owner: object, name: string, args: readonly unknown[]): unknown =>
  Reflect.apply(Reflect.get(owner, name), owner, args);

function call(style: Style, name: string, args: readonly unknown[]): unknown {
  if (style === 'sync') return member(fs, `${name}Sync`, args);
  if (style === 'promise') return member(fs.promises, name, args);
  return new Promise((resolve, reject) => {
    member(fs, name, [...args, (error: unknown, result: unknown) => (error ? reject(error) : resolve(result))]);
  });
}

/** Gives the events of a stream in their order, and what it has read. */
async function streamed(name: string, [file, settings, written]: readonly unknown[]): Promise<unknown> {
  const stream = member(fs, name, [file, settings]);
  if (!(stream instanceof fs.ReadStream || stream instanceof fs.WriteStream)) throw new Error(`${name} gave no stream`);
  const seen: unknown[] = [];
  for (const event of ['open', 'ready', 'end', 'finish', 'error']) stream.addListener(event, () => seen.push(event));
  const closed = once(stream, 'close').catch(() => finished(stream).catch(() => {}));
  const ending = stream instanceof fs.ReadStream ? buffer(stream) : finished(stream.end(written));
  const outcome = await ending.catch((error: unknown) => error);
  await closed;
  return [outcome, seen];
}

async function useFile({ style, name, args }: Step, file: FileHandle | number): Promise<unknown> {
  const [length, at] = args;
  const buffers = name.startsWith('read') ? [Buffer.alloc(Number(length ?? 0)), Buffer.alloc(3)] : [];
  const given = name === 'read' ? [buffers[0], 0, length, at] : name === 'readv' ? [buffers, at] : args;
  if (typeof file !== 'number') return member(file, name.replace(/^f/, ''), given);
  // With a descriptor and a callback, Node.js 26 drops the errors of `readFile`, which the simulation reports.
  if (name === 'readFile') fs.readSync(file, Buffer.alloc(1), 0, 1, 0);
  return [await call(style === 'promise' ? 'sync' : style, name, [file, ...given]), buffers];
}

/** Leaves out what differs between two real runs, or between file systems. */
function comparable(value: unknown, folder: string): unknown {
  const within = (part: unknown): unknown => comparable(part, folder);
  if (typeof value === 'string') return value.replaceAll(folder, '');
  if (value instanceof Uint8Array)
    return `bytes ${Buffer.from(value)
      .toString('latin1')
      .replace(/(.)\1{9,}/gs, run)}`;
  if (value instanceof Error) return within({ ...value, message: value.message });
  if (value instanceof Dirent) return within([value.parentPath, value.name, value.isFile(), value.isDirectory()]);
  if (value instanceof Stats) {
    const { mode, size, nlink, mtimeMs } = value;
    return { mode: mode.toString(8), ...(!value.isDirectory() && { size, nlink }), isOld: mtimeMs === 2_000_500 };
  }
  if (Array.isArray(value)) return value.map(within);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, within(part)]));
}

const run = (all: string, character: string): string => `${character}×${all.length}`;

/** All names in a folder, with their attributes and data. */
export function contentsOf(folder: string, top = folder): unknown[] {
  return fs.readdirSync(folder).map((name) => {
    const path = `${folder}/${name}`;
    const stats = fs.lstatSync(path);
    const read = (): unknown => (stats.isFile() ? fs.readFileSync(path) : fs.readlinkSync(path));
    return comparable([name, stats, stats.isDirectory() ? contentsOf(path, top) : read()], top);
  });
}

const isPath = (argument: unknown): argument is Path => typeof argument === 'object' && 'path' in Object(argument);

/** Runs a program, and gives the result or error of each step, and what the folder then holds. */
export async function play(program: readonly Step[], folder: string): Promise<unknown[]> {
  const files: (FileHandle | number)[] = [];
  const take = async (step: Step): Promise<unknown> => {
    const { style, name } = step;
    const args = step.args.map((argument) => (isPath(argument) ? `${folder}/${argument.path}` : argument));
    if (step.file !== undefined) {
      const index = step.file % Math.max(1, files.length);
      const [file] = name === 'close' ? files.splice(index, 1) : files.slice(index);
      return file === undefined ? 'no file is open' : useFile(step, file);
    }
    if (name.endsWith('Stream')) return streamed(name, args);
    if (name === 'open' && style === 'promise')
      return files.push(await Reflect.apply(fs.promises.open, undefined, args));
    // `cp` looks at both paths at once, so either error may come first.
    if (name === 'cp') fs.lstatSync(String(args[0]));
    const result = await call(style, name, args);
    // Node.js promises no order of a folder's names.
    if (Array.isArray(result)) return result.map((entry) => JSON.stringify(comparable(entry, folder))).sort();
    return name === 'open' ? files.push(Number(result)) : result;
  };
  const outcomes: unknown[] = [];
  for (const step of program) {
    const outcome = await take(step).catch((error: unknown) => error);
    outcomes.push({ name: step.name, outcome: comparable(outcome, folder) });
  }
  for (const file of files) await (typeof file === 'number' ? fs.closeSync(file) : file.close());
  return [...outcomes, contentsOf(folder)];
}
