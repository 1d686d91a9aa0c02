import type { BackendView, Observation, TabletView } from '../../adapters/adapter.ts';
import type { Medium } from '../../model/scenario.ts';
import { at } from '../../model/util/vector.ts';
import type { LoadRow } from '../../model/views/replication.ts';
import {
  abandonedTablets,
  about,
  Cluster,
  cases,
  excuses,
  Faults,
  Limits,
  type Say,
  type Step,
  Tablets,
  Tasks,
  type Watcher,
} from '../questions/index.ts';
import { mediums, offers } from './moves.ts';

/** R25: the statistics are renewed every minute, whatever the profile's own interval is. */
export const MINUTE_MS = 60_000;

/** How old the statistics that are shown may be. */
export function oldestMs(step: Step): number {
  return MINUTE_MS + Limits.longestRoundMs(step);
}

/** Replicas by backend and medium as they are, kept up to date tablet by tablet. */
interface Counts {
  readonly of: Readonly<Record<Medium, Map<string, number>>>;
  readonly mediums: Map<number, Medium>;
  backends: readonly BackendView[];
  changedMs: number;
  /** By which of its two bounds it was judged last since then. */
  judgedAfterMs: number;
  /** By backend the replicas of dropped tables, which a target may count until they are erased. */
  readonly dropped: Map<string, number>;
}

export function watchCounts(): Watcher {
  const counts: Counts = {
    of: { HDD: new Map(), SSD: new Map() },
    mediums: new Map(),
    backends: [],
    changedMs: 0,
    judgedAfterMs: 0,
    dropped: new Map(),
  };
  return (step, say) => {
    follow(step, counts);
    const { nowMs } = step.after;
    // A running system is hardly ever left alone for a minute, so statistics that are right sooner count as well.
    if (counts.judgedAfterMs === 0 && step.before.load !== step.after.load && areCounted(step.after, counts))
      say.exercised();
    const bounds = [MINUTE_MS + 2 * step.profile.schedulerIntervalMs, oldestMs(step)];
    const boundMs = bounds.findLast((each) => each <= nowMs - counts.changedMs) ?? 0;
    if (boundMs <= counts.judgedAfterMs) return;
    counts.judgedAfterMs = boundMs;
    const voice: Say =
      boundMs === oldestMs(step)
        ? say
        : { ...say, violated: (_, ...details) => say.violated('statistics late', ...details) };
    for (const medium of mediums) {
      for (const row of cases(say, step.after.load[medium])) judgeCount(step, voice, counts, medium, row);
      judgeListed(step.after, voice, medium);
    }
    if (boundMs === oldestMs(step) && counts.dropped.size > 0) forgetErased(step, counts);
  };
}

/** Statistics that count just what a sound backend holds show that the replicas of dropped tables are erased there. */
function forgetErased(step: Step, counts: Counts): void {
  for (const backend of step.after.backends) {
    const { shown, held, doubtful } = sumsOf(step, counts, backend);
    const isInOrder = backend.alive && backend.disks.every(({ online }) => online);
    if (isInOrder && shown === held && doubtful === 0 && step.isRunning !== true) counts.dropped.delete(backend.id);
  }
}

/** Whether new statistics count all replicas already, of which there must be some. */
function areCounted({ backends, load }: Observation, { of }: Counts): boolean {
  let hasAny = false;
  for (const medium of mediums) {
    for (const [backendId, count] of of[medium]) {
      if (count <= 0) continue;
      const held = count + (backends.find(({ id }) => id === backendId)?.foreignReplicas ?? 0);
      if (!load[medium].some(({ BeId, ReplicaNum }) => BeId === backendId && ReplicaNum === held)) return false;
      hasAny = true;
    }
  }
  return hasAny;
}

/** Statistics may leave out a backend that takes no replicas, but must not offer it. */
function judgeListed({ backends, load }: Observation, say: Say, medium: Medium): void {
  if (load[medium].length === 0) return;
  for (const backend of backends) {
    const row = load[medium].find(({ BeId }) => BeId === backend.id);
    if (row === undefined && offers(backend, medium))
      about(say, backend).violated(
        'backend not counted',
        `${backend.name} has been there for a minute, but the statistics of ${medium} lack it`,
      );
    if (row?.Available === true && !backend.alive)
      about(say, backend).violated(
        'dead backend offered',
        `${backend.name} has been dead for a minute, but the statistics call it available`,
      );
  }
}

/**
 * Replicas may be counted where they lie rather than under the medium of their table. No view tells their disks, so only the sum
 * of a backend is known then.
 */
function addsUp(step: Step, counts: Counts, backend: BackendView): boolean {
  const { shown, held, doubtful } = sumsOf(step, counts, backend);
  if (shown >= held) return shown <= held + (counts.dropped.get(backend.id) ?? 0);
  return shown >= held - doubtful || backend.disks.some(({ online }) => !online);
}

/** The replicas of a backend on all media. Copies that are unfinished, bad or lost are `doubtful`: they may be left out. */
function sumsOf(
  { after, ledger }: Step,
  { of }: Counts,
  { id, name, foreignReplicas = 0 }: BackendView,
): Readonly<Record<'shown' | 'held' | 'doubtful', number>> {
  const shownOn = (medium: Medium): number => after.load[medium].find(({ BeId }) => BeId === id)?.ReplicaNum ?? 0;
  const unfinished = after.running.filter((task) => task.DestBe === id && Tasks.addsReplica(task));
  const lost = Cluster.allTablets(after).filter((tablet) => {
    const row = Tablets.rowOn(tablet, id);
    return row !== undefined && (Tablets.isBad(row) || Faults.mayBeLost(ledger, tablet, name));
  });
  return {
    shown: mediums.reduce((sum, medium) => sum + shownOn(medium), 0),
    held: mediums.reduce((sum, medium) => sum + (of[medium].get(id) ?? 0), foreignReplicas),
    doubtful: unfinished.length + lost.length,
  };
}

function judgeCount(step: Step, say: Say, counts: Counts, medium: Medium, row: LoadRow): void {
  const { of, dropped } = counts;
  const backend = Cluster.backendWithId(step.after, row.BeId);
  if (backend === undefined) {
    say.exercised();
    about(say, { backend: row.BeId }).violated(
      'statistics of what is gone',
      `backend ${row.BeId} left a minute ago, but the statistics still count it`,
    );
    return;
  }
  if (hasUnknownCount(say, backend, medium)) return;
  say.exercised();
  const count = (backend.foreignReplicas ?? 0) + (of[medium].get(row.BeId) ?? 0);
  const most = count + (dropped.get(row.BeId) ?? 0);
  const isRight = (row.ReplicaNum >= count && row.ReplicaNum <= most) || addsUp(step, counts, backend);
  if (!isRight)
    about(say, { backend: row.BeId }).violated(
      'old statistics',
      `the statistics count ${row.ReplicaNum} replicas of ${medium} on backend ${row.BeId}, which has had ${count} for a minute`,
      mayCountAbandoned(step, row.ReplicaNum - most) ? { afterFailedCreate: true } : {},
    );
}

/** A release goes on counting the replicas of a table that it has failed to create (statements.md#failed-create-table). */
function mayCountAbandoned(step: Step, excess: number): boolean {
  return excess > 0 && excess <= abandonedTablets(step);
}

const hasUnknownCount = excuses<[BackendView, Medium]>({
  'no disk of the medium works': ({ disks }, medium) => !disks.some((disk) => disk.online && disk.medium === medium),
  'no view tells on which disks the replicas of others are': ({ foreignReplicas = 0, disks }, medium) =>
    foreignReplicas > 0 && disks.some((disk) => disk.medium !== medium),
});

/** A failed clone has left no replica, but the statistics may have counted it while it ran. Its task has ended, or waits again. */
function mayHaveCloned({ before, after }: Step): boolean {
  return (
    after.ended.length > 0 ||
    after.pending.some((task) => (task.LstSched ?? 0) > before.nowMs && Tasks.addsReplica(task))
  );
}

function follow(step: Step, counts: Counts): void {
  const { command, before, after } = step;
  let isChanged = !hasSamePlaces(counts.backends, after.backends) || mayHaveCloned(step);
  counts.backends = after.backends;
  for (const index of after.touched) {
    const was = at(before.tablets, index);
    const is = at(after.tablets, index);
    const medium = (is === undefined ? undefined : Cluster.table(after, is.table)?.medium) ?? counts.mediums.get(index);
    if (medium !== undefined) counts.mediums.set(index, medium);
    if (medium === undefined || Tablets.haveSameReplicas(was, is)) continue;
    isChanged = true;
    enter(counts.of[medium], was, -1);
    enter(counts.of[medium], is, 1);
    if (command.do === 'dropTable') enter(counts.dropped, was, 1);
  }
  if (isChanged) [counts.changedMs, counts.judgedAfterMs] = [after.nowMs, 0];
}

function enter(counts: Map<string, number>, tablet: TabletView | undefined, by: 1 | -1): void {
  for (const { BackendId } of tablet?.replicas ?? []) counts.set(BackendId, (counts.get(BackendId) ?? 0) + by);
}

/** Whether the same paths are there, and others have as much on them: how full they are does not matter here. */
function hasSamePlaces(before: readonly BackendView[], after: readonly BackendView[]): boolean {
  return before === after || (before.length === after.length && after.every((is, nth) => isSamePlace(before[nth], is)));
}

function isSamePlace(was: BackendView | undefined, is: BackendView): boolean {
  if (was?.id !== is.id || was.alive !== is.alive || was.decommissioned !== is.decommissioned) return false;
  if ((was.foreignReplicas ?? 0) !== (is.foreignReplicas ?? 0) || was.disks.length !== is.disks.length) return false;
  return is.disks.every(
    ({ pathHash, online }, nth) => was.disks[nth]?.pathHash === pathHash && was.disks[nth].online === online,
  );
}
