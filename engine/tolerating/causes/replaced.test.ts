import { expect, test } from 'vitest';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { withFault } from '../../../adapters/mutants/mutant.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import { type Rules, referenceRules } from '../../../model/replication/rules.ts';
import type { Command } from '../../../model/scenario.ts';
import { watchForgottenWriters, watchLeavingClones, watchReplaced } from './replaced.ts';

const load = { load: 'l1', table: 't1', partitions: ['p1'] };
/** Every backend has a replica, so the successor of a bad one can only go to the same backend. */
const replacement: readonly Command[] = [
  { do: 'setReplicaStatus', table: 't1', partition: 'p1', bucket: 0, backend: 'b1', status: 'bad' },
  { do: 'advance', seconds: 600 },
];

/** A commit marks no replica as having missed the load. */
const crediting = withFault({
  afterPublish: (versions, version) => referenceRules.afterPublish(versions, version, true),
});

function hasHappenedIn(rules: Rules, ...commands: readonly Command[]): boolean {
  return isSeenBy(watchReplaced(), rules, commands);
}

function isSeenBy(watch: ReturnType<typeof watchReplaced>, rules: Rules, commands: readonly Command[]): boolean {
  const session = memoryAdapter(profiles['starrocks-main'], { rules }).open(plainCluster(3));
  session.apply({ do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1 }, []);
  return commands
    .map((command) => {
      const before = session.observe();
      const outcome = session.apply(command, []);
      return watch(before, session.observe(), command, outcome).length > 0;
    })
    .includes(true);
}

const begin: Command = { do: 'beginLoad', ...load };
const commit: Command = { do: 'commitLoad', load: 'l1' };

test('a successor counts once it is credited with a load that was open when it came', () => {
  expect(hasHappenedIn(crediting, begin, ...replacement, commit)).toBe(true);
  expect(hasHappenedIn(referenceRules, begin, ...replacement, commit)).toBe(false);
  expect(hasHappenedIn(crediting, begin, ...replacement)).toBe(false);
});

test('a replacement after the end of a load does not count', () => {
  const failing = ['b2', 'b3'].map((backend): Command => ({ do: 'failWrites', backend, on: true }));
  expect(hasHappenedIn(crediting, begin, commit, ...replacement)).toBe(false);
  expect(hasHappenedIn(crediting, begin, { do: 'abortLoad', load: 'l1' }, ...replacement)).toBe(false);
  expect(hasHappenedIn(crediting, { do: 'load', ...load }, ...replacement)).toBe(false);
  expect(hasHappenedIn(crediting, ...failing, { do: 'load', ...load }, ...replacement)).toBe(false);
});

test('a clone that is credited with a prepared load is excused only after a change of leader, or if it is leaving', () => {
  const cloned: readonly Command[] = [begin, { do: 'prepareLoad', load: 'l1' }, ...replacement];
  const underNewLeader: readonly Command[] = [...cloned, { do: 'changeLeader' }, commit];

  expect(isSeenBy(watchForgottenWriters(), crediting, underNewLeader)).toBe(true);
  expect(isSeenBy(watchForgottenWriters(), referenceRules, underNewLeader)).toBe(false);
  expect(isSeenBy(watchForgottenWriters(), crediting, [...cloned, commit])).toBe(false);
  expect(isSeenBy(watchLeavingClones(), crediting, underNewLeader)).toBe(false);
});
