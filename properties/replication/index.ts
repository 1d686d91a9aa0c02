import type { Property } from '../judging/index.ts';
import { arrivalProperties } from './arrivals.ts';
import { checkerProperties } from './checker.ts';
import { cloneProperties } from './clones.ts';
import { copyProperties } from './copies.ts';
import { damageProperties } from './damage.ts';
import { diagnosisProperties } from './diagnoses.ts';
import { durabilityProperties } from './durability.ts';
import { effectProperties } from './effects.ts';
import { healthProperties } from './health.ts';
import { healthLaws } from './healthLaws.ts';
import { heldReportProperties } from './heldReports.ts';
import { laggingProperties } from './lagging.ts';
import { publishingProperties } from './loads/publishing.ts';
import { quorumValueProperties } from './loads/quorumValues.ts';
import { refusalProperties } from './loads/refusals.ts';
import { writeQuorumProperties } from './loads/writeQuorum.ts';
import { lossProperties } from './loss.ts';
import { outageProperties } from './outages.ts';
import { progressProperties } from './progress.ts';
import { purgeProperties } from './purges.ts';
import { removalProperties } from './removal.ts';
import { reportProperties } from './reports.ts';
import { schedulerProperties } from './scheduler.ts';
import { schemaChangeProperties } from './schemaChanges.ts';
import { slotProperties } from './slots.ts';
import { startProperties } from './starts.ts';
import { surplusProperties } from './surplus.ts';
import { taskOrderLaws } from './taskOrder.ts';
import { toleranceProperties } from './tolerance.ts';

/** The suite `replication`: write quorum, health and repair of tablets. */
export const replicationProperties: readonly Property[] = [
  ...writeQuorumProperties,
  ...quorumValueProperties,
  ...publishingProperties,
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
