import {
  addBackend,
  changeLeader,
  crash,
  decommission,
  during,
  heal,
  markBad,
  query,
  replicate,
  showHistory,
  slotsPerPath,
  switched,
} from '../../../../model/commands/script.ts';
import type { Command } from '../../../../model/scenario.ts';
import {
  aLongTime,
  aWhile,
  backendsOf,
  create,
  type Exercise,
  load,
  missedBy,
  partitions,
  queries,
  recovery,
  type Stories,
  table,
} from './exercise.ts';

const all = ['b1', 'b2', 'b3'];
const start: readonly Command[] = [create(3), load(1)];
const underOne: readonly Command[] = [create(3, { writeQuorum: 'ONE' }), load(1)];
const large: readonly Command[] = [create(3, { writeQuorum: 'ONE', buckets: 4 }), load(1)];
const firstDisk = (backend: string) => ({ backend, disk: 0 });
const begin = (nth: number): Command => ({ do: 'beginLoad', load: `l${nth}`, table, partitions });
const commit = (nth: number): Command => ({ do: 'commitLoad', load: `l${nth}` });

/** The replicas on some backends lag, and their clones do not end. */
function held(backends: readonly string[], written: readonly Command[] = [load(2)]): readonly Command[] {
  return [...switched('stallClones', backends), ...during('failWrites', backends, ...written), aWhile];
}

const loads: Stories = {
  'an-open-load-is-not-read': [['R02'], [...start, begin(2), ...queries(3), commit(2), ...queries(3)]],
  'an-aborted-load-leaves-nothing': [
    ['R02'],
    [...start, begin(2), { do: 'abortLoad', load: 'l2' }, load(3), ...recovery(all)],
  ],
  'loads-commit-in-another-order': [
    ['R02'],
    [...start, begin(2), begin(3), commit(3), query, commit(2), ...recovery(all)],
  ],
  'a-load-is-open-during-a-repair': [
    ['R05', 'R10'],
    [...start, ...missedBy('b3', 2), begin(3), aWhile, commit(3), ...queries(3), ...recovery(all)],
  ],
  'a-load-waits-for-its-publication': [
    ['R02'],
    [...start, ...switched('stallPublish', all), load(2), query, ...recovery(all)],
  ],
  'an-unknown-quorum-is-refused': [
    ['R04'],
    [...start, { do: 'alterWriteQuorum', table, writeQuorum: 'TWO' }, ...switched('failWrites', ['b2', 'b3']), load(2)],
  ],
  'a-table-needs-enough-backends': [['R01'], [create(4)]],
  'only-a-lagging-replica-lives': [
    ['R05', 'R12'],
    [...start, ...held(['b3']), crash('b1'), crash('b2'), aWhile, query, ...recovery(all)],
  ],
  'two-replicas-miss-different-loads': [
    ['R05', 'R07'],
    [
      ...underOne,
      ...switched('stallClones', all),
      ...missedBy('b1', 2),
      ...missedBy('b2', 3),
      ...queries(3),
      ...recovery(all),
    ],
  ],
};

const repairs: Stories = {
  'every-backend-is-replaced-in-turn': [
    ['R08', 'R10'],
    [
      ...start,
      ...all.flatMap((backend, nth) => [addBackend(`b${nth + 4}`), crash(backend), aLongTime, load(nth + 2)]),
      ...queries(3),
    ],
  ],
  'a-replica-lags-again-and-again': [
    ['R07'],
    [
      ...start,
      ...[2, 3, 4].flatMap((nth) => [...missedBy('b3', nth), aLongTime]),
      crash('b1'),
      crash('b2'),
      aWhile,
      query,
    ],
  ],
  'clones-are-reported-twice': [
    ['R10', 'R29'],
    [...start, ...switched('repeatReports', all), ...missedBy('b3', 2), aLongTime, ...recovery(all)],
  ],
  'a-table-is-dropped-during-its-repair': [['R29'], [...start, ...held(['b3']), { do: 'dropTable', table }, aLongTime]],
  'a-disk-fails': [
    ['R08'],
    [...start, addBackend('b4'), { do: 'failDisk', ...firstDisk('b3') }, aLongTime, ...queries(3)],
  ],
  'a-full-disk-gets-no-replica': [
    ['R08'],
    [
      ...start,
      addBackend('b4'),
      addBackend('b5'),
      { do: 'fillDisk', ...firstDisk('b4'), usedBytes: 2 ** 40 },
      aWhile,
      aWhile,
      crash('b3'),
      aLongTime,
    ],
  ],
  'a-dead-backend-gets-no-replica': [
    ['R08'],
    [...start, addBackend('b4'), addBackend('b5'), crash('b4'), crash('b3'), aLongTime, query],
  ],
  'a-leaving-backend-gets-no-replica': [
    ['R08'],
    [...start, addBackend('b4'), addBackend('b5'), decommission('b4'), crash('b3'), aLongTime, query],
  ],
  'more-replicas-are-asked-for': [
    ['R01', 'R08'],
    [...start, addBackend('b4'), replicate(table, 4), ...recovery([...all, 'b4'])],
  ],
  'the-lagging-replica-is-the-one-too-many': [
    ['R11'],
    [...start, ...held(['b3']), replicate(table, 2), crash('b3'), aLongTime, ...queries(3)],
  ],
  'a-dead-backend-comes-back-after-its-repair': [
    ['R11'],
    [...start, addBackend('b4'), crash('b3'), aLongTime, load(2), ...recovery([]), ...queries(4)],
  ],
};

const status = (value: string, operator: '=' | '!=' = '='): Command => ({
  do: 'showReplicaStatus',
  table,
  status: { operator, value },
});
const statusOf = (partition: string): Command => ({ do: 'showReplicaStatus', table, partitions: [partition] });
const intoSecond: Command = { do: 'load', load: 'l2', table, partitions: ['p2'] };
const other = { table: 't2', partitions: ['p1'] };

const operators: Stories = {
  'replicas-are-filtered-by-their-status': [
    ['R17'],
    [
      ...start,
      ...held(['b3']),
      status('OK'),
      status('VERSION_ERROR'),
      status('DEAD'),
      crash('b3'),
      aWhile,
      status('DEAD'),
      status('OK'),
      { do: 'showStatistic' },
    ],
  ],
  'replicas-are-shown-by-partition': [
    ['R17'],
    [...start, ...held(['b3'], [intoSecond]), statusOf('p1'), statusOf('p2'), { do: 'showStatistic' }],
  ],
  'a-bad-mark-outlives-the-leader': [
    ['R17', 'R22'],
    [...start, ...switched('stallClones', all), markBad('b3', { partition: 'p2' }), changeLeader, aWhile],
  ],
  'a-hint-is-for-its-partition-only': [
    ['R21'],
    [...start, { do: 'repairTable', table, partitions: ['p1'] }, ...held(['b3'], [intoSecond])],
  ],
  'a-second-hint-keeps-the-first': [
    ['R21'],
    [
      ...start,
      ...['p2', 'p1'].map((name): Command => ({ do: 'repairTable', table, partitions: [name] })),
      ...held(['b3'], [intoSecond]),
    ],
  ],
  'a-dead-backend-is-still-shown': [
    ['R18', 'R19'],
    [...start, crash('b3'), aWhile, { do: 'showReplicaDistribution', table }, { do: 'showTablets', table }],
  ],
  'a-hinted-table-is-repaired-first': [
    ['R21'],
    [
      create(3, { buckets: 4 }),
      create(3, { ...other, buckets: 4 }),
      { do: 'repairTable', table: 't2' },
      ...held(['b3'], [{ do: 'load', load: 'l1', ...other }, load(2)]),
    ],
  ],
};

const limits: Stories = {
  'an-added-backend-gets-its-share': [
    ['R23', 'R25'],
    [...large, addBackend('b4'), showHistory, aLongTime, aLongTime, ...queries(3)],
  ],
  'many-clones-want-one-destination': [
    ['R29'],
    [slotsPerPath(2), ...large, ...held(['b3']), aLongTime, ...recovery(all)],
  ],
  'many-clones-want-one-source': [
    ['R29'],
    [slotsPerPath(2), ...large, ...held(['b2', 'b3']), aLongTime, ...recovery(all)],
  ],
  'slots-are-raised-while-clones-run': [
    ['R29', 'R30'],
    [slotsPerPath(2), ...large, ...held(['b3']), slotsPerPath(4), aWhile, ...recovery(all)],
  ],
  'slots-are-lowered-while-clones-run': [
    ['R29', 'R30'],
    [slotsPerPath(4), ...large, ...held(['b3']), slotsPerPath(2), aLongTime, ...recovery(all)],
  ],
};

/** Single events that fit into no table of damages and troubles. */
export function eventExercises(): readonly Exercise[] {
  const told = (suite: Exercise['suite'], stories: Stories): Exercise[] =>
    Object.entries(stories).map(([id, [clauses, commands]]) => ({
      ...{ id, title: id.replaceAll('-', ' '), suite, clauses, commands },
      backends: backendsOf(3),
    }));
  return [
    ...told('replication', { ...loads, ...repairs }),
    ...told('operations', operators),
    ...told('balancing', limits),
    otherMedium,
  ];
}

/** Of two empty backends only one has the medium of the table. */
const otherMedium: Exercise = {
  id: 'moves-keep-their-medium',
  title: 'replicas move to an empty backend with their medium, and not to one with another',
  ...{ suite: 'balancing', clauses: ['R23', 'R24'] },
  backends: [...backendsOf(3, ['SSD']).slice(2), ...backendsOf(4).filter(({ name }) => name !== 'b3')],
  commands: [
    ...[crash('b3'), crash('b4'), aWhile, create(2, { medium: 'HDD', buckets: 4 }), load(1), heal],
    ...[showHistory, aLongTime, aLongTime, query],
  ],
};
