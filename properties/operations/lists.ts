import type { Observation } from '../../adapters/adapter.ts';
import { surplus } from '../../model/util/lists.ts';
import { excuses, type Property, type Say, type Step, stated, Tasks } from '../questions/index.ts';
import { isSame, resultsOf, shownRows, some } from './results.ts';

/** A list that is shown holds no more tasks than this (statements.md#lists-of-tasks). */
const MOST_SHOWN = 1_000;

/** The lists that SHOW PROC shows, and what belongs into them. */
const lists: ReadonlyMap<string, (observation: Observation) => readonly string[]> = new Map([
  ['/cluster_balance/pending_tablets', (seen: Observation) => seen.pending.map(({ TabletId }) => TabletId)],
  ['/cluster_balance/running_tablets', (seen: Observation) => seen.running.map(({ TabletId }) => TabletId)],
]);

/** What the task lists show by SHOW PROC (R28; statements.md#lists-of-tasks). */
export const listProperties: readonly Property[] = [
  {
    id: 'SQL-19',
    title:
      'the list of waiting tasks shows exactly the tasks that wait, and the list of running tasks exactly those that run',
    clauses: ['R28'],
    occasions: ['stallClones'],
    basis: stated('Check tablet scheduling tasks', 'one list shows the pending tasks, another the running ones', 'R28'),
    level: 'must',
    suite: 'operations',
    needs: ['showProc'],
    form: 'outcome',
    on: ['showProc'],
    judge: judgeList,
  },
];

const isListOpen = excuses<[before: readonly string[], after: readonly string[]]>({
  'the list is cut off': (before) => before.length > MOST_SHOWN,
  'the list has changed meanwhile': (before, after) => !isSame(before, after),
});

/** A running scheduler takes the waiting tasks out of their list for each attempt (scheduler.md#sets-of-tasks). */
const mayHaveBeenInHand = excuses<[Step]>({
  'the tasks were tried meanwhile': ({ isRunning, before, after }) =>
    isRunning === true &&
    after.pending.some((task) => {
      const was = Tasks.sameIn(before.pending, task);
      return (
        was?.FailedSched !== task.FailedSched || was.LstVisit !== task.LstVisit || Tasks.isInHand(after, task.TabletId)
      );
    }),
});

function judgeList(step: Step, say: Say): void {
  const { command, before, after } = step;
  const [result] = resultsOf(step);
  const listed = command.do === 'showProc' ? lists.get(command.path) : undefined;
  if (command.do !== 'showProc' || result === undefined || listed === undefined) return;
  const expected = listed(before);
  if (
    isListOpen(say, expected, listed(after)) ||
    (command.path.endsWith('pending_tablets') && mayHaveBeenInHand(say, step))
  )
    return;
  say.exercised();
  const shown = shownRows(result).map((row) => row.cell('TabletId'));
  const [absent, extra] = [surplus(expected, shown), surplus(shown, expected)];
  if (absent.length > 0) say.violated('task not shown', `${command.path} has no row for tablet ${some(absent)}`);
  if (extra.length > 0) say.violated('task invented', `${command.path} has a row too many for tablet ${some(extra)}`);
}
