import type { Observation } from '../../adapters/adapter.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import type { Property, Say, Step, Watcher } from '../questions/index.ts';
import {
  about,
  Cluster,
  declarable,
  declines,
  excuses,
  implied,
  settleMs,
  stated,
  Tablets,
  Tasks,
} from '../questions/index.ts';

const failedAttempt = implied(
  'Check tablet scheduling tasks',
  'FailedSched counts failures to schedule and ErrMsg names the error, as in the example of a task without a source',
);

/** The times and failures in the rows of tasks, held against what has happened to these (R28; statements.md#lists-of-tasks). */
export const taskTimeProperties: readonly Property[] = [
  {
    id: 'SQL-24',
    title:
      'a task shows when the scheduler looked at it, its failures and the version that it was started for, and its times are in order',
    clauses: ['R28'],
    basis: stated(
      'Check tablet scheduling tasks',
      'LstSched and LstVisit tell when a task was last scheduled and visited, VisibleVer which version its clone goes by',
      'R28',
    ),
    basisOfKinds: {
      'failure not counted': failedAttempt,
      'failure not named': failedAttempt,
      'count below zero': implied('Check tablet scheduling tasks', 'FailedRunning is a number of failures'),
      'no visit shown': declarable(
        implied('Automatic replica repair', 'the scheduler takes tasks from the queue, so an idle one visits some'),
        'tablet_sched_checker_interval_seconds',
      ),
    },
    level: 'should',
    suite: 'operations',
    needs: ['advance'],
    form: 'eventually',
    start: watchTimes,
  },
];

function watchTimes(): Watcher {
  const hasNews = Tasks.newsDetector();
  let busyUntilMs = 0;
  let wasHinted = false;
  return (step, say) => {
    const { after, command } = step;
    wasHinted ||= command.do === 'repairTable';
    for (const task of hasNews(after) ? Tasks.allIn(after) : []) {
      judgeRow(say, task);
      judgeFailedRuns(step, say, task);
      if (wasTriedInVain(step, task)) judgeAttempt(step, say, task, wasHinted);
    }
    for (const { Finished } of after.ended) busyUntilMs = Math.max(busyUntilMs, Finished ?? after.nowMs);
    if (after.running.length > 0) busyUntilMs = after.nowMs;
    else judgeQueue(step, say, busyUntilMs);
  };
}

/** Each time, and one that cannot be earlier. A task may be visited once more after its end, by a late report. */
const order = [
  ['Create', 'LstSched'],
  ['Create', 'LstVisit'],
  ['Create', 'Finished'],
  ['LstSched', 'LstVisit'],
  ['LstSched', 'Finished'],
] as const;

/** The columns that the start of a clone fills, each with what it holds until then. */
const setByStart = [
  ['LstSched', null],
  ['LstVisit', null],
  ['VisibleVer', -1],
] as const;

function judgeRow(say: Say, task: TaskRow): void {
  say.exercised();
  const hasRun = task.State === 'RUNNING' || Tasks.isFinishedClone(task);
  const absent = hasRun ? setByStart.find(([column, none]) => task[column] === none)?.[0] : undefined;
  if (absent !== undefined)
    about(say, task).violated(
      'no start shown',
      `the clone of tablet ${task.TabletId} is ${task.State}, but has no ${absent}`,
    );
  for (const [first, second] of order) {
    const [firstMs, secondMs] = [task[first], task[second]];
    if (firstMs === null || secondMs === null || firstMs <= secondMs) continue;
    about(say, task).violated(
      'times out of order',
      `${second} of the task of tablet ${task.TabletId} is ${(firstMs - secondMs) / 1000} s before its ${first}`,
    );
  }
}

/** An absent count reads as -1, and programs show none. */
function showsCounts({ FailedRunning }: TaskRow): boolean {
  return FailedRunning >= 0;
}

function judgeFailedRuns({ before }: Step, say: Say, task: TaskRow): void {
  const was = showsCounts(task) ? undefined : Tasks.sameIn(before.running, task);
  if (was === undefined || !showsCounts(was)) return;
  about(say, task).violated(
    'count below zero',
    `FailedRunning of the task of tablet ${task.TabletId} went from ${was.FailedRunning} to ${task.FailedRunning}`,
  );
}

/** Whether a repair was visited while it had nothing to copy from. To wait for a slot or a load need not count as a failure. */
function wasTriedInVain({ before, after }: Step, task: TaskRow): boolean {
  const wasVisited = task.State === 'PENDING' && (task.LstVisit ?? 0) > before.nowMs;
  if (!wasVisited || task.Type !== 'REPAIR' || Tasks.removesReplica(task)) return false;
  return Tasks.sameIn(before.running, task) === undefined && [before, after].every((seen) => lacksSource(seen, task));
}

function lacksSource(seen: Observation, { TabletId }: TaskRow): boolean {
  const replicas = Cluster.tabletWithId(seen, TabletId)?.replicas;
  return (
    replicas?.every((row) => Tablets.isBad(row) || Cluster.backendWithId(seen, row.BackendId)?.alive !== true) === true
  );
}

const mayBeUncounted = excuses<[TaskRow, wasHinted: boolean]>({
  'the target shows no counts of failures': (task) => !showsCounts(task),
  'a hint may have begun the count anew': (_, wasHinted) => wasHinted,
});

function judgeAttempt({ isRunning }: Step, say: Say, task: TaskRow, wasHinted: boolean): void {
  if (declines(say, isRunning && 'the row may have been read in the middle of an attempt')) return;
  const tried = `the task of tablet ${task.TabletId} was visited and has no replica to copy from`;
  if (task.ErrMsg.trim() === '') about(say, task).violated('failure not named', `${tried}, but its ErrMsg is empty`);
  if (task.FailedSched === 0 && !mayBeUncounted(say, task, wasHinted))
    about(say, task).violated('failure not counted', `${tried}, but its FailedSched is 0`);
}

/** Urgent tasks may keep the scheduler from all others, so a visit to any task will do. */
function judgeQueue({ after, profile, isRunning }: Step, say: Say, idleSinceMs: number): void {
  const waitedMs = ({ Create }: TaskRow): number => after.nowMs - Math.max(Create ?? after.nowMs, idleSinceMs);
  const overdue = after.pending.find((task) => task.Type === 'REPAIR' && waitedMs(task) > settleMs(profile, 0));
  if (overdue === undefined || after.pending.some(({ LstVisit }) => LstVisit !== null)) return;
  if (declines(say, isRunning && 'tasks of others may keep the scheduler busy')) return;
  about(say, overdue).violated(
    'no visit shown',
    `the task of tablet ${overdue.TabletId} has waited ${waitedMs(overdue) / 1000} s while nothing ran, and no waiting task has a LstVisit`,
  );
}
