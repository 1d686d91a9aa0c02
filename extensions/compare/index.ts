/** What others may use of this folder; the rest is private. */

export { Baseline } from './baseline/baseline.ts';
export { type Replayed, type ReplayOrder, type ReplaysElsewhere, replayAsOrdered } from './baseline/replay.ts';
export { recordBase } from './bases.ts';
export { compareBuilds } from './compare.ts';
export { isAmong } from './examining/promises.ts';
export { schedulesFor } from './examining/schedules.ts';
export { excessOver, sampled } from './outcomes/sampling.ts';
export { acceptanceOf } from './results/acceptances.ts';
export { mergedResults } from './results/merge.ts';
export { isUnchecked, verdictOf, withoutRealTime } from './results/verdict.ts';
export { changeCoverageOf } from './scenarios/changeCoverage.ts';
export { type ClusterKind, clustersFor } from './scenarios/clusters.ts';
export { ANSWER } from './traces/answers.ts';
export { Build } from './traces/build.ts';
export { cellOf, comparedSubjects, differencesOf, EXISTS } from './traces/differences.ts';
export { type Execution, type ExecutionOrder, execute, type RemoteAdapter, rescheduled } from './traces/execute.ts';
export { statesOf } from './traces/state.ts';
export * from './types.ts';
export { isAboutUpgrade } from './upgrades/upgrades.ts';
