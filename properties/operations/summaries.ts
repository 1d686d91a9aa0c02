import type { Observation } from '../../adapters/adapter.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import { about, Cluster, convention, excuses, type Property, type Say, type Step, Tasks } from '../questions/index.ts';
import { isSame, resultsOf, type Shown, shownRows, wholeNumber } from './results.ts';

/** A longer list is cut off, so its length says nothing (statements.md#lists-of-tasks). */
const MOST_SHOWN = 1_000;

/** The types in balance_stat, and the status with which the task lists show their moves. */
const statusOfType: ReadonlyMap<string, string> = new Map([
  ['inter-node disk usage', 'INTER_NODE_DISK_USAGE'],
  ['inter-node tablet distribution', 'INTER_NODE_TABLET_DISTRIBUTION'],
  ['intra-node disk usage', 'INTRA_NODE_DISK_USAGE'],
  ['intra-node tablet distribution', 'INTRA_NODE_TABLET_DISTRIBUTION'],
]);

type RowJudge = (seen: Observation, say: Say, row: Shown) => void;

const rowJudges: ReadonlyMap<string, RowJudge> = new Map([
  ['/cluster_balance', judgeItem],
  ['/cluster_balance/balance_stat', judgeBalance],
]);

/** What the scheduler's summaries claim (R28; statements.md#show-proc-cluster_balance). */
export const summaryProperties: readonly Property[] = [
  {
    id: 'SQL-20',
    title: "the summaries in '/cluster_balance' and in its balance_stat agree with the task lists",
    clauses: ['R28'],
    basis: convention('ClusterBalanceProcDir', 'the summaries count the rows of the task lists'),
    level: 'should',
    suite: 'operations',
    needs: ['showProc'],
    form: 'outcome',
    on: ['showProc'],
    judge: judgeSummary,
  },
];

const lists = ['pending', 'running'] as const;

const areListsOpen = excuses<[Step]>({
  'a list is cut off': ({ after }) => lists.some((list) => after[list].length >= MOST_SHOWN),
  'a list has changed meanwhile': ({ before, after }) =>
    lists.some((list) => !isSame(before[list].map(Tasks.identity), after[list].map(Tasks.identity))),
  // A scheduler may take all tasks out of its queue while it tries them, so that a summary misses them for a moment.
  'waiting tasks were tried meanwhile': ({ isRunning, before, after }) =>
    isRunning === true && !isSame(before.pending, after.pending),
});

function judgeSummary(step: Step, say: Say): void {
  const judgeRow = rowJudgeOf(step);
  const [result] = resultsOf(step);
  if (judgeRow === undefined || result === undefined || areListsOpen(say, step)) return;
  for (const row of shownRows(result)) judgeRow(step.after, say, row);
}

/** In a later edition the task lists do not say what a move is for, and BS-1 judges balance_stat. */
function rowJudgeOf({ command, profile }: Step): RowJudge | undefined {
  const judgeRow = command.do === 'showProc' ? rowJudges.get(command.path) : undefined;
  return judgeRow === judgeBalance && profile.edition !== undefined ? undefined : judgeRow;
}

function judgeItem(seen: Observation, say: Say, row: Shown): void {
  const item = row.cell('Item');
  if (item === 'pending_tablets') judgeCount(seen, say, item, row.cell('Number'), seen.pending);
  if (item === 'running_tablets') judgeCount(seen, say, item, row.cell('Number'), seen.running);
}

function judgeBalance(seen: Observation, say: Say, row: Shown): void {
  const status = statusOfType.get(row.cell('BalanceType'));
  if (status === undefined) return;
  const medium = row.cell('StorageMedium');
  const name = `${row.cell('BalanceType')} on ${medium}`;
  const isCounted = (task: TaskRow): boolean => task.Status === status && task.Medium === medium;
  const [pending, running] = [seen.pending.filter(isCounted), seen.running.filter(isCounted)];
  judgeCount(seen, say, `PendingTablets of ${name}`, row.cell('PendingTablets'), pending);
  judgeCount(seen, say, `RunningTablets of ${name}`, row.cell('RunningTablets'), running);
  // The move of a dropped table evens out nothing.
  const move = [...pending, ...running].find(({ TabletId }) => Cluster.tabletWithId(seen, TabletId) !== undefined);
  if (move !== undefined && row.cell('Balanced') === 'true')
    about(say, move).violated(
      'balanced while moving',
      `${name} is called balanced, but tablet ${move.TabletId} is being moved for it`,
      { amongDisks: status === 'INTRA_NODE_TABLET_DISTRIBUTION' },
    );
}

/** On a shared cluster the summary also counts tasks that the scenario does not see. */
function judgeCount(seen: Observation, say: Say, name: string, shown: string, listed: readonly TaskRow[]): void {
  say.endCase?.();
  const isShared = seen.backends.some(({ foreignReplicas }) => foreignReplicas !== undefined);
  if (isShared && listed.length === 0) return void say.skipped?.('only tasks of others can be counted');
  say.exercised();
  const count = wholeNumber(shown) ?? -1;
  if (count === listed.length || (isShared && count > listed.length)) return;
  say.violated('tasks miscounted', `${name} is ${shown}, but the task list has ${listed.length}`);
}
