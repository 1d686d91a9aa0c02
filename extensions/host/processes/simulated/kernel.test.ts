import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';
import { worldWithFiles } from '../../simulatedDisk/testing/worlds.ts';
import { retry } from '../attempts.ts';
import { ports } from '../ports.ts';
import { Processes } from '../processes.ts';
import { importDriver } from './driver.ts';

const server = `
  import { appendFileSync, readFileSync } from 'node:fs';
  import { createServer } from 'node:http';
  let asked = 0;
  appendFileSync('starts', 'x');
  const server = createServer((_, response) => response.end(++asked + readFileSync('starts', 'utf8')));
  server.listen(process.argv[2], () => console.log('listening'));
  process.on('SIGINT', () => server.close());`;

function fileWith(name: string, content: string): string {
  const file = join(tempFolder(), name);
  writeFileSync(file, content);
  return file;
}

test('a server is started, frozen, killed, shut down and wiped, and leaves nothing real', async () => {
  const script = fileWith('server.mjs', server);
  const root = await worldWithFiles().run(async () => {
    const processes = new Processes();
    const { a } = await ports(['a']);
    const ask = async (): Promise<string> => (await fetch(`http://127.0.0.1:${a}`)).text();
    const start = (): Promise<string> => {
      processes.start('a', 'node', [script, String(a)], { stopSignal: 'SIGINT' });
      return retry(ask);
    };
    expect([await start(), await ask()]).toEqual(['1x', '2x']);
    await processes.freeze('a', true);
    const late = ask();
    expect(await Promise.race([late, sleep(1000, 'silent')])).toBe('silent');
    await processes.freeze('a', false);
    expect(await late).toBe('3x');
    await processes.stop('a');
    expect(await start()).toBe('1xx');
    expect(await processes.terminate('a', 60_000)).toBe(true);
    await processes.wipe('a');
    expect(await start()).toBe('1x');
    expect(processes.log('a')).toBe('listening\n'.repeat(3));
    expect(processes.crashes()).toEqual([]);
    return processes.root;
  });
  expect(existsSync(root)).toBe(false);
});

test("a program that sets undici's global dispatcher changes only its own fetch", () =>
  worldWithFiles().run(async () => {
    const script = `
      const value = { dispatch() { throw new Error('own') } };
      Object.defineProperty(globalThis, Symbol.for('undici.globalDispatcher.2'), { value, writable: true });
      fetch('http://127.0.0.1:' + process.argv[1]).catch(({ cause }) => console.log(cause.message));`;
    const { a } = await ports(['a']);
    const key = Symbol.for('undici.globalDispatcher.2');
    const shared = Reflect.get(globalThis, key);
    expect(await new Processes().run('node', ['-e', script, String(a)])).toBe('own\n');
    expect(Reflect.get(globalThis, key)).toBe(shared);
  }));

test('what a program keeps in a member of setTimeout is its own', () =>
  worldWithFiles().run(async () => {
    const count = () => new Processes().run('node', ['-e', 'console.log((setTimeout.starts ??= []).push(0))']);
    expect([await count(), await count()]).toEqual(['1\n', '1\n']);
  }));

test('a server that dies is named with its error, and one that ignores its signal is killed', () =>
  worldWithFiles().run(async () => {
    const processes = new Processes();
    processes.start('a', process.execPath, ['-e', 'setTimeout(() => { throw new Error("broken") }, 50)']);
    processes.start('b', process.execPath, ['-e', 'process.on("SIGTERM", () => {}); setInterval(() => {}, 99)']);
    await sleep(100);
    expect(await processes.terminate('b', 1000)).toBe(false);
    expect(processes.crashes()).toEqual([expect.stringMatching(/^a ended with exit code 1: .*Error: broken/)]);
  }));

test('commands give their output, take input, and may be scripts that the driver has written', () =>
  worldWithFiles().run(async () => {
    const processes = new Processes();
    writeFileSync(join(processes.folder('a'), 'echo.js'), 'process.stdin.pipe(process.stdout)');
    const child = processes.launch('a', 'node', ['echo.js']);
    child.stdin.end('hello');
    expect(await text(child.stdout)).toBe('hello');
    expect(await processes.run('node', ['-e', 'console.log(process.env.A)'], { env: { A: 'b' } })).toBe('b\n');
    await expect(processes.run('node', ['-e', 'console.error("no"); process.exit(2)'])).rejects.toThrow(
      'node ended with exit code 2: no',
    );
  }));

test.each([
  ['require("child_process").execSync("true")', 'the child process true'],
  ['require("util").promisify(require("child_process").exec)("A=secret true")', 'the child process true'],
  ['require("child_process").spawn("true")', 'the child process true'],
  ['new (require("worker_threads").Worker)("", { eval: true })', 'a worker thread'],
  ['require("cluster").fork()', 'a worker of node:cluster'],
  ['require("fs").writeFileSync("a.node", ""); require("./a.node")', 'the addon a.node'],
  ['process.dlopen({}, "b.node")', 'the addon b.node'],
  ['require("v8").setFlagsFromString("--no-opt")', 'v8.setFlagsFromString'],
  ['require("module").register("./hooks.js")', 'a module hook (module.register)'],
])('%s is refused, even if the program catches that', async (code, what) => {
  const running = worldWithFiles().run(() => new Processes().run('node', ['-e', `try { ${code} } catch {}`]));
  await expect(running).rejects.toThrow(`${what} cannot be simulated. Leave out --simulate`);
});

test.each([
  ['true', [], 'true, which is not Node.js,'],
  ['node', ['--watch', 'a.js'], 'node --watch'],
])('%s %j is refused', async (program, args, what) => {
  await expect(worldWithFiles().run(() => new Processes().run(program, args))).rejects.toThrow(`${what} cannot be`);
});

test('each world has its own copy of a driver, and the same kit', { tags: 'long' }, async () => {
  const driver = fileWith(
    'driver.ts',
    `import { kit } from 'kit'; enum E { A = 1 }; let n = 0; export default () => [n += E.A, kit]`,
  );
  for (let count = 0; count < 2; count += 1) {
    const loaded = await worldWithFiles().run(() => importDriver(driver, { kit: { kit: Processes } }));
    expect(Reflect.get(loaded, 'default')()).toEqual([1, Processes]);
  }
});
