import { expect, test } from 'vitest';
import { profiles } from '../../model/profile.ts';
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
