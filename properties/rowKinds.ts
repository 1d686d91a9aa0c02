import type { Observation } from '../adapters/adapter.ts';
import { at } from '../model/util/vector.ts';
import type { TaskRow } from '../model/views/replication.ts';
import { Folders, Tasks } from './questions/index.ts';

/** The rows that a small system may not have. No capability announces them, so the kit watches whether they ever show. */
export const rowKinds = [
  'disks',
  'tasks',
  'waiting tasks',
  'running tasks',
  'incremental clones',
  'full clones',
  'removals',
  'moves',
  'slots',
  'load statistics',
  'unfinished replicas',
  'snapshot jobs',
  'unfinished uploads',
  'foreign snapshots',
] as const;
export type RowKind = (typeof rowKinds)[number];

interface RowDefinition {
  /** Where an observation has them. */
  readonly place: string;
  /** A target that has not shown one within so many commands of each suite is taken to have none. */
  readonly within: number;
  isIn(seen: Observation): boolean;
}

const [SOON, LATE] = [300, 2_000];

function someTask(fits: (task: TaskRow) => boolean): RowDefinition['isIn'] {
  return ({ pending, running, ended }) => ended.some(fits) || running.some(fits) || pending.some(fits);
}

function hasUnfinishedReplica({ tablets, touched }: Observation): boolean {
  return touched.some((index) => at(tablets, index)?.replicas.some(({ State }) => State === 'CLONE'));
}

/** How each kind is recognised. */
export const rowDefinitions: Readonly<Record<RowKind, RowDefinition>> = {
  disks: {
    place: '`disks` of backends',
    within: SOON,
    isIn: ({ backends }) => backends.some(({ disks }) => disks.length > 0),
  },
  tasks: { place: '`pending`, `running`, `history`', within: SOON, isIn: someTask(() => true) },
  'waiting tasks': { place: '`pending`', within: LATE, isIn: ({ pending }) => pending.length > 0 },
  'running tasks': { place: '`running`', within: LATE, isIn: ({ running }) => running.length > 0 },
  'incremental clones': {
    place: 'tasks with the Status VERSION_INCOMPLETE',
    within: LATE,
    isIn: someTask(({ Status }) => Status === 'VERSION_INCOMPLETE'),
  },
  'full clones': { place: 'tasks with the Status REPLICA_MISSING', within: LATE, isIn: someTask(Tasks.addsReplica) },
  removals: { place: 'tasks with the Status REDUNDANT', within: LATE, isIn: someTask(Tasks.removesReplica) },
  moves: { place: 'tasks of the Type BALANCE', within: LATE, isIn: someTask(({ Type }) => Type === 'BALANCE') },
  slots: { place: '`slots`', within: SOON, isIn: ({ slots }) => slots.length > 0 },
  'load statistics': { place: '`load`', within: SOON, isIn: ({ load }) => load.HDD.length + load.SSD.length > 0 },
  'unfinished replicas': { place: 'replicas in the State CLONE', within: LATE, isIn: hasUnfinishedReplica },
  'snapshot jobs': { place: '`jobs`', within: SOON, isIn: ({ sharedData }) => (sharedData?.jobs.length ?? 0) > 0 },
  'unfinished uploads': {
    place: 'jobs in the STATE UPLOADING',
    within: SOON,
    isIn: ({ sharedData }) => sharedData !== undefined && Folders.isUploading(sharedData),
  },
  'foreign snapshots': {
    place: 'the folder of the `neighbour`',
    within: LATE,
    isIn: ({ sharedData }) => sharedData?.jobs.length === 0 && sharedData.bucket.folders.length > 0,
  },
};

/** Whether it is a kind of rows, and no capability. */
export function isRowKind(name: string): name is RowKind {
  return Object.hasOwn(rowDefinitions, name);
}
