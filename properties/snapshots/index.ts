import type { Property } from '../judging/index.ts';
import { availabilityProperties } from './availability.ts';
import { editionProperties } from './edition.ts';
import { faultProperties } from './faults.ts';
import { garbageProperties } from './garbage.ts';
import { jobCourseProperties } from './jobCourse.ts';
import { historyProperties } from './jobHistory.ts';
import { jobRowProperties } from './jobRows.ts';
import { scheduleProperties } from './jobSchedule.ts';
import { loadProperties } from './loads.ts';
import { nameProperties } from './names.ts';
import { neededDataProperties } from './neededData.ts';
import { objectProperties } from './objects.ts';
import { restartProperties } from './restarts.ts';
import { statementProperties } from './statements.ts';
import { switchingProperties } from './switching.ts';
import { volumeProperties } from './volumes.ts';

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
  ...historyProperties,
  ...objectProperties,
  ...faultProperties,
  ...neededDataProperties,
  ...loadProperties,
  ...restartProperties,
  ...statementProperties,
  ...editionProperties,
];

export { restoreProperties } from './restore/index.ts';
export { snapshotSessionChecks } from './sessionChecks.ts';
