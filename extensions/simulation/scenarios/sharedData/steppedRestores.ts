import { inTurn, oneIn, oneOf, type Random } from '../../../../engine/scenarios/random.ts';
import { objectGenerators, openingObjects } from '../../../../engine/scenarios/sharedData/draws/objects.ts';
import type { SharedDataGenerator } from '../../../../engine/scenarios/sharedData/draws/places.ts';
import { type Episode, wait } from '../../../../engine/scenarios/sharedData/episodes.ts';
import { just } from '../../../../engine/scenarios/walking/generators.ts';
import {
  type ClusterObject,
  type Restore,
  type SnapshotPart,
  snapshotParts,
} from '../../../../model/snapshot/commands.ts';

const { createTable, writeTable, dropTable, readTable } = objectGenerators;
const objects: readonly ClusterObject[] = [
  { kind: 'table', name: 't2', database: 'd1', volume: 'v2' },
  { kind: 'view', name: 'w1', database: 'd1' },
  { kind: 'user', name: 'u1' },
  { kind: 'role', name: 'r1' },
  { kind: 'grant', user: 'u1', table: 't1' },
  { kind: 'resourceGroup', name: 'g1' },
];
const volumes = ['builtin_storage_volume', 'v2'];
/** Nothing runs at these hosts. */
const otherNodes = {
  computeNodes: ['cn2', 'cn3'],
  frontends: [{ host: '127.0.1.2' }, { host: '127.0.1.3', type: 'observer' }],
} as const;
const byName: Restore = { do: 'restore', source: { from: 'snapshot' } };
const byMeta: Restore = { do: 'restore', source: { from: 'meta', trailingSlashes: 1 } };
/** From between two jobs to the same place after the next. Some releases count the interval from the end of a job. */
const oneJob = wait(610);
/** Each job of 3.4.3 comes a minute later than the one before. From the middle of an interval, seven waits still end between jobs. */
const midway = wait(300);
/** Vacuum and the recycle bin get their turn. */
const losses = [writeTable, writeTable, dropTable, wait(100)];

/** It leaves a folder that is newer than the snapshot, and incomplete. */
function failedJob(random: Random): readonly SharedDataGenerator[] {
  return [just({ do: 'failStore', request: 'put', nth: 2 + random.below(4) }), oneJob, just({ do: 'heal' })];
}

/** A cluster with objects of every kind, and a snapshot of it. Some releases make none in their first round. */
function snapshotted(random: Random): readonly SharedDataGenerator[] {
  return [
    ...openingObjects,
    ...objects.map((object) => just({ do: 'createObject', object })),
    just({ do: 'writeTable', table: 't2', load: 'first' }),
    just({ do: 'enableSnapshots', volume: oneOf(random, volumes) }),
    ...[
      midway,
      oneJob,
      just({ do: 'createObject', object: { kind: 'table', name: 't3', database: 'd1' } }),
      writeTable,
      oneJob,
    ],
    ...(oneIn(random, 2) ? [...failedJob(random), oneJob] : []),
  ];
}

/** The same snapshot by its path and by the folder `meta`. The restored cluster must protect it, and make the next. */
const twice: Episode = (random) => [
  ...snapshotted(random),
  ...losses,
  just(byName),
  ...losses,
  just(byMeta),
  writeTable,
  wait(100),
  oneJob,
  dropTable,
  oneJob,
  oneJob,
  readTable,
];

/** From a copy of both volumes, after a try that was killed. */
const elsewhere: Episode = (random) => {
  const moved = volumes.map((name, nth) => ({ name, location: `s3://lake/copy${nth + 1}` }));
  return [
    ...snapshotted(random),
    ...moved.map(({ name: volume, location }) => just({ do: 'copyVolume', volume, location })),
    just({ ...byName, killedAfter: 1 + random.below(snapshotParts.length) }),
    just({ ...byName, volumes: moved }),
    ...[createTable, ...losses, oneJob, oneJob, readTable],
  ];
};

/** A restored cluster makes a snapshot, which is restored with other nodes. That cluster is then started again. */
const secondGeneration: Episode = (random) => [
  ...snapshotted(random),
  ...failedJob(random),
  ...[
    just({ ...byMeta, frontends: [{ host: '127.0.1.4', type: 'observer' }] }),
    ...losses,
    oneJob,
    oneJob,
    ...losses,
    just({ ...byName, ...otherNodes }),
    writeTable,
  ],
  ...[just({ do: 'crashFrontend' }), just({ do: 'restartFrontend' }), readTable],
];

const damaged = (random: Random, isFirst: boolean): readonly SharedDataGenerator[] => {
  const drawn = oneOf(random, snapshotParts);
  // Without that image a frontend may come up too broken to be observed, and a certificate needs a verdict from the first run.
  const part = drawn === 'starmgrImage' && isFirst ? 'VERSION' : drawn;
  return withDamage(part, 'remove', random);
};

/** Which job has made the snapshot depends on the release, so each is damaged. */
function withDamage(part: SnapshotPart, how: 'remove' | 'truncate', random: Random): readonly SharedDataGenerator[] {
  return [
    ...snapshotted(random),
    ...[1, 2, 3, 4].map((job) => just({ do: 'damageSnapshot', job, part, how })),
    just(byName),
  ];
}

/** The images come first, since most code reads those. */
const damages = (['feImage', 'starmgrImage', 'checksum', 'VERSION', 'ROLE'] as const).flatMap((part) =>
  (['truncate', 'remove'] as const).map((how) => ({ part, how })),
);

/** A restore after the nth of all kinds of damage, from 0. */
export function damageEpisode(nth: number, random: Random): readonly SharedDataGenerator[] {
  const { part, how } = inTurn(damages, nth);
  return withDamage(part, how, random);
}

const episodes = [twice, elsewhere, damaged, secondGeneration];

/** A certificate needs one of each. */
export const restoreEpisodeCount = episodes.length;

/** The whole of the nth scenario with restores, from 0. */
export function restoreEpisode(nth: number, random: Random): readonly SharedDataGenerator[] {
  return inTurn(episodes, nth)(random, nth < episodes.length);
}
