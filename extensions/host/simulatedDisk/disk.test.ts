import fs from 'node:fs';
import { expect, test } from 'vitest';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { codeOf } from '../../../fixtures/errors.ts';
import type { Rules } from '../fileSystem/index.ts';
import { worldWithFiles } from './testing/worlds.ts';

function mounted({ rules = 'linux', seed = 1 }: { rules?: Rules; seed?: number } = {}) {
  const folder = fs.realpathSync(tempFolder());
  const simulation = worldWithFiles({ seed, traced: true });
  const disk = Object.assign(simulation.tree.mount(folder), { rules });
  const contents = (): Promise<string> =>
    simulation.run(() =>
      fs
        .readdirSync(folder)
        .map((name) => `${name}=${fs.readFileSync(`${folder}/${name}`, 'utf8').replaceAll('\0', '_')}`)
        .join(' '),
    );
  return { ...simulation, disk, folder, log: `${folder}/log`, contents };
}

function sync(path: string): void {
  const file = fs.openSync(path, 'r');
  fs.fsyncSync(file);
  fs.closeSync(file);
}

/** What the folder can hold if the power goes after a program. */
async function statesAfter(program: (log: string, folder: string) => unknown, rules?: Rules): Promise<string[]> {
  const states = new Set<string>();
  for (let pick = 0; pick < 8; pick += 1) {
    const { run, disk, log, folder, contents } = mounted(rules && { rules });
    await run(() => program(log, folder));
    await disk.cutPower(pick);
    states.add(await contents());
  }
  return [...states].sort();
}

test('a power loss keeps what was synced, and leaves each state of the model for the rest', async () => {
  const synced = (log: string): void => fs.writeFileSync(log, 'one', { flush: true });
  expect(await statesAfter(synced)).toEqual(['log=one']);
  expect(await statesAfter(synced, 'posix')).toEqual(['', 'log=one']);
  expect(await statesAfter((log) => fs.promises.writeFile(log, 'one'))).toEqual(['', 'log=', 'log=one']);
  expect(await statesAfter((log) => fs.appendFileSync(log, 'one', { flag: 'as' }))).toEqual(['log=one']);
  const appended = await statesAfter((log) => {
    synced(log);
    fs.appendFileSync(log, 'two');
  });
  expect(appended).toEqual(['log=one', 'log=one___', 'log=onetwo']);
});

test('a file is replaced for good only by a sync of its data and then of its folder', async () => {
  const replace = (flush: boolean, syncsFolder: boolean) => (log: string, folder: string) => {
    fs.writeFileSync(log, 'old', { flush: true });
    fs.writeFileSync(`${log}.new`, 'new', { flush });
    fs.renameSync(`${log}.new`, log);
    if (syncsFolder) sync(folder);
  };
  expect(await statesAfter(replace(true, true))).toEqual(['log=new']);
  expect(await statesAfter(replace(false, true))).toEqual(['log=', 'log=new']);
  expect(await statesAfter(replace(true, false))).toEqual(['log=new', 'log=old log.new=new']);
});

test('a sync does not cover a write that comes while it is under way', async () => {
  const states = await statesAfter(async (log) => {
    const file = await fs.promises.open(log, 'a');
    await file.write('one');
    const syncing = file.sync();
    fs.writeSync(file.fd, 'two');
    await syncing;
  });
  expect(states).toContain('log=one');
});

test('the seed chooses the loss, which is explained', async () => {
  const lossOf = async (seed: number): Promise<string> => {
    const { run, disk, log, contents } = mounted({ seed });
    await run(() => fs.writeFileSync(log, 'one'));
    await disk.cutPower();
    return `${disk.lastLoss?.text}: ${await contents()}`;
  };
  const seeds = Array.from({ length: 12 }, (_, seed) => seed);
  const losses = await Promise.all(seeds.map(lossOf));
  expect(await Promise.all(seeds.map(lossOf))).toEqual(losses);
  expect(new Set(losses).size).toBe(3);
  expect(losses).toContainEqual(expect.stringMatching(/^power lost after write\(log, 3 bytes at 0\), before/));
});

test.each([
  ['synchronous', (log: string) => fs.writeFileSync(log, 'new')],
  ['callback', (log: string) => new Promise((resolve) => fs.writeFile(log, 'new', resolve))],
  ['promise', (log: string) => fs.promises.writeFile(log, 'new')],
])('a crash can come within a %s writeFile, and the dead change nothing', async (_, write) => {
  const { world, run, start, disk, log, contents } = mounted();
  await run(() => fs.writeFileSync(log, 'old'));
  const victim = start();
  disk.afterOperations(1, () => victim.end());
  victim.run(() => Promise.try(write, log).catch(() => fs.writeFileSync(log, 'later'))).catch(() => {});
  await world.pass(100);
  expect(victim.isAlive).toBe(false);
  expect(await contents()).toBe('log=');
});

test('a crash that is called off never comes', async () => {
  const { run, disk, log } = mounted();
  const crashes: string[] = [];
  disk.afterOperations(1, ({ text }) => crashes.push(text))();
  await run(() => fs.writeFileSync(log, 'one'));
  disk.afterOperations(2, ({ text }) => crashes.push(text));
  await run(() => fs.appendFileSync(log, 'two', { flush: true }));
  expect(crashes).toEqual(['fsync(log)']);
});

test('a full disk takes a part of a write, lets a file be overwritten, and has room again for what is removed', async () => {
  const { run, disk, log } = mounted();
  await run(() => fs.writeFileSync(log, 'x'.repeat(4000)));
  await disk.fill();
  await run(() => {
    const file = fs.openSync(log, 'a');
    const written = fs.writeSync(file, 'y'.repeat(200));
    expect(written).toBeLessThan(200);
    fs.writeFileSync(log, 'over', { flag: 'r+' });
    expect(() => fs.writeSync(file, 'y')).toThrow('ENOSPC: no space left on device, write');
    expect(fs.statfsSync(log).bavail).toBe(0);
    fs.unlinkSync(log);
    fs.closeSync(file);
    fs.writeFileSync(log, 'z'.repeat(4000 + written));
    expect(() => fs.appendFileSync(log, 'z')).toThrow('ENOSPC');
  });
  await disk.free();
  await run(() => fs.appendFileSync(log, 'z'));
  expect(disk.failedCalls).toBe(2);
});

test('a sync that fails drops its data, so that a second one saves nothing', async () => {
  const { run, disk, log, contents } = mounted();
  await run(() => fs.writeFileSync(log, 'one', { flush: true }));
  disk.fail('sync', 1);
  const code = await run(() => fs.promises.appendFile(log, 'two', { flush: true }).catch(codeOf));
  await run(() => sync(log));
  expect([code, await contents()]).toEqual(['EIO', 'log=onetwo']);
  await disk.cutPower(0);
  expect(await contents()).toBe('log=one');
});

test('reads and writes fail until the fault ends', async () => {
  const { run, disk, log, contents } = mounted();
  for (const access of ['read', 'write'] as const) disk.fail(access);
  await expect(run(() => fs.promises.writeFile(log, 'one'))).rejects.toThrow('EIO: i/o error, write');
  await expect(run(() => fs.promises.readFile(log))).rejects.toThrow('EIO: i/o error, read');
  for (const access of ['read', 'write'] as const) disk.fail(access, 0);
  await run(() => fs.promises.writeFile(log, 'two'));
  expect(await contents()).toBe('log=two');
});

test('a slow disk takes its time, and calls that are under way together end in any order', async () => {
  const { world, run, disk, log, contents } = mounted();
  const append = () => run(() => Promise.all([...'abcdef'].map((letter) => fs.promises.appendFile(log, letter))));
  await append();
  expect(world.nowMs).toBeLessThan(2);
  expect(await contents()).toMatch(/^log=(?!abcdef)[a-f]{6}$/);
  disk.slow(1000);
  await append();
  expect(world.nowMs).toBeGreaterThan(500);
});

test('a slow disk holds up a process that calls it synchronously, and no other', async () => {
  const { world, start, disk, log } = mounted();
  const woken: string[] = [];
  const [slow, other] = [start(), start()];
  disk.slow(1000);
  slow.run(() => {
    for (const name of ['first', 'second']) setTimeout(() => woken.push(name), 1);
    fs.writeFileSync(log, 'one', { flush: true });
  });
  other.run(() => setTimeout(() => woken.push(`other at ${world.nowMs}`), 2));
  await world.pass(5000);
  expect(woken).toEqual(['other at 2', 'first', 'second']);
});

test('a process that has made many slow calls goes on when its disk is quick again', async () => {
  const { world, start, disk, log } = mounted();
  let wokenMs = 0;
  disk.slow(1000);
  start().run(() => {
    setTimeout(() => {
      wokenMs = world.nowMs;
    }, 1);
    for (let call = 0; call < 100; call += 1) fs.appendFileSync(log, 'one');
  });
  await world.pass(100);
  disk.slow(0);
  await world.pass(100);
  expect(wokenMs).toBeCloseTo(100);
});

test('a frozen process finishes its call after the thaw', async () => {
  const { world, start, log, contents } = mounted();
  const frozen = start();
  const writing = frozen.run(() => fs.promises.writeFile(log, 'one'));
  frozen.freeze();
  await world.pass(100);
  expect(await contents()).toBe('');
  frozen.thaw();
  await world.run(writing);
  expect(await contents()).toBe('log=one');
});

test('a wipe empties the disk, and a file that was open no longer reaches it', async () => {
  const { start, disk, log, contents } = mounted();
  const holder = start();
  const file = holder.run(() => fs.openSync(log, 'w'));
  await disk.wipe();
  expect(() => holder.run(() => fs.writeSync(file, 'one'))).toThrow('EIO');
  expect(await contents()).toBe('');
});

test('the trace has each operation with the line that asked for it', async () => {
  const { world, run, log } = mounted();
  await run(async function save() {
    await fs.promises.writeFile(`${log}.new`, 'one');
    const file = await fs.promises.open(`${log}.new`);
    await fs.promises.rename(`${log}.new`, log);
    await file.sync();
  });
  expect(world.trace?.events.map(({ text, places }) => `${text} in ${places?.[0]?.functionName}`)).toEqual([
    'create(log.new) in save',
    'write(log.new, 3 bytes at 0) in save',
    'rename(log.new, log) in save',
    'fsync(log) in save',
  ]);
});
