import { balanceProperties } from './balancing/balance.ts';
import { directionProperties } from './balancing/direction.ts';
import { moveProperties } from './balancing/forbiddenMoves.ts';
import { historyProperties } from './balancing/history.ts';
import { repeatProperties } from './balancing/repeats.ts';
import { roomProperties } from './balancing/room.ts';
import { arrivalProperties } from './clones/arrivals.ts';
import { cloneProperties } from './clones/clones.ts';
import { copyProperties } from './clones/copies.ts';
import { heldReportProperties } from './clones/heldReports.ts';
import { laggingProperties } from './clones/lagging.ts';
import { reportProperties } from './clones/reports.ts';
import type { Property } from './questions/index.ts';
import { checkerProperties } from './replication/checker.ts';
import { damageProperties } from './replication/damage.ts';
import { diagnosisProperties } from './replication/diagnoses.ts';
import { effectProperties } from './replication/effects.ts';
import { healthProperties } from './replication/health.ts';
import { healthLaws } from './replication/healthLaws.ts';
import { lossProperties } from './replication/loss.ts';
import { outageProperties } from './replication/outages.ts';
import { progressProperties } from './replication/progress.ts';
import { removalProperties } from './replication/removal.ts';
import { schedulerProperties } from './replication/scheduler.ts';
import { schemaChangeProperties } from './replication/schemaChanges.ts';
import { startProperties } from './replication/starts.ts';
import { surplusProperties } from './replication/surplus.ts';
import { taskOrderLaws } from './replication/taskOrder.ts';
import { toleranceProperties } from './replication/tolerance.ts';
import { restoreContentProperties } from './restore/content.ts';
import { restoreFileLaws } from './restore/file/laws.ts';
import { joiningProperties } from './restore/joining.ts';
import { restoreNodeProperties } from './restore/nodes.ts';
import { restoreSnapshotProperties } from './restore/snapshots.ts';
import { restoreSourceProperties } from './restore/sources.ts';
import { availabilityProperties } from './retention/availability.ts';
import { garbageProperties } from './retention/garbage.ts';
import { neededDataProperties } from './retention/neededData.ts';
import { cloneLimitLaws } from './slots/cloneLimits.ts';
import { purgeProperties } from './slots/purges.ts';
import { slotNumberProperties } from './slots/slotNumbers.ts';
import { slotProperties } from './slots/slots.ts';
import { slotUseProperties } from './slots/slotUse.ts';
import { editionProperties } from './snapshots/edition.ts';
import { faultProperties } from './snapshots/faults.ts';
import { jobCourseProperties } from './snapshots/jobCourse.ts';
import { historyProperties as jobHistoryProperties } from './snapshots/jobHistory.ts';
import { jobRowProperties } from './snapshots/jobRows.ts';
import { scheduleProperties } from './snapshots/jobSchedule.ts';
import { loadProperties } from './snapshots/loads.ts';
import { nameProperties } from './snapshots/names.ts';
import { objectProperties } from './snapshots/objects.ts';
import { restartProperties } from './snapshots/restarts.ts';
import { statementProperties } from './snapshots/statements.ts';
import { switchingProperties } from './snapshots/switching.ts';
import { volumeProperties } from './snapshots/volumes.ts';
import { durabilityProperties } from './writeQuorum/durability.ts';
import { preparedLoadProperties } from './writeQuorum/preparedLoads.ts';
import { publishingProperties } from './writeQuorum/publishing.ts';
import { quorumValueProperties } from './writeQuorum/quorumValues.ts';
import { refusalProperties } from './writeQuorum/refusals.ts';
import { writeQuorumProperties } from './writeQuorum/writeQuorum.ts';

/** The suite `replication`: write quorum, health and repair of tablets. */
export const replicationProperties: readonly Property[] = [
  ...writeQuorumProperties,
  ...quorumValueProperties,
  ...publishingProperties,
  ...preparedLoadProperties,
  ...healthProperties,
  ...healthLaws,
  ...checkerProperties,
  ...diagnosisProperties,
  ...toleranceProperties,
  ...schedulerProperties,
  ...taskOrderLaws,
  ...startProperties,
  ...removalProperties,
  ...surplusProperties,
  ...progressProperties,
  ...outageProperties,
  ...schemaChangeProperties,
  ...cloneProperties,
  ...laggingProperties,
  ...copyProperties,
  ...arrivalProperties,
  ...heldReportProperties,
  ...reportProperties,
  ...slotProperties,
  ...purgeProperties,
  ...durabilityProperties,
  ...lossProperties,
  ...damageProperties,
  ...refusalProperties,
  ...effectProperties,
];

/** The suite `balancing`: load statistics, moves, clone slots and the history of tasks. */
export const balancingProperties: readonly Property[] = [
  ...cloneLimitLaws,
  ...slotUseProperties,
  ...moveProperties,
  ...historyProperties,
  ...slotNumberProperties,
  ...balanceProperties,
  ...directionProperties,
  ...roomProperties,
  ...repeatProperties,
];

/** The suite `snapshot`: cluster snapshots and the jobs that make them. */
export const snapshotProperties: readonly Property[] = [
  ...availabilityProperties,
  ...nameProperties,
  ...switchingProperties,
  ...volumeProperties,
  ...garbageProperties,
  ...jobRowProperties,
  ...jobCourseProperties,
  ...scheduleProperties,
  ...jobHistoryProperties,
  ...objectProperties,
  ...faultProperties,
  ...neededDataProperties,
  ...loadProperties,
  ...restartProperties,
  ...statementProperties,
  ...editionProperties,
];

/** The suite `restore`: clusters that were restored, and the file that says how. */
export const restoreProperties: readonly Property[] = [
  ...restoreContentProperties,
  ...restoreSourceProperties,
  ...restoreSnapshotProperties,
  ...restoreNodeProperties,
  ...restoreFileLaws,
  ...joiningProperties,
];
