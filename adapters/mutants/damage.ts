import type { Backend, State } from '../../model/replication/state.ts';
import { type Mutant, withFault } from './mutant.ts';

/** When a table is dropped, this happens to the backends to which one of its tablets was being cloned. */
function toDestinations(harm: (backend: Backend) => Backend) {
  return withFault({
    changesWithDrop: ({ backends, running }: State, former: State) => {
      const ended = former.running.filter((task) => !running.includes(task));
      const isHit = ({ id }: Backend): boolean => ended.some(({ destination }) => destination?.backendId === id);
      return backends.some(isHit) ? { backends: backends.map((each) => (isHit(each) ? harm(each) : each)) } : undefined;
    },
  });
}

/** Faults by which a system damages itself (R06). */
export const damageMutants: readonly Mutant[] = [
  {
    name: 'drop-kills-destination',
    clauses: ['R06'],
    expected: ['DU-3'],
    story: 'A backend dies when a table is dropped while one of its tablets is being cloned to it.',
    source: 'https://github.com/StarRocks/starrocks/issues/61359',
    rules: toDestinations((backend) => ({ ...backend, running: false })),
  },
  {
    name: 'drop-takes-disk-offline',
    clauses: ['R06'],
    expected: ['DU-3'],
    story: 'A clone whose files vanish with their table takes that for a broken disk.',
    rules: toDestinations((backend) => ({
      ...backend,
      disks: backend.disks.map((disk) => ({ ...disk, online: false })),
    })),
  },
  {
    name: 'fresh-clone-marked-bad',
    clauses: ['R06', 'R10'],
    expected: ['DU-3'],
    story:
      'A tablet report from before the end of a clone lacks the new replica, which is marked bad. This hits one repair in eight.',
    source: 'https://github.com/apache/doris/pull/38695',
    rules: withFault({ condemnsClone: (taskId) => taskId % 8 === 0 }),
  },
  {
    name: 'loaded-replicas-bad-under-new-leader',
    clauses: ['R06', 'R22'],
    expected: ['DU-3'],
    story: 'A new leader takes every replica that has had a load for a damaged one.',
    rules: withFault({ replicaOfNewLeader: (replica) => (replica.version > 1 ? { ...replica, bad: true } : replica) }),
  },
];
