/** What others may use of this folder; the rest is private. */

export type { ClientSymptom, Played as PlayedStep } from '../properties/core/index.ts';
export { isUnexcused } from './campaign/bail.ts';
export { examineFailure } from './campaign/confirmed.ts';
export { fits } from './campaign/earlier.ts';
export { fittedToTarget } from './campaign/fitted.ts';
export { type FixedOutcome, type FixedRun, tallyFixedScenarios } from './campaign/fixedScenarios.ts';
export { forecastOf } from './campaign/forecast.ts';
export { jobsOf, judgedOf } from './campaign/jobs.ts';
export {
  type AsyncModelCommands,
  asyncModelCommands,
  type ModelCommandOptions,
  type ModelCommands,
  modelCommands,
} from './campaign/modelRun/commands.ts';
export type {
  CampaignOptions,
  Checkpoint,
  EarlierCase,
  Job,
  Pool,
  Progress,
  RemoteGenerator,
  StoredBug,
} from './campaign/options.ts';
export { wireLawSamples } from './campaign/policy.ts';
export { coverageFirst } from './campaign/steering/coverageFirst.ts';
export { chooserOf, type Generation } from './campaign/steering/generation.ts';
export { sampleFor } from './campaign/steering/sample.ts';
export { suitesForTarget } from './campaign/targetSuites.ts';
export { walkOptionsOf } from './campaign/walkOptions.ts';
export { generationOf, runJob } from './campaign/work.ts';
export { runCampaign } from './runCampaign.ts';
export { changesBetween } from './running/changes/changes.ts';
export { failureOf, type StepIncident } from './running/checker/incidents.ts';
export { type Failure, type Judge, newJudge } from './running/checker/judge.ts';
export { missingPointIn } from './running/checker/pauses.ts';
export { sharedDataPlan } from './running/checker/plan.ts';
export { type Execution, executeScenario, runAsync, runSync } from './running/execute.ts';
export type {
  Counterexample,
  Harm,
  LastingHarm,
  ScenarioFinding,
  TraceStep,
  WithDefaultTimings,
  Witness,
} from './running/findings.ts';
export {
  harmLevels,
  startingPoints,
  type Toleration,
  tolerationRules,
  unshrunk,
} from './running/findings.ts';
export { judgeLaw } from './running/laws.ts';
export { auditedFromOutside } from './running/outsideAudit.ts';
export { rowsOf } from './running/timeline/timeline.ts';
export type { Alias, Row, Subject, Timeline } from './running/timeline/types.ts';
export { subjects } from './running/timeline/types.ts';
export { witness, witnessSync } from './running/witness.ts';
export { campaignDefaults, scenarioList } from './scenarios/defaults.ts';
export { diskFaultCluster } from './scenarios/diskFaults.ts';
export { cutAfter, type Prefix } from './scenarios/edits.ts';
export { fixedScenarios } from './scenarios/fixed/catalog.ts';
export { FIXED_SOURCE } from './scenarios/fixed/definition.ts';
export { oneByWeight, oneOf, type Random } from './scenarios/random.ts';
export { drillCount } from './scenarios/scripts/drills.ts';
export { designExercises } from './scenarios/scripts/exercises/designs.ts';
export { aLongTime, aWhile } from './scenarios/scripts/exercises/exercise.ts';
export { exerciseFamilies } from './scenarios/scripts/exercises/families.ts';
export * from './scenarios/scripts/probes.ts';
export { seeded, seededFor } from './scenarios/seeded.ts';
export { OPENING_RUNS } from './scenarios/sources.ts';
export { topicsOf } from './scenarios/swarm/topics.ts';
export { walk, walkDrill } from './scenarios/walk.ts';
export { fittedToDesign } from './scenarios/walking/design.ts';
export { drawableSuites, isSharedDataSuite } from './scenarios/walking/suites.ts';
export { type FailureKind, findingKey, interruption, type Repetition, type Shard } from './search/index.ts';
export { inLanes } from './search/pacing/lanes.ts';
export { CommandArbitrary, ScenarioArbitrary, type ScenarioOptions, TopologyArbitrary } from './shrinking/arbitrary.ts';
export { fewerKinds } from './shrinking/candidates/edits/fewerKinds.ts';
export { triedWithDefaultTimings } from './shrinking/recovery/defaultTimings.ts';
export { harmRank, measureHarm } from './shrinking/recovery/measure.ts';
export { checked } from './tolerating/accusations.ts';
export { causeNames } from './tolerating/causes/causes.ts';
export {
  type Deviations,
  holding,
  isShownBy,
  type JudgedDeviation,
  type JudgedDeviations,
  type KnownDeviation,
  nameOf,
  type SubjectKind,
  subjectKinds,
} from './tolerating/deviation.ts';
export { unconfirmedIn } from './tolerating/doubts.ts';
export { judgeOf, neededFor } from './tolerating/knowingJudge.ts';
export { joined } from './tolerating/occurrences.ts';
export { mustComeAgain } from './tolerating/recurrence.ts';
export { releaseOf } from './tolerating/release.ts';
export type { Campaign } from './tolerating/terms.ts';
export { accuses, byList, isTolerated, unexcusedFacts } from './tolerating/tolerate.ts';
export {
  type CaseVerdict,
  caseResult,
  type JudgedCase,
  type ListedProperty,
  type UncheckedProperty,
} from './verdict/cases.ts';
export { judgedWithList, resultBesideBaseline } from './verdict/deviations.ts';
export type { GoalResult } from './verdict/goals.ts';
export { gateVerdict, judged, runRecords, situationsLacking } from './verdict/judge.ts';
export { appliedTo, type DatedList, isListed, markedByList, occurrencesBehind } from './verdict/listedCases.ts';
export { addShrunk, mergeShards } from './verdict/merging.ts';
export { type FixtureOutcome, oldBugResults, withoutNotes } from './verdict/oldBugs.ts';
export { emptyTotals, interimResult, resultOf, type Totals } from './verdict/result.ts';
export type { LinesWithReason, SessionAccount } from './verdict/sessionAccount.ts';
export { type SubjectResult, scopesOf, subjectResults, subjectVerdicts } from './verdict/subjects.ts';
export { addSkipped, addUnjudged, byStep, putInOrder, sumOf, tallyOf } from './verdict/tally.ts';
export type {
  CampaignResult,
  Note,
  OldBug,
  OldBugResult,
  PropertyResult,
  RunFinding,
  RunResult,
  SituationResult,
  Tally,
} from './verdict/types.ts';
export { oldBugStatuses } from './verdict/types.ts';
