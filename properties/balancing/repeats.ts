import type { TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  implied,
  type Property,
  type Say,
  type Step,
  Tasks,
  type Watcher,
} from '../questions/index.ts';

/** That a move takes the replica along, also between two disks of one backend (R23). */
export const repeatProperties: readonly Property[] = [
  {
    id: 'LB-25',
    title: 'a replica that was moved to a disk is there, and is not moved to it again and again',
    clauses: ['R23'],
    basis: implied('Replica balancing', 'a finished move has brought its replica, so the same one is not needed again'),
    level: 'should',
    suite: 'balancing',
    needs: ['advance'],
    form: 'eventually',
    start: watchDisks,
  },
];

/**
 * No view of the documents tells on which disk a replica lies, but the next move does. So this counts, by tablet and disk, the moves that have
 * arrived there since anything could have taken the replica away.
 */
function watchDisks(): Watcher {
  const arrivals = new Map<string, Map<string, number>>();
  return (step, say) => {
    if (step.after.ended.length === 0) return;
    for (const task of step.after.ended.filter(({ State }) => State === 'FINISHED').sort(byEnd)) {
      const earlier = arrivals.get(task.TabletId);
      arrivals.delete(task.TabletId);
      if (task.Type !== 'BALANCE' || !Tasks.hasEnds(task)) continue;
      const destination = `${task.DestBe} ${task.DestPath}`;
      const times = (earlier?.get(destination) ?? 0) + 1;
      const counts = new Map(Tasks.staysOnBackend(task) ? earlier : []);
      counts.delete(`${task.SrcBe} ${task.SrcPath}`);
      arrivals.set(task.TabletId, counts.set(destination, times));
      judgeArrival(step, say, task, times);
    }
  };
}

function byEnd(one: TaskRow, other: TaskRow): number {
  return (one.Finished ?? 0) - (other.Finished ?? 0);
}

/** A report that a backend wrote before the move may put the record back once. */
const MOST_ARRIVALS = 2;

function judgeArrival({ after }: Step, say: Say, { TabletId, DestBe, DestPath }: TaskRow, times: number): void {
  say.exercised();
  if (times <= MOST_ARRIVALS) return;
  about(say, { tablet: TabletId }).violated(
    'move without effect',
    `${times} moves in a row have brought tablet ${TabletId} to the disk ${DestPath} of ${Cluster.backendName(after, DestBe)}, and each is FINISHED`,
  );
}
