import type { Weights } from '../walking/generators.ts';
import { copyVolume } from './draws/copies.ts';
import { faultGenerators } from './draws/faults.ts';
import { objectGenerators } from './draws/objects.ts';
import { restoreGenerators } from './draws/restores.ts';
import { switchGenerators } from './draws/switches.ts';
import { timeGenerators } from './draws/time.ts';

/** All generators by name: several of them may draw commands of one kind, for states in which it means something else. */
export const sharedDataGenerators = {
  ...timeGenerators,
  ...switchGenerators,
  ...objectGenerators,
  ...faultGenerators,
  copyVolume,
  ...restoreGenerators,
} as const;

export type GeneratorName = keyof typeof sharedDataGenerators;

/**
 * How often each generator is drawn. For `snapshot`: jobs and hand-overs, and what goes wrong in their midst. For `restore`: a cluster
 * full of things, snapshots of it, and restores in all forms.
 */
const table = {
  advance: [50, 44],
  setInterval: [2, 1],
  setConfig: [2, 1],
  turnOn: [14, 14],
  turnOnAgain: [1, 0],
  turnOff: [2, 1],
  turnOffAgain: [2, 0],
  turnOffBusy: [2, 1],
  createSnapshot: [1, 0],
  createVolume: [2, 1],
  alterVolume: [1, 1],
  dropVolume: [2, 0],
  dropIdleVolume: [3, 1],
  setDefaultVolume: [2, 1],
  describeVolume: [1, 1],
  createDatabase: [10, 10],
  createTable: [3, 4],
  createOther: [2, 8],
  createLoadJob: [2, 0],
  dropTable: [3, 3],
  dropOther: [2, 3],
  recoverTable: [1, 2],
  writeTable: [8, 8],
  readTable: [4, 5],
  holdPublish: [1, 3],
  releasePublish: [6, 2],
  vacuum: [3, 1],
  fullVacuum: [3, 1],
  eraseRecycleBin: [3, 1],
  checkpoint: [1, 1],
  failPut: [2, 0],
  failDelete: [2, 0],
  failBusyPut: [3, 2],
  failBusyDelete: [4, 4],
  failLook: [1, 2],
  breakStore: [1, 1],
  mendStore: [8, 8],
  damageSnapshot: [1, 3],
  crash: [1, 1],
  crashBusy: [4, 2],
  restart: [14, 12],
  restartRunning: [1, 0],
  changeLeader: [1, 1],
  changeLeaderBusy: [2, 0],
  stepClock: [2, 1],
  heal: [2, 1],
  restoreSnapshot: [3, 4],
  restoreAgain: [20, 16],
  copyVolume: [0, 1],
  restoreMeta: [0, 4],
  restoreBusy: [0, 3],
  restoreElsewhere: [0, 10],
  restoreWithVolume: [0, 1],
  restoreFlawed: [0, 2],
  restoreKilled: [0, 3],
  restoreKilledBusy: [0, 5],
  restoreNothing: [0, 1],
} as const satisfies Partial<Record<GeneratorName, readonly [snapshot: number, restore: number]>>;

export const snapshotWeights = column(0);
export const restoreWeights = column(1);

function column(nth: 0 | 1): Weights<GeneratorName> {
  return Object.fromEntries(Object.entries(table).map(([name, weights]) => [name, weights[nth]]));
}

/** Generators that every other run does without, because they keep jobs from ending well. */
export const disturbingGenerators: readonly GeneratorName[] = [
  'failPut',
  'failDelete',
  'failBusyPut',
  'failBusyDelete',
  'failLook',
  'breakStore',
  'damageSnapshot',
  'crash',
  'crashBusy',
  'changeLeader',
  'changeLeaderBusy',
  'stepClock',
];
