import type { Observation, TabletView } from '../../adapters/adapter.ts';
import type { Profile } from '../../model/profile.ts';
import { countOf } from '../../model/util/lists.ts';
import { memoizedLatest } from '../../model/util/memo.ts';
import { at } from '../../model/util/vector.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  cases,
  convention,
  declarable,
  declines,
  excuses,
  Faults,
  factsOfUnrepaired,
  implied,
  Limits,
  type Property,
  type Say,
  type Step,
  stated,
  Tablets,
  TaskMap,
  Tasks,
  type Watcher,
} from '../questions/index.ts';

const described = { level: 'must', suite: 'replication', needs: ['advance'] } as const;

/** How long an unhealthy tablet may go without a task: tolerance, start delay and two rounds of the checker (R06). */
function queueBoundMs(profile: Profile): number {
  return profile.backendDownToleranceMs + 3 * profile.repairDelayMs + 2 * profile.checkerIntervalMs;
}

/** Properties of the tablet checker (R06, R09; checker.md). */
export const checkerProperties: readonly Property[] = [
  {
    ...described,
    id: 'CK-1',
    title: 'an unhealthy tablet that can be repaired has a task within two rounds of the checker',
    clauses: ['R06', 'R09', 'R14'],
    basis: declarable(
      stated(
        'Automatic replica repair',
        'the checker looks at all tablets in each interval, and queues a task for what needs repair',
        'R06',
        'R09',
      ),
      'tablet_sched_checker_interval_seconds',
      'tablet_sched_be_down_tolerate_time_s',
      'tablet_sched_repair_delay_factor_second',
    ),
    form: 'eventually',
    start: watchQueueing,
  },
  {
    ...described,
    id: 'CK-2',
    title: 'a tablet has at most one task that waits or runs',
    clauses: ['R09'],
    basis: convention('TabletScheduler', 'a tablet that has a task gets no second one'),
    form: 'always',
    of: 'tasks',
    judge: ({ after }, say) => {
      if (after.pending.length + after.running.length === 0) return;
      say.exercised();
      const seen = new Set<string>();
      for (const { TabletId } of Tasks.openIn(after)) {
        if (seen.has(TabletId))
          about(say, { tablet: TabletId }).violated('queued twice', `tablet ${TabletId} has two tasks at once`);
        seen.add(TabletId);
      }
    },
  },
  {
    ...described,
    id: 'CK-3',
    title: 'a healthy tablet is never queued for repair',
    clauses: ['R06'],
    basis: implied(
      'Automatic replica repair',
      'tasks are made for replicas that need repair, and a healthy tablet has none',
    ),
    form: 'eventually',
    start: watchHealthyTablets,
  },
];

/** Since when each tablet has been unhealthy, repairable and without a task. */
function watchQueueing(): Watcher {
  const sinceMs = new Map<number, number>();
  return (step, say) => {
    for (const index of step.after.touched) arm(step, sinceMs, index);
    if (sinceMs.size === 0) return;
    if (waitsAnew(say, step)) for (const index of sinceMs.keys()) sinceMs.set(index, step.after.nowMs);
    if (step.before.backends !== step.after.backends) for (const index of sinceMs.keys()) arm(step, sinceMs, index);
    for (const [index, since] of sinceMs) {
      const tablet = at(step.after.tablets, index);
      const goesOnWaiting = tablet === undefined || judgeWaiting(step, say, tablet, since);
      if (!goesOnWaiting) sinceMs.set(index, step.after.nowMs);
    }
  };
}

/** Why the time that every tablet has waited does not count (checker.md#rounds, checker.md#lifetime-of-a-hint). */
const waitsAnew = excuses<[Step]>({
  'a new leader begins to wait anew': ({ command }) => command.do === 'changeLeader',
  // A backend that came back for a moment may have been heard, and then its silence is tolerated from the beginning.
  'a restart has begun the wait anew': ({ command }) => command.do === 'restartBackend' || command.do === 'heal',
  'silent backends are tolerated for longer now': ({ ledger, profile }) =>
    ledger.crashed.size > 0 && Limits.isToleranceRaised(ledger, profile),
  'the queue may be full': (step) =>
    Limits.mayBeFull(step) || isOverfull(step, step.before) || isOverfull(step, step.after),
});

function isOverfull({ ledger, profile }: Step, { pending, running }: Observation): boolean {
  return Math.max(pending.length, running.length) > Limits.queue(ledger, profile);
}

function arm(step: Step, sinceMs: Map<number, number>, index: number): void {
  const tablet = at(step.after.tablets, index);
  if (tablet === undefined || !isRepairable(tablet)) sinceMs.delete(index);
  else if (!sinceMs.has(index) || hasOtherTrouble(at(step.before.tablets, index), tablet)) {
    sinceMs.set(index, step.after.nowMs);
  }
}

/** Whether other replicas are in trouble than before: then the time that is tolerated has begun anew. */
function hasOtherTrouble(before: TabletView | undefined, after: TabletView): boolean {
  return before === undefined || !Tablets.haveSameStatuses(before, after);
}

/** Tells whether the tablet goes on waiting for a task that is due to it. */
function judgeWaiting(step: Step, say: Say, tablet: TabletView, sinceMs: number): boolean {
  const { after, profile } = step;
  if (declines(say, isPassedOver(step, tablet) ? 'the schema is being changed' : undefined)) return false;
  const hasTask = tabletsOf(Tasks.allIn(after)).has(tablet.tabletId) || Tasks.isInHand(after, tablet.tabletId);
  const waitedMs = after.nowMs - sinceMs;
  const isOverdue = waitedMs > queueBoundMs(profile);
  if (hasTask || isOverdue) say.exercised();
  if (!hasTask && isOverdue)
    about(say, tablet).violated(
      'never queued',
      `${Tablets.describe(tablet)} has been unhealthy for ${waitedMs / 1000} s and has no task`,
      factsOfUnrepaired(step, tablet),
    );
  return !hasTask;
}

/** While a schema changes a release looks at no tablet of the table (checker.md#what-is-checked). */
function isPassedOver(step: Step, { table }: TabletView): boolean {
  const { command } = step;
  const isEnding = command.do === 'endSchemaChange' && command.table === table;
  return isEnding || Cluster.isAltering(step, table);
}

/** Replicas are missing, dead or behind for certain, and one that is complete could be the source. */
function isRepairable(tablet: TabletView): boolean {
  const complete = countOf(
    tablet.replicas,
    (row) => row.Status === 'OK' && Tablets.isComplete(row, tablet.visibleVersion),
  );
  return complete > 0 && complete < tablet.replicationNum;
}

const tabletsOf = memoizedLatest((tasks: readonly TaskRow[]): ReadonlySet<string> => {
  const ids = new Set<string>();
  for (const { TabletId } of tasks) ids.add(TabletId);
  return ids;
});

/** Tasks that appear for tablets which nothing touched and which are healthy before and after. */
function watchHealthyTablets(): Watcher {
  const known = new TaskMap<true>();
  const hasNews = Tasks.newsDetector();
  return (step, say) => {
    const tasks = Tasks.allIn(step.after);
    if (tasks.length === 0 && hasCheckerRound(step)) say.exercised();
    if (tasks.length === 0 || !hasNews(step.after)) return;
    for (const task of cases(say, tasks)) {
      const isNewRepair = known.put(task, true) !== true && task.Type === 'REPAIR';
      if (isNewRepair) judgeNewRepair(step, say, task);
    }
  };
}

function hasCheckerRound({ command, profile }: Step): boolean {
  return command.do === 'advance' && command.seconds * 1000 >= profile.checkerIntervalMs;
}

/** Why a tablet that was healthy before the step may not have been so all through it. */
const mayHaveAiled = excuses<[Step, TabletView, TaskRow]>({
  'the checker may have waited for room in the queue': (step, _, task) => Limits.mayHaveHeldBack(step, task),
  'a backend has only just come back': (step, _, task) => Faults.mayPredateRevival(step, task),
  'the tablet has changed meanwhile': ({ after }, { index }) => after.touched.includes(index),
  'the backends have changed meanwhile': ({ before, after }) => before.backends !== after.backends,
  // A lost replica that is filled again where it lies looks as it did before anybody knew.
  'a replica may have been lost': ({ before, ledger }, tablet) =>
    tablet.replicas.some((row) => Faults.mayBeLost(ledger, tablet, Cluster.backendName(before, row.BackendId))),
  // A move that failed has left nothing but its task: its copy came and went within the step.
  'the tablet was moved meanwhile': ({ after }, { tabletId }) =>
    Tasks.allIn(after).some((task) => task.TabletId === tabletId && Tasks.isMove(task)),
});

function judgeNewRepair(step: Step, say: Say, task: TaskRow): void {
  const tablet = Cluster.tabletWithId(step.before, task.TabletId);
  const wasHealthy = tablet !== undefined && Tablets.isHealthy(tablet, step.before);
  if (wasHealthy && mayHaveAiled(say, step, tablet, task)) return;
  say.exercised();
  if (wasHealthy)
    about(say, tablet).violated(
      'healthy tablet queued',
      `${Tablets.describe(tablet)} is healthy, but has a task with status ${task.Status}`,
    );
}
