import { type Cited, cited } from '../../clauses.ts';
import type { Command } from '../../scenario.ts';
import type { Acknowledgements } from '../../writeQuorum/rules.ts';
import type { WriteQuorum } from '../decisions/quorum.ts';
import type { ReplicaVersions } from '../decisions/versions.ts';
import type { Backend, CloneKind, Replica, Rowset, State, Task } from '../state.ts';

/**
 * Fault points that switch on behaviour which the reference does not have. The model never asks them. The code that does, and
 * the behaviour itself, are in `adapters/planted/`.
 */
export interface Switches {
  /** Why a statement is not even looked at; undefined when it is. `serial` is another number for each state. */
  turnsAway(command: Command, serial: number, state?: State): string | undefined;
  /** Whether a statement is answered with success without being carried out. */
  ignores(command: Command): boolean;
  /** What else has changed once a table is dropped; `former` is the state before. */
  changesWithDrop(state: State, former: State): Partial<State> | undefined;
  /** What the table keeps when ALTER TABLE names an unknown value; undefined refuses the statement. */
  unknownWriteQuorum(): WriteQuorum | undefined;
  /** Whether a load goes on although so many backends failed to store their part. */
  toleratesFailures(failedBackends: number, writeQuorum: WriteQuorum): boolean;
  /** Whether a load goes on to its commit although only so many replicas of a tablet have stored it. */
  awaitsCommit(written: number, quorum: number): boolean;
  /** Whether a tablet of a failed load becomes visible all the same. */
  publishesFailedLoad(tablet: Acknowledgements): boolean;
  /** Whether a load is committed as soon as it is prepared. */
  commitsWhenPrepared(): boolean;
  /**
   * The versions of a replica that was made after a prepared load was written, once that is visible; undefined when it lags.
   * `madeBy` is undefined if this leader has finished no clone to it.
   */
  versionsOfLatecomer(replica: Replica, version: number, madeBy: Task['type'] | undefined): ReplicaVersions | undefined;
  /** Whether a report brings back a task that has ended. */
  revivesTask(): boolean;
  /** What the report of a task that has ended does to the next task of its tablet, which is running. */
  lateReportEffect(): 'none' | 'finishes' | 'finishesElsewhere' | 'freesSlots' | 'freesTablet';
  /** Whether a clone that is reported a second time changes anything. */
  takesRepeatedReport(): boolean;
  /** What a tablet report that was made before a clone or a load does to a replica after it. */
  staleReportEffect(): 'none' | 'dropsReplica' | 'lowersVersion';
  /** Whether the new replica of this repair is marked bad as soon as it is finished. */
  condemnsClone(taskId: number): boolean;
  /** Whether destinations are chosen by what the load statistics knew of a backend, rather than by what holds now. */
  trustsStatistics(): boolean;
  /** Whether the repaired replica is still the same replica. */
  keepsReplica(): boolean;
  /** The loads whose rows arrive when a clone copies this rowset. */
  copiedLoads(rowset: Rowset, clone: CloneKind): readonly string[];
  /** Whether a repair whose clone has failed so often waits again instead of ending. */
  requeues(failures: number): boolean;
  /** Whether a task whose full clone has failed is filed as FINISHED. */
  hidesFailure(): boolean;
  /** Whether a repair removes what it has made redundant before it is marked as finished. */
  trimsAfterClone(): boolean;
  /** Whether the task that has removed a lost replica goes on to make its successor. */
  rebuildsInOneTask(): boolean;
  /** Whether the scheduler goes on to the next task when one finds no free slot. */
  goesOnAfterBusy(): boolean;
  /** Whether a task keeps its former time of visit when a visit leaves it waiting, or running. */
  forgetsVisit(list: 'pending' | 'running'): boolean;
  /** Whether an attempt that finds no free slot at the source leaves the destination's alone. */
  attemptLeavesSlots(): boolean;
  /** Whether running clones keep their slots when a waiting task is purged from the queue. */
  purgeKeepsSlots(): boolean;
  /** Whether ADMIN CANCEL REPAIR TABLE ends the waiting tasks of the table. */
  cancelEndsTasks(): boolean;
  /** Whether balancing goes on although so many moves are remembered that came to nothing. */
  balancesAfter(failedMoves: number): boolean;
  /** Whether balancing goes on while so many repairs wait. */
  balancesBeside(waiting: number): boolean;
  /** Whether a move is not even tried while repairs have all their slots at one of its ends. */
  movesYieldToRepairs(): boolean;
  /** Whether a move whose disk has no free slot takes any other disk of its destination. */
  evadesBusyDisk(): boolean;
  /** Whether moves are picked in a round that has made no new load statistics. */
  picksInEveryRound(): boolean;
  /** Whether the replica on the backend with the higher load goes before the copy is made. */
  removesBeforeCopying(): boolean;
  /** What a new leader knows differently, besides its empty queues; `former` is the state of the leader before it. */
  changesWithLeader(state: State, former: State): Partial<State> | undefined;
  /** The record of a replica as a new leader finds it; undefined when it is lost. */
  replicaOfNewLeader(replica: Replica, former: State): Replica | undefined;
  /** Whether a new leader knows which replicas are bad. */
  keepsBadMarks(): boolean;
  /** Whether a new leader knows which backends are being decommissioned. */
  keepsDecommissions(): boolean;
  /** Whether the tablets are checked anew by a new leader. */
  newLeaderChecks(): boolean;
  /** What the FE knows differently once this backend has restarted. */
  changesWithRestart(state: State, backend: Backend): Partial<State> | undefined;
  /** The record of a replica once its backend has restarted. */
  replicaAfterRestart(replica: Replica): Replica;
}

export const referenceSwitches: Cited<Switches> = {
  turnsAway: cited(['R04', 'R13', 'R21'], () => undefined),
  ignores: cited(['R01', 'R04'], () => false),
  changesWithDrop: cited(['R06'], () => undefined),
  unknownWriteQuorum: cited(['R04'], () => undefined),
  toleratesFailures: cited(['R03', 'R13'], () => true),
  awaitsCommit: cited(['R02', 'R03'], () => true),
  publishesFailedLoad: cited(['R03'], () => false),
  commitsWhenPrepared: cited(['R02'], () => false),
  versionsOfLatecomer: cited(['R05'], () => undefined),
  revivesTask: cited(['R09', 'R11'], () => false),
  lateReportEffect: cited(['R10', 'R11'], () => 'none'),
  takesRepeatedReport: cited(['R10', 'R11'], () => false),
  staleReportEffect: cited(['R10', 'R11'], () => 'none'),
  condemnsClone: cited(['R06', 'R10'], () => false),
  trustsStatistics: cited(['R08', 'R25'], () => false),
  keepsReplica: cited(['R07'], () => true),
  copiedLoads: cited(['R10'], (rowset) => rowset.loads),
  requeues: cited(['R09', 'R28'], () => false),
  hidesFailure: cited(['R11', 'R28'], () => false),
  trimsAfterClone: cited(['R11'], () => false),
  rebuildsInOneTask: cited(['R08', 'R11'], () => false),
  goesOnAfterBusy: cited(['R29'], () => true),
  forgetsVisit: cited(['R28'], () => false),
  attemptLeavesSlots: cited(['R29'], () => true),
  purgeKeepsSlots: cited(['R29'], () => true),
  cancelEndsTasks: cited(['R22'], () => false),
  balancesAfter: cited(['R23', 'R27'], () => true),
  balancesBeside: cited(['R23', 'R31'], () => true),
  movesYieldToRepairs: cited(['R31'], () => false),
  evadesBusyDisk: cited(['R24'], () => false),
  picksInEveryRound: cited(['R27'], () => false),
  removesBeforeCopying: cited(['R23'], () => false),
  changesWithLeader: cited(['R22'], () => undefined),
  replicaOfNewLeader: cited(['R05', 'R22'], (replica) => replica),
  keepsBadMarks: cited(['R12', 'R22'], () => true),
  keepsDecommissions: cited(['R14', 'R22'], () => true),
  newLeaderChecks: cited(['R22'], () => true),
  changesWithRestart: cited(['R06'], () => undefined),
  replicaAfterRestart: cited(['R05', 'R06'], (replica) => replica),
};
