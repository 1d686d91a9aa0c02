import { expect, test } from 'vitest';
import type { Observation } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import { type Crashes, crashesOn } from './crashes.ts';

const profile = profiles['documented-3.4'];
const start = memoryAdapter(profile).open(plainCluster(3)).observe();
const at = (seconds: number): Observation => ({ ...start, nowMs: seconds * 1000 });

const done: Outcome = { kind: 'done' };
const load: Command = { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] };
const crash: Command = { do: 'crashBackend', backend: 'b1' };

/** For loads that are refused at these moments, whether each refusal is held against the target. */
function countsAt(crashes: Crashes, ...looks: readonly Observation[]): readonly boolean[] {
  return looks.map(
    (seen) => crashes.openIfUnnoticed(load, { kind: 'refused', message: 'no' }, seen).kind === 'refused',
  );
}

function restarted(): Crashes {
  const crashes = crashesOn(memoryAdapter(profile));
  crashes.enter(crash, done, at(0));
  crashes.enter({ do: 'restartBackend', backend: 'b1' }, done, at(1));
  return crashes;
}

test.each([
  ['many soon after it are open until ten seconds are over', [2, 3, 4, 5, 10, 11]],
  ['the first three are open, however late they come', [60, 61, 62, 63]],
])('refusals after a restart: %s', (_, seconds) => {
  expect(countsAt(restarted(), ...seconds.map(at))).toEqual(seconds.map((_, nth) => nth === seconds.length - 1));
});

test('a backend that has been read is no excuse any more', () => {
  const crashes = restarted();
  const read: Command = { do: 'readReplica', table: 't1', partition: 'p1', bucket: 0, backend: 'b1' };
  crashes.enter(read, { kind: 'answered', contents: [] }, at(2));
  expect(countsAt(crashes, at(3))).toEqual([true]);
});

test('a crash that its scenario never ended excuses later scenarios for a while only', () => {
  const adapter = memoryAdapter(profile);
  const first = crashesOn(adapter);
  first.enter(crash, done, at(5));
  expect(countsAt(first, ...[30, 31, 32, 33].map(at))).toEqual([false, false, false, false]);
  first.leave();
  expect(countsAt(crashesOn(adapter), at(1), at(2), at(6))).toEqual([false, false, false]);
  expect(countsAt(crashesOn(adapter), at(1), at(4))).toEqual([false, true]);
});

test('a crash says nothing about a scenario on other backends of the same names', () => {
  const adapter = memoryAdapter(profile);
  crashesOn(adapter).enter(crash, done, at(0));
  const elsewhere = { ...at(1), backends: start.backends.map((each) => ({ ...each, id: `9${each.id}` })) };
  expect(countsAt(crashesOn(adapter), elsewhere, at(1))).toEqual([true, false]);
});

test('a backend that a refusal has shown on the blocklist excuses others for two minutes', () => {
  const crashes = restarted();
  const message = 'Backend node not found. backend: [10.0.0.1 alive: true inBlacklist: true]';
  crashes.openIfUnnoticed({ do: 'query', table: 't1' }, { kind: 'refused', message }, at(1));
  expect(countsAt(crashes, ...[2, 3, 4, 120, 121].map(at))).toEqual([false, false, false, false, true]);
});
