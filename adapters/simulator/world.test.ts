import { expect, test } from 'vitest';
import { NoAnswer } from '../contract/errors.ts';
import { installSimulator } from './install.ts';
import { currentProcess, SimulatedProcess } from './process.ts';
import { CannotSimulate } from './refusal.ts';
import { World } from './world.ts';

installSimulator();

function started(): { world: World; node: SimulatedProcess; log: unknown[] } {
  const world = new World({ seed: 1 });
  return { world, node: new SimulatedProcess(world, 'a'), log: [] };
}

test('events come in the order of their time, within their process, and all ticks and promises run between them', async () => {
  const { world, node, log } = started();
  node.schedule(5, () => log.push(world.nowMs, currentProcess() === node));
  node.schedule(2, async () => {
    for (let depth = 0; depth < 20; depth += 1) await new Promise((resolve) => process.nextTick(resolve));
    log.push(world.nowMs);
  });
  node.schedule(3, () => log.push('cancelled')).cancel();
  await world.pass(10);
  expect(log).toEqual([2, 5, true]);
  expect(world.nowMs).toBe(10);
});

test('a frozen process gets its events after the thaw, and a dead one never', async () => {
  const { world, node, log } = started();
  for (const atMs of [1, 2, 30]) node.schedule(atMs, () => log.push([atMs, world.nowMs]));
  node.freeze();
  world.schedule(10, () => node.thaw());
  world.schedule(20, () => node.end());
  await world.pass(50);
  expect(log).toEqual([
    [1, 10],
    [2, 10],
  ]);
});

test('a process is idle when only unreferenced events are left', async () => {
  const { world, node, log } = started();
  node.onIdle = () => {
    log.push(world.nowMs);
    node.end();
  };
  node.run(() => {
    node.schedule(5, () => void Promise.resolve().then(() => node.schedule(2, () => undefined)));
    node.schedule(20, () => log.push('too late'), { isReferenced: false });
  });
  await world.pass(50);
  expect(log).toEqual([7]);
});

test('uncaught errors reach their own process before time passes', async () => {
  const { world, node, log } = started();
  const fail = (text: string) => () => {
    throw text;
  };
  node.onUncaught = (error, origin) => log.push([error, origin, world.nowMs]);
  node.schedule(1, fail('event'));
  node.schedule(2, () => process.nextTick(fail('tick')));
  node.schedule(3, () => queueMicrotask(fail('microtask')));
  node.schedule(4, () => void Promise.reject('promise'));
  await world.pass(10);
  expect(log).toEqual([
    ['event', 'uncaughtException', 1],
    ['tick', 'uncaughtException', 2],
    ['microtask', 'uncaughtException', 3],
    ['promise', 'unhandledRejection', 4],
  ]);
});

test('a wait that nothing can end is noticed', async () => {
  await expect(started().world.run(new Promise(() => undefined))).rejects.toThrow(NoAnswer);
});

test('a refusal ends the run although the code catches it', async () => {
  const { world, node } = started();
  const caught = node.run(async () => node.refuse('an addon')).catch(() => 'fine');
  await expect(world.run(caught)).rejects.toThrow(CannotSimulate);
});
