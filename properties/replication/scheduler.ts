import type { TabletView } from '../../adapters/adapter.ts';
import { memoizedLatest } from '../../model/util/memo.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  cases,
  convention,
  declarable,
  everySecond,
  excuses,
  implied,
  Limits,
  mayHaveSuccessor,
  type Property,
  repairWatcher,
  type Say,
  type Step,
  stated,
  Tablets,
  Tasks,
  Twins,
  taskMapsByType,
  type Watcher,
  whileRepairing,
} from '../questions/index.ts';
import { cloneOrders, dropOrders } from '../writeQuorum/witnesses.ts';
import { judgeLastCopy, judgeNeededCopies, judgeRemovals } from './copiesKept.ts';
import { fittingDestinations, watchDestinations } from './destinations.ts';
import { orphans } from './orphans.ts';

const described = { level: 'must', suite: 'replication', needs: ['advance'] } as const;

/** Properties of the tablet scheduler (R01, R08 to R11, R14, R28; scheduler.md). */
export const schedulerProperties: readonly Property[] = [
  {
    ...described,
    id: 'SC-1',
    title: 'the tablets with a task are exactly those of the waiting and the running tasks',
    clauses: ['R09'],
    basis: convention('TabletScheduler', "the ids of tablets with a task are kept in a set, shown as 'all_tablets'"),
    basisOfKinds: {
      'state in the wrong list': stated(
        'Check tablet scheduling tasks',
        'one list shows the pending tasks, another the running ones',
        'R28',
      ),
    },
    form: 'always',
    of: 'tasks',
    judge: judgeTaskLists,
  },
  {
    ...described,
    id: 'SC-6',
    title: 'a task that has ended stays ended, and only a waiting task starts to run',
    clauses: ['R09', 'R11'],
    basis: implied(
      'Check tablet scheduling tasks',
      'the history shows tasks that are over, with the state in which they ended',
    ),
    basisOfKinds: {
      'back to waiting': convention(
        'TabletScheduler',
        'a clone that fails ends its task, and the checker makes a new one',
      ),
    },
    form: 'eventually',
    start: watchTaskStates,
  },
  {
    ...described,
    id: 'SC-9',
    title: 'a clone that never reports ends at its timeout, and not before',
    clauses: ['R11', 'R14'],
    basis: declarable(
      implied(
        'Check tablet scheduling tasks',
        'a scheduled task has a timeout, and TIMEOUT is the state of one that is past it',
      ),
      'scheduler_interval_ms',
      'tablet_sched_checker_interval_seconds',
    ),
    basisOfKinds: {
      'times out late': everySecond,
      'times out early': convention('TabletSchedCtx', 'TIMEOUT is only for a task whose time is over'),
    },
    form: 'always',
    of: 'tasks',
    judge: judgeTimeout,
  },
  {
    ...described,
    id: 'SC-11',
    title: 'a new replica is put on a live backend that has room and holds no replica of that tablet',
    clauses: ['R01', 'R08'],
    basis: stated(
      'Automatic replica repair',
      'a lost replica is made anew on a surviving backend, and replicas lie on different ones',
      'R08',
      'R01',
    ),
    basisOfKinds: {
      'decommissioned destination': convention('the page ALTER SYSTEM', 'a decommissioned backend gets no replicas'),
      'full destination': convention('TabletScheduler', 'no clone is sent to a disk without room'),
      'destination too small': convention(
        'RootPathLoadStatistic',
        'the size of a tablet counts against the room on a disk',
      ),
    },
    witness: fittingDestinations,
    form: 'eventually',
    start: watchDestinations,
  },
  {
    ...described,
    id: 'SC-13',
    title: 'a clone copies from a replica that is alive, not bad and complete for the version of the task',
    clauses: ['R10'],
    witness: cloneOrders,
    conclusive: ['source never held the version'],
    basis: stated('Automatic replica repair', 'a clone copies from a healthy replica', 'R10'),
    basisOfKinds: {
      'source behind a committed load': convention(
        'TabletSchedCtx',
        'a replica that has missed any load is no source, even if that load is not visible',
      ),
    },
    form: 'always',
    of: 'tasks',
    judge: (step, say) => {
      for (const task of cases(say, clonesIn(step))) if (isNew(step, task)) judgeSource(step, say, task);
    },
  },
  {
    ...described,
    id: 'SC-14',
    title: 'a clone runs between two different backends, or between two disks when it only moves a replica',
    clauses: ['R10'],
    basis: stated('Overview', 'a failed replica is cloned from another backend', 'R01'),
    form: 'always',
    of: 'tasks',
    judge: (step, say) => {
      for (const task of clonesIn(step)) {
        say.exercised();
        if (task.SrcBe === task.DestBe && !Tasks.staysOnBackend(task))
          about(say, task).violated(
            'self-clone',
            `the clone of tablet ${task.TabletId} runs from backend ${task.SrcBe} to itself`,
          );
      }
    },
  },
  {
    ...described,
    id: 'SC-15',
    title: 'the scheduler never removes the last complete replica that a tablet has on a living backend',
    clauses: ['R11', 'R12'],
    losesRows: { except: [] },
    witness: dropOrders,
    conclusive: ['last copy dropped'],
    basis: implied(
      'Automatic replica repair',
      'only redundant replicas are removed, and the last complete one is not redundant',
    ),
    form: 'step',
    of: 'tablet',
    only: ['advance'],
    judge: judgeLastCopy,
  },
  {
    ...described,
    id: 'SC-16',
    title: 'a task removes one redundant replica, and only from a tablet that has more replicas than configured',
    clauses: ['R11'],
    witness: orphans,
    basis: stated('Automatic replica repair', 'the replicas that a repair removes are the redundant ones', 'R11'),
    basisOfKinds: {
      'removed without a task': convention('TabletScheduler', 'each removal is a task of its own'),
      'lost replica removed first': convention(
        'TabletScheduler',
        'a lost replica goes before its successor is there only as FORCE_REDUNDANT',
      ),
    },
    form: 'step',
    of: 'tablet',
    only: ['advance'],
    judge: judgeRemovals,
  },
  {
    ...described,
    id: 'SC-24',
    title: 'once faults are over every tablet that can be repaired becomes healthy',
    clauses: ['R14'],
    basis: whileRepairing(stated('Automatic replica repair', 'the cluster repairs its replicas by itself', 'R14')),
    form: 'eventually',
    start: () => repairWatcher('still unhealthy', () => true),
  },
  {
    ...described,
    id: 'SC-27',
    title: 'the scheduler does not remove a complete replica if that leaves its tablet with too few complete replicas',
    clauses: ['R11', 'R12'],
    basis: implied(
      'Automatic replica repair',
      'only redundant replicas are removed, and one that the tablet needs is not redundant',
    ),
    level: 'should',
    form: 'step',
    of: 'tablet',
    only: ['advance'],
    judge: judgeNeededCopies,
  },
];

const clonesIn = memoizedLatest((step: Step): readonly TaskRow[] => {
  const { running, ended } = step.after;
  return [...running, ...ended].filter((task) => Tasks.hasEnds(task) && hasRun(task) && !hasEndedInAttempt(step, task));
});

/** A move has its ends before it starts, and keeps them when it becomes a repair. Only a clone gives that a timeout. */
function hasRun({ Type, State, Timeout }: TaskRow): boolean {
  return (Type === 'REPAIR' && Timeout > 0) || State === 'RUNNING' || State === 'FINISHED';
}

/** A release also gives a timeout to a clone that it then holds back (scheduler.md#repeated-full-clones). */
function hasEndedInAttempt({ isReal }: Step, { State, FailedRunning, LstSched, Finished }: TaskRow): boolean {
  return isReal === true && State !== 'FINISHED' && FailedRunning === 0 && Finished === LstSched;
}

/** Whether the clone was started by this step: of an older one the source may have changed since. */
function isNew(step: Step, task: TaskRow): boolean {
  return !step.before.running.some((other) => other.TabletId === task.TabletId && other.LstSched === task.LstSched);
}

function judgeTaskLists(step: Step, say: Say): void {
  const { pending, running, scheduled } = step.after;
  say.exercised();
  if (pending.length + running.length + scheduled.length === 0) return;
  for (const extra of Tasks.idsWithoutTask(step.after)) {
    const isDropped = step.isReal === true && Cluster.tabletWithId(step.after, extra) === undefined;
    const kind = isDropped ? 'id of a dropped tablet' : 'id without a task';
    about(say, { tablet: extra }).violated(
      kind,
      `tablet ${extra} is held as scheduled, but no task of it waits or runs`,
    );
  }
  const absent = Tasks.openIn(step.after).find(({ TabletId }) => !scheduled.includes(TabletId))?.TabletId;
  if (absent !== undefined)
    about(say, { tablet: absent }).violated(
      'task without an id',
      `tablet ${absent} has a task, but is not held as scheduled`,
    );
  const misplaced =
    pending.find((task) => task.State !== 'PENDING') ?? running.find((task) => task.State !== 'RUNNING');
  if (misplaced !== undefined)
    about(say, misplaced).violated(
      'state in the wrong list',
      `the task of tablet ${misplaced.TabletId} is listed with state ${misplaced.State}`,
    );
}

/** The last row in which each task was seen. */
function watchTaskStates(): Watcher {
  let rows = taskMapsByType<TaskRow>();
  const hasNews = Tasks.newsDetector();
  const twins = new Twins();
  return ({ command, after }, say) => {
    // Tasks are in the memory of the leader alone, so a new one begins without them.
    const isAnew = command.do === 'changeLeader';
    if (isAnew) rows = taskMapsByType();
    if (!hasNews(after) && !isAnew) return;
    twins.note(after);
    for (const tasks of [after.ended, after.pending, after.running]) {
      for (const task of tasks) {
        if (twins.excuse(say, task)) continue;
        const was = rows(task.Type).put(task, task);
        if (was !== undefined && isEnded(was.State)) judgeRevival(say, task, was);
        else if (was?.State !== task.State) judgeNewState(say, task, was?.State);
      }
    }
  };
}

function judgeNewState(say: Say, task: TaskRow, was: string | undefined): void {
  say.exercised();
  if (was === 'RUNNING' && task.State === 'PENDING')
    about(say, task).violated('back to waiting', `the task of tablet ${task.TabletId} ran and waits again`);
}

function isEnded(state: string): boolean {
  return state !== 'PENDING' && state !== 'RUNNING';
}

function judgeRevival(say: Say, task: TaskRow, was: TaskRow): void {
  if (mayHaveSuccessor(say, was)) return;
  say.exercised();
  about(say, task).violated(
    'ended task revived',
    `the task of tablet ${task.TabletId} had ended ${was.State} and is ${task.State} now`,
  );
}

const lacksTimeout = excuses<[TaskRow]>({ 'the task shows no timeout': ({ Timeout }) => Timeout < 0 });

/** A clone is given up in the first round after its timeout. */
function judgeTimeout(step: Step, say: Say): void {
  for (const task of step.after.ended) judgeTimedOut(step, say, task);
  for (const task of step.after.running) {
    if (lacksTimeout(say, task)) continue;
    say.exercised();
    const timeoutMs = Limits.timeoutMsOf(step, task);
    const ranMs = step.after.nowMs - (task.LstSched ?? step.after.nowMs);
    if (ranMs > timeoutMs + 2 * step.profile.schedulerIntervalMs) {
      about(say, task).violated(
        ranMs > timeoutMs + Limits.longestRoundMs(step) ? 'never times out' : 'times out late',
        `the clone of tablet ${task.TabletId} runs for ${ranMs / 1000} s with a timeout of ${timeoutMs / 1000} s`,
      );
    }
  }
}

/** A clone that is said to have timed out has had its time. */
function judgeTimedOut(step: Step, say: Say, task: TaskRow): void {
  if (task.State !== 'TIMEOUT' || lacksTimeout(say, task)) return;
  if (task.Finished === null || task.LstSched === null) return void say.skipped?.('the task does not show when it ran');
  say.exercised();
  const ranMs = task.Finished - task.LstSched;
  const timeoutMs = timeoutOf(step, task);
  if (ranMs < timeoutMs)
    about(say, task).violated(
      'times out early',
      `the clone of tablet ${task.TabletId} was given up after ${ranMs / 1000} s with a timeout of ${timeoutMs / 1000} s`,
    );
}

function timeoutOf({ profile }: Step, task: TaskRow): number {
  return profile.timeoutUnit === 'second' ? task.Timeout * 1000 : task.Timeout;
}

/** Why the source may have been another, or otherwise, than either look shows. */
const mayHaveBeenFit = excuses<[step: Step, task: TaskRow, before: TabletView, after: TabletView]>({
  'a load became visible meanwhile': (_step, _task, before, after) => before.visibleVersion !== after.visibleVersion,
  'no observation shows the source': (_, { SrcBe }, before, after) =>
    (Tablets.rowOn(before, SrcBe) ?? Tablets.rowOn(after, SrcBe)) === undefined,
  'the source has changed meanwhile': (step, task, before, after) =>
    Tablets.rowOn(before, task.SrcBe)?.ReplicaId !== Tablets.rowOn(after, task.SrcBe)?.ReplicaId ||
    wasRepaired(step, task),
});

/** A source that is lagging now may have been complete then, so both moments must speak against it. */
function judgeSource(step: Step, say: Say, task: TaskRow): void {
  const before = Cluster.tabletWithId(step.before, task.TabletId);
  const after = Cluster.tabletWithId(step.after, task.TabletId);
  if (before === undefined || after === undefined || mayHaveBeenFit(say, step, task, before, after)) return;
  const was = Tablets.rowOn(before, task.SrcBe);
  const is = Tablets.rowOn(after, task.SrcBe);
  say.exercised();
  const rows = [was, is].filter((row) => row !== undefined);
  if (!rows.some((row) => Tablets.isComplete(row, task.VisibleVer)))
    about(say, after).violated(
      rows.some((row) => Tablets.holds(row, task.VisibleVer)) ? 'source behind a committed load' : 'unfit source',
      `the clone of ${Tablets.describe(after)} copies from backend ${task.SrcBe}, ${is !== undefined && Tablets.isBad(is) ? 'whose replica is bad' : `which is not complete for version ${task.VisibleVer}`}`,
    );
  const wasDead = Cluster.backendWithId(step.before, task.SrcBe)?.alive === false;
  if (wasDead && Cluster.backendWithId(step.after, task.SrcBe)?.alive === false)
    about(say, after).violated(
      'dead source',
      `the clone of ${Tablets.describe(after)} copies from backend ${task.SrcBe}, which is dead`,
      { isMove: task.Type === 'BALANCE' },
    );
}

/** Whether the source was itself the destination of a clone that ended in this step. */
function wasRepaired(step: Step, task: TaskRow): boolean {
  return Tasks.endedFor(step.after, task.TabletId).some((other) => other.DestBe === task.SrcBe);
}
