import type { ResultSet } from '../../model/scenario.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  convention,
  declarable,
  excuses,
  implied,
  Limits,
  type Property,
  type Say,
  type Step,
  stated,
  Tasks,
  together,
  type Watcher,
} from '../questions/index.ts';
import { watchNeedlessRepairs } from './needlessRepairs.ts';

const described = { level: 'must', suite: 'balancing', needs: ['advance'] } as const;

/** Properties of ended tasks (R28; scheduler.md#task-states). */
export const historyProperties: readonly Property[] = [
  {
    ...described,
    id: 'SC-7',
    title: 'a task is in a known state, ends in the history, and the history keeps the newest',
    clauses: ['R28'],
    basis: declarable(
      stated(
        'Check tablet scheduling tasks',
        'a task has one of six states, and those that are over are in the history',
        'R28',
      ),
      'task_history_length',
    ),
    basisOfKinds: {
      'never ends': implied(
        'Check tablet scheduling tasks',
        'a pending repair is one that is still to be scheduled, which that of a healthy tablet never is',
      ),
      'history too long': declarable(
        convention('TabletScheduler', 'the history keeps the newest 1,000 tasks'),
        'task_history_length',
      ),
      'history too short': declarable(
        convention('TabletScheduler', 'the history keeps the newest 1,000 tasks'),
        'task_history_length',
      ),
    },
    form: 'eventually',
    start: () => together(watchHistory(), watchNeedlessRepairs()),
  },
  {
    ...described,
    id: 'SC-8',
    title: 'every task that ended otherwise than FINISHED says why',
    clauses: ['R28'],
    occasions: ['failClones', 'stallClones'],
    basis: stated('Check tablet scheduling tasks', 'ErrMsg tells why a task in the history has not finished', 'R28'),
    form: 'always',
    of: 'tasks',
    judge: (step, say) => {
      for (const task of step.after.ended) {
        if (task.State === 'FINISHED') continue;
        say.exercised();
        if (task.ErrMsg.trim() === '')
          about(say, task).violated(
            'no reason',
            `the task of tablet ${task.TabletId} ended ${task.State} without a reason in ErrMsg`,
            { ended: endOf(step, task) },
          );
      }
    },
  },
  {
    ...described,
    id: 'SC-23',
    title: 'no task ends UNEXPECTED, whatever is dropped meanwhile',
    clauses: ['R28'],
    basis: convention('TabletScheduler', 'UNEXPECTED is kept for errors of the scheduler itself'),
    level: 'should',
    form: 'always',
    of: 'tasks',
    judge: (step, say) => {
      for (const task of step.after.ended) {
        say.exercised();
        if (task.State === 'UNEXPECTED')
          about(say, task).violated(
            'ended unexpectedly',
            `the task of tablet ${task.TabletId} ended UNEXPECTED: ${task.ErrMsg}`,
            {
              backendJustLeft: hasJustLeft(step, task),
            },
          );
      }
    },
  },
];

/** A release renews its load statistics in the first round after 20 s. */
const STATISTICS_MS = 22_000;

/** Whether a backend has left during the step, or so shortly before that the load statistics still had it. */
function hasJustLeft({ before, after, ledger }: Step, { ErrMsg, Finished }: TaskRow): boolean {
  // Among many other scenarios the statistics are not read, and only the exception tells. 3.4 and 3.5 do not even show that.
  const isUnread = before.load.HDD.length + before.load.SSD.length === 0;
  // A backend that has reported no disk is in the statistics, but is shown under no medium.
  const isRecent = (Finished ?? 0) - (ledger.residue?.leftMs ?? Number.NEGATIVE_INFINITY) <= STATISTICS_MS;
  if ((isUnread || isRecent) && /getBackend\(long\)" is null|^$/.test(ErrMsg ?? '')) return true;
  const known = [
    ...before.backends.map(({ id }) => id),
    ...[...before.load.HDD, ...before.load.SSD].map(({ BeId }) => BeId),
  ];
  return known.some((id) => after.backends.every((backend) => backend.id !== id));
}

/** How a task has come to its end, as far as its times tell. They are shown in whole seconds. */
function endOf(step: Step, task: TaskRow): string {
  const { State, Timeout, LstSched, Finished } = task;
  if (State === 'EXPIRED') return 'expired';
  if (State === 'UNEXPECTED') return 'by an exception';
  if (Timeout <= 0 || LstSched === null || Finished === null) return 'without a clone';
  return Finished - LstSched + 1000 >= Limits.timeoutMsOf(step, task) ? 'at its timeout' : 'before its timeout';
}

const states = ['PENDING', 'RUNNING', 'FINISHED', 'CANCELLED', 'TIMEOUT', 'UNEXPECTED', 'EXPIRED'];

/** The documentation gives the history no length. One that shows so many new tasks may have given up others. */
const SHORT_HISTORY = 100;

/** How many tasks have ended since the leader has had a history. */
function watchHistory(): Watcher {
  let ended = 0;
  // The tasks of others push rows out of the history, and are not shown to the scenario.
  let isShared = false;
  return (step, say) => {
    const { command, after } = step;
    isShared ||= after.backends.some(({ foreignReplicas = 0 }) => foreignReplicas > 0);
    if (command.do === 'changeLeader') {
      ended = 0;
      return;
    }
    if (command.do === 'showProc' && command.path === '/cluster_balance/history_tablets')
      judgeListing(step, say, isShared ? 0 : ended);
    if (Tasks.areUnchanged(step)) return;
    ended += after.ended.length;
    for (const task of Tasks.allIn(after)) judgeState(say, task);
    judgeVanished(step, say);
  };
}

function judgeState(say: Say, task: TaskRow): void {
  if (!states.includes(task.State))
    about(say, task).violated('unknown state', `the task of tablet ${task.TabletId} is listed as ${task.State}`);
  if (task.State === 'FINISHED' && task.Finished === null)
    about(say, task).violated('no time', `the task of tablet ${task.TabletId} has finished, but not at any time`);
}

const mayVanish = excuses<[Step]>({
  'a table was dropped with its tasks': ({ command }) => command.do === 'dropTable',
  'more tasks have ended than the history keeps': Tasks.hasHistoryOverflowed,
});

/** A task that neither waits nor runs any more is in the history, unless that has overflowed. */
function judgeVanished(step: Step, say: Say): void {
  const { before, after, isReal } = step;
  const tasks = Tasks.openIn(before);
  if (tasks.length === 0 || mayVanish(say, step)) return;
  say.exercised();
  const kindOfLoss = after.ended.length >= SHORT_HISTORY ? 'history too short' : 'not in the history';
  const isListed = (task: TaskRow): boolean =>
    Tasks.isOpenIn(after, task) || Tasks.sameIn(Tasks.endedFor(after, task.TabletId), task) !== undefined;
  for (const { TabletId, Status } of tasks.filter((task) => !isListed(task))) {
    const isDropped = isReal === true && Cluster.tabletWithId(after, TabletId) === undefined;
    about(say, { tablet: TabletId }).violated(
      isDropped ? 'task of a dropped tablet lost' : kindOfLoss,
      `the task of tablet ${TabletId} (${Status}) neither waits nor runs nor is in the history`,
    );
  }
}

function judgeListing({ outcome, profile }: Step, say: Say, ended: number): void {
  const [result] = outcome.kind === 'listed' ? outcome.results : [];
  if (result === undefined) return;
  say.exercised();
  const { length } = result.rows;
  if (length > profile.historyLimit)
    say.violated('history too long', `the history lists ${length} tasks; it keeps ${profile.historyLimit}`);
  if (length < Math.min(ended, profile.historyLimit))
    say.violated(
      length === 0 ? 'history empty' : 'history too short',
      `${ended} tasks have ended, but the history lists ${length}`,
    );
  const strange = statesIn(result).find((state) => state === null || !states.includes(state));
  if (strange !== undefined) say.violated('unknown state', `the history lists a task as ${strange ?? 'NULL'}`);
}

function statesIn({ columns, rows }: ResultSet): (string | null)[] {
  const column = columns.indexOf('State');
  return column < 0 ? [] : rows.map((row) => row[column] ?? null);
}
