import type { Cluster } from '../clusters/cluster.ts';
import type { Session } from '../session/session.ts';
import { abandonTransaction } from './loads.ts';

/** Moves the session to a cluster; what it had open on the one before is given up. */
export function enterCluster(session: Session, cluster: Cluster): void {
  abandonTransaction(session);
  session.cluster.connections -= 1;
  cluster.connections += 1;
  session.cluster = cluster;
  session.database = undefined;
  session.choices = [];
}
