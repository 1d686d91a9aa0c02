import { setImmediate as turn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { ContainerEngine } from './containerEngine.ts';
import { Containers } from './containers.ts';

function recordingEngine(calls: string[]): ContainerEngine {
  return {
    close: async () => calls.push('close'),
    async create(image, args) {
      const state = { Running: true, Paused: false };
      const note = async (call: string, change = {}) => [calls.push(call), Object.assign(state, change)];
      await turn();
      await note(`create ${image} ${args}`);
      return {
        state: async () => state,
        log: async () => 'ready',
        start: () => note('start', { Running: true }),
        kill: () => note('kill', { Running: false, Paused: false }),
        pause: (on) => note(on ? 'pause' : 'unpause', { Paused: on }),
        remove: () => note('remove'),
      };
    },
  };
}

test('a node keeps its container until it is wiped, and closing waits for one that is starting', async () => {
  const calls: string[] = [];
  const containers = new Containers(async () => recordingEngine(calls));
  await containers.start('a', 'store', ['--new']);
  for (const on of [true, true, false]) await containers.freeze('a', on);
  for (const node of ['a', 'a', 'b']) await containers.stop(node);
  await expect(containers.start('a', 'store', ['--join'])).rejects.toThrow('only after wipe()');
  await containers.start('a', 'store', ['--new']);
  expect(await containers.log('a')).toBe('ready');
  expect(calls.splice(0)).toEqual(['create store --new', 'pause', 'unpause', 'kill', 'start']);

  await containers.wipe('a');
  await Promise.all([containers.start('a', 'store', ['--join']), containers.close()]);
  expect(calls).toEqual(['remove', 'create store --join', 'close']);
  await expect(containers.start('b', 'store')).rejects.toThrow('closed');
});
