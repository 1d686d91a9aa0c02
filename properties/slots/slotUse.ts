import type { SlotsRow, TaskRow } from '../../model/views/replication.ts';
import { judgeWaitingMove } from '../balancing/waitingMoves.ts';
import {
  about,
  cases,
  convention,
  declarable,
  excuses,
  Limits,
  type Property,
  type Say,
  Slots,
  type Step,
  stated,
  Tablets,
  Tasks,
} from '../questions/index.ts';
import { heldOn } from './heldSlots.ts';

const described = { level: 'must', suite: 'balancing', needs: ['advance'] } as const;

/** Free slots are used: by repairs that need no busy path, and by moves those that are theirs (R29, R31; clones.md#slots). */
export const slotUseProperties: readonly Property[] = [
  {
    ...described,
    form: 'step',
    of: 'all',
    id: 'SL-6',
    title: 'a disk without a free slot does not hold up tasks that need only other disks',
    clauses: ['R29'],
    occasions: ['stallClones'],
    basis: convention('TabletScheduler', 'a task that finds no slot is put back, and the round goes on with the next'),
    only: ['advance'],
    judge: (step, say) => {
      const hasBusyPath = step.after.slots.some((path) => path.AvailSlots <= 0);
      for (const waiting of cases(say, hasBusyPath ? Slots.waitedFor(step, say) : []))
        if (waiting.sources.some(Slots.areFree)) judgeWaiting(step, say, waiting, 'blocked by another path');
    },
  },
  {
    ...described,
    form: 'step',
    of: 'all',
    id: 'SL-12',
    title: 'if the disk of one source replica has no free slot, a clone copies from another replica',
    clauses: ['R29'],
    occasions: ['stallClones'],
    basis: convention('TabletSchedCtx', 'every healthy replica is tried as the source, in every round'),
    only: ['advance'],
    judge: (step, say) => {
      for (const waiting of cases(say, Slots.waitedFor(step, say)))
        if (waiting.sources.some(Slots.areBusy)) judgeWaiting(step, say, waiting, 'gave up at a busy source');
    },
  },
  {
    ...described,
    form: 'step',
    of: 'all',
    id: 'SL-9',
    title: 'balancing has slots of its own, which repairs cannot take and which it does not exceed',
    clauses: ['R31'],
    occasions: ['stallClones'],
    basis: declarable(
      stated('Resource control', 'two slots are for balancing alone, so that repairs cannot hold it up', 'R31'),
      'scheduler_interval_ms',
    ),
    judge: judgeBalanceSlots,
  },
];

/** Why a repair on a real system may have waited through the step although its slots are free at both looks. */
const mayHaveHadNoChance = excuses<[Step, Slots.WaitingRepair]>({
  'a clone that has ended may have had the slot': ({ isReal, isRunning, after }, waiting) =>
    isReal === true && after.ended.some((clone) => isRunning === true || wasInTheWay(clone, waiting)),
  'a slot is shown as free that a clone uses': (step, { destination, sources }) =>
    step.isReal === true && [destination, ...sources].flat().some(({ is }) => is.AvailSlots > 0 && isFilled(step, is)),
  'the scheduler may have had no round yet': ({ isRunning, before, after, profile }, { task, was }) =>
    isRunning === true &&
    task.FailedSched <= was.FailedSched &&
    after.nowMs - before.nowMs < 3 * profile.schedulerIntervalMs,
});

/** A slot that was freed twice may have come after the repair's turn in the round. */
function isFilled({ after }: Step, path: SlotsRow): boolean {
  return after.running.filter((clone) => Slots.areUsedBy(clone, path)).length >= path.TotalSlots;
}

/** A clone may end right after the round in which it kept the repair waiting. */
function wasInTheWay(clone: TaskRow, { task, destination, sources }: Slots.WaitingRepair): boolean {
  const isLate = (clone.Finished ?? 0) >= (task.LstSched ?? 0);
  return isLate && [destination, ...sources].flat().some(({ is }) => Slots.areUsedBy(clone, is));
}

/** The documentation gives the scheduler no period, so in virtual time a short wait need not hold a round either. */
const mayLackRound = excuses<[Step]>({
  'no task shows that the scheduler has had a round': (step) =>
    step.isRunning !== true &&
    step.after.nowMs - step.before.nowMs < Limits.longestRoundMs(step) &&
    !Tasks.allIn(step.after).some(
      ({ LstVisit, LstSched }) => Math.max(LstVisit ?? 0, LstSched ?? 0) > step.before.nowMs,
    ),
});

function mayBeFree(paths: Slots.Paths): boolean {
  return paths.some((path) => Slots.areFree([path]));
}

function judgeWaiting(step: Step, say: Say, waiting: Slots.WaitingRepair, kind: string): void {
  if (mayHaveHadNoChance(say, step, waiting)) return;
  const { tablet, destination, sources } = waiting;
  const mayStart = mayBeFree(destination) && sources.some(mayBeFree);
  const canStart = Slots.areFree(destination) && sources.some(Slots.areFree);
  if (mayStart && !canStart) say.skipped?.(Slots.unknownPath);
  else say.exercised();
  if (canStart && !mayLackRound(say, step))
    about(say, tablet).violated(
      kind,
      `the repair of ${Tablets.describe(tablet)} waits, although backend ${destination[0].is.BeId} and a source have free slots`,
    );
}

function judgeBalanceSlots(step: Step, say: Say): void {
  if (step.after.running.length + step.after.pending.length === 0) return;
  const { balanceSlotsPerPath } = step.profile;
  const moves = step.after.running.filter((task) => task.Type === 'BALANCE');
  if (balanceSlotsPerPath === 0) {
    // Where all clones share one pool only its size is promised, which SL-1 judges.
    if (moves.length > 0) say.exercised();
    return;
  }
  for (const path of moves.length === 0 ? [] : step.after.slots) judgeRepairSlots(step, say, path, moves);
  judgeMovesOnPaths(say, moves, balanceSlotsPerPath);
  for (const task of cases(say, step.after.pending)) if (task.Type === 'BALANCE') judgeWaitingMove(step, say, task);
}

function judgeRepairSlots(step: Step, say: Say, path: SlotsRow, moves: readonly TaskRow[]): void {
  const own = moves.filter((task) => Slots.areUsedBy(task, path)).length;
  const repairs = Slots.takersOf(path, step.after.running, step).length;
  if (own > 0 && path.AvailSlots < path.TotalSlots - repairs - heldOn(step, path))
    about(say, path).violated(
      'repair slot taken',
      `${own === 1 ? 'a move uses' : `${own} moves use`} path ${path.PathHash}, and a slot for repairs is gone`,
    );
}

/** This needs no list of slots, which says nothing about a path that the clones of others use as well. */
function judgeMovesOnPaths(say: Say, moves: readonly TaskRow[], slots: number): void {
  const paths = moves.flatMap((task) => [
    ...new Set([`${task.SrcPath} of backend ${task.SrcBe}`, `${task.DestPath} of backend ${task.DestBe}`]),
  ]);
  for (const path of new Set(paths)) {
    const count = paths.filter((each) => each === path).length;
    say.exercised();
    if (count > slots)
      say.violated('too many moves', `${count} moves use path ${path}, which has ${slots} slots for them`);
  }
}
