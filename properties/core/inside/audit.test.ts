import { expect, test } from 'vitest';
import { holding } from '../../../extensions/simulation/testing/machines.ts';
import { dropAll, findings, type Plant, sound } from '../testing/plantedAudits.ts';
import { activitiesIn } from './activities.ts';
import { tabletsIn } from './catalog.ts';
import { symptomsOf, unfitFor } from './health.ts';
import { auditCatalog, auditTablets } from './rows.ts';

test.each<[string, string, Plant]>([
  ['rows', 'last copy dropped', dropAll],
  ['rows', 'last copy removed', ({ tablet }) => tablet.replicas.splice(0)],
  ['rows', 'commit undone', ({ load }) => Object.assign(load, { status: 'ABORTED' })],
  ['rows', 'commit undone', ({ history }) => history.acknowledged.add('l2')],
  ['rows', 'commit without a version', ({ load }) => load.versions.push({ partitionId: 71, version: -1 })],
  ['rows', 'rows left out of a commit', ({ load }) => load.versions.pop()],
  ['rows', 'visible version fell', ({ partition }) => Object.assign(partition, { visibleVersion: 1 })],
  ['rows', 'partition vanished', ({ partition }) => Object.assign(partition, { place: 'ERASED' })],
  ['credit', 'credited with a load that it lacks', ({ machines }) => holding(machines[0])],
  [
    'credit',
    'credited with a load that it lacks',
    ({ machines }) =>
      Object.assign(holding(machines[0]), { copy: { version: 2, rowsets: [{ first: 1, last: 2, loads: [] }] } }),
  ],
  ['credit', 'replica without data', ({ machines }) => machines[0].storage.tablets.clear()],
  ['visibility', 'never visible', ({ load }) => Object.assign(load, { status: 'COMMITTED' })],
  ['recovery', 'tablet stays unhealthy', ({ member }) => Object.assign(member, { isDecommissioned: true })],
  ['recovery', 'tablet stays unhealthy', ({ replica }) => Object.assign(replica, { version: 1 })],
  ['recovery', 'tablet stays unhealthy', ({ partition }) => Object.assign(partition, { replicationNum: 3 })],
  ['recovery', 'alter never ends', ({ table }) => Object.assign(table, { state: 'ROLLUP' })],
  ['recovery', 'replica of no table', ({ member }) => Object.assign(member, { replicaCount: 2 })],
])('the check %s finds: %s', (check, kind, plant) => {
  expect(findings(plant)[0]).toMatchObject({ check, kind });
});

test.each<[string, Plant]>([
  ['a sound cluster', () => {}],
  ['compacted versions', ({ machines }) => holding(machines[0], 2).sweep()],
  ['a backend that is ahead of its record', ({ machines }) => holding(machines[0], 2, 3)],
  [
    'rows that faults have destroyed',
    (parts) => [dropAll(parts), [1, 2].map((id) => parts.history.noteDamage(id, [7]))],
  ],
])('no check objects to %s', (_, plant) => {
  expect(findings(plant)).toEqual([]);
});

test('a replica that a fault has taken is no wrong credit, but must be noticed in the end', () => {
  const found = findings(({ machines, history }) => [machines[0].storage.tablets.clear(), history.noteDamage(1, [7])]);
  expect(found).toMatchObject([{ check: 'recovery', facts: { flaw: 'loss never noticed' } }]);
});

test('a stuck load says whether it has its quorum', () => {
  const stuckWith = (lastFailedVersion: number) =>
    findings(({ load, replica }) => [
      Object.assign(load, { status: 'COMMITTED' }),
      Object.assign(replica, { lastFailedVersion }),
    ])[0]?.facts?.lacksQuorum;
  expect([stuckWith(-1), stuckWith(3)]).toEqual([false, true]);
});

test('a stuck load says whether it has come to a new leader with tablets that it has not written', () => {
  const isSo = (hasNewLeader: boolean, hasJob: boolean) =>
    findings(({ load, partition, tablet, history }) => {
      load.status = 'COMMITTED';
      if (hasNewLeader) history.handedOver.add(load.id);
      if (hasJob) Object.assign(partition, { shadowTablets: [{ ...tablet, id: 8 }] });
    })[0]?.facts?.handedOverUnderAlter;
  expect([isSo(true, true), isSo(false, true), isSo(true, false)]).toEqual([true, undefined, undefined]);
});

test('activities are read off the cluster', () => {
  const { cluster, load, replica } = sound();
  expect(activitiesIn(cluster())).toEqual([]);
  [load.status, replica.state] = ['PREPARED', 'CLONE'];
  expect(activitiesIn({ ...cluster(), tasks: [{ tabletId: 7, state: 'running', isMove: false }] })).toEqual([
    'prepared load',
    'full clone',
  ]);
});

test.each([
  ['unable to find source replica. replicas: 1:2/-1/2/0:DECOMMISSION:ALIVE,', true],
  ['unable to find source replica. replicas: 1:2/-1/2/0:DECOMMISSION:DEAD,', false],
])('a tablet whose only source leaves says whether a repair has refused it: %s', (ErrMsg, isRefused) => {
  const { cluster, history, tablet } = sound();
  for (const replica of tablet.replicas) replica.state = 'DECOMMISSION';
  const [symptom] = symptomsOf({ ...cluster(), ended: [{ TabletId: '7', ErrMsg }] }, history);
  expect(symptom?.facts).toMatchObject({ leavingSourceRefused: isRefused, onlySourceLeaves: !isRefused });
});

test('a failed query is put down to a tablet only if none of its replicas can be read', () => {
  const { cluster, history, replica, tablet } = sound();
  const causes = () => unfitFor('query', cluster(), history, tabletsIn(cluster().catalog));
  replica.state = 'DECOMMISSION';
  expect(causes()).toEqual([]);
  for (const each of tablet.replicas) each.state = 'DECOMMISSION';
  expect(causes()).toMatchObject([{ facts: { onlySourceLeaves: true } }]);
});

test('a failed load is put down to a tablet only if that lacks its quorum', () => {
  const { cluster, history, replica, table } = sound();
  const causes = () => unfitFor('load', cluster(), history, tabletsIn(cluster().catalog));
  replica.lastFailedVersion = 3;
  expect(causes()).toMatchObject([{ facts: { flaw: 'replica lags' } }]);
  table.writeQuorum = 'ONE';
  expect(causes()).toEqual([]);
});

test.each([
  ['in the same step', true],
  ['a step earlier', false],
])('lost rows are put down to a revived replica that has gone %s: %s', (_, isRevived) => {
  const [found] = findings(({ cluster, history, replica, tablet }) => {
    history.noteOrder({ verb: 'drop', tabletId: '7', backendId: '1', terms: {} });
    replica.id = 11;
    auditTablets(cluster(), history);
    tablet.replicas.shift();
    if (!isRevived) auditTablets(cluster(), history);
    tablet.replicas.shift();
  });
  expect(found).toMatchObject({ kind: 'last copy removed', facts: { isRevived } });
});

test('a good copy that the leader takes for failed is told apart only if it is marked for removal', () => {
  const inState = (state: string) =>
    findings(({ tablet }) =>
      tablet.replicas.map((each) => Object.assign(each, { state, version: 1, lastFailedVersion: 2 })),
    );
  expect(inState('DECOMMISSION')[0]?.facts).toHaveProperty('markedSourceUnknown', true);
  expect(inState('NORMAL')[0]?.facts).not.toHaveProperty('markedSourceUnknown');
});

test('rows that are lost before their publication are put down to a successor only if the commit has counted it', () => {
  const lostWith = (lastFailedVersion: number) =>
    findings((parts) => {
      dropAll(parts);
      parts.load.status = 'COMMITTED';
      for (const each of parts.tablet.replicas)
        Object.assign(each, { id: each.id + 10, version: 1, lastFailedVersion });
    })[0]?.facts?.isSuccessor;
  expect([lostWith(-1), lostWith(2)]).toEqual([true, false]);
});

test.each([
  [3, true],
  [2, false],
])(
  'a table created with %i replicas before the first audit is colocated after a resize: %s',
  (replicationNum, isSo) => {
    const { cluster, history, table } = sound();
    history.noteOutcome(
      { do: 'createTable', table: 't1', replicationNum, partitions: ['p1'], buckets: 1 },
      { kind: 'done' },
    );
    table.group = 'g1';
    history.noteCatalog(cluster().catalog);
    expect(history.colocatedAfterResize.has(table.id)).toBe(isSo);
  },
);

test.each([
  ['ERASED', [{ kind: 'erased partition recovered' }]],
  ['RECYCLED', []],
])('a partition that was %s and is back in its table gives %j', (place, expected) => {
  const { cluster, history, partition } = sound();
  const now = cluster().catalog;
  partition.place = place;
  expect(auditCatalog(now, history, cluster().catalog.partitions)).toMatchObject(expected);
});

test('replicas that a load has found are not taken for successors', () => {
  expect(findings(dropAll)[0]?.facts).toHaveProperty('isSuccessor', false);
});

test.each([
  ['CLONE', []],
  ['NORMAL', ['last copy removed']],
])('a fault leaves only a %s replica on a backend with the rows, and its removal gives %j', (state, kinds) => {
  const found = findings(({ machines, history, tablet, replica, cluster }) => {
    replica.state = state;
    machines[1].storage.tablets.clear();
    history.noteDamage(2, [7]);
    tablet.replicas.pop();
    expect(auditTablets(cluster(), history)).toEqual([]);
    tablet.replicas.pop();
  });
  expect(found.filter(({ check }) => check === 'rows').map(({ kind }) => kind)).toEqual(kinds);
});
