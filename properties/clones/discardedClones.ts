import type { CommandKind } from '../../model/scenario.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import { about, Cluster, Faults, type Step, Tablets, Tasks, type Watcher, witnessing } from '../questions/index.ts';

/** After any other command the report of a clone may be lost, or belong to another task, or its replica may be gone. */
const harmless: readonly CommandKind[] = [
  ...([
    'load',
    'beginLoad',
    'prepareLoad',
    'commitLoad',
    'abortLoad',
    'createTable',
    'alterReplicationNum',
    'setConfig',
  ] as const),
  ...(['addBackend', 'setReplicaStatus', 'repairTable', 'stallClones', 'stallPublish', 'failWrites', 'heal'] as const),
];

/** A clone that has succeeded in time is not cancelled, whatever was loaded meanwhile (CL-14). */
export function discardedClones(): Watcher {
  /** By tablet, the clones that were ordered and have not succeeded. */
  const open = new Map<string, number>();
  const setBack = new Set<string>();
  let isClear = true;
  return witnessing({
    event: ({ saw, tabletId }) => {
      open.set(tabletId, (open.get(tabletId) ?? 0) + Number(saw === 'cloneOrder') - Number(saw === 'cloned'));
    },
    look: (_, step, say) => {
      const { command, after, isRunning } = step;
      isClear &&= isRunning !== true && (Faults.isQuiet(command) || harmless.includes(command.do));
      for (const task of isClear ? after.ended.filter(({ State }) => State !== 'FINISHED') : []) {
        const { TabletId, DestBe, ErrMsg } = task;
        const running = after.running.filter((other) => other.TabletId === TabletId).length;
        if (
          !setBack.has(TabletId) &&
          open.get(TabletId) === running &&
          couldFinish(step, task) &&
          wasNeeded(step, task)
        )
          about(say, { tablet: TabletId, backend: DestBe }).violated(
            'good clone discarded',
            `the clone of tablet ${TabletId} to ${Cluster.backendName(after, DestBe)} has succeeded there, but was cancelled: ${ErrMsg}`,
          );
        if (Tasks.hasEnds(task)) setBack.add(TabletId);
      }
    },
  });
}

/** Whether the task was running, has ended before its timeout, and had a replica to fill. */
function couldFinish({ before, after }: Step, task: TaskRow): boolean {
  const { TabletId, DestBe, Finished, LstSched, Timeout } = task;
  const row = Tablets.rowOn(Cluster.tabletWithId(before, TabletId), DestBe);
  if (row === undefined || task.SrcBe === DestBe || Tasks.sameIn(before.running, task) === undefined) return false;
  const isInTime = (Finished ?? after.nowMs) - (LstSched ?? 0) < Timeout;
  return isInTime && (row.State === 'CLONE' || Tablets.has(Cluster.tabletWithId(after, TabletId), row.ReplicaId));
}

/** A release also cancels a clone whose tablet has become healthy without it. */
function wasNeeded({ before, after }: Step, { TabletId, VisibleVer }: TaskRow): boolean {
  return [before, after].every((seen) => {
    const { replicas = [], replicationNum = 0 } = Cluster.tabletWithId(seen, TabletId) ?? {};
    return replicas.filter((row) => !Tablets.isBad(row) && row.Version >= VisibleVer).length < replicationNum;
  });
}
