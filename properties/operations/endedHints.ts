import type { TabletView } from '../../adapters/adapter.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  cases,
  excuses,
  type Property,
  type Say,
  type Step,
  stated,
  Tablets,
  Tasks,
  type Watcher,
} from '../questions/index.ts';
import { partitionOf } from './hinted.ts';
import { mayBeUrgentAnyway, newTasks } from './newTasks.ts';

/** That a hint has ended shows in the queue too, not only in the list of hints (R22). */
export const endedHintProperties: readonly Property[] = [
  {
    id: 'CK-14',
    title: 'a repair hint that was cancelled, or lost in a leader change, makes no later repair urgent',
    clauses: ['R22'],
    level: 'should',
    suite: 'operations',
    needs: ['advance', 'repairTable'],
    basis: stated(
      'Set replica priority level',
      'a hint ends when it is cancelled, and when the leader changes or restarts',
      'R22',
    ),
    form: 'eventually',
    start: watchEndedHints,
  },
];

/** A new repair for which the kit has given no hint, and its tablet as it was before the step. */
interface Repair {
  readonly task: TaskRow;
  readonly tablet: TabletView;
}

const isDamageUnknown = excuses<[Step, Repair]>({
  'a backend has changed meanwhile': ({ before, after }) => !Cluster.hasSameBackends(before, after),
  'another task of the tablet has ended meanwhile': ({ after }, { task }) =>
    Tasks.endedFor(after, task.TabletId).some((other) => (other.Create ?? 0) < (task.Create ?? 0)),
});

/** Of a repair that is only there to be compared with, nothing is said. */
const unheard: Say = { exercised: () => undefined, violated: () => undefined };

/** A system may have reasons of its own for VERY_HIGH. So a repair is compared with those of tablets that were damaged alike. */
function watchEndedHints(): Watcher {
  const everHinted = new Set<string>();
  const lessUrgent = new Set<string>();
  let listsHints = false;
  const wasHinted = ({ tablet }: Repair): boolean => everHinted.has(partitionOf(tablet));
  return (step, say) => {
    const { command, ledger, after } = step;
    listsHints ||= after.hints.length > 0;
    if (command.do === 'cancelRepair' || command.do === 'changeLeader')
      for (const partition of ledger.hints.keys()) everHinted.add(partition);
    if (command.do !== 'advance') return;
    const repairs = unhintedRepairs(step).filter((repair) => {
      const to = wasHinted(repair) ? say : unheard;
      return !isDamageUnknown(to, step, repair) && !mayBeUrgentAnyway(to, step, repair.task, repair.tablet, listsHints);
    });
    for (const repair of repairs) if (repair.task.OrigPrio !== 'VERY_HIGH') lessUrgent.add(damageOf(repair));
    for (const repair of cases(say, repairs.filter(wasHinted))) {
      if (lessUrgent.has(damageOf(repair))) judgeRepair(say, repair);
      else say.skipped?.('no such repair was less urgent');
    }
  };
}

function unhintedRepairs(step: Step): readonly Repair[] {
  return newTasks(step).flatMap((task) => {
    const tablet = Cluster.tabletWithId(step.before, task.TabletId);
    const isUnhinted = tablet !== undefined && !step.ledger.hints.has(partitionOf(tablet));
    return isUnhinted && !Tasks.removesReplica(task) ? [{ task, tablet }] : [];
  });
}

function damageOf({ task, tablet }: Repair): string {
  return [task.Status, tablet.replicationNum, ...tablet.replicas.map(({ Status }) => Status).sort()].join();
}

function judgeRepair(say: Say, { task, tablet }: Repair): void {
  say.exercised();
  if (task.OrigPrio === 'VERY_HIGH')
    about(say, tablet).violated(
      'urgent after its hint has ended',
      `the hint for ${Tablets.describe(tablet)} has ended, but its repair was queued as VERY_HIGH, unlike others with the same damage`,
    );
}
