import { type Cited, cited } from '../clauses.ts';
import { type OperationRules, referenceOperationRules } from '../operations/rules.ts';
import type { Profile } from '../profile.ts';
import type { Command, Medium } from '../scenario.ts';
import { cloneTimeoutMs } from './decisions/cloneTimeout.ts';
import type { LoadRules } from './decisions/clusterLoad.ts';
import { type Diagnosis, diagnose, type HealthRules, type TabletFacts, type TabletStatus } from './decisions/health.ts';
import { capacityCoefficient, classifyLoad, type LoadClass, loadScore } from './decisions/loadScore.ts';
import { compareTasks as compareQueued, type Priority, raisePriority } from './decisions/priority.ts';
import { parseWriteQuorum, quorumSize, type WriteQuorum } from './decisions/quorum.ts';
import { documentedReasons, type RedundancyReason } from './decisions/redundancyReasons.ts';
import { isDead } from './decisions/replicaCounts.ts';
import { clampSlotsPerPath, type Slot, type SlotPool, setSlotsPerPath } from './decisions/slots.ts';
import { type ReplicaVersions, updateLastFailedVersion, updateVersion, updateVersions } from './decisions/versions.ts';
import { type RestartRules, referenceRestartRules } from './restartRules.ts';
import type { Backend, CloneKind, RepairHint, Replica, Rowset, State, Tablet, Task, TaskState } from './state.ts';
import { isAvailable, isHealthy } from './state.ts';

/** How many replicas of a tablet reported success, of how many that had to. */
export interface Acknowledgements {
  readonly acknowledged: number;
  readonly quorum: number;
}

/** What the choice of a redundant replica knows of a candidate. */
export interface RedundancyCandidate {
  readonly replica: Replica;
  readonly backend: Backend | undefined;
  readonly complete: boolean;
  /** A finished move has made it superfluous (R23). */
  readonly moved: boolean;
  /** The load score of its backend. */
  readonly score: number;
  /** Reasons that single it out among all replicas of the tablet; only releases have such. */
  readonly comparedReasons?: readonly RedundancyReason[];
}

/** A backend's share in a move between two backends. */
export interface MoveEnd {
  readonly before: number;
  readonly after: number;
}

/**
 * Every decision of the replica document that a system can get wrong, one function each. A mutant is this record with
 * one function replaced.
 */
export interface Rules extends LoadRules, OperationRules, RestartRules {
  /** Why a statement is not even looked at; undefined when it is. `serial` is another number for each state. */
  turnsAway(command: Command, serial: number, state?: State): string | undefined;
  /** Whether a statement is answered with success without being carried out. */
  ignores(command: Command): boolean;
  /** What a client is told of the reason for a refusal. */
  reasonTold(reason: string): string;
  /** How many replicas must report success. */
  quorumSize(replicationNum: number, writeQuorum: WriteQuorum): number;
  /** The value a client wrote, or undefined when it must be refused. */
  parseWriteQuorum(text: string): WriteQuorum | undefined;
  /** What the table keeps when ALTER TABLE names an unknown value; undefined refuses the statement. */
  unknownWriteQuorum(): WriteQuorum | undefined;
  /** The version that the next committed load gets. */
  nextVersion(committedVersion: number, loadsInFlight: number): number;
  /** Whether a load writes to this replica. */
  isWriteTarget(replica: Replica, backendAlive: boolean): boolean;
  /** Whether a load may start with so many replicas to write to. */
  admitsLoad(targets: number, quorum: number, replicationNum: number): boolean;
  /** Whether a load goes on although so many backends failed to store their part. */
  toleratesFailures(failedBackends: number, writeQuorum: WriteQuorum): boolean;
  /** Whether a replica that stored the load counts as holding the data. */
  countsAsSuccess(replica: Replica): boolean;
  /** Whether the load succeeds, given every tablet that it wrote. */
  loadSucceeds(tablets: readonly Acknowledgements[]): boolean;
  /** Whether a tablet of a failed load becomes visible all the same. */
  publishesFailedLoad(tablet: Acknowledgements): boolean;
  /** Whether a replica that holds the version of a committed load lets it become visible; `written`: the load itself has brought it. */
  countsForPublication(written: boolean): boolean;
  /** Whether a committed load may become visible now, given the version it follows. */
  mayPublish(visibleVersion: number, version: number): boolean;
  /** The versions of a replica once a load is visible; `published` says whether it has the data. */
  afterPublish(versions: ReplicaVersions, version: number, published: boolean): ReplicaVersions;
  /** What a report does to the versions that the FE knows. */
  updateVersions(current: ReplicaVersions, version: number, lastFailed: number, lastSuccess: number): ReplicaVersions;
  /** Whether a silent backend counts as dead. */
  isDead(alive: boolean, downMs: number, toleranceMs: number): boolean;
  /** The state of a tablet and how urgent its repair is. */
  diagnose(facts: TabletFacts, rules: HealthRules): Diagnosis;
  /** Whether the checker's round looks at this tablet. */
  checks(bucket: number): boolean;
  /** Whether a tablet with this diagnosis gets a task. */
  needsTask(diagnosis: Diagnosis): boolean;
  /** Whether a tablet already has a task, which forbids another. */
  hasTask(pending: boolean, running: boolean): boolean;
  /** Negative when the first task goes before the second. */
  compareTasks(left: Task, right: Task): number;
  /** How a lagging replica is repaired. */
  cloneKind(replica: Replica): CloneKind;
  /** The newest version that a clone of this kind brings, if its source holds it. */
  clonesUpTo(task: Task, upTo: Profile['repairsUpTo']): number;
  /** Those of the lagging replicas that may be repaired before the others. */
  repairsFirst(lagging: readonly Replica[]): readonly Replica[];
  /** The version that the source of a repair must hold, so that the lagging replica gets further. */
  versionToCopy(visibleVersion: number, lagging: Replica): number;
  /** Whether a clone may copy from this replica. */
  isSource(replica: Replica, backend: Backend | undefined, version: number): boolean;
  /** Whether a clone may run between two backends. */
  mayClone(sourceBackendId: number, destinationBackendId: number): boolean;
  /** Whether a new replica may be put on this backend. */
  isDestination(backend: Backend, holds: boolean): boolean;
  /** Whether the disk has room for a tablet of this size. */
  fits(freeBytes: number, tabletBytes: number): boolean;
  /** Whether a path can take one more clone. */
  hasFreeSlot(slot: Slot): boolean;
  /** Which ends of a clone occupy a slot. */
  occupiesSlot(end: 'source' | 'destination'): boolean;
  /** Whether a clone that ends like this gives its slots back. */
  releasesSlots(ended: TaskState, type?: Task['type']): boolean;
  /** Whether a running clone has to be given up. */
  timesOut(nowMs: number, startedMs: number, timeoutMs: number): boolean;
  /** Whether the FE believes a clone's report. */
  acceptsReport(reportedVersion: number, taskVersion: number): boolean;
  /** Whether a report brings back a task that has ended. */
  revivesTask(): boolean;
  /** What the report of a task that has ended does to the next task of its tablet, which is running. */
  lateReportEffect(): 'none' | 'finishes' | 'freesSlots' | 'freesTablet';
  /** Whether a part of the publication of a load covers the nth of its partitions. */
  publicationCovers(part: 'order' | 'quorum' | 'version', nth: number): boolean;
  /** Those of the sources with a free slot that a clone chooses between. */
  preferredSources(free: readonly Replica[]): readonly Replica[];
  /** Whether destinations are chosen by what the load statistics knew of a backend, rather than by what holds now. */
  trustsStatistics(): boolean;
  /** The medium under which a replica is counted and moved: the one that its table asks for, or that of its disk. */
  countsUnder(): 'table' | 'disk';
  /** The medium to which a replica is moved that is counted under this one. */
  mediumOfMove(counted: Medium): Medium;
  /** The backends that new load statistics describe, given those of the cluster and those of the statistics before. */
  backendsCounted(backends: readonly Backend[], before: readonly Backend[]): readonly Backend[];
  /** Whether an ended task frees its tablet for the next one. */
  freesTablet(ended: TaskState, type?: Task['type']): boolean;
  /** Whether the FE learns that the data of a replica has vanished from its disk. */
  noticesLoss(backend?: Backend, tablet?: Tablet): boolean;
  /** Whether a clone that ends like this takes its unfinished copy away. */
  removesUnfinishedCopy(ended: TaskState, type?: Task['type']): boolean;
  /** Whether an incremental clone that found versions missing asks for a full one. */
  asksForFullClone(): boolean;
  /** Whether the repaired replica is still the same replica. */
  keepsReplica(): boolean;
  /**
   * The order in which redundant replicas go, least first; equal ones are chosen between.
   *
   * @param reasons for which they go, the first one first; those of the documents when absent.
   */
  redundancyRank(candidate: RedundancyCandidate, reasons?: readonly RedundancyReason[]): number;
  /** Whether a replica may go without taking the last complete copy along. */
  mayRemove(candidate: RedundancyCandidate, completeCopies: number): boolean;
  /** Whether a lost replica makes room for its successor although a load that wrote to it is unfinished, and perhaps committed. */
  forcesAtOnce(isCommitted?: boolean): boolean;
  /** How many replicas one task removes. */
  removals(records: number, replicationNum: number): number;
  /** How many replicas a tablet of this partition has, whose table has another number. */
  replicationNumOf(partition: number, table: number): number;
  /** The priority of a task that has waited too long. */
  raisePriority(dynamic: Priority, original: Priority): Priority;
  /** Whether a task has waited for so long that its priority rises. */
  isAged(waitedMs: number, agingMs: number): boolean;
  /** Whether the queue takes one more repair task. */
  admitsTask(queued: number, limit: number, urgent: boolean): boolean;
  /** How long a clone of so many bytes may take. */
  timeoutMs(bytes: number, minMs: number, maxMs: number): number;
  /** How many ended tasks are kept. */
  historyLength(limit: number): number;
  /** The reason that the history shows of a task that ended like this. */
  reasonFor(ended: TaskState, message: string): string;
  /** Whether a tablet with this status is repaired while its table's schema changes. */
  repairsDuringSchemaChange(status: TabletStatus): boolean;
  /** How many of the possible sources are tried for a free slot. */
  sourcesTried(sources: number): number;
  /** Whether the scheduler goes on to the next task when one finds no free slot. */
  goesOnAfterBusy(): boolean;
  /** Whether an attempt that finds no free slot at the source leaves the destination's alone. */
  attemptLeavesSlots(): boolean;
  /** Whether a clone that is reported a second time changes anything. */
  takesRepeatedReport(): boolean;
  /** Whether a replica that is about to go waits for the end of this load. */
  waitsForLoad(loadId: number, watermark: number): boolean;
  /** The number of slots that holds when this one is configured. */
  clampSlots(configured: number): number;
  /** Whether a round of the scheduler takes over a new number of slots before it starts clones, rather than afterwards. */
  updatesSlotsFirst(): boolean;
  /** The pool after a change of the configured number. */
  setSlots(pool: SlotPool, previous: number, next: number): SlotPool;
  /** The slots of a path that comes (back) when it had these before. */
  slotsOfNewPath(slotsPerPath: number, before: Slot | undefined): Slot;
  /** Whether the slots of a path that is gone are forgotten. */
  forgetsSlots(): boolean;
  /** Whether this kind of task takes its slots from those that only balancing uses. */
  usesBalanceSlots(type: 'REPAIR' | 'BALANCE', balanceSlotsPerPath: number): boolean;
  /** The priority with which a hinted tablet is repaired. */
  hintedPriority(priority: Priority): Priority;
  /** Whether ADMIN REPAIR TABLE raises this waiting task. */
  raisesPending(task: Task, hinted: boolean): boolean;
  /** Whether the start delay is skipped for a hinted tablet. */
  skipsDelay(priority: Priority): boolean;
  /** The hints once these are given as well. */
  addHints(hints: readonly RepairHint[], given: readonly RepairHint[]): readonly RepairHint[];
  /** Whether ADMIN CANCEL REPAIR TABLE withdraws this hint. */
  withdraws(hint: RepairHint, tableId: number, partitionIds: readonly number[]): boolean;
  /** Whether ADMIN CANCEL REPAIR TABLE ends the waiting tasks of the table. */
  cancelEndsTasks(): boolean;
  /** Whether a hint is over. */
  isHintOver(nowMs: number, untilMs: number): boolean;
  /** The hints that a new leader knows of. */
  hintsAfterLeaderChange(hints: readonly RepairHint[]): readonly RepairHint[];
  /** Whether a new leader knows which replicas are bad. */
  keepsBadMarks(): boolean;
  /** Whether running clones keep their slots when a waiting task is purged from the queue. */
  purgeKeepsSlots(): boolean;
  /** Whether a new leader knows which backends are being decommissioned. */
  keepsDecommissions(): boolean;
  /** Whether the tablets are checked anew by a new leader. */
  newLeaderChecks(): boolean;
  /** Whether load statistics have to be made anew. */
  areStale(ageMs: number, intervalMs: number): boolean;
  /** Whether balancing goes on with this switch. */
  balances(disabled: boolean): boolean;
  /** Whether balancing goes on although so many moves are remembered that came to nothing. */
  balancesAfter(failedMoves: number): boolean;
  /** How many moves may wait or run. */
  mostMoves(limit: number): number;
  /** Whether a tablet with this diagnosis may be moved. */
  isMovable(status: TabletStatus): boolean;
  /** Whether backends of these classes are balanced with each other. */
  balancesBetween(source: LoadClass, destination: LoadClass): boolean;
  /** Whether a move evens the load of two backends out. */
  improves(source: MoveEnd, destination: MoveEnd): boolean;
  /** Whether a path of this medium may take a tablet that asks for another while there are paths of the right one. */
  suitsMedium(medium: Medium, wanted: Medium): boolean;
  /** Whether a waiting move is carried out for a tablet with this status. */
  executesMove(status: TabletStatus): boolean;
  /** Whether the replica on the backend with the higher load goes before the copy is made. */
  removesBeforeCopying(): boolean;
  /** Whether the leader remembers which replica a finished move has made superfluous. */
  remembersMoved(): boolean;
  /** Whether a new copy that is behind is repaired before anything of its tablet is removed. */
  marksForFurtherRepair(): boolean;
  /** How much the use of a backend's disks counts in its load score. */
  capacityCoefficient(usedShare: number, highWater: number): number;
  /** The loads whose rows arrive when a clone copies this rowset. */
  copiedLoads(rowset: Rowset, clone: CloneKind): readonly string[];
  /** The version that the FE records of a replica whose copy has this one. */
  versionAfterClone(copied: number, visible: number): number;
  /** Whether a replica is bad once an operator has set this status. */
  isBadAfter(status: 'bad' | 'ok'): boolean;
  /** How many backends can be given replicas when one is decommissioned; `isAvailable`: it is among those that can now. */
  backendsLeft(available: number, isAvailable: boolean): number;
  /** Whether a new table may have replicas on this backend. */
  takesNewTables(backend: Backend): boolean;
  /** Whether CANCEL DECOMMISSION BACKEND ends a decommission. */
  cancelsDecommission(): boolean;
  /** Whether a decommissioned backend with so many tablets leaves the cluster, which may be configured. */
  leaves(tablets: number, isConfigured: boolean): boolean;
  /** How a clone ends from or to a backend that has left the cluster. */
  endOfClone(): TaskState;
  /** Whether a query may read this replica. */
  isReadable(replica: Replica, backendAlive: boolean, visibleVersion: number): boolean;
}

/** Whether a reason to remove a replica applies to it. */
function applies(reason: RedundancyReason, candidate: RedundancyCandidate): boolean {
  const { replica, backend, complete, moved, comparedReasons } = candidate;
  switch (reason) {
    case 'backend dropped':
      return backend === undefined;
    case 'bad':
      return replica.bad;
    case 'backend dead':
      return backend?.alive === false;
    case 'backend unavailable':
      return backend !== undefined && !isAvailable(backend);
    case 'unfinished or leaving':
      return replica.state === 'CLONE' || replica.state === 'DECOMMISSION';
    case 'backend decommissioned':
      return backend?.decommissioned === true;
    case 'failed version':
      return replica.lastFailedVersion > 0;
    case 'lagging':
      return !complete;
    case 'moved':
      return moved;
    default:
      return comparedReasons?.includes(reason) === true;
  }
}

function ranked(candidate: RedundancyCandidate, reasons = documentedReasons): number {
  const rank = reasons.findIndex((reason) => applies(reason, candidate));
  return rank < 0 ? reasons.length : rank;
}

/** What may be lost when shares and scores are added up. */
const ROUNDING = 1e-6;

/** The documents' own decisions, each with the clauses that it carries out. */
export const citedRules: Cited<Rules> = {
  turnsAway: cited(['R04', 'R13', 'R21'], () => undefined),
  ignores: cited(['R01', 'R04'], () => false),
  reasonTold: cited(['R03', 'R04'], (reason) => reason),
  quorumSize: cited(['R03'], quorumSize),
  parseWriteQuorum: cited(['R04'], parseWriteQuorum),
  unknownWriteQuorum: cited(['R04'], () => undefined),
  nextVersion: cited(['R02'], (committedVersion) => committedVersion + 1),
  isWriteTarget: cited(['R02'], (replica, backendAlive) => backendAlive && !replica.bad && replica.state !== 'CLONE'),
  admitsLoad: cited(['R03', 'R13'], (targets, quorum) => targets >= quorum),
  toleratesFailures: cited(['R03', 'R13'], () => true),
  countsAsSuccess: cited(
    ['R05'],
    (replica) => replica.lastFailedVersion < 0 && !replica.bad && replica.state !== 'CLONE',
  ),
  loadSucceeds: cited(['R03'], (tablets) => tablets.every((tablet) => tablet.acknowledged >= tablet.quorum)),
  publishesFailedLoad: cited(['R03'], () => false),
  countsForPublication: cited(['R02', 'R13'], () => true),
  mayPublish: cited(['R02'], (visibleVersion, version) => version === visibleVersion + 1),
  afterPublish: cited(['R05'], (versions, version, published) =>
    published ? updateVersion(versions, version) : markFailed(versions, version),
  ),
  updateVersions: cited(['R05'], updateVersions),
  isDead: cited(['R06', 'R08'], isDead),
  diagnose: cited(['R01', 'R06', 'R07', 'R08', 'R11', 'R14'], diagnose),
  checks: cited(['R06', 'R14'], () => true),
  needsTask: cited(['R06', 'R09'], (diagnosis) => diagnosis.status !== 'HEALTHY'),
  hasTask: cited(['R09'], (pending, running) => pending || running),
  compareTasks: cited(['R09'], (left, right) => compareQueued(left, right) || left.id - right.id),
  cloneKind: cited(['R07', 'R08'], (replica) => (replica.tooFarBehind ? 'full' : 'incremental')),
  clonesUpTo: cited(['R10', 'R14'], ({ clone, visibleVersion, committedVersion }, upTo) =>
    clone === 'incremental' && upTo === 'visible' ? visibleVersion : Math.max(visibleVersion, committedVersion),
  ),
  // Interpretation 8: one that misses each load must not keep those from their repair that are further behind.
  repairsFirst: cited(['R07', 'R14'], (lagging) => {
    const least = Math.min(...lagging.map(({ version }) => version));
    return lagging.filter(({ version }) => version === least);
  }),
  versionToCopy: cited(['R07', 'R14'], (visibleVersion, lagging) => Math.max(visibleVersion, lagging.version + 1)),
  isSource: cited(['R10'], isHealthy),
  mayClone: cited(['R10'], (source, destination) => source !== destination),
  isDestination: cited(['R01', 'R08'], (backend, holds) => isAvailable(backend) && !holds),
  fits: cited(['R08'], (freeBytes, tabletBytes) => freeBytes >= tabletBytes),
  hasFreeSlot: cited(['R29'], (slot) => slot.available > 0),
  occupiesSlot: cited(['R29'], () => true),
  releasesSlots: cited(['R29'], () => true),
  timesOut: cited(['R11', 'R14'], (nowMs, startedMs, timeoutMs) => nowMs - startedMs > timeoutMs),
  acceptsReport: cited(['R10', 'R11'], (reportedVersion, taskVersion) => reportedVersion >= taskVersion),
  revivesTask: cited(['R09', 'R11'], () => false),
  lateReportEffect: cited(['R10', 'R11'], () => 'none'),
  publicationCovers: cited(['R02'], () => true),
  preferredSources: cited(['R10'], (free) => free),
  trustsStatistics: cited(['R08', 'R25'], () => false),
  mediumOfMove: cited(['R24'], (counted) => counted),
  countsUnder: cited(['R24', 'R25'], () => 'table'),
  backendsCounted: cited(['R25'], (backends) => backends),
  freesTablet: cited(['R09', 'R14'], () => true),
  noticesLoss: cited(['R06', 'R14'], () => true),
  removesUnfinishedCopy: cited(['R10', 'R11'], () => true),
  asksForFullClone: cited(['R07', 'R08'], () => true),
  keepsReplica: cited(['R07'], () => true),
  redundancyRank: cited(['R11'], ranked),
  mayRemove: cited(['R11', 'R12'], (candidate, completeCopies) => !candidate.complete || completeCopies > 1),
  forcesAtOnce: cited(['R08', 'R14'], () => true),
  removals: cited(['R11'], () => 1),
  replicationNumOf: cited(['R01', 'R03'], (partition) => partition),
  raisePriority: cited(['R21'], raisePriority),
  isAged: cited(['R21'], (waitedMs, agingMs) => waitedMs >= agingMs),
  admitsTask: cited(['R09', 'R21'], (queued, limit, urgent) => urgent || queued <= limit),
  timeoutMs: cited(['R28'], cloneTimeoutMs),
  historyLength: cited(['R28'], (limit) => limit),
  reasonFor: cited(['R28'], (_ended, message) => message),
  repairsDuringSchemaChange: cited(['R09'], (status) => status === 'VERSION_INCOMPLETE'),
  sourcesTried: cited(['R29'], (sources) => sources),
  goesOnAfterBusy: cited(['R29'], () => true),
  attemptLeavesSlots: cited(['R29'], () => true),
  takesRepeatedReport: cited(['R10', 'R11'], () => false),
  waitsForLoad: cited(['R11'], (loadId, watermark) => loadId < watermark),
  clampSlots: cited(['R30'], clampSlotsPerPath),
  updatesSlotsFirst: cited(['R30'], () => true),
  setSlots: cited(['R30'], setSlotsPerPath),
  slotsOfNewPath: cited(['R29', 'R30'], (slotsPerPath) => ({ total: slotsPerPath, available: slotsPerPath })),
  forgetsSlots: cited(['R29', 'R30'], () => true),
  usesBalanceSlots: cited(['R31'], (type, balanceSlotsPerPath) => type === 'BALANCE' && balanceSlotsPerPath > 0),
  hintedPriority: cited(['R21'], () => 'VERY_HIGH'),
  raisesPending: cited(['R21'], (_task, hinted) => hinted),
  skipsDelay: cited(['R21'], (priority) => priority === 'VERY_HIGH'),
  addHints: cited(['R21'], (hints, given) => [
    ...hints,
    ...given.filter((hint) => !hints.some(({ partitionId }) => partitionId === hint.partitionId)),
  ]),
  withdraws: cited(
    ['R22'],
    (hint, tableId, partitionIds) => hint.tableId === tableId && partitionIds.includes(hint.partitionId),
  ),
  cancelEndsTasks: cited(['R22'], () => false),
  isHintOver: cited(['R21', 'R22'], (nowMs, untilMs) => nowMs >= untilMs),
  hintsAfterLeaderChange: cited(['R22'], () => []),
  purgeKeepsSlots: cited(['R29'], () => true),
  keepsBadMarks: cited(['R12', 'R22'], () => true),
  keepsDecommissions: cited(['R14', 'R22'], () => true),
  newLeaderChecks: cited(['R22'], () => true),
  loadScore: cited(['R25', 'R26'], loadScore),
  capacityCoefficient: cited(['R26'], capacityCoefficient),
  classifyLoad: cited(['R25'], classifyLoad),
  areStale: cited(['R25'], (ageMs, intervalMs) => ageMs >= intervalMs),
  balances: cited(['R23'], (disabled) => !disabled),
  balancesAfter: cited(['R23', 'R27'], () => true),
  mostMoves: cited(['R27'], (limit) => limit),
  isMovable: cited(['R27'], (status) => status === 'HEALTHY'),
  balancesBetween: cited(['R23', 'R25'], (source, destination) => source === 'HIGH' && destination === 'LOW'),
  improves: cited(
    ['R23'],
    (source, destination) =>
      source.after >= destination.after - ROUNDING &&
      source.before - destination.before - (source.after - destination.after) > ROUNDING,
  ),
  suitsMedium: cited(['R24'], (medium, wanted) => medium === wanted),
  executesMove: cited(['R23'], (status) => status === 'HEALTHY'),
  removesBeforeCopying: cited(['R23'], () => false),
  remembersMoved: cited(['R23'], () => true),
  marksForFurtherRepair: cited(['R11', 'R23'], () => true),
  copiedLoads: cited(['R10'], (rowset) => rowset.loads),
  versionAfterClone: cited(['R05', 'R10'], (copied) => copied),
  isBadAfter: cited(['R17'], (status) => status === 'bad'),
  backendsLeft: cited(['R01'], (available, isOneOfThem) => available - (isOneOfThem ? 1 : 0)),
  takesNewTables: cited(['R01'], (backend) => isAvailable(backend)),
  cancelsDecommission: cited(['R01', 'R14'], () => true),
  leaves: cited(['R14'], (tablets, isConfigured) => isConfigured && tablets === 0),
  endOfClone: cited(['R28'], () => 'CANCELLED'),
  ...referenceOperationRules,
  ...referenceRestartRules,
  isReadable: cited(
    ['R12'],
    (replica, backendAlive, visibleVersion) =>
      backendAlive &&
      !replica.bad &&
      (replica.state === 'NORMAL' || replica.state === 'DECOMMISSION') &&
      replica.lastFailedVersion < 0 &&
      replica.version >= visibleVersion,
  ),
};

/** The documents' own decisions. */
export const referenceRules: Rules = citedRules;

/** The versions of a replica that missed `version` (loads.md#publication). */
function markFailed(versions: ReplicaVersions, version: number): ReplicaVersions {
  return updateLastFailedVersion(versions, Math.max(versions.lastFailedVersion, version));
}
