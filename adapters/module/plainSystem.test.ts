import { expect, test } from 'vitest';
import { profiles } from '../../model/profile.ts';
import type { Capability } from '../adapter.ts';
import { plainAdapter } from './plainSystem.ts';

test('a system may change the lists that it has answered with', async () => {
  const names: string[] = [];
  const sharedData = { intervalMs: 1, jobs: [], snapshots: [], bucket: { folders: [] }, computeNodes: names };
  const contents = [{ table: 't1', partition: 'p1', bucket: 0, loads: names }];
  const cluster = { apply: () => ({ kind: 'answered', contents }) as const, observe: () => ({ nowMs: 0, sharedData }) };
  const adapter = plainAdapter({ name: 'mine', capabilities: [], open: () => cluster }, profiles['documented-3.4']);
  const session = await adapter.open({ backends: [] });
  const [outcome, first] = [await session.apply({ do: 'readTable', table: 't1' }, []), await session.observe()];
  names.push('later');
  expect(outcome).toMatchObject({ contents: [{ loads: [] }] });
  expect(first.sharedData?.computeNodes).toEqual([]);
  expect((await session.observe()).sharedData?.computeNodes).toEqual(['later']);
});

function adapterWith(members: object, capabilities: readonly Capability[] = []) {
  const system = { name: 'mine', capabilities, open: () => expect.unreachable(), ...members };
  return plainAdapter(system, profiles['documented-3.4']);
}

test.each([
  ['desing', { keep: 3 }, 'design'],
  ['Design', { groups: 'one' }, 'design'],
  ['configs', { clone_duration_ms: 5 }, 'config'],
  ['faketimers', true, 'fakeTimers'],
  ['takeSkew', true, 'takesSkew'],
  ['laws', () => undefined, 'law'],
])('the misspelt key %s is refused, since the system would be judged without it', (key, value, meant) => {
  expect(() => adapterWith({ [key]: value }, ['laws'])).toThrow(`unknown key ${key} (did you mean ${meant}?)`);
});

test.each([
  { session: { keep: 3 }, hasTimers: true, log: () => undefined },
  { assign: { shard: 1 }, confirm: { retries: 3 }, resign: () => undefined, raw: () => undefined },
  { design: { keep: 3 }, designs: { keep: 2 } },
])('a system may have members of its own: %o', (members) => {
  expect(adapterWith(members).target).toBe('mine');
});
