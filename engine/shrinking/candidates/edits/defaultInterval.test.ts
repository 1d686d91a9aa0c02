import { expect, test } from 'vitest';
import { snapshotInterval } from '../../../../model/commands/script.ts';
import type { Command } from '../../../../model/scenario.ts';
import { atDefaultInterval } from './defaultInterval.ts';

const on: Command = { do: 'enableSnapshots' };
const wait = (seconds: number): Command => ({ do: 'advance', seconds });

function candidatesOf(...commands: readonly Command[]): (readonly Command[])[] {
  const scenario = { profile: 'documented-3.4', suite: 'snapshot', topology: { backends: [] }, commands, choices: [] };
  return [...atDefaultInterval(scenario)].map((candidate) => candidate.commands);
}

test('only waits that end up under the default interval are stretched', () => {
  // 44 s end 14 s after the first interval, which is 1,800 s by default.
  expect(candidatesOf(snapshotInterval(30), on, wait(44), snapshotInterval(15), wait(70))).toEqual([
    [on, wait(1_814), snapshotInterval(15), wait(70)],
  ]);
});

test('a wait is not stretched to thousands of jobs', () => {
  expect(candidatesOf(snapshotInterval(1), on, wait(3_600))).toEqual([]);
});
