import { expect, test } from 'vitest';
import type { Pause } from '../../../model/commands/pause.ts';
import { play, START_MS, toyBench } from '../testing/toy.ts';
import { blockedThreads } from '../virtualTime/blockage.ts';
import { Listing } from './listing.ts';
import { carryOutPause } from './pause.ts';
import type { Simulation } from './simulation.ts';
import { recordTrails } from './trails.ts';

const { start } = toyBench(['Tangle', 'Daemon', 'LockManager', 'Mover']);

type Held = Omit<Pause, 'do' | 'seconds'>;

/** What the watchers say of these wishes, and how many of them came to their end. */
async function watch(toy: Simulation, wishes: readonly string[], held?: Held) {
  const answers = await play(toy, wishes, 0);
  const outcome = held && (await carryOutPause({ do: 'pause', seconds: 3, ...held }, toy));
  await toy.advanceTo(START_MS + 15_000);
  const { incidents, checked } = toy.notices.take(() => 0);
  return { incidents, checked, outcome, kinds: [...new Set(incidents.map(({ kind }) => kind))], done: answers.length };
}

async function expectKinds(toy: Simulation, cases: Readonly<Record<string, readonly string[]>>): Promise<void> {
  for (const [wishes, kinds] of Object.entries(cases))
    expect.soft((await watch(toy, wishes.split(', '))).kinds, wishes).toEqual(kinds);
}

test('EX-1: an error counts wherever it ends, logged or not, unless the code expects it', async () => {
  const found = ['NullPointerException in Tangle.fail'];
  const toy = await start('Tangle');
  await expectKinds(toy, {
    fail: found,
    'round fail': found,
    swallow: found,
    forget: found,
    die: found,
    expect: [],
    refuse: [],
  });
  const { incidents } = await watch(toy, ['swallow']);
  expect(incidents[0]?.facts).toEqual({ caller: 'Tangle.swallow' });
  expect(incidents[0]?.stacks?.[0]?.frames[0]).toMatch(/^com.starrocks.toy.Tangle.fail\(Tangle.java:\d+\)$/);
});

test('LK-1: a lock that outlives its task or round is reported, and does not spoil the next scenario', async () => {
  const toy = await start('Tangle');
  await expectKinds(toy, {
    'read!': ['Tangle.INDEX (READ) leaked in Tangle.take'],
    'round gate!': ['Tangle.GATE (WRITE) leaked in Tangle.take'],
    consume: ['Tangle.GATE (WRITE) leaked in Tangle$Consumer.run'],
    'WRITE!': ['database (WRITE) leaked in Tangle.take'],
    'read read!': ['Tangle.INDEX (READ) leaked in Tangle.take'],
  });
  expect((await watch(toy, ['read!'])).incidents[0]?.stacks?.[0]?.frames[0]).toContain('Tangle.take');
  expect(await watch(toy, ['write gate WRITE'])).toMatchObject({
    kinds: [],
    done: 1,
    checked: expect.arrayContaining(['leak']),
  });
});

test('LK-2: an upgrade is reported, and neither a downgrade nor a second hold is', async () => {
  const upgraded = ['database upgraded in Tangle.take'];
  await expectKinds(await start('Tangle'), {
    'read write': ['Tangle.INDEX upgraded in Tangle.take', 'deadlock of Tangle.INDEX'],
    'READ WRITE': upgraded,
    'READ INTENTION_EXCLUSIVE': upgraded,
    'INTENTION_SHARED READ': upgraded,
    'write read write, read read, WRITE READ, INTENTION_SHARED INTENTION_EXCLUSIVE, bin bin': [],
  });
});

test('LK-4: opposite orders are a cycle, unless modes, a gate or a single thread keep them apart', async () => {
  await expectKinds(await start('Tangle'), {
    'bin read, write bin': ['cycle of Tangle$Bin and Tangle.INDEX'],
    'one two, two one': ['cycle of Tangle and Tangle'],
    'bin read, bin write': [],
    'bin read, read bin': [],
    'bin INTENTION_SHARED, INTENTION_EXCLUSIVE bin': [],
    'gate bin read, gate write bin': [],
    'round bin read, round write bin': [],
    'one two, one two': [],
    'bin new, one bin': [],
  });
});

test('LK-3: a pause at the point that a cycle names makes it hang, and leaves the sound order alone', async () => {
  const toy = await start('Tangle');
  const pairs = [
    ['bin', 'write'],
    ['gate', 'bin'],
    ['WRITE', 'gate'],
    ['bin', 'WRITE'],
    ['one', 'two'],
  ] as const;
  for (const [first, second] of pairs) {
    const [forth, back] = [`${first} ${second}`, `${second} ${first}`];
    const calm = await watch(toy, [forth, back]);
    const point = calm.incidents[0]?.aims?.[1]?.point ?? expect.unreachable();
    expect([calm.done, toy.notices.hasHung]).toEqual([2, false]);
    const { incidents } = await watch(toy, [forth, back], point);
    expect(incidents.at(-1)).toMatchObject({ check: 'deadlock', stacks: { length: 3 } });
    expect(await watch(toy, [forth, forth], point)).toMatchObject({ kinds: [], done: 2 });
  }
});

test('LK-3: three threads hang in a circle, and a reader does behind a writer that waits', async () => {
  const toy = await start('Tangle');
  const held = { method: 'Tangle.carryOut', lock: 'Tangle$Bin' };
  const names = 'Tangle$Bin and Tangle.GATE and database';
  expect((await watch(toy, ['gate bin', 'WRITE gate', 'bin READ'], held)).kinds).toEqual([
    `cycle of ${names}`,
    `deadlock of ${names}`,
  ]);
  expect((await watch(toy, ['read bin', 'write', 'bin read'], held)).kinds).toEqual([
    'deadlock of Tangle$Bin and Tangle.INDEX',
  ]);
});

test.each([
  ['a leaked lock', 'gate!'],
  ['a deadlock', 'gate read write'],
])('%s that is kept stops whoever comes next', async (_, wish) => {
  const toy = await start('Tangle');
  await watch(toy, [wish, 'round gate']);
  expect(await blockedThreads(toy)).toEqual([]);
  await toy.order('keepLocks');
  await watch(toy, [wish, 'round gate']);
  expect(await blockedThreads(toy)).toContain('these daemons wait for a lock: Daemon');
});

test('a pause before a listed line shows a race, and nothing in the sound version', async () => {
  const toy = await start('Tangle');
  const point = { method: 'Mover.pick', before: 'List.get' };
  const { code } = await Listing.of(toy);
  expect(code.methods.find(({ name }) => name === point.method)?.lines.map(({ call }) => call)).toContain(point.before);
  const race = ['IndexOutOfBoundsException in Mover.pick'];
  expect((await watch(toy, ['pick', 'drop'], point)).kinds).toEqual(race);
  expect(await watch(toy, ['pick', 'drop'])).toMatchObject({ kinds: [], done: 2 });
  expect(await watch(toy, ['pickSoundly', 'drop'], point)).toMatchObject({ kinds: [], done: 2 });
  expect((await watch(toy, ['pickSoundly', 'pick', 'drop'], point)).kinds).toEqual([]);
  expect((await watch(toy, ['pickSoundly', 'pick', 'drop'], { ...point, skip: 1 })).kinds).toEqual(race);
});

test('a pause waits only until its thread is held, and a reset lets that go', async () => {
  const toy = await start('Tangle');
  await play(toy, ['gate', 'gate bin'], 0);
  await carryOutPause({ do: 'pause', method: 'Tangle.carryOut', lock: 'Tangle$Bin', seconds: 5, wait: 60 }, toy);
  expect([toy.clock.nowMs - START_MS, toy.notices.blocksViews]).toEqual([2_000, true]);
  expect(await watch(toy, ['gate bin'])).toMatchObject({ kinds: [], done: 1 });
  expect(toy.notices.isHolding).toBe(false);
});

test('a trail has each kind of lock as it is taken and left, and a pause holds a thread there', async () => {
  const [toy, wish] = [await start('Tangle'), 'bin gate WRITE'];
  await play(toy, [wish], 0);
  const read = await recordTrails(toy, ['Tangle.carryOut'], [0, Number.MAX_SAFE_INTEGER]);
  await toy.advanceTo(START_MS + 5_000);
  const points = (await read()).flatMap(({ passages }) => passages.flatMap(({ point }) => (point.edge ? point : [])));
  expect(points.map(({ edge, lock }) => `${edge} ${lock}`)).toEqual([
    ...['takes Tangle$Bin', 'takes Tangle.GATE', 'takes database'],
    ...['leaves database', 'leaves Tangle.GATE', 'leaves Tangle$Bin'],
  ]);
  const hasLocks: unknown[] = [];
  for (const point of points) {
    await play(toy, [wish], 0);
    await carryOutPause({ do: 'pause', ...point, seconds: 5, wait: 4 }, toy);
    hasLocks.push(toy.notices.isHolding ? toy.notices.blocksViews : 'not held');
  }
  expect(hasLocks).toEqual([false, true, true, true, true, false]);
});

test('a point that the build lacks is refused by name', async () => {
  const toy = await start('Tangle');
  const refusals: readonly (readonly [Held, string])[] = [
    [{ method: 'Mover.choose', before: 'List.get' }, 'lacks the method Mover.choose'],
    [{ method: 'Mover.pick', before: 'List.get#2' }, 'calling List.get#2'],
    [{ method: 'Tangle.take', lock: 'Tangle.DOOR' }, 'lacks the lock Tangle.DOOR'],
    [{ method: 'Tangle.take' }, 'needs either'],
  ];
  for (const [held, words] of refusals)
    expect((await watch(toy, [], held)).outcome).toEqual({ kind: 'refused', message: expect.stringContaining(words) });
});
