import type { Inventory, ListedReplica, Member } from '../../../adapters/adapter.ts';
import { type Activity, activities } from '../../../model/commands/unmodelled.ts';
import { tabletsIn } from './catalog.ts';

/** What is under way in a cluster, by what it shows and not by what a scenario has meant to start. */
export function activitiesIn({ catalog, members, tasks }: Inventory): readonly Activity[] {
  const tablets = tabletsIn(catalog).map(({ tablet }) => tablet);
  const load = (status: string): boolean => catalog.loads.some((each) => each.status === status);
  const replica = (fits: (each: ListedReplica) => boolean): boolean =>
    tablets.some(({ replicas }) => replicas.some(fits));
  const backend = (fits: (each: Member) => boolean): boolean => [...members.values()].some(fits);
  const place = (wanted: string): boolean => catalog.partitions.some((each) => each.place === wanted);
  const job = (state: string): boolean => catalog.partitions.some(({ table }) => table.state === state);
  const running = tasks.filter(({ state }) => state === 'running');
  const addsReplica = running
    .filter(({ isMove }) => !isMove)
    .map(({ tabletId }) =>
      tablets.some(({ id, replicas }) => id === tabletId && replicas.some(({ state }) => state === 'CLONE')),
    );
  const shown: Record<Activity, boolean> = {
    'open load': load('PREPARE'),
    'prepared load': load('PREPARED'),
    publication: load('COMMITTED'),
    'full clone': addsReplica.includes(true),
    'incremental clone': addsReplica.includes(false),
    move: running.some(({ isMove }) => isMove),
    removal: replica(({ state }) => state === 'DECOMMISSION'),
    decommission: backend(({ isDecommissioned, replicaCount }) => isDecommissioned && replicaCount > 0),
    outage: backend(({ isAlive, replicaCount }) => !isAlive && replicaCount > 0),
    'schema change': job('SCHEMA_CHANGE'),
    rollup: job('ROLLUP'),
    'stay in the recycle bin': place('RECYCLED'),
    'temporary partition': place('TEMPORARY'),
    'delay of reports': backend(({ late }) => late.includes('reports')),
    'delay of tasks': backend(({ late }) => late.includes('tasks')),
    'delay of answers': backend(({ late }) => late.includes('answers')),
  };
  return activities.filter((each) => shown[each]);
}
