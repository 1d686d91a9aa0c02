import type { Observation, TabletView } from '../../adapters/adapter.ts';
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

/** Whether a simulated backend has dropped the tablet after any clone of this step. */
function wasDroppedLast({ witnessed = [] }: Observation, tabletId: string | undefined, backendId: string): boolean {
  const own = witnessed.filter((each) => each.tabletId === tabletId && each.backendId === backendId);
  return own.findLast(({ saw }) => saw === 'cloned' || saw === 'dropped')?.saw === 'dropped';
}
