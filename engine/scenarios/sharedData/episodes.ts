import { setting } from '../../../model/commands/script.ts';
import type { Command } from '../../../model/scenario.ts';
import type { SharedDataState } from '../../../model/snapshot/state.ts';
import { oneIn, oneOf, type Random } from '../random.ts';
import { just } from '../walking/generators.ts';
import { copyOf } from './draws/copies.ts';
import { faultGenerators } from './draws/faults.ts';
import { objectGenerators, openingObjects } from './draws/objects.ts';
import { isUp, NO_TABLE, NO_VOLUME, type SharedDataGenerator } from './draws/places.ts';
import { restoreGenerators } from './draws/restores.ts';
import { switchGenerators } from './draws/switches.ts';
import { INTERVAL, secondsUntilJob, timeGenerators } from './draws/time.ts';

/** A beginning that leads to a state which drawing command by command hardly ever meets. */
export type Episode = (random: Random) => readonly SharedDataGenerator[];

/** What a snapshot needs is overwritten or dropped and cleaned up while it is made; then it is restored. */
export const protection: Episode = (random) => [
  ...openingObjects,
  timeGenerators.setInterval,
  switchGenerators.turnOn,
  ...(oneIn(random, 2) ? [] : [intoJob(16)]),
  intoJob(3 + random.below(7)),
  ...(oneIn(random, 2) ? [] : [wait(30)]),
  oneOf(random, [objectGenerators.writeTable, objectGenerators.dropTable, dropDatabase]),
  ...some(random, [objectGenerators.vacuum, objectGenerators.fullVacuum, objectGenerators.eraseRecycleBin]),
  ...(oneIn(random, 3) ? [wait(1 + random.below(10))] : []),
  ...some(random, [objectGenerators.vacuum, objectGenerators.fullVacuum, objectGenerators.eraseRecycleBin]),
  ...(oneIn(random, 2) ? [wait(12)] : []),
  restoreNewest,
  objectGenerators.readTable,
];

/** Something is left on a volume when snapshots go elsewhere, and perhaps the volume is dropped. */
export const otherVolume: Episode = (random) => [
  ...openingObjects,
  timeGenerators.setInterval,
  fresh,
  turnOnFresh,
  ...(oneIn(random, 2) ? [] : [intoJob(16)]),
  intoJob(3 + random.below(14)),
  oneOf(random, [faultGenerators.breakStore, faultGenerators.breakStore, faultGenerators.failPut, failFirstDelete]),
  wait(1 + random.below(12)),
  switchGenerators.turnOff,
  ...(oneIn(random, 2) ? [dropFresh] : []),
  ...(oneIn(random, 2) ? [turnOnDefault, wait(1 + random.below(5)), mend] : [mend, turnOnDefault]),
  intoJob(20),
  wait(70),
  ...(oneIn(random, 2) ? [switchGenerators.turnOff] : [wait(120)]),
];

/** One job after the other fails, until one does not and is restored. */
export const failingJobs: Episode = (random) => [
  ...openingObjects,
  intervalOf('60'),
  switchGenerators.turnOn,
  ...(oneIn(random, 2) ? [] : [intoJob(20)]),
  ...Array.from({ length: 2 + random.below(4) }, () => [failUpload, intoJob(12 + random.below(20))]).flat(),
  ...(oneIn(random, 3) ? [] : [intoJob(12 + random.below(20)), restoreNewest]),
];

/** The leader restarts or changes in a cluster that has users, privileges and other objects, with or without a checkpoint of them. */
export const restartWithObjects: Episode = (random) => [
  ...openingObjects,
  just({ do: 'createObject', object: { kind: 'user', name: 'u1' } }),
  always('createObject', ({ meta }) => ({
    do: 'createObject',
    object: { kind: 'grant', user: 'u1', table: meta.tables[0]?.name ?? NO_TABLE },
  })),
  ...some(random, [objectGenerators.checkpoint]),
  ...Array.from({ length: 6 }, () => objectGenerators.createOther),
  ...(oneIn(random, 2) ? [faultGenerators.changeLeader] : [faultGenerators.crash, faultGenerators.restart]),
  timeGenerators.setInterval,
  switchGenerators.turnOn,
];

/** OFF cannot delete the snapshot, and the leader restarts before it tries again. */
export const restartDuringPurge: Episode = () => [
  timeGenerators.setInterval,
  turnOnDefault,
  intoJob(20),
  faultGenerators.breakStore,
  switchGenerators.turnOff,
  faultGenerators.crash,
  faultGenerators.restart,
  mend,
  wait(70),
  wait(130),
  ...openingObjects,
  switchGenerators.turnOn,
];

/** A job fails, and the next one comes long afterwards. */
export const rareJobs: Episode = (random) => [
  ...openingObjects,
  intervalOf('600'),
  switchGenerators.turnOn,
  ...(oneIn(random, 2) ? [] : [intoJob(20)]),
  failUpload,
  intoJob(12 + random.below(20)),
  wait(70),
  wait(130),
];

/** What failed jobs and old snapshots leave cannot be deleted for long, and few of them are remembered. */
export const brokenStore: Episode = (random) => [
  ...openingObjects,
  timeGenerators.setInterval,
  shortHistory,
  switchGenerators.turnOn,
  intoJob(20),
  ...(oneIn(random, 2) ? [failUpload] : []),
  intoJob(3 + random.below(10)),
  faultGenerators.breakStore,
  ...Array.from({ length: 2 + random.below(3) }, () => intoJob(5)),
  ...(oneIn(random, 2) ? [switchGenerators.turnOff] : []),
  mend,
  wait(70),
  wait(130),
];

/** The old snapshot cannot be deleted when a new one is there; the cluster is restored elsewhere. */
export const leftOver: Episode = (random) => [
  ...openingObjects,
  timeGenerators.setInterval,
  turnOnDefault,
  intoJob(16),
  failFirstDelete,
  intoJob(9 + random.below(10)),
  copyDefault,
  oneIn(random, 3) ? restoreNewest : restoreGenerators.restoreElsewhere,
  ...(oneIn(random, 2) ? [wait(70)] : []),
];

/**
 * Snapshots are switched off while one is being made, and then there is time enough to see what has become of it. On a system that does
 * as it should the wait ends early.
 */
export const offDuringJob: Episode = (random) => [
  ...openingObjects,
  intervalOf('1'),
  turnOnDefault,
  intoJob(16),
  intoJob(2 + random.below(8)),
  switchGenerators.turnOff,
  wait(60),
];

/** For a while no snapshot is begun, so that what is written then is in none. */
export const pause: SharedDataGenerator = intervalOf('60');

/** The same snapshot twice, with what was written between lost for certain; then one that the restored cluster has made. */
export const restoredTwice: Episode = (random) => [
  ...openingObjects,
  timeGenerators.setInterval,
  turnOnDefault,
  intoJob(16),
  pause,
  oneOf(random, [objectGenerators.dropTable, objectGenerators.createTable, dropDatabase]),
  restoreNewest,
  objectGenerators.writeTable,
  restoreNewest,
  timeGenerators.setInterval,
  objectGenerators.writeTable,
  intoJob(16),
  wait(20),
  restoreNewest,
  objectGenerators.readTable,
];

const FRESH = 'v9';

const fresh: SharedDataGenerator = {
  kind: 'createVolume',
  isEnabled: isUp,
  draw: (_state, random, serial) => ({
    do: 'createVolume',
    volume: FRESH,
    location: `s3://bucket/n${serial}${oneIn(random, 2) ? '/' : ''}`,
  }),
};

const turnOnFresh = just({ do: 'enableSnapshots', volume: FRESH });
const dropFresh = just({ do: 'dropVolume', volume: FRESH });
const turnOnDefault = always('enableSnapshots', ({ meta }) => ({
  do: 'enableSnapshots',
  volume: meta.volumes.find(({ isDefault }) => isDefault)?.name ?? NO_VOLUME,
}));
const mend: SharedDataGenerator = faultGenerators.mendStore;
const failFirstDelete = just({ do: 'failStore', request: 'delete', nth: 1 });
const failUpload: SharedDataGenerator = {
  kind: 'failStore',
  isEnabled: isUp,
  draw: (_state, random) => ({ do: 'failStore', request: 'put', nth: 1 + random.below(5) }),
};
const copyDefault = always('copyVolume', ({ meta, nowMs }) => {
  const volume = meta.volumes.find(({ isDefault }) => isDefault)?.name ?? NO_VOLUME;
  return { do: 'copyVolume', volume, location: copyOf(volume, nowMs) };
});
const shortHistory = just(setting('max_historical_automated_cluster_snapshot_jobs', 2));
/** The first database goes, with all that is in it. */
export const dropDatabase = always('dropObject', ({ meta }) => ({
  do: 'dropObject',
  object: { kind: 'database', name: meta.databases[0]?.name ?? NO_TABLE },
}));

/** As a whole file would say, from either path. */
const restoreNewest: SharedDataGenerator = {
  kind: 'restore',
  isEnabled: () => true,
  draw: (_state, random) => ({ do: 'restore', source: { from: oneIn(random, 2) ? 'meta' : 'snapshot' } }),
};

function intervalOf(seconds: string): SharedDataGenerator {
  return just({ do: 'setConfig', name: INTERVAL, value: seconds });
}

/** So many seconds into the next job, which may still be under way or over then. */
export function intoJob(seconds: number): SharedDataGenerator {
  return always('advance', (state) => ({ do: 'advance', seconds: secondsUntilJob(state) + seconds }));
}

/** Lets time pass. */
export function wait(seconds: number): SharedDataGenerator {
  return just({ do: 'advance', seconds });
}

/** A generator that is enabled in every state. */
export function always(kind: Command['do'], draw: (state: SharedDataState) => Command): SharedDataGenerator {
  return { kind, isEnabled: () => true, draw };
}

function some(random: Random, generators: readonly SharedDataGenerator[]): readonly SharedDataGenerator[] {
  return generators.filter(() => oneIn(random, 2));
}
