/** What the views show as left undone after a recovery. The core promises, the harm of a finding and `compare` all go by this. */
import type { Observation, TabletView } from '../../../adapters/adapter.ts';
import { Cluster, Tablets, Tasks } from '../../questions/index.ts';

/** The tablets that are not healthy, unless a move explains that. */
export function unrepairedTablets(seen: Observation): readonly TabletView[] {
  return Cluster.allTablets(seen).filter((tablet) => !Tablets.isHealthy(tablet, seen) && !isMoving(tablet, seen));
}

/** A balancer may work for ever, and each of its moves gives a whole tablet one replica more for a while. */
function isMoving(tablet: TabletView, seen: Observation): boolean {
  const hasMove = Tasks.allIn(seen).some(({ Type, TabletId }) => Type === 'BALANCE' && TabletId === tablet.tabletId);
  const { replicas, replicationNum } = tablet;
  return hasMove && replicas.length === replicationNum + 1 && Tablets.completeRows(tablet).length >= replicationNum;
}

/** For each path that has a clone slot taken although no task runs, the name of its backend. */
export function leakedSlots(seen: Observation): readonly string[] {
  const leaking = seen.running.length > 0 ? [] : seen.slots.filter((path) => path.AvailSlots < path.TotalSlots);
  return leaking.map(({ BeId }) => Cluster.backendName(seen, BeId));
}
