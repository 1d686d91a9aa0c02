import type { TaskRow } from '../../model/views/replication.ts';
import type { Property, Say, Step, Watcher } from '../judging/index.ts';
import { declarable, declines, implied, settleMs, stated, Tasks } from '../judging/index.ts';

/** The times in the rows of tasks, held against what has happened to these (R28; statements.md#lists-of-tasks). */
export const taskTimeProperties: readonly Property[] = [
  {
    id: 'SQL-24',
    title: 'a task shows when it was visited and for which version it was started, and its times are in order',
    clauses: ['R28'],
    basis: stated(
      'Check tablet scheduling tasks',
      'LstSched and LstVisit tell when a task was last scheduled and visited, VisibleVer which version its clone goes by',
      'R28',
    ),
    basisOfKinds: {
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
  return (step, say) => {
    const { after } = step;
    if (hasNews(after)) for (const task of Tasks.allIn(after)) judgeRow(say, task);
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
    say.violated('no start shown', `the clone of tablet ${task.TabletId} is ${task.State}, but has no ${absent}`);
  for (const [first, second] of order) {
    const [firstMs, secondMs] = [task[first], task[second]];
    if (firstMs === null || secondMs === null || firstMs <= secondMs) continue;
    say.violated(
      'times out of order',
      `${second} of the task of tablet ${task.TabletId} is ${(firstMs - secondMs) / 1000} s before its ${first}`,
    );
  }
}

/** Urgent tasks may keep the scheduler from all others, so a visit to any task will do. */
function judgeQueue({ after, profile, isRunning }: Step, say: Say, idleSinceMs: number): void {
  const waitedMs = ({ Create }: TaskRow): number => after.nowMs - Math.max(Create ?? after.nowMs, idleSinceMs);
  const overdue = after.pending.find((task) => task.Type === 'REPAIR' && waitedMs(task) > settleMs(profile, 0));
  if (overdue === undefined || after.pending.some(({ LstVisit }) => LstVisit !== null)) return;
  if (declines(say, isRunning && 'tasks of others may keep the scheduler busy')) return;
  say.violated(
    'no visit shown',
    `the task of tablet ${overdue.TabletId} has waited ${waitedMs(overdue) / 1000} s while nothing ran, and no waiting task has a LstVisit`,
  );
}
