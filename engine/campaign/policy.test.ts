import { expect, test } from 'vitest';
import type { Adapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { withUserCode } from '../../adapters/module/userCode.ts';
import { asAsync } from '../../adapters/testing/doubles.ts';
import { profiles } from '../../model/profile.ts';
import { policyFor } from './policy.ts';

const profile = profiles['documented-3.4'];
const remote = asAsync(memoryAdapter(profile));

function executionsOn(adapter: Adapter, shrinkExecutions?: number): number {
  const size = { seed: 1, runs: 1, length: 1, timeLimitMs: undefined };
  return policyFor({ adapter, profile, suites: [], properties: [], ...size, shrinkExecutions }).shrinkExecutions;
}

test('a budget for shrinking is obeyed, whatever its number', () => {
  expect([0, 4999, 5000, 5001].map((given) => executionsOn(remote, given))).toEqual([0, 4999, 5000, 5001]);
});

test('without one, code in this process gets more than a remote target', () => {
  const adapters = [memoryAdapter(profile), withUserCode(remote), remote];
  expect(adapters.map((adapter) => executionsOn(adapter))).toEqual([5000, 5000, 250]);
});
