import type { Command, Outcome } from '../../scenario.ts';
import type { WriteQuorum } from '../decisions/quorum.ts';
import type {
  Backend,
  CloneEnd,
  CloneKind,
  Copy,
  LoadTransaction,
  Replica,
  State,
  Table,
  Tablet,
  TabletWrite,
  Task,
  TaskState,
} from '../state.ts';

/**
 * The places at which the model lets foreign code run. The reference has none of these members, so `planted.name?.(...)` does
 * nothing there. `adapters/planted/` gives them to mutants and variants. `Step` is the step in the making.
 */
export interface Effects<Step> {
  /** The answer to a command that is not carried out. */
  answerInstead?(draft: Step, command: Command): Outcome | undefined;
  /** Time is about to pass, in which tablet reports arrive. */
  beforeWait?(draft: Step): void;
  afterDrop?(draft: Step, former: State): void;
  afterRestart?(draft: Step, backend: Backend): void;
  afterLeaderChange?(draft: Step, former: State): void;
  afterCancelRepair?(draft: Step, partitionIds: readonly number[]): void;

  /** What a table keeps in place of an unknown write quorum. */
  quorumForUnknown?(draft: Step): WriteQuorum | undefined;
  /** Why a load ends once one tablet is written. */
  refusalOfWrite?(draft: Step, tablet: Tablet, written: number, quorum: number): string | undefined;
  /** Why a load ends once all tablets are written. */
  refusalOfLoad?(draft: Step, table: Table, writes: readonly TabletWrite[]): string | undefined;
  afterFailedCommit?(draft: Step, table: Table, load: LoadTransaction): void;
  afterPrepare?(draft: Step, label: string): void;
  /** A commit has made a load visible at once; `former` is one of its tablets before that. */
  afterVisibleCommit?(draft: Step, load: LoadTransaction, former: Tablet): void;

  /** What the choice of a destination takes a backend to be. */
  backendAsKnown?(draft: Step, backend: Backend): Backend;
  /** A repair has found this destination, but no source. */
  withoutSource?(draft: Step, destination: CloneEnd): void;
  /** Whether the round of the scheduler ends after this task. */
  endsRound?(draft: Step, task: Task): boolean;
  beforeTaskEnds?(draft: Step, task: Task, ended: TaskState): void;
  /** Whether a task that has removed a lost replica was kept instead of being finished. */
  keepsTaskAfterRemoval?(draft: Step, task: Task): boolean;

  /** What a clone reads of its source. */
  sourceAsRead?(draft: Step, source: Copy, clone: CloneKind): Copy;
  afterAccept?(draft: Step, tablet: Tablet, before: Replica, after: Replica): void;
  afterClone?(draft: Step, task: Task): void;
  /** Whether a task whose clone has failed was kept instead of being cancelled. */
  keepsFailedTask?(draft: Step, task: Task, reason: string): boolean;
  afterLateReport?(draft: Step, task: Task): void;

  /** Whether no moves are picked in this round. */
  holdsBalancing?(draft: Step): boolean;
  /** A round of the scheduler has made no new load statistics. */
  betweenStatistics?(draft: Step): void;
  /** Whether a move that could be tried now stays in the queue. */
  holdsMove?(draft: Step, task: Task, source: CloneEnd, destination: CloneEnd): boolean;
  afterMoveStarts?(draft: Step, ordinal: number, source: CloneEnd): void;
}
