import { record } from '../../../model/util/schema.ts';
import { compareFields } from './compare.ts';
import { recordingFormat } from './format.ts';
import { double, integer } from './schema.ts';

/** R25, R26: the load score of a backend and what it is made of. A backend without capacity has NaN in all of them. */
export const loadScore = recordingFormat(
  'load_score',
  "a backend's use, the cluster's averages, and the backend's load score",
  record({
    used_b: integer,
    total_b: integer,
    replica_num: integer,
    avg_used_pct: double,
    avg_replica_num: double,
    capacity_coefficient: double,
    replica_num_coefficient: double,
    score: double,
  }),
  (row, { rules, profile }) => {
    const facts = { usedShare: row.used_b / row.total_b, replicas: row.replica_num };
    const averages = { usedShare: Number(row.avg_used_pct), replicas: Number(row.avg_replica_num) };
    const { capacityCoefficient, replicaCoefficient, score } = rules.loadScore(
      facts,
      averages,
      profile.capacityHighWater,
    );
    return compareFields(
      `used_b ${row.used_b}, total_b ${row.total_b}, replica_num ${row.replica_num}`,
      {
        capacity_coefficient: Number(row.capacity_coefficient),
        replica_num_coefficient: Number(row.replica_num_coefficient),
        score: Number(row.score),
      },
      { capacity_coefficient: capacityCoefficient, replica_num_coefficient: replicaCoefficient, score },
    );
  },
);
