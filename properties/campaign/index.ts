/** What others may use of this folder; the rest is private. */
export { checked, failsOnSoundSystem } from './accusations.ts';
export { isUnexcused } from './bail.ts';
export { runCampaign } from './campaign.ts';
export { changesBetween } from './changes/changes.ts';
export { campaignDefaults } from './defaults.ts';
export {
  type Deviations,
  holding,
  isShownBy,
  isTolerated,
  type JudgedDeviation,
  type JudgedDeviations,
  type KnownDeviation,
  unexcusedFacts,
} from './deviations/deviation.ts';
export { judgeOf, neededFor } from './deviations/knowingJudge.ts';
export { joined } from './deviations/occurrences.ts';
export { releaseOf } from './deviations/release.ts';
export { tolerate } from './deviations/tolerate.ts';
export { mustComeAgain, unconfirmedIn } from './doubts.ts';
export { type Execution, executeScenario, interruption, type OnStep, runAsync, runSync } from './execute.ts';
export { CommandArbitrary, ScenarioArbitrary, type ScenarioOptions, TopologyArbitrary } from './generator/arbitrary.ts';
export { emphases } from './generator/emphasis.ts';
export { drawCommand, drawPlan } from './generator/plan.ts';
export { oneByWeight, oneOf, type Random } from './generator/random.ts';
export { seeded, seededForRun } from './generator/seeded.ts';
export { settling } from './generator/settling.ts';
export { restoresFirst } from './generator/sharedData/steppedRestores.ts';
export { drawableSuites, isSharedDataSuite } from './generator/suites.ts';
export { combinations } from './generator/swarm/combinations.ts';
export { excerpt, exploringSwarm, variation } from './generator/swarm/exploring.ts';
export { isUnfollowedSetting } from './generator/swarm/settled.ts';
export { type Topic, topicsOf } from './generator/swarm/topics.ts';
export { type WalkOptions, walk, walkDrill } from './generator/walk.ts';
export { jobsOf, judgedOf, lawsOf, OPENING_RUNS } from './jobs.ts';
export { inLanes } from './lanes.ts';
export { judgeLaw } from './laws.ts';
export { addShrunk, mergeShards } from './merging.ts';
export { minimize } from './minimize.ts';
export { accuses, isNote } from './notes.ts';
export { type SituationResult, situationsLacking } from './plan/progress.ts';
export { triedWithDefaultTimings } from './recovery/defaultTimings.ts';
export { harmRank } from './recovery/findings.ts';
export { measureHarm } from './recovery/measure.ts';
export { type Gathered, listedOf, nothingGathered, resultOf } from './result.ts';
export { walkOptionsOf } from './scenarios.ts';
export { aLongTime, aWhile } from './scripts/exercises/exercise.ts';
export { exerciseFamilies } from './scripts/exercises/families.ts';
export { drillCount } from './scripts/openings/drills.ts';
export * from './scripts/probes.ts';
export type { LinesWithReason, SessionAccount } from './sessionAccount.ts';
export { cutAfter } from './shrinker/scenarios.ts';
export { shrinking } from './shrinker/shrink.ts';
export { shrinkingInSteps } from './shrinker/stepped.ts';
export { Corpus, type Prefix } from './steering/corpus.ts';
export { probed } from './steering/coverage.ts';
export { coverageFirst } from './steering/coverageFirst.ts';
export { sampleFor } from './steering/sample.ts';
export { addSkipped, byStep, findingKey, putInOrder, sumOf, tallyOf } from './tally.ts';
export { endAfter, isOver } from './timeLimit.ts';
export { Aliases } from './timeline/aliases.ts';
export { rowsOf } from './timeline/timeline.ts';
export type { Alias, Row, Subject, Timeline } from './timeline/types.ts';
export { subjects } from './timeline/types.ts';
export { witness, witnessSync } from './timeline/witness.ts';
export type {
  Campaign,
  CampaignOptions,
  CampaignResult,
  Checkpoint,
  Counterexample,
  EarlierCase,
  Finding,
  Found,
  Harm,
  Job,
  LastingHarm,
  Note,
  Pool,
  Progress,
  PropertyResult,
  Repetition,
  Shard,
  Tally,
  TraceStep,
  WithDefaultTimings,
  Witness,
} from './types.ts';
export { harmLevels } from './types.ts';
export { unshrunk } from './unshrunk.ts';
export { isUnfinished } from './verdict.ts';
export { runJob, wireLawSamples } from './work.ts';
export { yielding } from './yielding.ts';
