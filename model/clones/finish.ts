import type { Obeys } from '../commands/switches.ts';
import { suffers } from '../replication/backendFaults.ts';
import { replicaWith, taskWith, withVersions } from '../replication/change.ts';
import { blankCopy, cloned, hasSingly, missingVersions } from '../replication/copies.ts';
import { backendById, copyOn, type Draft, putReplica, putTablet, tabletAt, withCopy } from '../replication/draft.ts';
import { homeOf } from '../replication/facts.ts';
import type { Backend, CloneKind, Copy, Replica, Tablet, Task } from '../replication/state.ts';
import { end } from '../replication/tasks.ts';
import { bytesAt } from '../replication/usage.ts';

/** What switches do to clones. `running.ts` asks for the effects that keep one from ending. */
export type Obeyed = Obeys<
  'clone' | 'cloneAnswer',
  { 'clones fail': true; 'clones stall': true; 'clone answers repeated': true; 'clone answers lost': true }
>;

/** A clone reports: the data is copied first, then the FE's record is changed, then the task ends (R10, R11). */
export function finishClone(draft: Draft, task: Task): void {
  const tablet = tabletAt(draft, task.ordinal);
  const replica = tablet?.replicas.find((other) => other.id === task.replicaId);
  if (tablet === undefined || replica === undefined)
    end(draft, task, 'CANCELLED', 'the replica that was repaired is gone');
  else if (task.type === 'BALANCE' && task.source?.backendId === replica.backendId)
    switchPath(draft, task, tablet, replica);
  else copyAndRecord(draft, task, tablet, replica);
}

function copyAndRecord(draft: Draft, task: Task, tablet: Tablet, replica: Replica): void {
  const copied = copyData(draft, task, tablet);
  if (copied === VERSIONS_GONE && draft.planted.asksForFullClone()) {
    // The checker now takes the replica for lost, and has it replaced by a full clone (R08).
    putReplica(draft, tablet, replicaWith(replica, { tooFarBehind: true }));
  }
  if (typeof copied === 'string') {
    fail(draft, task, copied);
    return;
  }
  const filled = withCopy(tablet, copied);
  putTablet(draft, filled);
  if (draft.rules.acceptsReport(copied.version, task.visibleVersion))
    succeed(draft, task, filled, replica, copied.version);
  else
    fail(
      draft,
      task,
      `the clone replica's version is stale. ${copied.version}, task visible version: ${task.visibleVersion}`,
    );
}

const VERSIONS_GONE = 'versions are gone at the source, an incremental clone is impossible';

/**
 * What the destination holds after the clone, or why the clone fails. A full clone copies everything. An incremental clone
 * copies the missing versions, and needs each as a rowset of its own: a compaction at the source may have merged them.
 */
function copyData(draft: Draft, task: Task, tablet: Tablet): Copy | string {
  const { state, rules, planted } = draft;
  const source = task.source && backendById(state, task.source.backendId);
  const destination = destinationOf(draft, task);
  if (source?.running !== true || destination === undefined) return 'the source backend does not answer';
  if (suffers(source, 'clones fail') || suffers(destination, 'clones fail')) return 'the clone failed on a backend';
  const from = copyOn(tablet, source.id) ?? blankCopy(source.id);
  const into = copyOn(tablet, destination.id) ?? blankCopy(destination.id);
  // Versions that were committed but not visible when the task started come along, if the source has them.
  const upTo = Math.max(task.visibleVersion, Math.min(from.version, rules.clonesUpTo(task, state.config.repairsUpTo)));
  const copy = (base: Copy, kind: CloneKind): Copy =>
    cloned(base, planted.sourceAsRead?.(draft, from, kind) ?? from, upTo);
  if (task.clone === 'full') return copy(blankCopy(destination.id), 'full');
  if (hasSingly(from, missingVersions(into, upTo))) return copy(into, 'incremental');
  // Releases fall back to a full copy into the same replica.
  return state.config.tooFarBehind === 'copyInPlace' ? copy(blankCopy(destination.id), 'full') : VERSIONS_GONE;
}

/** A task whose clone fails is cancelled. If the tablet is still unhealthy, the checker makes a new one. */
function fail(draft: Draft, task: Task, reason: string): void {
  const failed = taskWith(task, { failedRunning: task.failedRunning + 1 });
  if (draft.planted.keepsFailedTask?.(draft, failed, reason)) return;
  end(draft, failed, 'CANCELLED', reason);
}

/** A replica that is redundant now stays for the moment. The checker finds it, and another task removes it (R11). */
function succeed(draft: Draft, task: Task, tablet: Tablet, replica: Replica, version: number): void {
  recordClone(draft, task, tablet, replica, version);
  draft.planted.afterClone?.(draft, task);
  const keptBytes = task.clone === 'full' ? 0 : bytesAt(replica.version, tablet.rowBytes);
  const copiedBytes = draft.planted.bytesTold(Math.max(0, bytesAt(version, tablet.rowBytes) - keptBytes));
  end(draft, taskWith(task, { copiedBytes }), 'FINISHED', '');
  if (task.type === 'BALANCE') rememberMoved(draft, task, tablet);
  if (suffers(destinationOf(draft, task), 'clone answers repeated')) {
    draft.state.abandoned = [...draft.state.abandoned, taskWith(task, { state: 'FINISHED' })];
  }
}

/** The replica keeps its id, becomes NORMAL and has the version that was copied. If it has missed a newer load, it still lags. */
export function recordClone(draft: Draft, task: Task, tablet: Tablet, replica: Replica, copied: number): void {
  const version = draft.planted.versionAfterClone(copied, visibleVersionOf(draft, tablet));
  const base = replica.state === 'CLONE' ? replicaWith(replica, { lastSuccessVersion: version }) : replica;
  const versions = draft.rules.updateVersions(base, version, base.lastFailedVersion, version);
  const repaired = replicaWith(withVersions(replica, versions), {
    state: 'NORMAL',
    tooFarBehind: false,
    furtherRepairUntilMs: furtherRepairUntilMs(draft, task, tablet, versions.version),
  });
  putReplica(draft, tablet, repaired);
  draft.planted.afterAccept?.(draft, tablet, replica, repaired);
}

/**
 * A copy that a move has made and that is behind already is repaired before anything goes
 * (clones.md#copies-that-are-behind).
 */
function furtherRepairUntilMs(draft: Draft, task: Task, tablet: Tablet, version: number): number {
  const isBehind =
    task.type === 'BALANCE' && version < visibleVersionOf(draft, tablet) && draft.planted.marksForFurtherRepair();
  return isBehind ? draft.state.nowMs + draft.state.config.furtherRepairMs : -1;
}

function visibleVersionOf(draft: Draft, tablet: Tablet): number {
  return homeOf(draft.state, tablet)?.partition.visibleVersion ?? 0;
}

/** R23: the copy on the backend with the higher load is superfluous now. */
function rememberMoved(draft: Draft, task: Task, tablet: Tablet): void {
  const moved = tablet.replicas.find((replica) => replica.backendId === task.source?.backendId);
  if (moved === undefined || !draft.planted.remembersMoved()) return;
  draft.state.moved = new Map(draft.state.moved).set(task.ordinal, moved.id);
}

/** Releases only: a replica that has gone to another disk of its backend. */
function switchPath(draft: Draft, task: Task, tablet: Tablet, replica: Replica): void {
  const backend = destinationOf(draft, task);
  if (suffers(backend, 'clones fail') || task.destination === undefined) {
    fail(draft, task, 'the migration failed on its backend');
    return;
  }
  if (draft.planted.switchesPath())
    putReplica(draft, tablet, replicaWith(replica, { pathHash: task.destination.pathHash }));
  end(draft, task, 'FINISHED', '');
}

/** The backend that carries a clone out. */
export function destinationOf(draft: Draft, task: Task): Backend | undefined {
  return task.destination === undefined ? undefined : backendById(draft.state, task.destination.backendId);
}
