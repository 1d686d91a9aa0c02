import { noObjects } from '../model/snapshot/state.ts';
import { emptyVector } from '../model/util/vector.ts';
import type { SharedDataView } from '../model/views/sharedData.ts';
import type { Observation } from './adapter.ts';

/** What an observation says of everything that only replicated tablets have. */
export const noTablets: Omit<Observation, 'nowMs' | 'sharedData'> = {
  backends: [],
  tables: [],
  tablets: emptyVector(),
  indices: new Map(),
  touched: [],
  pending: [],
  running: [],
  scheduled: [],
  ended: [],
  slots: [],
  hints: [],
  load: { HDD: [], SSD: [] },
};

/** The observation of a shared-data cluster. */
export function withoutTablets(nowMs: number, sharedData: SharedDataView): Observation {
  return { ...sharedDataOnly, nowMs, sharedData };
}

/** A shared-data cluster of which nothing is known. */
export const unseenSharedData: SharedDataView = {
  isUp: true,
  clockMs: 0,
  intervalMs: 0,
  snapshots: [],
  jobs: [],
  followerSnapshots: [],
  followerJobs: [],
  catalog: { ...noObjects, volumes: [] },
  frontends: [],
  computeNodes: [],
  bucket: { folders: [], strays: [], data: new Map() },
  restoreState: 'finished',
};

/** Replacing the fields of a copy is many times faster than adding some. */
const sharedDataOnly: Observation = { nowMs: 0, sharedData: unseenSharedData, ...noTablets };
