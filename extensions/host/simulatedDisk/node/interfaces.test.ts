import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import fs from 'node:fs';
import http2, { type ServerHttp2Stream } from 'node:http2';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import v8 from 'node:v8';
import { expect, test } from 'vitest';
import { SimulatedProcess } from '../../../../adapters/simulator/process.ts';
import { CannotSimulate } from '../../../../adapters/simulator/refusal.ts';
import { World } from '../../../../adapters/simulator/world.ts';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';
import { codeOf } from '../../../../fixtures/errors.ts';
import { contentsOf, prepare } from '../testing/drawnPrograms.ts';
import { worldWithFiles } from '../testing/worlds.ts';

function prepared(): string {
  const folder = fs.realpathSync(tempFolder());
  prepare(folder);
  return folder;
}

const failureOf = (call: () => unknown): Promise<unknown> => Promise.try(call).then(() => 'no error', codeOf);

/** What the drawn programs leave out. Each gives the same over simulated and over real files. */
const programs: Record<string, (folder: string) => unknown> = {
  async opendir(folder) {
    const names: string[] = [];
    for await (const entry of await fs.promises.opendir(folder, { recursive: true }))
      names.push(`${entry.parentPath}/${entry.name} ${entry.isDirectory()}`);
    const opened = fs.opendirSync(`${folder}/d`);
    const read = [opened.readSync()?.name, await opened.read(), opened instanceof fs.Dir];
    opened.closeSync();
    const failures = [() => opened.readSync(), () => fs.opendirSync(`${folder}/a`)];
    return [names.sort(), read, await Promise.all(failures.map(failureOf))];
  },
  glob: (folder) => fs.globSync('**/a', { cwd: folder }).sort(),
  async 'temporary folders'(folder) {
    const made = await fs.promises.mkdtempDisposable(`${folder}/t-`);
    const seen = [made.path.length, fs.statSync(made.path).mode];
    await made.remove();
    return [seen, fs.existsSync(made.path)];
  },
  async 'lines and web streams of a handle'(folder) {
    const lines = await Readable.from((await fs.promises.open(`${folder}/a`)).readLines()).toArray();
    const stream = (await fs.promises.open(`${folder}/d/a`)).readableWebStream({ autoClose: true });
    return [lines, await text(stream)];
  },
  async 'large files'(folder) {
    const data = Buffer.alloc(1_200_000, 'abcdefg');
    await fs.promises.writeFile(`${folder}/large`, data);
    return data.equals(await fs.promises.readFile(`${folder}/large`));
  },
  async blobs(folder) {
    fs.appendFileSync(`${folder}/a`, ' and more');
    return (await fs.openAsBlob(`${folder}/a`)).text();
  },
  'URLs and buffers as paths': (folder) => [
    fs.readFileSync(new URL(`file://${folder}/a`), 'utf8'),
    fs.readdirSync(Buffer.from(`${folder}/d`), 'buffer'),
    fs.statSync(`${folder}/a`, { bigint: true }).size,
  ],
  'wrong arguments': (folder) =>
    Promise.all(
      [
        () => fs.closeSync(-1),
        () => fs.fsyncSync(1.5),
        () => fs.accessSync(folder, 8),
        () => fs.copyFileSync(`${folder}/a`, `${folder}/b`, 8),
        () => fs.writeFile(`${folder}/b`, 'x', { flag: 'no' }, () => {}),
        () => fs.readFileSync(''),
        () => fs.writeFileSync(`${folder}/${'n'.repeat(256)}`, ''),
        () => fs.promises.readFile(`${folder}/a`, { signal: AbortSignal.abort() }),
      ].map(failureOf),
    ),
  async "the caller's context"(folder) {
    const storage = new AsyncLocalStorage<string>();
    const { promise, resolve } = Promise.withResolvers();
    storage.run('kept', () => fs.readFile(`${folder}/a`, () => resolve(storage.getStore())));
    return promise;
  },
  async watch(folder) {
    const watcher = fs.watch(`${folder}/d`);
    fs.appendFileSync(`${folder}/d/a`, 'more');
    const changed = await once(watcher, 'change');
    fs.mkdirSync(`${folder}/d/new`);
    const made = await once(watcher, 'change');
    watcher.close();
    return [changed, made, await failureOf(() => fs.watch(`${folder}/none`))];
  },
};

test.runIf(process.platform === 'linux').each(Object.entries(programs))('%s', async (_, program) => {
  const folder = prepared();
  const before = contentsOf(folder);
  const simulated = await worldWithFiles().run(() => program(folder));
  expect(contentsOf(folder)).toEqual(before);
  expect(simulated).toEqual(await program(folder));
});

test('watchFile sees what another process writes', async () => {
  const { run, start, world } = worldWithFiles();
  const file = `${prepared()}/a`;
  const { promise, resolve } = Promise.withResolvers();
  const watching = start();
  watching.run(() => fs.watchFile(file, { interval: 1 }, (now, earlier) => resolve([earlier.size, now.size])));
  await run(() => fs.appendFileSync(file, '!'));
  world.schedule(60_000, () => {});
  expect(await world.run(promise)).toEqual([5, 6]);
  watching.run(() => fs.unwatchFile(file));
  expect(watching.isIdle).toBe(true);
});

test('a real descriptor is out of reach', async () => {
  const file = `${prepared()}/a`;
  const real = fs.openSync(file, 'r+');
  await expect(worldWithFiles().run(() => fs.writeSync(real, 'x'))).rejects.toThrow('EBADF');
  fs.closeSync(real);
  expect(fs.readFileSync(file, 'utf8')).toBe('first');
});

test('a world without simulated files keeps the real ones', () => {
  worldWithFiles();
  const file = `${prepared()}/a`;
  new SimulatedProcess(new World({ seed: 1 }), 'a').run(() => fs.writeFileSync(file, 'real'));
  expect(fs.readFileSync(file, 'utf8')).toBe('real');
});

test('temporary names and /dev/urandom follow the seed', async () => {
  const folder = prepared();
  const draw = (seed: number) =>
    worldWithFiles({ seed }).run(() => {
      const bytes = Buffer.alloc(8);
      fs.readSync(fs.openSync('/dev/urandom', 'r'), bytes);
      return [fs.mkdtempSync(`${folder}/t-`), bytes.toString('hex')];
    });
  const [first, again, other] = [await draw(1), await draw(1), await draw(2)];
  expect(again).toEqual(first);
  expect(other.filter((drawn) => first.includes(drawn))).toEqual([]);
});

const inMemory = () => new (process.getBuiltinModule('node:sqlite').DatabaseSync)(':memory:');

test.each([
  ['node:sqlite on the file', (path: string) => new (process.getBuiltinModule('node:sqlite').DatabaseSync)(path)],
  ['node:sqlite on the file', (path: string) => inMemory().exec(`ATTACH '${path}' AS b; CREATE TABLE b.t (a)`)],
  ['node:sqlite on the file', (path: string) => inMemory().exec(`VACUUM INTO '${path}'`)],
  ['v8.writeHeapSnapshot', (path: string) => v8.writeHeapSnapshot(path)],
  ['process.report.writeReport', (path: string) => process.report.writeReport(path)],
])('%s is refused by name', async (name, write) => {
  const folder = tempFolder();
  const refusal = await worldWithFiles()
    .run(() => write(`${folder}/out`))
    .catch((error: unknown) => error);
  expect(refusal).toBeInstanceOf(CannotSimulate);
  expect(String(refusal)).toContain(name);
  expect(fs.readdirSync(folder)).toEqual([]);
});

test('a file that HTTP/2 would send in native code is refused by name', async () => {
  const file = `${prepared()}/a`;
  const fetching = worldWithFiles().run(async () => {
    const server = http2.createServer().on('stream', (stream: ServerHttp2Stream) => stream.respondWithFile(file));
    await once(server.listen(7001, '127.0.0.1'), 'listening');
    return text(http2.connect('http://127.0.0.1:7001').request().end());
  });
  await expect(fetching).rejects.toThrow('respondWithFile or respondWithFD of node:http2 cannot be simulated');
});
