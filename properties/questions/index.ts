/** What others may use of this folder; the rest is private. */

export { type HintGiven, type Ledger, type LoadInFlight, newLedger } from '../../model/history/ledger.ts';
export { type Capture, type Moment, newStory, type Restoration, type Story } from '../../model/history/story.ts';
export { adoptedReplicas, mayHaveAdopted } from './adopted.ts';
export {
  type Based,
  type Basis,
  basisOf,
  convention,
  declarable,
  everySecond,
  implied,
  isConventional,
  type Section,
  stated,
  whileRepairing,
} from './basis.ts';
export { enter } from './bookkeeping.ts';
export { CaseCounter, cases, together } from './cases.ts';
export * as Cluster from './cluster.ts';
export { type Call, type Company, concurrentWith } from './company.ts';
export { conventionsBind } from './conventions.ts';
export { hasRoomOnEveryDisk, keptFree } from './diskRoom.ts';
export { declines, type Excuses, excuses } from './excuses.ts';
export * as Faults from './faults.ts';
export { openIfLost } from './faults.ts';
export { leastBytesOf, rowBytesOf, whenBytesAreKnown } from './knownBytes.ts';
export * as Limits from './limits.ts';
export * as ListedHints from './listedHints.ts';
export * as Loads from './loads.ts';
export { isOverlapped } from './loads.ts';
export { losesRows } from './lostRows.ts';
export { missingFor } from './needs.ts';
export { validUnderPauses } from './pauses.ts';
export { hasFixedPrimary, isRelease } from './profiles.ts';
export {
  type BaseSuite,
  essenceOf,
  type Facts,
  type IncidentProperty,
  isAboutSharedData,
  isConclusive,
  type LawProperty,
  type Level,
  type Property,
  type Say,
  type SharedDataProperty,
  type SharedDataStep,
  type Step,
  type Subject,
  type SubjectName,
  type Suite,
  subjectNames,
  suiteNames,
  suites,
  type TabletProperty,
  type Verdict,
  verdicts,
  type Watcher,
} from './property.ts';
export { abandonedTablets, enterResidue, mayFailToCreate } from './residue.ts';
export { isSafety } from './safety.ts';
export {
  canBeWhole,
  hindersRepairs,
  isHeldBack,
  isPublished,
  keepsSurplus,
  overtimeMs,
  repairWatcher,
  roomsIn,
  settleBoundMs,
  settleMs,
} from './settling.ts';
export { enterStory } from './sharedData/bookkeeping.ts';
export * as Clock from './sharedData/clock.ts';
export * as Folders from './sharedData/folders.ts';
export * as Garbage from './sharedData/garbage.ts';
export * as Jobs from './sharedData/jobs.ts';
export * as Restores from './sharedData/restores.ts';
export { areNamesShared } from './sharedData/sharedNames.ts';
export { hasOneLeader } from './sharedData/storyFaults.ts';
export { mayTakeNeededData } from './sharedData/storyRestore.ts';
export { holdsData } from './sharedData/volumeData.ts';
export * as Slots from './slots.ts';
export { factsOfStaleMark } from './staleMarks.ts';
export { about, subjectOfCommand, subjectOfLoad, subjectOfRows, tabletAt, withItsTablets } from './subject.ts';
export * as Tablets from './tablets.ts';
export { TaskMap, taskMapsByType } from './taskMap.ts';
export * as Tasks from './tasks.ts';
export { mayHaveSuccessor, Twins } from './twins.ts';
export { isUndisturbedLoad, LONGEST_MOMENT_MS } from './undisturbed.ts';
export { factsOfUnrepaired } from './unrepaired.ts';
export { type Witnessed, witnessing } from './witnessed.ts';
