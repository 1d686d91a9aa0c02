/** What others may use of this folder; the rest is private. */
export { chanceFor } from '../scenarios/seeded.ts';

export { Budget, type EarlyEnd, type Interruption, interruption } from './budget.ts';
export type { CaseOptions, CasePlace } from './cases/context.ts';
export { type Claim, factsOf, type UnprovenClaim, unseenIn } from './cases/facts.ts';
export { addCell, type GridCell } from './cases/grid.ts';
export { type CaseLimits, caseLimits, type GivenLimits } from './cases/limits.ts';
export { type CaseOccurrence, distinctOccurrences, occurrenceOf } from './cases/listed.ts';
export { failedFirst, type GoalObstacle, obstacleIds, obstacles } from './cases/obstacles.ts';
export * from './cases/parts.ts';
export {
  addChecked,
  addSummaries,
  breaking,
  byCause,
  type CaseFinding,
  type CaseGoalResult,
  type CaseResult,
  doubtOf,
  emptyResult,
  type FindingStatus,
  findingStatuses,
  goalResult,
  isAwaited,
  isSameKind,
  leavesDoubt,
  mergeResults,
  missedGoal,
  occurrencesIn,
  pendingGoal,
  propertiesBrokenBy,
  reachedGoal,
  replayOutcomes,
} from './cases/result.ts';
export { searchCases } from './cases/searchCases.ts';
export * from './cases/summary.ts';
export type {
  BatchTarget,
  CaseFailure,
  CaseTarget,
  Checked,
  FailureCause,
  FixedCase,
  Goal,
  LossExtent,
  RunOptions,
  Situation,
  StrayRun,
} from './cases/target.ts';
export { harshnesses, lossExtents, staysAlive } from './cases/target.ts';
export { type Folded, fold, targetVerdicts } from './evidence/fold.ts';
export {
  checked,
  notJudged,
  type PromiseRecord,
  promised,
  type ReasonId,
  reasonIds,
  recordOf,
  standingOf,
  violated,
  WHOLE_RUN,
  waived,
} from './evidence/records.ts';
export { shardRecords } from './evidence/shard.ts';
export { type Failure, type FailureKind, type Finding, findingKey, type Repetition } from './finding.ts';
export type { Batches, Driver, Oracle, Workload } from './interfaces.ts';
export { isFirstShard, type Shard } from './jobs.ts';
export { SpentShare } from './pacing/spentShare.ts';
export { partOf, type TimeShare } from './pacing/timeLimit.ts';
export { search } from './search.ts';
export { ShrinkableCase, shrink, withoutContext } from './shrink.ts';
