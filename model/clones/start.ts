import { newReplica, openTask, tabletWith } from '../replication/change.ts';
import { blankCopy } from '../replication/copies.ts';
import { backendById, type Draft, putTablet, takeId, withCopy } from '../replication/draft.ts';
import { suspect } from '../replication/shortcuts/suspects.ts';
import type { CloneEnd, CloneKind, Partition, Tablet, Task } from '../replication/state.ts';
import { start } from '../replication/tasks.ts';
import { largestBytes } from '../replication/usage.ts';
import { takeSlots } from '../slots/slots.ts';

/** R08, R23: an empty replica is made on the destination, which then copies everything. */
export function startFullClone(
  draft: Draft,
  task: Task,
  tablet: Tablet,
  partition: Partition,
  source: CloneEnd,
  destination: CloneEnd,
): void {
  const versions = { version: -1, lastFailedVersion: partition.committedVersion, lastSuccessVersion: -1 };
  const replica = newReplica(
    { id: takeId(draft), backendId: destination.backendId, pathHash: destination.pathHash },
    versions,
    'CLONE',
  );
  const grown = tabletWith(tablet, { replicas: [...tablet.replicas, replica] });
  putTablet(draft, withCopy(grown, blankCopy(destination.backendId)));
  suspect(draft, tablet.ordinal);
  draft.state.garbage = draft.state.garbage.filter(
    (placement) => placement.ordinal !== tablet.ordinal || placement.backendId !== destination.backendId,
  );
  startClone(draft, task, grown, source, destination, 'full', replica.id);
}

/** A replica goes to another disk of its backend, without a second record of it (clones.md#reports-of-clones). */
export function startMigration(
  draft: Draft,
  task: Task,
  tablet: Tablet,
  source: CloneEnd,
  destination: CloneEnd,
): void {
  const replica = tablet.replicas.find(({ backendId }) => backendId === source.backendId);
  startClone(draft, task, tablet, source, destination, undefined, replica?.id ?? -1);
}

/** Sends a task to its destination, with the slots of both ends taken. */
export function startClone(
  draft: Draft,
  task: Task,
  tablet: Tablet,
  source: CloneEnd,
  destination: CloneEnd,
  clone: CloneKind | undefined,
  replicaId: number,
): void {
  takeSlots(draft, task.type, source, destination);
  const { rules } = draft;
  const { config } = draft.state;
  const started = openTask(task);
  started.state = 'RUNNING';
  started.source = source;
  started.destination = destination;
  started.clone = clone;
  started.replicaId = replicaId;
  started.lastScheduledMs = draft.state.nowMs;
  started.timeoutMs = rules.timeoutMs(largestBytes(tablet), config.cloneTimeoutMinMs, config.cloneTimeoutMaxMs);
  started.message = '';
  started.forgotten = forgetsAtOnce(draft, destination);
  started.stuckOn = undefined;
  start(draft, started);
}

/** A task that is sent to a process that does not run is lost. */
function forgetsAtOnce(draft: Draft, destination: CloneEnd): boolean {
  return backendById(draft.state, destination.backendId)?.running !== true;
}
