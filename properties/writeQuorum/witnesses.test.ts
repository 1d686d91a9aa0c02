import { expect, test } from 'vitest';
import type { Observation, Sighting } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { newJudge } from '../../engine/index.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import type { Command } from '../../model/scenario.ts';
import { propertiesOf } from '../catalog.ts';
import { Cluster } from '../questions/index.ts';

const profile = profiles['documented-3.4'];
const witnessing = propertiesOf(['replication']).filter(({ witness }) => witness !== undefined);

/** A tablet with one replica is loaded and read, and gets a second replica. */
const commands: readonly Command[] = [
  { do: 'createTable', table: 't1', replicationNum: 1, partitions: ['p1'], buckets: 1 },
  { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] },
  { do: 'query', table: 't1' },
  { do: 'alterReplicationNum', table: 't1', replicationNum: 2 },
  { do: 'advance', seconds: 100 },
];

/** What honest backends tell at each of those steps. */
function truthOf(tabletId: string, first: string, second: string): Sighting[][] {
  const [own, other] = [
    { tabletId, backendId: first },
    { tabletId, backendId: second },
  ];
  return [
    [{ ...own, saw: 'holds', version: 1 }],
    [{ ...own, saw: 'holds', version: 2 }],
    [{ ...own, saw: 'read', version: 2 }],
    [],
    [
      { ...other, saw: 'cloneOrder', version: 2, sourceId: first },
      { ...other, saw: 'holds', version: 2 },
      { ...other, saw: 'cloned' },
    ],
  ];
}

/** The failures that the views of the reference show beside what its backends tell. */
function failuresWhen(tell: (truth: Sighting) => readonly Sighting[]): readonly string[] {
  const session = memoryAdapter(profile).open(plainCluster(2));
  let before: Observation = session.observe();
  const steps = commands.map((command) => ({ command, outcome: session.apply(command, []), seen: session.observe() }));
  const [tablet] = Cluster.allTablets(session.observe());
  const [first = '', second = ''] = tablet?.replicas.map(({ BackendId }) => BackendId) ?? [];
  const truth = truthOf(tablet?.tabletId ?? '', first, second);
  const judge = newJudge(witnessing, profile);
  for (const [nth, { command, outcome, seen }] of steps.entries()) {
    const after = { ...seen, witnessed: (truth[nth] ?? []).flatMap((each) => tell(each)) };
    judge.feed(command, outcome, before, after);
    before = after;
  }
  return judge.failures.map(({ property, kind }) => `${property} ${kind}`).sort();
}

test('views that agree with the backends are accused of nothing', () => {
  expect(failuresWhen((truth) => [truth])).toEqual([]);
});

test('a version that no backend has stored is neither recorded, visible, read nor cloned with impunity', () => {
  const isStored = (each: Sighting): boolean => each.saw !== 'holds' || each.version === 1;
  expect(failuresWhen((truth) => [truth].filter(isStored))).toEqual([
    'CL-10 version never held',
    'DU-1 read where the version never was',
    'SC-13 source never held the version',
    'WQ-3 visible though never held',
  ]);
});

test('a clone that has not succeeded must not be filed as FINISHED', () => {
  expect(failuresWhen((truth) => (truth.saw === 'cloned' ? [] : [truth]))).toEqual(['CL-6 finished without success']);
});

test('a copy may be dropped once another one is complete, and not before', () => {
  const dropping = (when: Sighting['saw']) => {
    let source = '';
    return (truth: Sighting): readonly Sighting[] => {
      if (truth.saw === 'cloneOrder') source = truth.sourceId;
      return truth.saw === when ? [truth, { tabletId: truth.tabletId, backendId: source, saw: 'dropped' }] : [truth];
    };
  };
  expect(failuresWhen(dropping('cloned'))).toEqual([]);
  expect(failuresWhen(dropping('cloneOrder'))).toEqual(['SC-15 last copy dropped']);
});

test.each([
  [true, []],
  [false, ['SC-16 removed replica keeps its data']],
])('the data of a removed replica must be dropped (dropped: %s)', (isDropped, expected) => {
  const session = memoryAdapter(profile).open(plainCluster(2));
  const judge = newJudge(witnessing, profile);
  let before: Observation = session.observe();
  const play = (command: Command, tell: (seen: Observation) => readonly Sighting[] = () => []): void => {
    const outcome = session.apply(command, []);
    const seen = session.observe();
    const after = { ...seen, witnessed: tell(seen) };
    judge.feed(command, outcome, before, after);
    before = after;
  };
  const placesIn = (seen: Observation) =>
    Cluster.allTablets(seen).flatMap(({ tabletId, replicas }) =>
      replicas.map(({ BackendId }) => ({ tabletId, backendId: BackendId })),
    );
  play({ do: 'createTable', table: 't1', replicationNum: 2, partitions: ['p1'], buckets: 1 }, (seen) =>
    placesIn(seen).map((place) => ({ ...place, saw: 'holds', version: 1 })),
  );
  const all = placesIn(before);
  play({ do: 'alterReplicationNum', table: 't1', replicationNum: 1 });
  play({ do: 'advance', seconds: 100 });
  const gone = all.filter(({ backendId }) => backendId !== placesIn(before)[0]?.backendId);
  play({ do: 'advance', seconds: 11 }, () => (isDropped ? gone.map((place) => ({ ...place, saw: 'dropped' })) : []));
  expect(judge.failures.map(({ property, kind }) => `${property} ${kind}`)).toEqual(expected);
});
