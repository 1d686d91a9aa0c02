import type { BackendView, TabletView } from '../../adapters/adapter.ts';
import { at } from '../../model/util/vector.ts';
import type { SlotsRow, TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  excuses,
  Faults,
  Limits,
  type Say,
  Slots,
  type Step,
  Tablets,
  Tasks,
} from '../questions/index.ts';
import { isHalfEmpty, UNSHOWN } from './moves.ts';

/** Judges a move that waits through a round while repairs have all their slots at one of its ends (R31). */
export function judgeWaitingMove(step: Step, say: Say, task: TaskRow): void {
  const { before, after, command, profile } = step;
  const lastsOneRound = command.do === 'advance' && command.seconds * 1000 >= profile.schedulerIntervalMs;
  const was = lastsOneRound ? Tasks.sameIn(before.pending, task) : undefined;
  const tablet = was && Cluster.tabletWithId(after, task.TabletId);
  if (was === undefined || tablet === undefined) return;
  const move = { task, was, tablet, ...possibleEnds(step, task, tablet) };
  if (!lacksRepairSlot(move) || mayWait(say, step, move)) return;
  say.exercised();
  if (![...move.sources, ...move.destinations].some((path) => isFullOfMoves(step, path)))
    about(say, task).violated(
      'move blocked by repairs',
      `a move of tablet ${task.TabletId} waits, although its own slots are free`,
    );
}

/** The paths that a move may use. */
type Ends = Readonly<Record<'sources' | 'destinations', readonly SlotsRow[]>>;

interface WaitingMove extends Ends {
  /** As it waits after the step, and as it waited before. */
  readonly task: TaskRow;
  readonly was: TaskRow;
  readonly tablet: TabletView;
}

/** A task need not show its ends before it starts. Then it may read any replica, and write wherever there is none. */
function possibleEnds({ after }: Step, task: TaskRow, tablet: TabletView): Ends {
  const paths = (backend: string, path: string, hasReplica: boolean): readonly SlotsRow[] =>
    after.slots.filter(({ BeId, PathHash }) =>
      backend === UNSHOWN
        ? (Tablets.rowOn(tablet, BeId) !== undefined) === hasReplica
        : BeId === backend && (path === UNSHOWN || PathHash === path),
    );
  return { sources: paths(task.SrcBe, task.SrcPath, true), destinations: paths(task.DestBe, task.DestPath, false) };
}

/** Whichever of its possible paths the move takes. */
function lacksRepairSlot({ sources, destinations }: Ends): boolean {
  if (sources.length === 0 || destinations.length === 0) return false;
  return [sources, destinations].some((paths) => paths.every(({ AvailSlots }) => AvailSlots <= 0));
}

function isFullOfMoves({ before, after, profile }: Step, path: SlotsRow): boolean {
  const moves = [...before.running, ...after.running].filter((task) => task.Type === 'BALANCE');
  return moves.filter((task) => Slots.areUsedBy(task, path)).length >= profile.balanceSlotsPerPath;
}

const mayWait = excuses<[Step, WaitingMove]>({
  'the move may have become pointless': (step, move) => !isStillMovable(step, move),
  'the scheduler may have had no round yet': (step, { task, was }) => !Slots.wasTried(step, was, task),
  'a move that shows no paths may wait for something else': (step, { task }) =>
    [task.SrcPath, task.DestPath].includes(UNSHOWN) && !isEveryWayOpen(step),
});

function isStillMovable(step: Step, { tablet, destinations }: WaitingMove): boolean {
  const { before, after } = step;
  if (at(before.tablets, tablet.index) !== tablet || before.backends !== after.backends) return false;
  if (Cluster.isAltering(step, tablet.table) || !Tablets.isHealthy(tablet, after)) return false;
  return destinations.every(({ BeId }) => isInService(Cluster.backendWithId(after, BeId)));
}

function isInService(backend: BackendView | undefined): boolean {
  return backend?.alive === true && !backend.decommissioned;
}

/** No move has run in the step, and every backend could take one. A running cluster does not show the moves of others. */
function isEveryWayOpen({ before, after, ledger, isRunning }: Step): boolean {
  if (isRunning === true || Limits.isBalancingOff(ledger) || ledger.crashed.size + ledger.dropped.size > 0)
    return false;
  if ([...before.running, ...after.running, ...after.ended].some(({ Type }) => Type === 'BALANCE')) return false;
  if (after.pending.some(({ Type, FailedRunning }) => Type === 'BALANCE' && FailedRunning > 0)) return false;
  return after.backends.every((backend) => isInService(backend) && Faults.disksOf(ledger, backend).every(isHalfEmpty));
}
