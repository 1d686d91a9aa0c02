import type { TabletView } from '../../adapters/adapter.ts';
import { memoizedLatest } from '../../model/util/memo.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  cases,
  excuses,
  type Say,
  type Step,
  Tablets,
  Tasks,
  type Watcher,
} from '../questions/index.ts';
import { mayBeUrgentByStatus, partitionOf } from './hinted.ts';

/** Repair tasks that this step has brought, whether they wait still or not. */
export const newTasks = memoizedLatest((step: Step): readonly TaskRow[] => {
  if (Tasks.areUnchanged(step)) return [];
  const { before, after } = step;
  return Tasks.allIn(after).filter(
    (task) => task.Type === 'REPAIR' && birthMs(step, task) > before.nowMs && !Tasks.isOpenIn(before, task),
  );
});

/** The lists show whole seconds. On a running cluster a tablet that had no task at the look before has got it after that look. */
export function birthMs({ before, isRunning }: Step, { TabletId, Create }: TaskRow): number {
  const shownMs = Create ?? 0;
  const isSince = isRunning === true && !before.scheduled.includes(TabletId) && shownMs + 1_000 > before.nowMs;
  return isSince ? Math.max(shownMs, before.nowMs + 1) : shownMs;
}

/**
 * Whether a new repair is old enough to have been a move, which turns into a repair only in a later round of the scheduler. One that
 * is seen in the second of its birth, as at the end of a part of a wait, is not.
 */
export function mayHaveTurned({ isReal, isRunning, after }: Step, { Create }: TaskRow): boolean {
  return isReal === true && (isRunning === true || Create === null || Create < after.nowMs);
}

/**
 * Whether a new repair was created together with moves. It may then have been one of them, which turned into a repair before anybody
 * looked, and no checker has queued it (scheduler.md#outdated-tasks).
 */
export function wasBornWithMoves(step: Step, task: TaskRow): boolean {
  if (!mayHaveTurned(step, task) || Tasks.isOpenIn(step.before, task)) return false;
  return Tasks.allIn(step.after).some(({ Type, Create }) => Type === 'BALANCE' && Create === task.Create);
}

/** Why a new repair may be VERY_HIGH without a hint. A removal is, and a task that had to wait may have been born as one. */
export const mayBeUrgentAnyway = excuses<[Step, TaskRow, TabletView, listsHints: boolean]>({
  'the task may have been born as a removal': (_, task) => task.FailedSched > 0,
  'a replica was set bad': (step, _, tablet, listsHints) => mayBeUrgentByStatus(step, tablet, listsHints),
});

/**
 * Watches for repairs that are queued as VERY_HIGH although the hint for them is over (CK-6). A target may have reasons of
 * its own for such a priority, so only statuses count with which it has queued others less urgently.
 */
export function watchLateUrgency(): Watcher {
  const ordinary = new Set<string>();
  let listsHints = false;
  return (step, say) => {
    listsHints ||= step.after.hints.length > 0;
    // A round may fall between the look and a new hint, which then raises what that round has queued.
    for (const task of cases(say, step.command.do === 'repairTable' ? [] : newTasks(step))) {
      const tablet = Cluster.tabletWithId(step.after, task.TabletId);
      if (tablet === undefined || Tasks.removesReplica(task)) continue;
      if (task.OrigPrio !== 'VERY_HIGH') ordinary.add(task.Status);
      if (!isAfterItsHint(step, task, tablet) || mayBeUrgentAnyway(say, step, task, tablet, listsHints)) continue;
      if (ordinary.has(task.Status)) judgeLate(say, task, tablet);
      else say.skipped?.('no such repair was less urgent');
    }
  };
}

function isAfterItsHint({ ledger, profile }: Step, { Create }: TaskRow, tablet: TabletView): boolean {
  const hint = ledger.hints.get(partitionOf(tablet));
  return hint !== undefined && (Create ?? 0) > hint.latestMs + profile.hintLifetimeMs + 2 * profile.checkerIntervalMs;
}

function judgeLate(say: Say, task: TaskRow, tablet: TabletView): void {
  say.exercised();
  if (task.OrigPrio === 'VERY_HIGH')
    about(say, tablet).violated(
      'urgent after its time',
      `the hint for ${Tablets.describe(tablet)} is over, but its repair was queued as VERY_HIGH`,
    );
}
