import type { Observation } from '../../adapters/adapter.ts';
import type { SlotsRow, TaskRow } from '../../model/views/replication.ts';
import {
  about,
  cases,
  convention,
  declines,
  excuses,
  implied,
  type Property,
  type Say,
  Slots,
  type Step,
  Tablets,
  Tasks,
  type Watcher,
} from '../questions/index.ts';

const described = { level: 'must', suite: 'replication', needs: ['advance'] } as const;

/** Which waiting task starts first (R09; scheduler.md#order-of-tasks). */
export const startProperties: readonly Property[] = [
  {
    ...described,
    form: 'eventually',
    id: 'SC-2',
    title: 'of two tasks that could start the more urgent one is started first',
    clauses: ['R09'],
    occasions: ['stallClones'],
    basis: implied('Set replica priority level', 'a high priority is given so that a tablet is repaired first'),
    basisOfKinds: {
      'urgent task put off': convention('TabletScheduler', 'a task that has failed is tried again in the next round'),
    },
    start: (): Watcher => {
      const setBack = new Set<string>();
      return (step, say) => {
        if (step.command.do === 'advance') judgeUrgency(step, say, setBack);
        followSetbacks(setBack, step.after);
      };
    },
  },
  {
    ...described,
    form: 'step',
    of: 'all',
    id: 'SC-3',
    title:
      'of two equally urgent tasks that could start the one that the scheduler has not looked at for longer is started first',
    clauses: ['R09'],
    occasions: ['stallClones'],
    basis: convention('TabletSchedCtx', 'of equally urgent tasks the one visited longest ago comes first'),
    only: ['advance'],
    judge: (step, say) =>
      judgeRivals(step, say, (waiting, started) => {
        const priorities = [waiting.task, waiting.was, ...started].map(({ DynmPrio }) => DynmPrio);
        const isOvertaken = new Set(priorities).size === 1 && visitedMs(waiting.was) < visitedMs(started[1]);
        return isOvertaken && !mayHaveSwapped(say, step, waiting, started) ? 'later one first' : undefined;
      }),
  },
];

/** A task that was started while another one waited: as it runs, and as it waited. */
type Rival = readonly [is: TaskRow, was: TaskRow];

/** @param setBack ids of the tablets whose latest task has ended without success. */
function judgeUrgency(step: Step, say: Say, setBack: ReadonlySet<string>): void {
  judgeRivals(step, say, ({ task, was }, started, path) => {
    const highest = Math.max(...started.map(({ DynmPrio }) => Tasks.urgency(DynmPrio)));
    if ([task, was].some(({ DynmPrio }) => Tasks.urgency(DynmPrio) <= highest)) return undefined;
    const hasFailed = showsFailure(task) || setBack.has(task.TabletId);
    if (hasFailed && mayHavePaused(step, task, started[0])) return 'urgent task put off';
    // A slot that a move frees by mistake comes late in the round, when the urgent tasks have had their turn.
    const kind = Slots.kindOn(step, path, '');
    return kind === 'surplus while balancing' ? kind : 'less urgent first';
  });
}

/** The history has no promised order, so a failure counts unless a task of the tablet has finished later. */
function followSetbacks(setBack: Set<string>, seen: Observation): void {
  for (const { TabletId, State } of seen.ended) if (State === 'FINISHED') setBack.delete(TabletId);
  for (const { TabletId, State, Finished } of seen.ended) {
    const makesGood = (task: TaskRow): boolean => task.State === 'FINISHED' && (task.Finished ?? 0) > (Finished ?? 0);
    if (State !== 'FINISHED' && !Tasks.endedFor(seen, TabletId).some(makesGood)) setBack.add(TabletId);
  }
}

function showsFailure({ FailedSched, LstSched, ErrMsg }: TaskRow): boolean {
  return FailedSched > 0 || LstSched !== null || ErrMsg !== '';
}

/** After the first round of the step it is unknown which task was visited when. */
const mayHaveSwapped = excuses<[Step, Slots.WaitingRepair, Rival]>({
  'the tasks may have been visited meanwhile': (step, waiting, [is, was]) =>
    step.isRunning === true
      ? is.FailedSched !== was.FailedSched
      : (is.LstSched ?? 0) - step.before.nowMs > step.profile.schedulerIntervalMs || hadExtraRound(step, waiting),
});

const mayHaveLackedSource = excuses<[Step, Slots.WaitingRepair, TaskRow]>({
  'the waiting task may have had no source with a free slot': (step, { sources }, { LstSched }) =>
    !sources.some((source) => source.every((path) => hadSlot(step, path, LstSched))),
});

/** Whether a task was tried more often than the profile has rounds. One of these tries may have put it behind its rival. */
function hadExtraRound({ before, profile }: Step, { task, was }: Slots.WaitingRepair): boolean {
  const rounds = Math.ceil(Math.max(0, visitedMs(task) - before.nowMs) / profile.schedulerIntervalMs);
  return task.FailedSched - was.FailedSched > rounds;
}

/**
 * Whether the task may have been pausing after a failure when the rival started. Nothing says how soon it is to be tried again.
 * Only its last visit is shown, so a later one proves nothing. The times of a running cluster are too coarse to ask for the same moment.
 */
function mayHavePaused({ isRunning }: Step, task: TaskRow, rival: TaskRow): boolean {
  const laterByMs = visitedMs(task) - (rival.LstSched ?? 0);
  return isRunning === true ? laterByMs < 0 : laterByMs !== 0;
}

function visitedMs({ LstVisit }: TaskRow): number {
  return LstVisit ?? -1;
}

/** The kind of injustice towards a waiting task whose rival has got a slot of this path. */
type Unfairness = (waiting: Slots.WaitingRepair, started: Rival, path: SlotsRow) => string | undefined;

/** Tasks that were started while another one waited for the same path, and waits for it still: that had a free slot then. */
function judgeRivals(step: Step, say: Say, isUnfair: Unfairness): void {
  const { before, after } = step;
  const started = (after.pending.length === 0 ? [] : [...after.running, ...after.ended]).filter(
    (task) => mayHaveStarted(step, task) && Slots.areListedFor(step.profile, task),
  );
  const rivals = started.flatMap((is): Rival[] => {
    const was = Tasks.sameIn(before.pending, is);
    return was === undefined ? [] : [[is, was]];
  });
  for (const waiting of cases(say, started.length === 0 ? [] : Slots.waitedFor(step, say)))
    judgeTurn(step, say, waiting, rivals, isUnfair);
}

/** The replica may lie on any path of its backend, so the task was wronged only if a rival has overtaken it on each. */
function judgeTurn(
  step: Step,
  say: Say,
  waiting: Slots.WaitingRepair,
  rivals: readonly Rival[],
  isUnfair: Unfairness,
): void {
  const paths = waiting.destination.map(({ is }) => is);
  const contests = paths.flatMap((path) =>
    rivals.filter(([is]) => Slots.areUsedBy(is, path)).map((rival) => ({ path, rival })),
  );
  const isOnEachPath = (some: typeof contests): boolean => new Set(some.map(({ path }) => path)).size === paths.length;
  const wrongs = [];
  for (const { path, rival } of cases(say, contests)) {
    if (declines(say, isOnEachPath(contests) ? undefined : Slots.unknownPath)) continue;
    if (mayHaveLackedSource(say, step, waiting, rival[0])) continue;
    say.exercised();
    const kind = isUnfair(waiting, rival, path);
    if (kind !== undefined) wrongs.push({ path, rival, kind });
  }
  // Kinds that StarRocks is known for, or that are conventions, must not combine with another one into a violation.
  for (const { path, rival, kind } of wrongs)
    if (isOnEachPath(wrongs.filter((other) => other.kind === kind)))
      about(say, waiting.tablet).violated(
        kind,
        `the repair of ${Tablets.describe(waiting.tablet)} (${waiting.task.DynmPrio}) waits for backend ${path.BeId}, ` +
          `whose slot went to tablet ${rival[0].TabletId} (${rival[0].DynmPrio})`,
      );
}

/** A running target shows times in whole seconds, too coarse for one round. There it is enough that the task waited before. */
function mayHaveStarted({ before, isRunning }: Step, { LstSched, State }: TaskRow): boolean {
  return isRunning ? State === 'RUNNING' || State === 'FINISHED' : (LstSched ?? 0) > before.nowMs;
}

/** Whether the path had a free slot at that moment: it has one now, or could not be full at any moment of the step. */
function hadSlot(step: Step, { is }: Slots.Change, atMs: number | null): boolean {
  if (atMs !== step.after.nowMs) return Slots.wasNeverFull(step, is);
  // On a real system a clone may report just after the round, within the same second.
  const late = step.after.ended.filter((task) => step.isReal && task.Finished === atMs && Slots.areUsedBy(task, is));
  return is.AvailSlots > late.length;
}
