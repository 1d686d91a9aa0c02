import { balanceMutants } from './balance.ts';
import { cellMutants } from './cells.ts';
import { restoreFileMutants } from './clusterSnapshotFile.ts';
import { damageMutants } from './damage.ts';
import { denseMutants } from './dense.ts';
import { designMutants } from './designs.ts';
import { editionMutants } from './edition.ts';
import { healthMutants } from './health.ts';
import { judgementMutants } from './judgement.ts';
import { laggingMutants } from './lagging.ts';
import type { Mutant } from './mutant.ts';
import { operationMutants } from './operations.ts';
import { operatorMutants } from './operators.ts';
import { preparedLoadMutants } from './preparedLoads.ts';
import { progressMutants } from './progress.ts';
import { queueMutants } from './queue.ts';
import { rareEventMutants } from './rareEvents.ts';
import { refusalMutants } from './refusals.ts';
import { repairMutants } from './repair.ts';
import { restartMutants } from './restarts.ts';
import { restoreMutants } from './restore.ts';
import { restoreSectionMutants } from './restoreSections.ts';
import { schedulingMutants } from './scheduling.ts';
import { sizeMutants } from './sizes.ts';
import { snapshotDataMutants } from './snapshotData.ts';
import { snapshotHistoryMutants } from './snapshotHistory.ts';
import { snapshotJobMutants } from './snapshotJobs.ts';
import { snapshotRetentionMutants } from './snapshotRetention.ts';
import { snapshotSwitchMutants } from './snapshotSwitch.ts';
import { snapshotUploadMutants } from './snapshotUploads.ts';
import { snapshotViewMutants } from './snapshotViews.ts';
import { statisticsMutants } from './statistics.ts';
import { writeQuorumMutants } from './writeQuorum.ts';

export type { Mutant } from './mutant.ts';

/** Every planted fault. */
export const mutants: readonly Mutant[] = [
  ...writeQuorumMutants,
  ...healthMutants,
  ...judgementMutants,
  ...repairMutants,
  ...laggingMutants,
  ...progressMutants,
  ...operatorMutants,
  ...refusalMutants,
  ...restartMutants,
  ...damageMutants,
  ...rareEventMutants,
  ...statisticsMutants,
  ...schedulingMutants,
  ...balanceMutants,
  ...operationMutants,
  ...cellMutants,
  ...queueMutants,
  ...snapshotSwitchMutants,
  ...snapshotJobMutants,
  ...snapshotUploadMutants,
  ...snapshotRetentionMutants,
  ...snapshotHistoryMutants,
  ...snapshotViewMutants,
  ...snapshotDataMutants,
  ...restoreMutants,
  ...restoreSectionMutants,
  ...restoreFileMutants,
  ...editionMutants,
  ...denseMutants,
  ...preparedLoadMutants,
  ...sizeMutants,
  ...designMutants,
];

/** The planted fault of that name, or undefined. */
export function mutantNamed(name: string): Mutant | undefined {
  return mutants.find((mutant) => mutant.name === name);
}
