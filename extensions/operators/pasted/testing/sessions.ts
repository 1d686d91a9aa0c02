import { type Behaviour, memoryAdapter } from '../../../../adapters/memory.ts';
import type { CampaignResult } from '../../../../engine/index.ts';
import { type Profile, profiles } from '../../../../model/profile.ts';
import type { Command, ResultSet } from '../../../../model/scenario.ts';
import { clusterSnapshotJobsView, clusterSnapshotsView } from '../../../../model/views/snapshot.ts';
import { columnsIn, encodeRow } from '../../../../model/views/view.ts';
import { properties } from '../../../../properties/catalog.ts';
import { suites } from '../../../../properties/questions/index.ts';
import { judgeSession } from '../../sessions/judgeSession.ts';
import { readPasted } from '../read.ts';
import type { Exchange } from './printing.ts';

const GB = 2 ** 30;

const asked: readonly (readonly [string, Command])[] = [
  ["SHOW PROC '/statistic'", { do: 'showStatistic' }],
  ['ADMIN SHOW REPLICA STATUS FROM t1', { do: 'showReplicaStatus', table: 't1' }],
  [
    "ADMIN SHOW REPLICA STATUS FROM t1 WHERE STATUS = 'DEAD'",
    { do: 'showReplicaStatus', table: 't1', status: { operator: '=', value: 'DEAD' } },
  ],
  ['ADMIN SHOW REPLICA DISTRIBUTION FROM t1', { do: 'showReplicaDistribution', table: 't1' }],
  ['SHOW TABLET FROM t1 LIMIT 2', { do: 'showTablets', table: 't1', limit: 2 }],
  ...['running_tablets', 'working_slots', 'running_tablets', 'history_tablets', 'cluster_load_stat/HDD'].map((item) => {
    const path = `/cluster_balance/${item}`;
    return [`SHOW PROC '${path}'`, { do: 'showProc', path }] as const;
  }),
];

/** What an operator is shown some seconds after a backend has died, and of the snapshots of another cluster. */
export function exchangesWith(profile: Profile, behaviour: Behaviour, seconds: number): readonly Exchange[] {
  const adapter = memoryAdapter(profile, behaviour);
  const disks = [{ medium: 'HDD', totalBytes: 1_000 * GB }] as const;
  const cluster = adapter.open({ backends: ['b1', 'b2', 'b3', 'b4'].map((name) => ({ name, disks })) });
  const trouble: readonly Command[] = [
    { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 5 },
    { do: 'crashBackend', backend: 'b1' },
    { do: 'advance', seconds },
    { do: 'setReplicaStatus', table: 't1', partition: 'p1', bucket: 0, backend: 'b2', status: 'bad' },
  ];
  for (const command of trouble) cluster.apply(command, []);
  const exchanges = asked.flatMap(([sql, command]) => {
    const outcome = cluster.apply(command, []);
    return outcome.kind === 'listed' ? outcome.results.slice(0, 1).map((result) => ({ sql, ...result })) : [];
  });
  const results = snapshotViews(profile, behaviour, seconds);
  return [...exchanges, ...results.map(([name, result]) => ({ sql: `SELECT * FROM ${name}`, ...result }))];
}

function snapshotViews(profile: Profile, behaviour: Behaviour, seconds: number): readonly [string, ResultSet][] {
  const volumes = [{ name: 'v1', location: 's3://lake/data' }];
  const cluster = memoryAdapter(profile, behaviour).open({
    backends: [],
    sharedData: { volumes, frontends: ['f1'], computeNodes: ['c1'] },
  });
  cluster.apply({ do: 'enableSnapshots' }, []);
  cluster.apply({ do: 'failStore', request: 'put', nth: 1 }, []);
  cluster.apply({ do: 'advance', seconds: (4 * profile.snapshotIntervalMs) / 1000 + seconds }, []);
  const { jobs = [], snapshots = [] } = cluster.observe().sharedData ?? {};
  return [
    [
      clusterSnapshotJobsView.name,
      {
        columns: columnsIn(clusterSnapshotJobsView, profile).map(({ name }) => name.toLowerCase()),
        rows: jobs.map((row) => encodeRow(clusterSnapshotJobsView, row, profile)),
      },
    ],
    [
      clusterSnapshotsView.name,
      {
        columns: columnsIn(clusterSnapshotsView, profile).map(({ name }) => name),
        rows: snapshots.map((row) => encodeRow(clusterSnapshotsView, row, profile)),
      },
    ],
  ];
}

/** Judges a pasted text by all suites. */
export function judged(text: string | Buffer, profile = profiles['documented-3.4']): Promise<CampaignResult> {
  const session = readPasted('session.txt', Buffer.from(text));
  return judgeSession({ form: 'session', path: 'session.txt', ...session }, { profile, suites, properties });
}

/** Each failure as property and kind. */
export function failuresOf({ counterexamples }: CampaignResult): readonly string[] {
  return counterexamples.map(({ property, kind }) => `${property}: ${kind}`).sort();
}
