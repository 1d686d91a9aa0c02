import type { Observation } from '../../../../../adapters/adapter.ts';
import { type Roles, table } from '../script.ts';
import { about, expecting, type Script } from '../situation.ts';

const views = about('counts of the views');

/**
 * What an operator asks about a damaged table. Each kind of damage takes another way through the code of these views.
 *
 * @param damage as in "while replicas lag".
 * @param status what the damaged replicas are shown as.
 */
export function statusesWhile(damage: string, status: string, shows: (seen: Observation) => boolean): Script {
  return [
    expecting(
      [
        views(`the status of replicas while ${damage}`, 'SQL-5', shows),
        views(`a filter by status while ${damage}`, 'SQL-3', shows),
      ],
      { do: 'showReplicaStatus', table: 't1' },
      { do: 'showReplicaStatus', table: 't1', status: { operator: '!=', value: 'OK' } },
      { do: 'showReplicaStatus', table: 't1', status: { operator: '=', value: status } },
    ),
  ];
}

/** The same with the statistic, which counts the tables of all scenarios and so needs the cluster to itself. */
export function viewsWhile(damage: string, status: string, shows: (seen: Observation) => boolean): Script {
  return [
    expecting(views(`unhealthy tablets while ${damage}`, ['SQL-9', 'SQL-10'], shows), { do: 'showStatistic' }),
    ...statusesWhile(damage, status, shows),
  ];
}

/** Each statement about a table, and statements at their edges: a page past the last row, a table that does not exist, an unknown value. */
export function statements({ all }: Roles): Script {
  const first = { table: 't1', partition: 'p1', bucket: 0 };
  return [
    { do: 'createTable', table: 't1', replicationNum: 2, partitions: ['p1', 'p2'], buckets: all.length },
    expecting(views('the replicas of each backend', ['SQL-7', 'SQL-8']), {
      do: 'showReplicaDistribution',
      table: 't1',
    }),
    expecting(views('the replicas of a table', 'SQL-18'), { do: 'showTablets', table: 't1' }),
    expecting(views('the replicas of a tablet', 'SQL-12'), { do: 'showTablet', ...first }),
    expecting(views('the replicas of a partition', 'SQL-6'), {
      do: 'showReplicaStatus',
      table: 't1',
      partitions: ['p2'],
    }),
    expecting(views('a page past the last row', 'SQL-11'), {
      do: 'showTablets',
      table: 't1',
      offset: 3 * all.length,
      limit: 2 * all.length,
    }),
    expecting(views('a table that does not exist', 'SQL-14'), { do: 'showReplicaStatus', table: 't2' }),
    expecting(about('write quorum')('an unknown write quorum', 'WQ-14'), table('t3', 3, 1, 'MOST')),
    table('t4', 3, 1, 'all'),
    { do: 'alterWriteQuorum', table: 't4', writeQuorum: 'one' },
    { do: 'load', load: 'l1', table: 't4', partitions: ['p1'] },
  ];
}
