import * as fc from 'fast-check';
import { priorities } from '../../model/replication/decisions/priority.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  convention,
  declarable,
  type Property,
  type Say,
  type Step,
  Tasks,
  type Watcher,
} from '../questions/index.ts';
import { mayGiveHint } from './hinted.ts';
import { earlierRowOf } from './twins.ts';

/**
 * What waiting does to priorities (R21; scheduler.md#priorities): the decision by itself, and what is seen of waiting
 * tasks.
 */
export const agingProperties: readonly Property[] = [
  {
    form: 'law',
    needs: ['laws'],
    id: 'PR-1',
    title: 'waiting raises a priority by one level, but never from LOW to above HIGH',
    clauses: ['R21'],
    basis: convention(
      'TabletSchedCtx',
      'waiting raises a priority by one, up to a ceiling that depends on the first one',
    ),
    level: 'should',
    suite: 'operations',
    questions: () =>
      fc
        .tuple(fc.constantFrom(...priorities), fc.constantFrom(...priorities))
        .filter(([dynamic, original]) => original !== 'LOW' || dynamic !== 'VERY_HIGH')
        .map((args) => [{ law: 'raisePriority' as const, args }]),
    judge: (calls, [answer]) => {
      const [dynamic, original] = (calls[0]?.args ?? []).map(String);
      const expected = raised(dynamic ?? '', original ?? '');
      return answer === expected
        ? undefined
        : `a task born ${original} that waits with ${dynamic} rises to ${answer} instead of ${expected}`;
    },
  },
  {
    id: 'SC-5',
    title: 'a task that waits too long rises by one priority, but never from LOW to above HIGH',
    clauses: ['R21'],
    basis: declarable(
      convention('TabletSchedCtx', 'the priority of a waiting task rises at a fixed interval'),
      'tablet_sched_max_not_being_scheduled_interval_ms',
    ),
    level: 'should',
    suite: 'operations',
    needs: ['advance'],
    form: 'eventually',
    start: watchWaiting,
  },
];

function raised(dynamic: string, original: string): string {
  const next = priorities[Tasks.urgency(dynamic) + 1] ?? 'VERY_HIGH';
  return original === 'LOW' && next === 'VERY_HIGH' ? 'HIGH' : next;
}

/** A waiting task as it was when its priority was last seen to change. */
interface Waiting {
  readonly original: string;
  readonly rank: number;
  readonly sinceMs: number;
  /** On a real system: other tasks may have been ahead of it since. */
  readonly hadRivals?: true;
}

function watchWaiting(): Watcher {
  let rows: readonly TaskRow[] = [];
  let known: readonly Waiting[] = [];
  const knownOf = (task: TaskRow): Waiting | undefined => {
    const row = earlierRowOf(task, rows);
    const place = Tasks.placeIn(rows, task);
    return row === undefined ? undefined : known[rows[place] === row ? place : rows.indexOf(row)];
  };
  return (step, say) => {
    const { pending } = step.after;
    if (pending.length > 0)
      known = pending.map((task, nth) => judgeTask(step, say, task, pending === rows ? known[nth] : knownOf(task)));
    rows = pending;
  };
}

function judgeTask(step: Step, say: Say, task: TaskRow, was: Waiting | undefined): Waiting {
  const { before, after, profile, command } = step;
  const rank = Tasks.urgency(task.DynmPrio);
  const now = { original: task.OrigPrio, rank, sinceMs: after.nowMs };
  // With another original priority the time that a task has waited counts from now on.
  if (was === undefined || was.original !== task.OrigPrio || isPutOffAgain(step, task)) return now;
  // What a hint does to a priority is not the work of waiting.
  if (command.do === 'repairTable' || (mayGiveHint(step) && rank > was.rank)) return now;
  const steps = Math.ceil((after.nowMs - before.nowMs) / profile.priorityAgingMs);
  if (rank - was.rank > Math.max(1, steps))
    about(say, task).violated(
      'rises too far',
      `the task of tablet ${task.TabletId} rose from ${priorities[was.rank]} to ${task.DynmPrio}`,
    );
  if (task.OrigPrio === 'LOW' && task.DynmPrio === 'VERY_HIGH' && rank > was.rank)
    about(say, task).violated(
      'LOW became VERY_HIGH',
      `the task of tablet ${task.TabletId} was born LOW and waits with VERY_HIGH`,
    );
  if (rank !== was.rank) {
    say.exercised();
    return now;
  }
  const isHighest = rank >= Tasks.urgency(task.OrigPrio === 'LOW' ? 'HIGH' : 'VERY_HIGH');
  const waitedMs = after.nowMs - was.sinceMs;
  const hadRivals = was.hadRivals === true || hasRivals(step);
  if (isHighest || !isOverdue(step, task, waitedMs)) return hadRivals ? { ...was, hadRivals } : was;
  say.exercised();
  about(say, task).violated(
    'never rises',
    `the task of tablet ${task.TabletId} has waited ${waitedMs / 1000} s with ${task.DynmPrio}`,
    { amongOthers: hadRivals || after.pending.length > 1 || Cluster.mostTablets(after) > after.tablets.size },
  );
  return now;
}

/** A release looks only at the head of its queue, where any task of the step may have been. */
function hasRivals({ isReal, after }: Step): boolean {
  return isReal === true && Tasks.allIn(after).length > 1;
}

/** A removal that marks another replica begins anew as NORMAL, and waits for other loads (scheduler.md#waiting-for-loads). */
function isPutOffAgain({ isReal, before }: Step, task: TaskRow): boolean {
  const watermarkOf = (row: TaskRow | undefined): string | undefined =>
    /txn (?:before )?(\d+)/.exec(row?.ErrMsg ?? '')?.[1];
  return isReal === true && watermarkOf(task) !== watermarkOf(Tasks.sameIn(before.pending, task));
}

/** The first look at a task only starts its clock. A system that has not started it after a look is not going to. */
function isOverdue({ profile }: Step, { LstAdjPrio }: TaskRow, waitedMs: number): boolean {
  const { priorityAgingMs, priorityLookMs = 0, checkerIntervalMs } = profile;
  if (LstAdjPrio === null) return waitedMs > Math.max(priorityAgingMs, priorityLookMs) + 3 * checkerIntervalMs;
  return waitedMs > priorityAgingMs + 3 * Math.max(priorityLookMs, checkerIntervalMs);
}
