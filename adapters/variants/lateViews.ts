import { memoized } from '../../model/util/memo.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import type { BackendView, DiskView, Observation } from '../adapter.ts';
import type { Showing } from './variant.ts';

/** Shows one fact about disks as it was when the current period of so many milliseconds began. A disk that works is never shown as broken. */
export function showingLate(fact: 'freeBytes' | 'online', periodMs: number): Showing {
  let period = -1;
  let known: readonly BackendView[] = [];
  let last: Record<'given' | 'shown', readonly BackendView[]> | undefined;
  return (seen) => {
    const isNew = Math.floor(seen.nowMs / periodMs) !== period;
    if (isNew) [period, known] = [Math.floor(seen.nowMs / periodMs), seen.backends];
    if (isNew || last?.given !== seen.backends) {
      last = {
        given: seen.backends,
        shown: isNew ? seen.backends : seen.backends.map((each) => asKnown(each, known, fact)),
      };
    }
    return { ...seen, backends: last.shown };
  };
}

function asKnown(backend: BackendView, known: readonly BackendView[], fact: keyof DiskView): BackendView {
  const earlier = known.find(({ id }) => id === backend.id)?.disks ?? [];
  const disks = backend.disks.map((disk, nth) =>
    fact === 'online' && disk.online ? disk : { ...disk, [fact]: (earlier[nth] ?? disk)[fact] },
  );
  return { ...backend, disks, freeBytes: disks.reduce((sum, { freeBytes }) => sum + freeBytes, 0) };
}

const noLoad: Observation['load'] = { HDD: [], SSD: [] };

/** Shows no load statistics, and no news of how full disks are, before this moment. */
export function showingStatisticsFrom(firstMs: number): Showing {
  const early = showingLate('freeBytes', firstMs);
  return (seen) => (seen.nowMs < firstMs ? { ...early(seen), load: noLoad } : seen);
}

/** Shows the source and the destination of a task only once it has left the queue. */
export function showingEndsLate(): Showing {
  const row = memoized((task: TaskRow) => ({ ...task, SrcBe: '-1', SrcPath: '-1', DestBe: '-1', DestPath: '-1' }));
  const rows = memoized((tasks: readonly TaskRow[]) => tasks.map((task) => row(task)));
  return (seen) => ({ ...seen, pending: rows(seen.pending) });
}
