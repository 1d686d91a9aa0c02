import type { HintRow, TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  convention,
  declarable,
  excuses,
  implied,
  ListedHints,
  type Property,
  repairWatcher,
  type Say,
  type Step,
  stated,
  Tasks,
  type Watcher,
  whileRepairing,
} from '../questions/index.ts';
import { isListed, newHints, partitionOf } from './hinted.ts';
import { watchLifetimes } from './hintLifetimes.ts';
import { earlierRowOf, twinsIn } from './twins.ts';

const described = { level: 'must', suite: 'operations', needs: ['repairTable'] } as const;

/** Properties of repair hints (R21, R22; checker.md#repair-hints). */
export const hintProperties: readonly Property[] = [
  {
    ...described,
    id: 'CK-4',
    title:
      'ADMIN REPAIR TABLE gives the waiting tasks of that table or partition the priority VERY_HIGH at once, and no other tasks',
    clauses: ['R21'],
    occasions: ['stallClones'],
    basis: implied('Set replica priority level', 'the hint is for the table or the partitions that it names'),
    basisOfKinds: {
      'not raised': convention('TabletScheduler', 'a hint raises the repairs that wait already, and at once'),
    },
    form: 'outcome',
    on: ['repairTable'],
    judge: judgeRaised,
  },
  {
    ...described,
    id: 'CK-6',
    title: 'a repair hint is listed from when it is given until it expires',
    clauses: ['R22'],
    basis: declarable(
      convention('TabletChecker', 'a hint has a lifetime, meant to be four hours'),
      'repair_hint_lifetime_ms',
    ),
    level: 'should',
    form: 'eventually',
    start: watchLifetimes,
  },
  {
    ...described,
    id: 'CK-7',
    title: 'ADMIN CANCEL REPAIR TABLE withdraws the named hints, no others, and ends no task',
    clauses: ['R22'],
    basis: stated(
      'Set replica priority level',
      'ADMIN CANCEL REPAIR TABLE withdraws the hint for a table or for partitions',
      'R22',
    ),
    basisOfKinds: {
      'task ended': convention('TabletChecker', 'tasks stay when their hint is withdrawn'),
    },
    needs: ['repairTable', 'cancelRepair'],
    form: 'outcome',
    on: ['cancelRepair'],
    judge: judgeCancel,
  },
  {
    ...described,
    id: 'CK-8',
    title: 'repair hints end when the leader changes, and repairs go on under the new leader',
    clauses: ['R22'],
    basis: stated('Set replica priority level', 'no hint outlives the leader that was given it', 'R22'),
    basisOfKinds: {
      'no repair under the new leader': whileRepairing(
        stated('Automatic replica repair', 'the cluster repairs its replicas by itself', 'R14'),
      ),
    },
    needs: ['changeLeader', 'advance'],
    form: 'eventually',
    start: watchLeaders,
  },
  {
    ...described,
    id: 'CK-9',
    title: 'two repair hints for one partition each have the same effect as one hint for both partitions',
    clauses: ['R21'],
    basis: implied('Set replica priority level', 'a hint ends by a cancel or with the leader, not by another hint'),
    basisOfKinds: {
      'hint not listed': convention('ClusterBalanceProcDir', "'priority_repair' lists each hinted partition"),
    },
    form: 'outcome',
    on: ['repairTable'],
    judge: judgeSecondHint,
  },
];

// A hint misses a task that the scheduler has in hand, and each attempt puts a removal that waits for loads back to NORMAL.
// A new priority resets the count of attempts, so a new message tells of one as well.
const mayMissHint = excuses<[step: Step, was: TaskRow, is: TaskRow]>({
  'the scheduler has tried the task again': (_, was, is) =>
    is.FailedSched > was.FailedSched || is.ErrMsg !== was.ErrMsg,
  'the scheduler had the task in hand': ({ before, after }, { TabletId }) =>
    [before, after].some((seen) => Tasks.isInHand(seen, TabletId)),
});

function judgeRaised(step: Step, say: Say): void {
  const { command, outcome, before, after } = step;
  if (outcome.kind !== 'done') return;
  const named = ListedHints.namedBy(command, before);
  // All tasks are one case: those that the hint is not for must not make up for one that is excused.
  for (const task of after.pending) {
    const was = earlierRowOf(task, before.pending);
    const tablet = Cluster.tabletWithId(after, task.TabletId);
    if (was === undefined || tablet === undefined) continue;
    const isMeant = named.includes(partitionOf(tablet));
    if (isMeant && task.Type !== 'REPAIR') continue;
    say.exercised();
    if (isMeant && task.DynmPrio !== 'VERY_HIGH' && !mayMissHint(say, step, was, task))
      about(say, task).violated(
        'not raised',
        `a task of ${tablet.table}.${tablet.partition} waits with ${task.DynmPrio} after the hint`,
      );
    // A priority may also sink or age, and a system may work that out only when it is next asked to do something.
    if (!isMeant && task.DynmPrio === 'VERY_HIGH' && was.DynmPrio !== 'VERY_HIGH')
      about(say, task).violated(
        'others raised',
        `a task of ${tablet.table}.${tablet.partition} went from ${was.DynmPrio} to ${task.DynmPrio}, but the hint is for others`,
      );
  }
}

/** A partition that had no hint must be listed anew; the hints that were listed must stay. */
function judgeSecondHint(step: Step, say: Say): void {
  const { command, outcome, before, after, ledger } = step;
  if (command.do !== 'repairTable' || outcome.kind !== 'done') return;
  const fresh = ListedHints.namedBy(command, before).filter((each) => !ListedHints.mayHave(ledger, before, each));
  const kept = before.hints.filter((row) => row.RemainingTimeMs > after.nowMs - before.nowMs);
  if (kept.length + fresh.length === 0) return;
  say.exercised();
  const lost = kept.find((row) => !isListed(after, row));
  if (lost !== undefined)
    say.violated('earlier hint lost', `a hint for partition ${lost.Partition} vanished when another was given`);
  const added = newHints(step).length;
  if (added < fresh.length)
    say.violated(
      'hint not listed',
      `${fresh.length} partitions of ${command.table} were hinted, ${added} are listed anew`,
    );
}

function judgeCancel(step: Step, say: Say): void {
  const { command, outcome, before, after, ledger } = step;
  if (command.do !== 'cancelRepair' || outcome.kind !== 'done') return;
  const isOwn = (row: HintRow): boolean =>
    ListedHints.partitionsOf(ledger, row).some((partition) => partition.startsWith(`${command.table}/`));
  const isOther = (row: HintRow): boolean => ListedHints.partitionsOf(ledger, row).length > 0 && !isOwn(row);
  const lost = before.hints.find((row) => isOther(row) && !isListed(after, row));
  if (lost !== undefined)
    say.violated(
      'other hints withdrawn',
      `a hint of another table (${lost.Table}) went when those of ${command.table} were withdrawn`,
    );
  judgeOwnHints(step, say, command.table, before.hints.filter(isOwn));
  judgeTasksKept(step, say);
}

/** The partitions are those that the rows may be for. Some of them are named by the statement. */
const isCountOpen = excuses<[Step, rows: readonly HintRow[], partitions: readonly string[], named: readonly string[]]>({
  'a hint has ended by itself, and the list does not tell which': (_, rows, partitions, named) =>
    rows.length !== partitions.length && !partitions.every((partition) => named.includes(partition)),
  'a hint came with a replica that was set bad': ({ ledger }, _, partitions, named) =>
    partitions.some((partition) => named.includes(partition) && !ledger.hints.has(partition)),
});

function judgeOwnHints(step: Step, say: Say, table: string, own: readonly HintRow[]): void {
  const { command, before, after, ledger } = step;
  const named = ListedHints.namedBy(command, before);
  const partitions = ListedHints.coveredBy(ledger, own);
  if (own.length === 0 || isCountOpen(say, step, own, partitions, named)) return;
  say.exercised();
  const expected = partitions.filter((partition) => !named.includes(partition)).length;
  const left = own.filter((row) => isListed(after, row)).length;
  if (left !== expected)
    say.violated(
      left > expected ? 'hint not withdrawn' : 'too many withdrawn',
      `of ${own.length} hints of ${table} ${left} are left instead of ${expected}`,
    );
}

function judgeTasksKept({ before, after }: Step, say: Say): void {
  const tasks: readonly TaskRow[] = Tasks.openIn(before);
  if (tasks.length === 0) return;
  say.exercised();
  const ended = tasks.find((task) => twinsIn(Tasks.openIn(after), task).length < twinsIn(tasks, task).length);
  if (ended !== undefined)
    about(say, ended).violated('task ended', `the task of tablet ${ended.TabletId} went when a hint was withdrawn`);
}

function watchLeaders(): Watcher {
  const repairs = repairWatcher('no repair under the new leader', (step) => step.ledger.leaderChanges > 0);
  return (step, say) => {
    repairs(step, say);
    if (step.command.do !== 'changeLeader' || step.outcome.kind !== 'done') return;
    if (step.before.hints.length > 0) say.exercised();
    const [left] = step.after.hints;
    if (left !== undefined)
      say.violated('hint kept', `the new leader still lists a hint for partition ${left.Partition}`);
  };
}
