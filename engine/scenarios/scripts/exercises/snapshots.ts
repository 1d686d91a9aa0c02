import {
  changeLeader,
  crashFrontend,
  createObject,
  heal,
  restartFrontend,
  restore,
  snapshotInterval,
  snapshotsOff,
  snapshotsOn,
  write,
} from '../../../../model/commands/script.ts';
import type { Command } from '../../../../model/scenario.ts';
import { type ClusterObject, restoreFlaws, snapshotParts } from '../../../../model/snapshot/commands.ts';
import type { Exercise, Stories } from './exercise.ts';

const sharedData = {
  volumes: [
    { name: 'v1', location: 's3://bucket/a' },
    { name: 'v2', location: 's3://bucket/b' },
  ],
  frontends: ['fe1', 'fe2'],
  computeNodes: ['cn1', 'cn2'],
};

/**
 * A little more than the interval, so that a job begins and ends within it. Up to four such waits end far from every multiple of the
 * interval, and so not in the middle of a job, whether a system counts from its start, from ON or from a restore.
 */
const anInterval: Command = { do: 'advance', seconds: 730 };

const restart: readonly Command[] = [crashFrontend, restartFrontend];
const storeBreaks: Command = { do: 'breakStore', on: true };
const deletionFails: Command = { do: 'failStore', request: 'delete', nth: 1 };

const start: readonly Command[] = [
  snapshotInterval(600),
  createObject({ kind: 'database', name: 'd1' }),
  createObject({ kind: 'table', name: 't1', database: 'd1' }),
  write('l1'),
];

/** The first snapshot is finished. */
const captured: readonly Command[] = [snapshotsOn, anInterval];

/** What happens to a cluster that makes snapshots, with its clauses. */
const courses: Stories = {
  'are-off-at-first': [['S02'], [anInterval, { do: 'createSnapshot' }, ...captured]],
  'replace-each-other': [
    ['S03', 'S06'],
    [...captured, write('l2'), anInterval, write('l3'), anInterval],
  ],
  'are-switched-off-and-on': [['S07'], [...captured, snapshotsOff, anInterval, ...captured]],
  'go-to-the-named-volume': [
    ['S02', 'S05'],
    [{ do: 'enableSnapshots', volume: 'v2' }, anInterval, anInterval],
  ],
  'move-to-another-volume': [
    ['S02', 'S07'],
    [...captured, snapshotsOff, { do: 'enableSnapshots', volume: 'v2' }, anInterval],
  ],
  'are-refused-an-unknown-volume': [['S02'], [{ do: 'enableSnapshots', volume: 'v9' }, anInterval]],
  'outlive-a-restart': [
    ['S03', 'S09'],
    [...captured, ...restart, anInterval, anInterval],
  ],
  'outlive-the-leader': [
    ['S03', 'S09'],
    [...captured, changeLeader, anInterval, anInterval],
  ],
  'stay-off-after-a-restart': [['S07'], [...captured, snapshotsOff, ...restart, anInterval]],
  'meet-a-broken-store': [
    ['S06', 'S09'],
    [...captured, storeBreaks, anInterval, heal, anInterval],
  ],
  'meet-a-failing-upload': [
    ['S06', 'S09'],
    [...captured, { do: 'failStore', request: 'put', nth: 2 }, anInterval, anInterval],
  ],
  'meet-a-failing-deletion': [['S06'], [...captured, deletionFails, anInterval, anInterval]],
  'are-switched-off-with-a-broken-store': [['S07'], [...captured, storeBreaks, snapshotsOff, heal, anInterval]],
  'are-deleted-by-a-restarted-leader': [
    ['S07'],
    [...captured, storeBreaks, snapshotsOff, crashFrontend, heal, anInterval],
  ],
};

/** Snapshots are made, replaced and deleted, also while the store or the leader fails. */
export function snapshotExercises(): readonly Exercise[] {
  return Object.entries(courses).map(([course, [clauses, commands]]) =>
    exercise('snapshot', `snapshots-${course}`, clauses, commands),
  );
}

const objects: readonly ClusterObject[] = [
  { kind: 'catalog', name: 'c1' },
  { kind: 'view', name: 'w1', database: 'd1' },
  { kind: 'user', name: 'u1' },
  { kind: 'role', name: 'r1' },
  { kind: 'grant', user: 'u1', table: 't1' },
  { kind: 'loadJob', name: 'j1', table: 't1' },
  { kind: 'resourceGroup', name: 'g1' },
  { kind: 'table', name: 't2', database: 'd1', volume: 'v2' },
];

const later: readonly Command[] = [write('l2'), createObject({ kind: 'user', name: 'u2' })];
const dropped: Command = { do: 'dropObject', object: { kind: 'table', name: 't1', database: 'd1' } };
const elsewhere = 's3://bucket/copy';
const fromMeta = restore({ source: { from: 'meta' } });

/** What a restore does, with its clauses. */
const restores: Stories = {
  'brings-every-object-back': [['S10'], [...objects.map(createObject), ...captured, ...later, restore()]],
  'follows-a-restart': [['S10'], [...objects.map(createObject), ...restart, ...captured, restore()]],
  'takes-the-newest-snapshot': [
    ['S10', 'S13'],
    [...captured, write('l2'), anInterval, write('l3'), fromMeta],
  ],
  'finds-data-that-was-cleaned-up': [['S11'], [...captured, write('l2'), { do: 'vacuum', full: true }, restore()]],
  'brings-a-dropped-table-back': [['S11'], [...captured, dropped, { do: 'eraseRecycleBin' }, restore()]],
  'follows-a-failed-job': [
    ['S06', 'S13'],
    [...captured, storeBreaks, anInterval, heal, fromMeta],
  ],
  'is-repeated': [['S12'], [...captured, write('l3'), restore(), ...later, restore()]],
  'is-followed-by-new-snapshots': [
    ['S10', 'S12'],
    [...captured, restore(), ...later, anInterval, write('l3'), restore()],
  ],
  'is-broken-off': [['S12'], [...captured, ...later, crashFrontend, restore({ killedAfter: 1 }), restore()]],
  'sets-the-frontends': [
    ['S14'],
    [...captured, restore({ frontends: [{ host: 'fe3' }, { host: 'fe4', type: 'observer' }] })],
  ],
  'sets-the-compute-nodes': [['S15'], [...captured, restore({ computeNodes: ['cn2', 'cn3'] })]],
  'moves-a-volume': [
    ['S16'],
    [
      ...[...captured, { do: 'copyVolume', volume: 'v1', location: elsewhere } as const],
      restore({ volumes: [{ name: 'v1', location: elsewhere }] }),
    ],
  ],
};

/** The other flaws may be overlooked (protocol.md#clusters-with-shared-data). */
const refusedFlaws = restoreFlaws.filter((flaw) => ['unknownVolume', 'noPath', 'badPort'].includes(flaw));

/** Each part of a restore, and each reason to refuse one. */
export function restoreExercises(): readonly Exercise[] {
  const refused = (reason: string, clause: string, commands: readonly Command[]): Exercise =>
    exercise('restore', `restore-is-refused-for-${reason}`, [clause], [...captured, ...later, ...commands]);
  const damage = (part: (typeof snapshotParts)[number], how: 'remove' | 'truncate'): readonly Command[] => [
    { do: 'damageSnapshot', job: 1, part, how },
    restore({ source: { from: 'snapshot', job: 1 } }),
  ];
  return [
    ...Object.entries(restores).map(([what, [clauses, commands]]) =>
      exercise('restore', `restore-${what}`, clauses, commands),
    ),
    ...refusedFlaws.map((flaw) => refused(flaw, 'S13', [restore({ flaw })])),
    ...snapshotParts
      .filter((part) => part.endsWith('Image'))
      .flatMap((part) => [
        refused(`a-missing-${part}`, 'S12', damage(part, 'remove')),
        refused(`a-short-${part}`, 'S12', damage(part, 'truncate')),
      ]),
  ];
}

function exercise(
  suite: Exercise['suite'],
  id: string,
  clauses: readonly string[],
  commands: readonly Command[],
): Exercise {
  return {
    id,
    title: id.replaceAll('-', ' '),
    suite,
    clauses,
    backends: [],
    sharedData,
    commands: [...start, ...commands],
  };
}
