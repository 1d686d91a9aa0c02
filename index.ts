/**
 * The package's root: everything that a test or a tool needs to judge a system. Two doors are kept apart because they load a
 * MySQL client and a server: `tabletproof/starrocks` (`connect`) and `tabletproof/server` (`serve`).
 *
 * Every function, class and list here is used in one of the short programs of `examples/library/`, which run as they are:
 *
 * - `judge.ts`: a campaign against a system, and its report
 * - `baseline.ts`: a campaign in which only the failures count that an earlier build lacks
 * - `scenario.ts`: a scenario of your own, and decisions that are taken otherwise
 * - `replay.ts`: recorded cases in a test
 * - `fastCheck.ts`: generated scenarios, clusters and commands in a property of your own
 * - `modelRun.ts`: commands for `fc.commands`, judged by the properties
 * - `customProperty.ts`: a promise of your own, checked beside those of the kit
 * - `model.ts`: the two models step by step
 * - `catalog.ts`: clauses, properties, planted faults, profiles
 * - `server.ts`: the reference behind the MySQL protocol, and a client that judges it
 *
 * `examples/subjects/` shows how a system of your own is reached.
 */
export type {
  Adapter,
  AsyncAdapter,
  AsyncSession,
  BackendView,
  Capability,
  LawCall,
  LawName,
  Observation,
  PartitionView,
  SyncAdapter,
  SyncSession,
  TabletView,
  TableView,
  TargetFault,
} from './adapters/adapter.ts';
export { commandKinds, TargetError } from './adapters/adapter.ts';
export type { LawAnswer } from './adapters/contract/laws.ts';
export { type Behaviour, memoryAdapter } from './adapters/memory.ts';
export type { PlainGroup, PlainGroupSystem } from './adapters/module/plainGroup.ts';
export type { PlainObservation, PlainReplica, PlainTask } from './adapters/module/plainRows.ts';
export { type PlainCluster, type PlainSystem, plainAdapter } from './adapters/module/plainSystem.ts';
export { type Mutant, mutantNamed, mutants } from './adapters/mutants/catalog.ts';
export { withFault, withSnapshotFault } from './adapters/mutants/mutant.ts';
export { step } from './adapters/planted/effects.ts';
export { sharedDataStep } from './adapters/planted/snapshots.ts';
export type { DeclaredConfig } from './adapters/stdio/declared.ts';
export type { WireSharedDataObservation as PlainSharedDataObservation } from './adapters/stdio/wireTypes.ts';
export type { Config } from './cli/config.ts';
export { executeFixture } from './cli/executeFixture.ts';
export {
  asyncModelCommands,
  compareBuilds,
  executeScenario,
  modelCommands,
  recordBase,
  replay,
  runCampaign,
} from './cli/library.ts';
export { type ReplayOnOptions, replayOn } from './cli/replayOn.ts';
export {
  type AsyncModelCommands,
  type CampaignOptions,
  type CampaignResult,
  CommandArbitrary,
  type Counterexample,
  type Execution,
  type ModelCommandOptions,
  type ModelCommands,
  type Note,
  type OldBugResult,
  type Progress,
  type PropertyResult,
  ScenarioArbitrary,
  type ScenarioOptions,
  type StoredBug,
  type SubjectResult,
  subjectResults,
  TopologyArbitrary,
} from './engine/index.ts';
export { readAcceptedChanges } from './extensions/compare/files/accepted.ts';
export type {
  Acceptance,
  Change,
  ComparisonOptions,
  ComparisonResult,
  RecordedBase,
  Symptom,
} from './extensions/compare/index.ts';
export { writeComparison } from './extensions/compare/reports/folder.ts';
export { readRecordedBase, writeRecordedBase } from './extensions/compare/reports/recordedBase.ts';
export { type CorpusEntry, corpus } from './fixtures/corpus.ts';
export type { Fixture, LawCase, Replayable } from './fixtures/documents.ts';
export { DataError, MissingInputError } from './fixtures/errors.ts';
export { readFixture, readReplayable } from './fixtures/read.ts';
export type { ReplayFailure, ReplayResult } from './fixtures/replay.ts';
export type { Departures as DeclaredDesign } from './model/design.ts';
export { type Profile, type ProfileName, profileNamed, profileNames } from './model/profile.ts';
export type { Choose } from './model/replication/draft.ts';
export { type Rules, referenceRules } from './model/replication/rules.ts';
export type { State } from './model/replication/state.ts';
export { initialState, type StepResult } from './model/replication/step.ts';
export type * from './model/scenario.ts';
export { referenceSnapshotRules, type SnapshotRules } from './model/snapshot/rules.ts';
export type { SharedDataState } from './model/snapshot/state.ts';
export { initialSharedDataState, type SharedDataStepResult } from './model/snapshot/step.ts';
export type { ReplicaStatusRow, SlotsRow, TaskRow } from './model/views/replication.ts';
export type {
  BucketView,
  CatalogView,
  SharedDataView,
  SnapshotFolderView,
} from './model/views/sharedData.ts';
export { properties, propertiesOf, propertiesWithSafety } from './properties/catalog.ts';
export { type Clause, clauses } from './properties/clauses.ts';
export {
  type Check,
  type CustomProperty,
  customProperties,
  type ReplicaStep,
  type Report,
  type SnapshotStep,
  tabletsOf,
} from './properties/custom/index.ts';
export type {
  Basis,
  Level,
  Property,
  Say,
  SharedDataStep,
  Step,
  SubjectName,
  Suite,
  Verdict,
} from './properties/questions/index.ts';
export { subjectNames, suites } from './properties/questions/index.ts';
export { writeReport } from './reports/folder.ts';
export { readOldBugs, writeOldBugs } from './reports/oldBugs/scenarios.ts';
