import type { Observation, TabletView } from '../../adapters/adapter.ts';
import { at } from '../../model/util/vector.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  convention,
  excuses,
  Limits,
  ListedHints,
  type Property,
  type Say,
  type Step,
  stated,
  Tablets,
  Tasks,
  type Watcher,
} from '../questions/index.ts';
import { holdsUnseen, isUnlisted, mayHaveEnded, partitionOf, wasHintedBefore } from './hinted.ts';
import { birthMs, mayHaveTurned, newTasks, wasBornWithMoves } from './newTasks.ts';

const described = { level: 'must', suite: 'operations', needs: ['advance', 'repairTable'] } as const;

/**
 * Properties of what is urgent and of the limit of the queue (R09, R21; health.md#repair-delay, checker.md#full-queue,
 * checker.md#repair-hints).
 */
export const urgencyProperties: readonly Property[] = [
  {
    ...described,
    id: 'CK-5',
    title:
      'a repair that ADMIN REPAIR TABLE asked for is queued with the priority VERY_HIGH in the next round of the checker',
    clauses: ['R21'],
    basis: stated(
      'Set replica priority level',
      'ADMIN REPAIR TABLE gives the tablets of a table or partition the priority VERY_HIGH',
      'R21',
    ),
    basisOfKinds: {
      'delayed in spite of the hint': convention('TabletChecker', 'a hinted tablet is queued without the usual delay'),
      'urgency changed by the scheduler': convention(
        'TabletScheduler',
        'a hinted repair stays VERY_HIGH, and so is one that follows another task',
      ),
    },
    form: 'step',
    of: 'all',
    judge: judgeHinted,
  },
  {
    ...described,
    id: 'CK-10',
    title: 'a full queue does not keep out repairs that ADMIN REPAIR TABLE asked for',
    clauses: ['R21'],
    basis: convention('TabletChecker', 'hinted tablets are queued whatever the limit of the queue'),
    level: 'should',
    needs: ['advance', 'repairTable', 'setConfig'],
    form: 'eventually',
    start: watchFullQueue,
  },
  {
    ...described,
    id: 'CK-11',
    title: 'waiting repairs exceed the queue limit by at most one',
    clauses: ['R21', 'R09'],
    basis: convention('the page FE Configuration', 'tablet_sched_max_scheduling_tablets limits the queue'),
    level: 'should',
    needs: ['advance', 'setConfig'],
    form: 'step',
    of: 'all',
    judge: judgeLimit,
  },
];

function judgeHinted(step: Step, say: Say): void {
  const born = step.ledger.hints.size === 0 ? [] : newTasks(step);
  if (born.length === 0) return;
  for (const task of born) judgeBirth(step, say, task);
  const queued = born.filter((task) => !wasBornWithMoves(step, task));
  if (queued.length > 0)
    judgeRound(step, say, Math.min(...queued.map((task) => task.Create ?? Number.POSITIVE_INFINITY)));
}

const isHintInDoubt = excuses<[Step, TabletView, number]>({
  'the hint may have ended': mayHaveEnded,
  'an earlier round may have dropped the hint': (step, tablet, atMs) =>
    atMs + Limits.checkerOffsetMs(step) - step.before.nowMs > step.profile.checkerIntervalMs &&
    !ListedHints.has(step.ledger, step.after, partitionOf(tablet)),
  'the hint may have been dropped during an earlier task': ({ ledger, before, after, profile }, tablet) =>
    profile.hintsEndIdle &&
    (before.scheduled.includes(tablet.tabletId) || Tasks.endedFor(after, tablet.tabletId).length > 0) &&
    !ListedHints.has(ledger, after, partitionOf(tablet)),
  'the hint may have been dropped before the tablet needed repair': (step, tablet) =>
    step.isReal === true &&
    seemedHealthy(step.before, tablet) &&
    !ListedHints.has(step.ledger, step.after, partitionOf(tablet)),
});

function seemedHealthy(seen: Observation, { tabletId }: TabletView): boolean {
  const was = Cluster.tabletWithId(seen, tabletId);
  return was !== undefined && (Tablets.isHealthy(was, seen) || Tablets.isOnlySilent(was));
}

/** Without a list, an urgent task shows that its hint holds. Another one is wrong only where no system can have dropped the hint. */
const isUnlistedHintInDoubt = excuses<[Step, TabletView, number, TaskRow]>({
  'the hint is not listed, and may have ended': (step, tablet, atMs, { DynmPrio }) =>
    DynmPrio !== 'VERY_HIGH' && !holdsUnseen(step, tablet, atMs),
});

const mayPrecedeHint = excuses<[Step, TaskRow]>({
  'the checker may have waited for room in the queue': (step, task) =>
    task.DynmPrio !== 'VERY_HIGH' && Limits.mayHaveHeldBack(step, task),
});

/** A removal that has to wait is put off as NORMAL, and stays so if its tablet then needs a repair (scheduler.md#priorities). */
const mayHaveBeenPutOff = excuses<[Step, TaskRow]>({
  'the task may have been born as a removal': ({ before, after }, { TabletId, DynmPrio, FailedSched }) =>
    DynmPrio === 'NORMAL' &&
    FailedSched > 0 &&
    [before, after].some((seen) => hasOneTooMany(Cluster.tabletWithId(seen, TabletId))),
});

/** A move that turns into a repair takes the priority of its status, whatever is hinted. Only healthy tablets are picked for one. */
const mayHaveBeenMove = excuses<[Step, TaskRow, TabletView]>({
  'the task may have been born as a move': (step, task, tablet) =>
    mayHaveTurned(step, task) &&
    task.DynmPrio !== 'VERY_HIGH' &&
    !Limits.isBalancingOff(step.ledger) &&
    (seemedHealthy(step.before, tablet) || (wasBornWithMoves(step, task) && wasRepairedBefore(step, task))),
});

function wasRepairedBefore({ after }: Step, { TabletId, Create }: TaskRow): boolean {
  return Tasks.endedFor(after, TabletId).some(
    ({ State, Finished }) => State === 'FINISHED' && (Finished ?? 0) <= (Create ?? 0),
  );
}

function hasOneTooMany(tablet: TabletView | undefined): boolean {
  return tablet !== undefined && tablet.replicas.filter((row) => row.State !== 'CLONE').length > tablet.replicationNum;
}

function judgeBirth(step: Step, say: Say, task: TaskRow): void {
  const tablet = Cluster.tabletWithId(step.after, task.TabletId);
  const atMs = birthMs(step, task);
  const isHintedRepair = tablet !== undefined && !Tasks.removesReplica(task) && wasHintedBefore(step, tablet, atMs);
  if (!isHintedRepair) return;
  const isInDoubt = isUnlisted(step, tablet)
    ? isUnlistedHintInDoubt(say, step, tablet, atMs, task)
    : isHintInDoubt(say, step, tablet, atMs);
  if (isInDoubt || mayPrecedeHint(say, step, task)) return;
  if (mayHaveBeenPutOff(say, step, task) || mayHaveBeenMove(say, step, task, tablet)) return;
  say.exercised();
  if (task.DynmPrio !== 'VERY_HIGH')
    about(say, tablet).violated(
      isUpToScheduler(step, task) ? 'urgency changed by the scheduler' : 'born without urgency',
      `the repair of ${Tablets.describe(tablet)} is hinted, but was queued with ${task.DynmPrio}`,
    );
}

/**
 * The documentation lets the scheduler give hinted tablets other priorities (R21). It may have done so with a task that began as
 * VERY_HIGH, or that it has queued itself when another one ended.
 */
function isUpToScheduler({ after }: Step, task: TaskRow): boolean {
  const isSequel = Tasks.endedFor(after, task.TabletId).some(
    (other) => other !== task && other.Finished === task.Create,
  );
  return task.OrigPrio === 'VERY_HIGH' || isSequel;
}

const isRoundExcused = excuses<[Step, number]>({
  'the round may be under way': ({ isRunning, after }, roundMs) => isRunning === true && after.nowMs <= roundMs,
  'the queue is full': (step) => isFull(step, step.before) || isFull(step, step.after),
  'tasks of others may fill the queue': ({ ledger, profile, after }) =>
    Limits.queue(ledger, profile) < Cluster.mostTablets(after) - after.tablets.size,
});

/** A round of the checker that has queued anything must have queued what is hinted, without its start delay. */
function judgeRound(step: Step, say: Say, roundMs: number): void {
  const due = Cluster.allTablets(step.after).filter(
    (tablet) => wasHintedBefore(step, tablet, roundMs) && hasLost(step, tablet),
  );
  if (due.length === 0 || isRoundExcused(say, step, roundMs)) return;
  const busy = new Set([...Tasks.openIn(step.before), ...Tasks.allIn(step.after)].map((task) => task.TabletId));
  for (const tablet of due) {
    if (isHintInDoubt(say, step, tablet, roundMs)) continue;
    say.exercised();
    if (!busy.has(tablet.tabletId) && !Tasks.isInHand(step.after, tablet.tabletId))
      about(say, tablet).violated(
        'delayed in spite of the hint',
        `${Tablets.describe(tablet)} is hinted and has lost a replica, but a round has passed it by`,
        { checkerMayWait: Limits.mayBeFull(step) },
      );
  }
}

/** Whether a replica is missing or bad for certain, before and after the step, and another one could be its source. */
function hasLost(step: Step, tablet: TabletView): boolean {
  const was = at(step.before.tablets, tablet.index);
  if (was === undefined || Cluster.isAltering(step, tablet.table)) return false;
  return lacks(was, step.before) && lacks(tablet, step.after);
}

function lacks(tablet: TabletView, observation: Observation): boolean {
  const sound = tablet.replicas.filter(
    (row) =>
      !Tablets.isBad(row) && row.State !== 'CLONE' && Cluster.backendWithId(observation, row.BackendId) !== undefined,
  );
  // Whether one that is about to go will do is the subject of CK-1.
  const source = Tablets.completeRows(tablet).some((row) => row.Status === 'OK' && row.State === 'NORMAL');
  return source && sound.length < tablet.replicationNum;
}

/** Since when each hinted tablet has waited for a task while the queue was full, in milliseconds of the target's clock. */
function watchFullQueue(): Watcher {
  let sinceMs = new Map<string, number>();
  return (step, say) => {
    const { after, before, profile } = step;
    const waiting = isHintedBesideFullQueue(step) ? hintedLosses(step, say) : [];
    if (waiting.length + sinceMs.size === 0) return;
    sinceMs = new Map(waiting.map(({ tabletId }) => [tabletId, sinceMs.get(tabletId) ?? before.nowMs]));
    const busy = new Set(Tasks.allIn(after).map((task) => task.TabletId));
    for (const tablet of waiting) {
      if (busy.has(tablet.tabletId) || Tasks.isInHand(after, tablet.tabletId)) {
        say.exercised();
        sinceMs.delete(tablet.tabletId);
      } else if (after.nowMs - (sinceMs.get(tablet.tabletId) ?? after.nowMs) > 2 * profile.checkerIntervalMs) {
        say.exercised();
        about(say, tablet).violated(
          'kept out',
          `${Tablets.describe(tablet)} is hinted and has lost a replica, but gets no task while the queue is full`,
          // A release skips whole rounds while the queue is full.
          { checkerMayWait: step.isReal === true || anotherWaits(step, busy) },
        );
      }
    }
  };
}

function isHintedBesideFullQueue(step: Step): boolean {
  const { ledger, command, before, after } = step;
  return ledger.hints.size > 0 && command.do !== 'changeLeader' && isFull(step, before) && isFull(step, after);
}

const isHintGone = excuses<[Step, TabletView]>({
  'the hint may have ended': (step, tablet) => !isHinted(step, tablet),
});

/** The tablets that have lost a replica, and whose hint holds. */
function hintedLosses(step: Step, say: Say): readonly TabletView[] {
  return Cluster.allTablets(step.after).filter(
    (tablet) => step.ledger.hints.has(partitionOf(tablet)) && hasLost(step, tablet) && !isHintGone(say, step, tablet),
  );
}

/** Whether a tablet without a hint needs a task as well, if only one of somebody else: a checker may be waiting with that one. */
function anotherWaits(step: Step, busy: ReadonlySet<string>): boolean {
  const { after } = step;
  const waits = (tablet: TabletView): boolean =>
    !busy.has(tablet.tabletId) && !isHinted(step, tablet) && !Tablets.isHealthy(tablet, after);
  return Cluster.mostTablets(after) > after.tablets.size || Cluster.allTablets(after).some(waits);
}

/** Whether the hint holds before and after the step, as far as can be told. */
function isHinted(step: Step, tablet: TabletView): boolean {
  const { ledger, after } = step;
  return !mayHaveEnded(step, tablet, after.nowMs) && ListedHints.has(ledger, after, partitionOf(tablet));
}

function isFull({ ledger, profile }: Step, { pending, running }: Observation): boolean {
  return Math.max(pending.length, running.length) > Limits.queue(ledger, profile);
}

/** Whether a task has not come among the waiting repairs in another way: as a move that became one, or back from a failed clone. */
function hasWaitedAsRepair(step: Step, task: TaskRow): boolean {
  const was = Tasks.sameIn(step.before.pending, task);
  const wasMove = was?.Type === 'BALANCE' || wasBornWithMoves(step, task);
  return task.Type === 'REPAIR' && !wasMove && task.FailedRunning === (was?.FailedRunning ?? 0);
}

/** A release puts off a removal as NORMAL, also one that a hint has let in beyond the limit. */
function mayHaveBeenHinted({ isReal, ledger, after }: Step, { TabletId, DynmPrio }: TaskRow): boolean {
  if (DynmPrio === 'VERY_HIGH') return true;
  const tablet = isReal === true ? Cluster.tabletWithId(after, TabletId) : undefined;
  if (tablet?.replicas.some(({ State }) => State === 'DECOMMISSION') !== true) return false;
  return ledger.hints.has(partitionOf(tablet)) || ledger.statusSet.has(partitionOf(tablet));
}

/** Of the repairs that have only waited, all but the newest were waiting when that was queued. */
function judgeLimit(step: Step, say: Say): void {
  const { after } = step;
  const limit = Limits.queue(step.ledger, step.profile);
  const mayOverflow = limit < after.tablets.size && !Tasks.areUnchanged(step);
  if (!mayOverflow) return;
  const born = new Set(newTasks(step).map(Tasks.identity));
  const waiting = after.pending.filter((task) => !mayHaveBeenHinted(step, task) && hasWaitedAsRepair(step, task));
  if (!waiting.some((task) => born.has(Tasks.identity(task)))) return;
  say.exercised();
  if (waiting.length > limit + 1)
    say.violated(
      'too many wait',
      `${waiting.length} repairs wait, of which the newest was queued just now; the limit is ${limit}`,
    );
}
