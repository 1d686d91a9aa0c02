import type { TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  cases,
  excuses,
  Faults,
  implied,
  type Property,
  type Say,
  type Step,
  Tablets,
  Tasks,
  type Watcher,
} from '../questions/index.ts';

/** That only its own destination can complete a clone (R10, R11; clones.md#reports-of-clones). */
export const heldReportProperties: readonly Property[] = [
  {
    id: 'CL-15',
    title: 'a full clone is not FINISHED before its own destination has reported it',
    clauses: ['R10', 'R11'],
    basis: implied('Automatic replica repair', 'a clone is complete when the backend that made the copy says so'),
    level: 'should',
    suite: 'replication',
    // On a running cluster a clone may slip past the fault. Where the kit plays the backends, CL-10 knows what they hold.
    needs: ['advance', 'stallClones', 'virtualTime'],
    form: 'eventually',
    start: watchHeldReports,
  },
];

function watchHeldReports(): Watcher {
  const heldSinceMs = new Map<string, number>();
  return (step, say) => {
    noteStalls(step, heldSinceMs);
    if (heldSinceMs.size === 0 || step.command.do !== 'advance' || step.isRunning === true) return;
    for (const task of cases(say, step.after.ended)) {
      const sinceMs = heldSinceMs.get(Cluster.backendName(step.after, task.DestBe));
      if (sinceMs !== undefined && Tasks.addsReplica(task)) judgeEnd(step, say, task, sinceMs);
    }
  };
}

/** Keeps, by name, since when each backend has held back its reports without a break. */
function noteStalls({ ledger, before }: Step, heldSinceMs: Map<string, number>): void {
  for (const name of heldSinceMs.keys()) if (!Faults.where(ledger, 'clones stall').has(name)) heldSinceMs.delete(name);
  for (const name of Faults.where(ledger, 'clones stall'))
    if (!heldSinceMs.has(name)) heldSinceMs.set(name, before.nowMs);
}

const mayEndUnreported = excuses<[step: Step, task: TaskRow, sinceMs: number]>({
  'the report may have been sent before the fault': (_, { LstSched }, sinceMs) => (LstSched ?? 0) <= sinceMs,
  'a task without a source copies nothing': (_, task) => !Tasks.hasEnds(task),
  'the destination has reported in spite of the fault': wasReported,
  'the task may have become needless': (step, task) => task.State === 'FINISHED' && !hasLeftReplica(step, task),
});

/** A simulated backend stalls only downloads, and needs none if it still has a copy. */
function wasReported({ before, after }: Step, { TabletId, DestBe }: TaskRow): boolean {
  return [...(before.witnessed ?? []), ...(after.witnessed ?? [])].some(
    ({ saw, tabletId, backendId }) => saw === 'cloned' && tabletId === TabletId && backendId === DestBe,
  );
}

function hasLeftReplica({ after }: Step, { TabletId, DestBe }: TaskRow): boolean {
  const row = Tablets.rowOn(Cluster.tabletWithId(after, TabletId), DestBe);
  return row !== undefined && row.State !== 'CLONE';
}

function judgeEnd(step: Step, say: Say, task: TaskRow, sinceMs: number): void {
  if (mayEndUnreported(say, step, task, sinceMs)) return;
  say.exercised();
  if (task.State !== 'FINISHED') return;
  const name = Cluster.backendName(step.after, task.DestBe);
  about(say, task).violated(
    'finished without a report',
    `the clone of tablet ${task.TabletId} to ${name} is FINISHED, although ${name} has held back every report since before it began`,
  );
}
