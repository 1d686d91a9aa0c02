import { afterEach, expect, test, vi } from 'vitest';
import { wait } from '../model/commands/script.ts';
import { plainCluster } from '../model/plainCluster.ts';
import { profiles } from '../model/profile.ts';
import type { Capability } from './adapter.ts';
import { memoryAdapter } from './memory.ts';
import { plainAdapter } from './module/plainSystem.ts';
import { withUserCode } from './module/userCode.ts';
import { withSleep } from './sleeping.ts';
import { asAsync, overriding } from './testing/doubles.ts';

const profile = profiles['documented-3.4'];
const apply = () => ({ kind: 'refused', message: 'it has arrived' }) as const;
const having = (...capabilities: Capability[]) =>
  overriding({ ...memoryAdapter(profile), capabilities: new Set(capabilities) }, () => ({ apply }));
const open = () => ({ apply, observe: () => expect.fail('nobody looks') });

afterEach(() => vi.useRealTimers());

test.each([
  ['a synchronous adapter', () => withUserCode(having('createTable'))],
  ['an asynchronous one', () => withUserCode(asAsync(having('createTable')))],
  ['a plain system', () => plainAdapter({ name: 'mine', capabilities: ['enableSnapshots'], open }, profile)],
])('the kit sleeps for %s on the real clock', async (_, make) => {
  vi.useFakeTimers({ now: 0 });
  const adapter = make();
  expect(adapter.capabilities).toContain('advance');
  const session = await adapter.open(plainCluster(3));
  const [outcome] = await Promise.all([session.apply(wait(3000), []), vi.runAllTimersAsync()]);
  expect([outcome.kind, Date.now()]).toEqual(['done', 3000]);
  expect(await session.apply({ do: 'heal' }, [])).toEqual(apply());
});

test.each<Capability[]>([['virtualTime', 'createTable'], ['advance', 'createTable'], ['laws']])(
  'an adapter with %s stays as it is',
  (...capabilities) => {
    const adapter = having(...capabilities);
    expect(withSleep(adapter)).toBe(adapter);
  },
);
