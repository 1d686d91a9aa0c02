import { startFullClone, startMigration } from '../clones/start.ts';
import { endOf, isDestination, pathsFor } from '../replication/choices/destinations.ts';
import type { Diagnosis } from '../replication/decisions/healthFacts.ts';
import { backendById, type Draft } from '../replication/draft.ts';
import type { CloneEnd, Partition, Replica, Table, Tablet, Task } from '../replication/state.ts';
import { end, PATH_BUSY, retry } from '../replication/tasks.ts';
import { bytesToPlace } from '../replication/usage.ts';
import { isFree } from '../slots/slots.ts';

/** How often a move may fail to be scheduled (scheduler.md#task-states). */
const MOST_ATTEMPTS = 10;

interface Home {
  readonly table: Table;
  readonly partition: Partition;
}

/** Carries a waiting move out (R23): the copy is made on the destination; the source's goes afterwards, as a redundant one. */
export function moveReplica(draft: Draft, task: Task, tablet: Tablet, diagnosis: Diagnosis, home: Home): void {
  const { rules } = draft;
  if (!rules.executesMove(diagnosis.status)) {
    end(draft, task, 'CANCELLED', `tablet is ${diagnosis.status}, it is not moved`);
    return;
  }
  if (home.table.altering) {
    end(draft, task, 'CANCELLED', 'table is in alter process');
    return;
  }
  const ends = endsOf(draft, task, tablet, home.partition);
  if (typeof ends === 'string') {
    end(draft, task, 'CANCELLED', ends);
    return;
  }
  if (draft.planted.holdsMove?.(draft, task, ends.source, ends.destination)) return;
  if (!isFree(draft, ends.source, 'BALANCE') || !isFree(draft, ends.destination, 'BALANCE')) {
    postpone(draft, task);
    return;
  }
  if (ends.source.backendId === ends.destination.backendId) {
    startMigration(draft, task, tablet, ends.source, ends.destination);
    return;
  }
  startFullClone(draft, task, tablet, home.partition, ends.source, ends.destination);
  draft.planted.afterMoveStarts?.(draft, tablet.ordinal, ends.source);
}

/** The ends of a move, while both are still fit for it. */
function endsOf(
  draft: Draft,
  task: Task,
  tablet: Tablet,
  partition: Partition,
): { readonly source: CloneEnd; readonly destination: CloneEnd } | string {
  const from = tablet.replicas.find(({ backendId }) => backendId === task.source?.backendId);
  if (from === undefined || !isSource(draft, from, partition)) return 'the replica to be moved is no source any more';
  const to = task.destination === undefined ? undefined : backendById(draft.state, task.destination.backendId);
  const isLocal = to?.id === from.backendId && to.alive;
  const isFit = to !== undefined && (isLocal || isDestination(draft, tablet, to));
  const paths = isFit ? pathsFor(draft, to, bytesToPlace(tablet, partition)) : [];
  if (!paths.some(({ pathHash }) => pathHash === task.destination?.pathHash) || task.destination === undefined) {
    return 'the destination cannot take the replica any more';
  }
  return { source: endOf(from), destination: task.destination };
}

function isSource(draft: Draft, replica: Replica, { visibleVersion }: Partition): boolean {
  return draft.rules.isSource(replica, backendById(draft.state, replica.backendId), visibleVersion);
}

/** A move that finds no free slot waits, but not for ever, and not once balancing is switched off. */
function postpone(draft: Draft, task: Task): void {
  if (draft.state.config.disableBalance || task.failedScheduling >= MOST_ATTEMPTS) {
    end(draft, task, 'CANCELLED', PATH_BUSY);
  } else {
    retry(draft, task, PATH_BUSY);
  }
}
