import { type CustomProperty, tabletsOf } from 'tabletproof';

export default {
  id: 'X-1',
  title: 'a backend that is being decommissioned gets no new replica',
  check({ before, after }, report) {
    const leaving = before.backends.filter((backend) => backend.decommissioned).map(({ id }) => id);
    const known = tabletsOf(before).flatMap(({ replicas }) => replicas.map(({ ReplicaId }) => ReplicaId));
    for (const { ReplicaId, BackendId } of tabletsOf(after).flatMap(({ replicas }) => replicas)) {
      if (leaving.length === 0 || known.includes(ReplicaId)) continue;
      report.exercised();
      if (leaving.includes(BackendId)) report.violated('new replica', `backend ${BackendId} got a replica`);
    }
  },
} satisfies CustomProperty;
