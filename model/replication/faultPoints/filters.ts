import { type Cited, cited } from '../../clauses.ts';
import type { Medium } from '../../scenario.ts';
import type { Priority } from '../decisions/priority.ts';
import type { Backend, Replica, State, Tablet, Task, TaskState } from '../state.ts';

/** Fault points that change a value on its way. The reference gives the value back as it is. */
export interface Filters {
  /** How many of the possible sources are tried for a free slot. */
  sourcesTried(sources: number): number;
  /** Those of the sources with a free slot that a clone chooses between. */
  preferredSources(free: readonly Replica[]): readonly Replica[];
  /** Those of the backends, the least loaded first, that are offered a replica. */
  takers<Taker extends { readonly backend: { readonly id: number } }>(ascending: readonly Taker[]): readonly Taker[];
  /** Source and destination of a move that evens out numbers of replicas. */
  endsByCount(fullest: Backend, emptiest: Backend): readonly [Backend, Backend];
  /** The size by which the balancer reckons whether the move of a replica helps. */
  bytesOfMove(bytes: number, tablet: Tablet, state: State): number;
  /** The medium to which a replica is moved that is counted under this one. */
  mediumOfMove(counted: Medium): Medium;
  /** The backends that new load statistics describe, given those of the cluster and those of the statistics before. */
  backendsCounted(backends: readonly Backend[], before: readonly Backend[]): readonly Backend[];
  /** How many moves may wait or run. */
  mostMoves(limit: number): number;
  /** How many ended tasks are kept. */
  historyLength(limit: number): number;
  /** The reason that the history shows of a task that ended like this. */
  reasonFor(ended: TaskState, message: string): string;
  /** What a client is told of the reason for a refusal. */
  reasonTold(reason: string): string;
  /** How many bytes the history says that a clone has copied; -1 for nothing. */
  bytesTold(copied: number): number;
  /** The version that the FE records of a replica whose copy has this one. */
  versionAfterClone(copied: number, visible: number): number;
  /** How many replicas a tablet of this partition has, whose table has another number. */
  replicationNumOf(partition: number, table: number): number;
  /** Whether ADMIN REPAIR TABLE raises this waiting task. */
  raisesPending(task: Task, hinted: boolean): boolean;
  /** The original priority of a waiting task that a hint has given another one. */
  originAfterHint(original: Priority, hinted: Priority): Priority;
  /** The writes that a read finds in a copy which holds these. */
  loadsRead(held: readonly string[]): readonly string[];
  /** The state once a statement has shown something. */
  afterShow(state: State): State;
}

export const referenceFilters: Cited<Filters> = {
  sourcesTried: cited(['R29'], (sources) => sources),
  preferredSources: cited(['R10'], (free) => free),
  takers: cited(['R23'], (ascending) => ascending),
  endsByCount: cited(['R23'], (fullest, emptiest) => [fullest, emptiest]),
  bytesOfMove: cited(['R23'], (bytes) => bytes),
  mediumOfMove: cited(['R24'], (counted) => counted),
  backendsCounted: cited(['R25'], (backends) => backends),
  mostMoves: cited(['R27'], (limit) => limit),
  historyLength: cited(['R28'], (limit) => limit),
  reasonFor: cited(['R28'], (_ended, message) => message),
  reasonTold: cited(['R03', 'R04'], (reason) => reason),
  bytesTold: cited(['R28'], (copied) => copied),
  versionAfterClone: cited(['R05', 'R10'], (copied) => copied),
  replicationNumOf: cited(['R01', 'R03'], (partition) => partition),
  raisesPending: cited(['R21'], (_task, hinted) => hinted),
  originAfterHint: cited(['R21'], (_original, hinted) => hinted),
  loadsRead: cited(['R02'], (held) => held),
  afterShow: cited(['R15', 'R16', 'R17', 'R18', 'R19', 'R20'], (state) => state),
};
