import type { RestoredVolume } from '../../model/snapshot/commands.ts';
import type { SharedTableView } from '../../model/views/sharedData.ts';
import {
  convention,
  type Facts,
  holdsData,
  Jobs,
  type Moment,
  mayTakeNeededData,
  type Restoration,
  Restores,
  type Say,
  type SharedDataStep,
} from '../questions/index.ts';
import { isStoreSound } from './conditions.ts';
import { type Comparing, type Difference, differencesOf } from './differences.ts';

/** The documentation lets a job capture the cluster at any moment until its folder is whole. */
export const earlyCapture = convention(
  'ClusterSnapshotJob',
  'a job captures the cluster before it leaves INITIALIZING',
);

/** A restore that has come to its end, with what it restored, as far as that is known. */
export interface Ended {
  readonly restoration: Restoration;
  readonly source: string;
  readonly volumes: readonly RestoredVolume[];
  readonly moments: readonly Moment[];
}

/** The restore that ends in the step when it is known what its snapshot holds. */
export function knownRestore(step: SharedDataStep): Ended | undefined {
  const restoration = Restores.endedIn(step);
  if (restoration === undefined) return undefined;
  const { source, volumes, moments } = restoration;
  if (source === undefined || volumes === undefined || moments === undefined) return undefined;
  return { restoration, source, volumes, moments };
}

/** The same for a property whose subject is the end of a restore: of one that is not known, it says why it declines. */
export function restoreToJudge(step: SharedDataStep, say: Say): Ended | undefined {
  const ended = knownRestore(step);
  const unknown = ended === undefined ? Restores.endedIn(step) : undefined;
  if (unknown !== undefined) say.skipped?.(unknown.source === undefined ? UNKNOWN_SOURCE : UNKNOWN_CONTENT);
  return ended;
}

/** The fact that the snapshot which was restored last is listed with the FE journal id 0 (restore.md#restored-job). */
export function restoredWithoutId({ story, after }: SharedDataStep, name: string): Facts {
  const isSuch = story.restoration?.source === name && Jobs.listed(after, name)?.FE_JOURNAL_ID === 0;
  return isSuch ? { restoredWithoutId: true } : {};
}

/** Why a restore is not judged when jobs were missed, names repeat, or volumes may have moved. */
export const UNKNOWN_SOURCE = 'which snapshot is meant is not certain';

/** Why a restore is not judged when its snapshot is damaged, or nobody saw it being made. */
export const UNKNOWN_CONTENT = 'what the snapshot holds is unknown';

/** Why rows are not compared when the snapshot had been given up, or the store may fail. */
export const UNKEPT_DATA = 'the data of the snapshot may be gone';

// Kept, because several properties compare the same step.
const compared = new WeakMap<SharedDataStep, readonly Difference[]>();

/** What differs between the restored cluster and what its snapshot must hold. */
export function restoredDifferences(step: SharedDataStep, ended: Ended): readonly Difference[] {
  const known = compared.get(step);
  if (known !== undefined) return known;
  const differences = differencesOf(step.after.catalog, ended.moments, comparing(step, ended));
  compared.set(step, differences);
  return differences;
}

/** Whether all data that the restored snapshot needs had to be kept until now. */
export function hasKeptData(step: SharedDataStep, { source }: Ended): boolean {
  return isStoreSound(step) && !step.story.unkept.has(source) && !mayTakeNeededData(step);
}

/** How the tables of a restored cluster are compared with those of its snapshot. */
export function comparing(step: SharedDataStep, ended: Ended): Comparing {
  const { story } = step;
  const canRead = hasKeptData(step, ended) && step.after.computeNodes.length > 0;
  return {
    volumes: ended.volumes,
    written: story.written,
    hasLoadJobs: story.hadLoadJobs,
    isReadable: (table) => canRead && isThere(step, ended, table),
  };
}

/** Whether the volume of a table stays where it is, or was copied as a whole to where it is now. */
function isThere({ story }: SharedDataStep, { volumes, source, moments }: Ended, table: SharedTableView): boolean {
  const listed = volumes.findLast(({ name }) => name === table.volume);
  return listed === undefined || holdsData(story, { volume: listed.name, location: listed.location }, source, moments);
}
