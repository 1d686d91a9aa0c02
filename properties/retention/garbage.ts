import { designOf } from '../../model/design.ts';
import type { ClusterSnapshotJobRow } from '../../model/views/snapshot.ts';
import {
  about,
  Clock,
  convention,
  excuses,
  Jobs,
  Restores,
  type Say,
  type SharedDataProperty,
  type SharedDataStep,
  type Watcher,
} from '../questions/index.ts';
import { isSeen, staysOn } from '../snapshots/conditions.ts';
import { faultyStore } from '../snapshots/excuses.ts';
import { Erasure } from './erasure.ts';

/** What may go of data, and what must go in the end (S11; storage.md#kept-data). */
export const garbageProperties: readonly SharedDataProperty[] = [
  {
    of: 'sharedData',
    id: 'SN-20',
    title: 'dropped tables can be erased when no snapshot needs them',
    clauses: ['S11'],
    basis: convention('CatalogRecycleBin', 'a dropped table is erased once no snapshot is older than its drop'),
    level: 'should',
    suite: 'snapshot',
    needs: [],
    form: 'eventually',
    start: watchGarbage,
  },
];

/** When tables came into the recycle bin, and when jobs were seen first, in milliseconds of the target's clock. */
interface Times {
  readonly dropped: Map<string, number>;
  readonly started: Map<string, number>;
}

function watchGarbage(): Watcher<SharedDataStep> {
  const times: Times = { dropped: new Map(), started: new Map() };
  const erasure = new Erasure();
  return (step, say) => {
    const { before, after, beforeMs, afterMs } = step;
    if (!isSeen(step) || mayMistakeGarbage(step)) {
      if (step.command.do === 'eraseRecycleBin' && step.after.isUp) say.skipped?.('the times of drops are not known');
      times.dropped.clear();
      // Where the bin erases by itself, it must go on with that after a restart.
      if (after.retentionMs === undefined || !Restores.areAbsent(step)) times.started.clear();
      erasure.interrupt(step);
      return;
    }
    for (const row of Jobs.newIn(step)) times.started.set(row.SNAPSHOT_NAME, beforeMs);
    if (step.command.do === 'eraseRecycleBin') judgeErasure(step, say, times);
    if (after.retentionMs !== undefined) erasure.judge(step, say, after.retentionMs, boundaryOf(step, times.started));
    for (const name of new Set(after.catalog.recycled)) {
      // Where several dropped tables have one name, the latest drop counts.
      if (count(after, name) > count(before, name)) times.dropped.set(name, afterMs);
    }
  };
}

/** Whether the clock by which a release tells garbage is unsteady (storage.md#kept-data). */
function mayMistakeGarbage(step: SharedDataStep): boolean {
  return step.profile.measuredBy === 'wallClock' && Clock.isUnsteady(step);
}

const mayKeepGarbage = excuses<[SharedDataStep]>(faultyStore);

function count({ catalog }: SharedDataStep['after'], name: string): number {
  return catalog.recycled.filter((other) => other === name).length;
}

function judgeErasure(step: SharedDataStep, say: Say, { dropped, started }: Times): void {
  const { before, after, outcome } = step;
  const hasGarbage = outcome.kind === 'done' && before.catalog.recycled.length > 0;
  if (!hasGarbage || mayKeepGarbage(say, step)) return;
  const boundaryMs = boundaryOf(step, started);
  if (boundaryMs === undefined) return void say.skipped?.('a snapshot may need what was dropped');
  for (const name of new Set(before.catalog.recycled)) {
    const droppedMs = dropped.get(name);
    if (droppedMs === undefined || droppedMs >= boundaryMs) continue;
    say.exercised();
    if (after.catalog.recycled.includes(name))
      about(say, { table: name }).violated(
        'garbage kept',
        `${name} was dropped before every snapshot that anyone needs, but cannot be erased`,
      );
  }
}

/** What was dropped before this moment must go; undefined when nothing must. */
function boundaryOf(step: SharedDataStep, started: ReadonlyMap<string, number>): number | undefined {
  const { before, story, profile } = step;
  if (story.automation.state === 'off') {
    const isRunning = before.jobs.some((row) => Jobs.isUnfinished(row) || row.STATE === 'FINISHED');
    return isRunning ? undefined : Number.POSITIVE_INFINITY;
  }
  if (!staysOn(step)) return undefined;
  const rows = Jobs.inOrder(step, before.jobs).filter((row) => Jobs.hasFinished(row) || Jobs.isUnfinished(row));
  const [oldest] = rows.filter((row) => row.STATE === 'FINISHED').slice(-designOf(profile).keep);
  if (oldest === undefined) {
    if (profile.beforeFirstSnapshot === 'keepAll' || rows.some(Jobs.isUnfinished)) return undefined;
    return Number.POSITIVE_INFINITY;
  }
  return startOf(rows.slice(0, rows.indexOf(oldest)).findLast(Jobs.hasFinished), started);
}

function startOf(row: ClusterSnapshotJobRow | undefined, started: ReadonlyMap<string, number>): number | undefined {
  return row === undefined ? undefined : started.get(row.SNAPSHOT_NAME);
}
