import type { TaskRow } from '../../model/views/replication.ts';
import { about, Cluster, convention, type Property, type Say, type Step, Tablets, Tasks } from '../questions/index.ts';

/** What may be repaired while the schema of a table changes (R09; scheduler.md#outdated-tasks). */
export const schemaChangeProperties: readonly Property[] = [
  {
    id: 'SC-21',
    title: 'during a schema change, only lagging replicas of that table are repaired',
    clauses: ['R09'],
    basis: convention('TabletScheduler', 'a table that is being altered gets no new replicas'),
    level: 'should',
    suite: 'replication',
    needs: ['advance', 'beginSchemaChange'],
    form: 'always',
    of: 'tasks',
    judge: (step, say) => {
      for (const task of Tasks.startedIn(step)) judgeDuringChange(step, say, task);
    },
  },
];

function judgeDuringChange(step: Step, say: Say, task: TaskRow): void {
  const tablet = Cluster.tabletWithId(step.after, task.TabletId);
  const isDuringChange =
    tablet !== undefined && step.command.do === 'advance' && step.ledger.altering.has(tablet.table);
  if (!isDuringChange) return;
  say.exercised();
  if (task.Type === 'BALANCE' || task.Status !== 'VERSION_INCOMPLETE')
    about(say, tablet).violated(
      'repaired during a schema change',
      `the schema of ${tablet.table} changes, but a clone of ${Tablets.describe(tablet)} was started (${task.Type}, ${task.Status})`,
    );
}
