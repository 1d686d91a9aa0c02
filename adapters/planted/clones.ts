import { destinationOf, recordClone } from '../../model/clones/finish.ts';
import { suffers } from '../../model/replication/backendFaults.ts';
import { replicaWith, tabletWith, taskWith } from '../../model/replication/change.ts';
import { redundantReplicas } from '../../model/replication/choices/redundant.ts';
import { type Draft, pick, putReplica, putTablet, tabletAt, takeId } from '../../model/replication/draft.ts';
import { diagnosisOf, homeOf } from '../../model/replication/facts.ts';
import type { Effects } from '../../model/replication/faultPoints/effects.ts';
import type { Replica, Tablet, Task } from '../../model/replication/state.ts';
import { end, removeReplica, removeUnfinishedCopy } from '../../model/replication/tasks.ts';
import { releaseSlots, takeSlots } from '../../model/slots/slots.ts';
import { updated } from '../../model/util/lists.ts';
import { loadsWritingTo } from '../../model/writeQuorum/loads.ts';

/** Clones that copy too little, that are heard when they should not be, or that do more than one thing. */
export const cloneEffects: Effects<Draft> = {
  sourceAsRead: ({ planted }, source, clone) => ({
    ...source,
    rowsets: updated(source.rowsets, (rowset) => {
      const loads = planted.copiedLoads(rowset, clone);
      return loads === rowset.loads ? rowset : { ...rowset, loads };
    }),
  }),
  afterAccept(draft, tablet, before, after) {
    if (before.state === 'CLONE' || draft.planted.keepsReplica()) return;
    replaceReplica(draft, tablet, replicaWith(after, { id: takeId(draft) }));
  },
  afterClone(draft, task) {
    if (suffers(destinationOf(draft, task), 'reports late')) believeStaleReport(draft, task);
    if (task.type === 'REPAIR' && task.clone === 'full' && draft.planted.condemnsClone(task.id)) condemn(draft, task);
    if (task.type === 'REPAIR' && draft.planted.trimsAfterClone()) trim(draft, task.ordinal);
  },
  keepsFailedTask(draft, task, reason) {
    if (task.clone === 'full' && draft.planted.hidesFailure()) {
      removeUnfinishedCopy(draft, task);
      end(draft, task, 'FINISHED', '');
      return true;
    }
    const waitsAgain = task.type === 'REPAIR' && draft.planted.requeues(task.failedRunning);
    if (waitsAgain) requeue(draft, task, reason);
    return waitsAgain;
  },
  afterLateReport(draft, task) {
    if (task.state === 'FINISHED') {
      if (draft.planted.takesRepeatedReport()) addAgain(draft, task);
      return;
    }
    const next = draft.state.running.find(({ ordinal }) => ordinal === task.ordinal);
    if (next !== undefined) mistakeForReportOf(draft, next, task);
    if (draft.planted.revivesTask()) revive(draft, task);
  },
};

/** A tablet report from before a clone is taken for the present. */
function believeStaleReport(draft: Draft, task: Task): void {
  const tablet = tabletAt(draft, task.ordinal);
  if (tablet !== undefined && task.clone === 'full' && draft.planted.staleReportEffect() === 'dropsReplica')
    removeReplica(draft, tablet, task.replicaId);
}

function condemn(draft: Draft, task: Task): void {
  const tablet = tabletAt(draft, task.ordinal);
  const replica = tablet?.replicas.find(({ id }) => id === task.replicaId);
  if (tablet !== undefined && replica !== undefined) putReplica(draft, tablet, replicaWith(replica, { bad: true }));
}

/** A late report is taken for that of the next task of its tablet. */
function mistakeForReportOf(draft: Draft, next: Task, late: Task): void {
  const { state } = draft;
  const effect = draft.planted.lateReportEffect();
  if (effect === 'freesSlots') releaseSlots(draft, next);
  if (effect === 'freesTablet') state.scheduled = new Set([...state.scheduled].filter((each) => each !== next.ordinal));
  const isElsewhere = next.destination?.backendId !== late.destination?.backendId;
  if (effect === 'finishes' || (effect === 'finishesElsewhere' && isElsewhere)) finishWithoutData(draft, next);
}

function revive(draft: Draft, task: Task): void {
  const { type, source, destination } = task;
  draft.state.running = [...draft.state.running, task];
  if (source !== undefined && destination !== undefined) takeSlots(draft, type, source, destination);
}

function finishWithoutData(draft: Draft, task: Task): void {
  const tablet = tabletAt(draft, task.ordinal);
  const replica = tablet?.replicas.find((other) => other.id === task.replicaId);
  if (tablet !== undefined && replica !== undefined) recordClone(draft, task, tablet, replica, task.visibleVersion);
  end(draft, task, 'FINISHED', '');
}

function addAgain(draft: Draft, task: Task): void {
  const tablet = tabletAt(draft, task.ordinal);
  const replica = tablet?.replicas.find((other) => other.id === task.replicaId);
  if (tablet === undefined || replica === undefined) return;
  putTablet(draft, tabletWith(tablet, { replicas: [...tablet.replicas, replicaWith(replica, { id: takeId(draft) })] }));
}

function replaceReplica(draft: Draft, tablet: Tablet, replica: Replica): void {
  const others = tablet.replicas.filter((other) => other.backendId !== replica.backendId);
  putTablet(draft, tabletWith(tablet, { replicas: [...others, replica] }));
}

/** Removes a replica that a clone has just made redundant, unless a load writes to it or a copy of its tablet was lost. */
function trim(draft: Draft, ordinal: number): void {
  if (draft.state.lost.some((placement) => placement.ordinal === ordinal)) return;
  const tablet = tabletAt(draft, ordinal);
  const home = tablet && homeOf(draft.state, tablet);
  if (tablet === undefined || home === undefined || diagnosisOf(draft, tablet)?.status !== 'REDUNDANT') return;
  const replica = pick(draft, redundantReplicas(draft, tablet, home.partition, false).replicas);
  if (replica === undefined || loadsWritingTo(draft, ordinal, replica.id).length > 0) return;
  removeReplica(draft, tablet, replica.id);
}

/** Moves a task whose clone has failed back to the queue. */
function requeue(draft: Draft, task: Task, message: string): void {
  draft.changes += 1;
  releaseSlots(draft, task);
  removeUnfinishedCopy(draft, task);
  const waiting = taskWith(task, {
    state: 'PENDING',
    source: undefined,
    destination: undefined,
    timeoutMs: 0,
    message,
  });
  draft.state.running = draft.state.running.filter(({ id }) => id !== task.id);
  draft.state.pending = [...draft.state.pending, waiting];
}
