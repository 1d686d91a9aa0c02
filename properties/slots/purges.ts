import { counted } from '../../model/util/words.ts';
import type { SlotsRow, TaskRow } from '../../model/views/replication.ts';
import { about, excuses, implied, type Property, type Say, Slots, type Step, Tasks } from '../questions/index.ts';

/** What purging the queue does to slots (R29; scheduler.md#purging-the-queue). */
export const purgeProperties: readonly Property[] = [
  {
    id: 'SL-13',
    title: 'purging waiting tasks from the queue frees no slot that a running clone uses',
    clauses: ['R29'],
    basis: implied('Resource control', 'a clone keeps its slots while it runs'),
    level: 'should',
    suite: 'replication',
    needs: ['advance'],
    form: 'always',
    of: 'tasks',
    judge: judgePurge,
  },
];

/** Why wrong books of a path are not the purge's fault. */
const isOlderFault = excuses<[was: SlotsRow | undefined, used: number]>({
  'the slots were not shown before': (was) => was === undefined,
  'the slots did not add up before': (was, used) => was !== undefined && was.AvailSlots > was.TotalSlots - used,
});

function judgePurge(step: Step, say: Say): void {
  const { before, after } = step;
  const mayMatter = before.pending !== after.pending && after.running.length > 0;
  const purged = mayMatter ? before.pending.find((task) => isPurged(step, task)) : undefined;
  if (purged === undefined) return;
  const lasting = after.running.filter((task) => Tasks.sameIn(before.running, task) !== undefined);
  for (const path of after.slots) {
    const used = Slots.takersOf(path, lasting, step).length;
    const was = before.slots.find(({ BeId, PathHash }) => BeId === path.BeId && PathHash === path.PathHash);
    if (used === 0 || isOlderFault(say, was, used)) continue;
    say.exercised();
    if (path.AvailSlots <= path.TotalSlots - used) continue;
    about(say, path).violated(
      Slots.kindOn(step, path, 'slot in use freed'),
      `the waiting task of tablet ${purged.TabletId} was purged, and now ${Slots.pathName(path)} has ${path.AvailSlots} of ${path.TotalSlots} slots free with ${counted(used, 'clone')}`,
    );
  }
}

/** Whether the task left the queue without being carried out. A release purges some tasks without a row in the history. */
function isPurged({ after }: Step, task: TaskRow): boolean {
  return !Tasks.isOpenIn(after, task) && Tasks.sameIn(after.ended, task)?.State !== 'FINISHED';
}
