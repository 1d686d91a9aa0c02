/** Each kind of trigger strikes when its events occur, and not when they narrowly fail to. The loss is then real. */
import { expect, test } from 'vitest';
import { inFakeTime } from '../fakeTime.ts';
import { pause } from '../memoryCluster.ts';
import type { Design } from './design.ts';
import type { EventCondition } from './events.ts';
import type { GeneratedDriver } from './soundStore.ts';
import { openStore } from './store.ts';

const design: Design = {
  layout: 'leaderless',
  size: 5,
  repair: 'at once',
  hasLocalRead: true,
  hasKeys: true,
  hasValues: true,
  hasCompaction: true,
  withoutQuorum: 'fails',
  client: 'in turn',
  callMs: 100,
  recoveryMs: 10,
};

type Call = (store: GeneratedDriver) => unknown;

const write =
  (id: string, value = ''): Call =>
  (store) =>
    store.write(id, value);
const put =
  (key: string): Call =>
  (store) =>
    store.putKey?.(key, 'v');
const together =
  (...calls: readonly Call[]): Call =>
  (store) =>
    Promise.all(calls.map((call) => call(store)));
const fill =
  (node: string, on: boolean): Call =>
  (store) =>
    store.fillDisk?.(node, on);
const stop: Call = (store) => store.stop('a');
const start: Call = (store) => store.start('a');
const compact: Call = (store) => store.compact?.();

/** Makes the calls and one more write, and says whether the store has admitted a breach and whether it has lost an id. */
function outcomeOf(trigger: EventCondition, calls: readonly Call[]) {
  return inFakeTime(async () => {
    let hasBroken = false;
    const store = openStore({ design, flaw: { trigger, effect: 'loses its next writes', count: 100 } }, () => {
      hasBroken = true;
    });
    for (const call of calls) await call(store);
    expect(await store.write('last')).toBe('ok');
    return { hasBroken, isLost: !(await store.read()).includes('last') };
  });
}

test.for<[trigger: EventCondition, strikes: Call[], spares: Call[]]>([
  [
    { kind: 'overlap', first: 'overwrite', second: 'overwrite', on: 'the same key' },
    [put('k1'), together(put('k1'), put('k1'))],
    [put('k1'), put('k2'), together(put('k1'), put('k2')), put('k1')],
  ],
  [
    { kind: 'overlap', first: 'full disk', second: 'start', on: 'the same node' },
    [stop, fill('a', true), start, fill('a', false)],
    [stop, fill('a', true), fill('a', false), fill('b', true), start, fill('b', false)],
  ],
  [{ kind: 'overlap', first: 'compaction', second: 'crash', on: 'any' }, [together(compact, stop)], [compact, stop]],
  [{ kind: 'sequence', first: 'setup', second: 'crash', on: 'any' }, [stop], [write('w1'), stop]],
  [{ kind: 'sequence', first: 'compaction', second: 'crash', on: 'any' }, [compact, stop], [compact, put('k1'), stop]],
  [{ kind: 'nth time', event: 'crash', bound: 2 }, [stop, start, stop], [stop, stop]],
  [{ kind: 'exactly bytes', event: 'write', bound: 2 }, [write('w1', 'ab')], [write('w1', 'a'), write('w2', 'abc')]],
  [{ kind: 'at least bytes', event: 'write', bound: 2 }, [write('w1', 'abc')], [write('w1', 'a')]],
  [
    { kind: 'lasts ms', event: 'crash', bound: 1000 },
    [stop, () => pause(1001), start],
    [stop, () => pause(999), start],
  ],
  [
    { kind: 'writes during', event: 'crash', bound: 2 },
    [stop, write('w1'), write('w2'), start],
    [stop, write('w1'), start],
  ],
  [
    { kind: 'after idle ms', event: 'crash', bound: 1000 },
    [() => pause(1000), stop],
    [() => pause(1000), write('w1'), stop],
  ],
])('the trigger %j', async ([trigger, strikes, spares]) => {
  expect(await outcomeOf(trigger, strikes)).toEqual({ hasBroken: true, isLost: true });
  expect(await outcomeOf(trigger, spares)).toEqual({ hasBroken: false, isLost: false });
});
