import type { TabletView } from '../../adapters/adapter.ts';
import { at } from '../../model/util/vector.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Faults,
  implied,
  mayHaveSuccessor,
  type Property,
  type Say,
  type Step,
  Tablets,
  Tasks,
  Twins,
  taskMapsByType,
  type Watcher,
} from '../questions/index.ts';

/** Properties of reports that come twice or too late (R10, R11; clones.md#reports-of-clones). */
export const reportProperties: readonly Property[] = [
  {
    id: 'CL-11',
    title: 'a clone that is reported twice or too late changes nothing',
    clauses: ['R10', 'R11'],
    basis: implied(
      'Automatic replica repair',
      'the report of a clone completes its repair, which leaves nothing for another report to do',
    ),
    level: 'must',
    suite: 'replication',
    needs: ['advance', 'repeatReports'],
    form: 'eventually',
    start: watchReports,
  },
];

/** Tasks that have ended, and the replicas that there were of each tablet whose clone may be reported once more. */
function watchReports(): Watcher {
  let ended = taskMapsByType<TaskRow>();
  const twins = new Twins();
  return (step, say) => {
    const { after, command, ledger } = step;
    if (command.do === 'changeLeader') ended = taskMapsByType();
    if (!Tasks.areUnchanged(step)) twins.note(after);
    for (const task of after.ended) {
      const earlier = ended(task.Type).put(task, task);
      if (earlier !== undefined && !twins.excuse(say, task) && !mayHaveSuccessor(say, earlier))
        about(say, task).violated(
          'ended twice',
          `the task of tablet ${task.TabletId} has ended a second time, ${task.State} now`,
        );
    }
    const mayBeStale = Faults.where(ledger, 'clone answers repeated').size > 0 || Faults.areReportsLate(ledger);
    if (!mayBeStale || command.do !== 'advance') return;
    if (after.ended.some((task) => task.State === 'FINISHED')) say.exercised();
    for (const index of after.touched) judgeTablet(step, say, index);
  };
}

function judgeTablet(step: Step, say: Say, index: number): void {
  const [before, after] = [step.before, step.after].map((observation) => tabletAt(observation, index));
  if (after === undefined) return;
  const double = after.replicas.find((row) => Tablets.rowOn(after, row.BackendId) !== row);
  if (double !== undefined)
    about(say, after).violated(
      'replica added twice',
      `${Tablets.describe(after)} has two replicas on backend ${double.BackendId}`,
    );
  if (before === undefined) return;
  if (before.visibleVersion !== after.visibleVersion) return void say.skipped?.('a load became visible meanwhile');
  const fallen = after.replicas.find((row) => {
    const was = Tablets.rowWithId(before, row.ReplicaId);
    return was !== undefined && Tablets.isComplete(was, before.visibleVersion) && row.Version < was.Version;
  });
  if (Faults.areReportsLate(step.ledger)) say.exercised();
  if (fallen !== undefined)
    about(say, after).violated(
      'version fell',
      `a report lowered the version of the replica of ${Tablets.describe(after)} on ${fallen.BackendId}`,
    );
}

function tabletAt({ tablets }: Step['after'], index: number): TabletView | undefined {
  return at(tablets, index);
}
