import type { BackendView, Observation, TabletView } from '../../adapters/adapter.ts';
import { pairKey } from '../../model/util/pairKey.ts';
import * as Cluster from './cluster.ts';
import type { Step } from './property.ts';
import * as Tablets from './tablets.ts';
import * as Tasks from './tasks.ts';

/** The ids of the replicas that a report has added: they are new and finished, although no clone has gone to their backends. */
export function adoptedReplicas(
  was: TabletView | undefined,
  is: TabletView | undefined,
  after: Observation,
): readonly string[] {
  const isCloned = (backendId: string): boolean =>
    !wasDroppedLast(after, is?.tabletId, backendId) &&
    Tasks.allIn(after).some(
      ({ TabletId, DestBe, State }) => TabletId === is?.tabletId && DestBe === backendId && State !== 'CANCELLED',
    );
  return (is?.replicas ?? [])
    .filter((row) => row.State !== 'CLONE' && !Tablets.has(was, row.ReplicaId) && !isCloned(row.BackendId))
    .map(({ ReplicaId }) => ReplicaId);
}

/**
 * Whether a report may have given the tablet one more replica during the step (clones.md#tablet-reports). The look after it need not show
 * that: the replica may be gone again, or a clone may have gone to it.
 */
export function mayHaveAdopted({ isReal, before, after, ledger }: Step, was: TabletView): boolean {
  const offersCopy = ({ id, name }: BackendView): boolean =>
    Tablets.rowOn(was, id) === undefined &&
    !ledger.crashed.has(name) &&
    (ledger.residue?.copies.get(pairKey(was.tabletId, id)) ?? 0) >= was.visibleVersion;
  if (isReal !== true) return false;
  const is = Cluster.tabletWithId(after, was.tabletId);
  return before.backends.some(offersCopy) || adoptedReplicas(was, is, after).length > 0;
}

/** Whether a simulated backend has dropped the tablet after any clone of this step. */
function wasDroppedLast({ witnessed = [] }: Observation, tabletId: string | undefined, backendId: string): boolean {
  const own = witnessed.filter((each) => each.tabletId === tabletId && each.backendId === backendId);
  return own.findLast(({ saw }) => saw === 'cloned' || saw === 'dropped')?.saw === 'dropped';
}
