/** What the random scenarios of a default run hold, and what they cost, without running them. */
import { describe, expect, test } from 'vitest';
import { validated } from '../../drivers/validate.ts';
import { SystemScenarios } from '../../scenarios/arbitrary.ts';
import type { Step } from '../../scenarios/check.ts';
import { soundStore } from '../../testing/generated/soundStore.ts';
import type { Store } from '../driver/store.ts';

const store: Store = soundStore({
  layout: 'failover',
  size: 3,
  repair: 'at once',
  hasLocalRead: true,
  hasKeys: true,
  hasValues: false,
  hasCompaction: true,
  withoutQuorum: 'fails',
  client: 'in turn',
  callMs: 100,
  recoveryMs: 10,
});

/** Such as `stop newLeader`, `freeze all` or `wait long`. */
function inWords(step: Step): string {
  if ('nodes' in step && Array.isArray(step.nodes)) return `${step.do} ${step.nodes.length === 3 ? 'all' : step.nodes}`;
  return step.do === 'wait' && 'ms' in step && Number(step.ms) > 10_000 ? 'wait long' : step.do;
}

function scenariosOf(driver: Store, seed: number): readonly (readonly string[])[] {
  const scenarios = new SystemScenarios(validated(driver).kind, driver);
  return Array.from({ length: scenarios.usualRuns(seed) }, (_, nth) =>
    scenarios.nthOfRun(seed, nth).steps.map(inWords),
  );
}

describe.each([1, 2, 3])('with the seed %i', { tags: 'long' }, (seed) => {
  test('the leader and a majority are each away for long under each fault, and little else is', () => {
    const outlasted = scenariosOf(store, seed).flatMap((steps) =>
      steps.filter((_, nth) => steps[nth + 1] === 'outlast'),
    );
    const wanted = ['stop', 'freeze'].flatMap((name) => [`${name} newLeader`, `${name} newFollowers`]);
    expect(outlasted).toEqual(expect.arrayContaining([...wanted, 'partition newLeader']));
    expect(outlasted.length).toBeLessThanOrEqual(6);
  });

  test('each role of an idle store gets each fault three times, and then a write', () => {
    const idle = scenariosOf(store, seed).map((steps) =>
      steps.slice(0, [...steps, 'startWriters'].indexOf('startWriters')),
    );
    const isTried = (hit: string) => (steps: readonly string[]) =>
      steps.some(
        (step, nth) =>
          step === hit && steps[nth + 1] === 'write' && steps.slice(0, nth).filter((each) => each === hit).length >= 2,
      );
    const onSingle = ['stop', 'freeze', 'power', 'disk-full', 'partition', 'shut-down'];
    const hits = [
      ...onSingle.flatMap((name) => [`${name} newLeader`, `${name} newFollower`]),
      ...onSingle.slice(0, 4).flatMap((name) => [`${name} newFollowers`, `${name} all`]),
    ];
    expect(hits.filter((hit) => !idle.some(isTried(hit)))).toEqual([]);
  });

  test('a long idle spell is followed by a compaction and by many faults before the next write', () => {
    const steps = scenariosOf(store, seed).find((each) => each.includes('wait long')) ?? [];
    const after = [...steps.slice(steps.indexOf('wait long')), 'write'];
    const silent = after.slice(0, after.indexOf('write')).map((step) => step.split(' ')[0]);
    expect(silent).toEqual(expect.arrayContaining(['compact', 'stop', 'power', 'partition']));
  });
});

test('a shutdown meets other faults only if the budget promises no more for it than for a crash', () => {
  const shutsDown = (budget: NonNullable<Store['budget']>) =>
    scenariosOf({ ...store, budget }, 1).some((steps) => steps.some((step) => step.startsWith('shut-down')));
  expect(shutsDown({ lostMs: 1000 })).toBe(true);
  expect(shutsDown({ lostMs: 1000, 'rolling-restart': { lostMs: 0 } })).toBe(false);
});
