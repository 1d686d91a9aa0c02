import { pairKey } from '../../model/util/pairKey.ts';
import { at } from '../../model/util/vector.ts';
import {
  about,
  Cluster,
  Faults,
  mayHaveAdopted,
  type Step,
  Tablets,
  Tasks,
  type Watcher,
  witnessing,
} from '../questions/index.ts';

/** Played backends report every second, and the next report has such a copy dropped. The rest is for a busy machine. */
const DROPPED_MS = 10_000;

/** A copy whose replica has left the catalog. */
interface Orphan {
  readonly tabletId: string;
  readonly backendId: string;
  readonly sinceMs: number;
}

/** When a replica is removed, its backend is told to drop the data. */
export function orphans(): Watcher {
  const open = new Map<string, Orphan>();
  return witnessing({
    look: (soFar, step, say) => {
      const again = [...open.values()].filter((each) => mayBeRemovedAgain(step, each));
      for (const orphan of [...again, ...removedIn(step)])
        open.set(pairKey(orphan.tabletId, orphan.backendId), { ...orphan, sinceMs: step.after.nowMs });
      for (const [key, orphan] of open) {
        const { tabletId, backendId, sinceMs } = orphan;
        const [isKept, keptMs] = [soFar.keepers(tabletId, 1).includes(backendId), step.after.nowMs - sinceMs];
        if (!isKept || mayStay(step, orphan)) open.delete(key);
        else if (keptMs > DROPPED_MS) {
          const copy = `${Cluster.backendName(step.after, backendId)} still has its copy of tablet ${tabletId}`;
          about(say, { tablet: tabletId, backend: backendId }).violated(
            'removed replica keeps its data',
            `${copy}, ${Math.floor(keptMs / 1000)} s after its removal`,
          );
        }
      }
    },
  });
}

function removedIn({ before, after, ledger }: Step): readonly Orphan[] {
  return after.touched.flatMap((index) => {
    const [was, is] = [at(before.tablets, index), at(after.tablets, index)];
    if (was === undefined || is === undefined) return [];
    return was.replicas
      .filter(({ BackendId, State }) => State !== 'CLONE' && Tablets.rowOn(is, BackendId) === undefined)
      .filter(({ BackendId }) => !Faults.mayBeLost(ledger, was, Cluster.backendName(before, BackendId)))
      .map(({ BackendId: backendId }) => ({ tabletId: was.tabletId, backendId, sinceMs: after.nowMs }));
  });
}

/** A report may have added the copy to the catalog again, and a task removed it a second time, within one wait (clones.md#tablet-reports). */
function mayBeRemovedAgain(step: Step, { tabletId }: Orphan): boolean {
  const was = Cluster.tabletWithId(step.before, tabletId);
  const removals = Tasks.endedFor(step.after, tabletId).filter(
    (task) => task.State === 'FINISHED' && Tasks.removesReplica(task),
  );
  return was !== undefined && removals.length > 0 && mayHaveAdopted(step, was);
}

/** Whether the copy is needed again, cannot be dropped, or may be gone without anybody's order. A clone that hangs keeps its tablet. */
function mayStay({ command, after, ledger }: Step, { tabletId, backendId }: Orphan): boolean {
  const [tablet, backend] = [Cluster.tabletWithId(after, tabletId), Cluster.backendWithId(after, backendId)];
  if (tablet === undefined || backend?.alive !== true || Tablets.rowOn(tablet, backendId) !== undefined) return true;
  const isHindered = [ledger.crashed, Faults.where(ledger, 'clones stall')].some((faults) => faults.has(backend.name));
  const isDisturbed = command.do === 'changeLeader' || ('backend' in command && command.backend === backend.name);
  return isHindered || Faults.areReportsLate(ledger) || isDisturbed || backend.disks.some(({ online }) => !online);
}
