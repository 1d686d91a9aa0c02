import { setTimeout as wait } from 'node:timers/promises';
import { connect } from '../../adapters/starrocks/adapter.ts';
import { openClient } from '../../adapters/testing/servers.ts';
import type { ContainerCluster } from '../../extensions/cluster/containers/cluster.ts';
import type { Fixture } from '../../fixtures/documents.ts';
import { type ReplayResult, replay } from '../../fixtures/replay.ts';
import { profiles } from '../../model/profile.ts';
import type { Command } from '../../model/scenario.ts';
import { properties } from '../../properties/catalog.ts';

const load = (nth: number): Command => ({ do: 'load', load: `l${nth}`, table: 't1', partitions: ['p1'] });

/** Each of the first nodes is lost once, is loaded without, comes back, and is asked for what it holds. */
function losing(nodes: number): readonly Command[] {
  const lost = Array.from({ length: nodes }, (_, nth): readonly Command[] => [
    { do: 'crashBackend', backend: `b${nth + 1}` },
    load(2 * nth + 2),
    { do: 'query', table: 't1' },
    { do: 'restartBackend', backend: `b${nth + 1}` },
    { do: 'advance', seconds: 60 },
    ...[0, 1].map(
      (bucket): Command => ({ do: 'readReplica', table: 't1', partition: 'p1', bucket, backend: `b${nth + 1}` }),
    ),
    load(2 * nth + 3),
  ]);
  const createTable: Command = { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 2 };
  return [createTable, load(1), ...lost.flat(), { do: 'query', table: 't1' }];
}

/** How a scenario ended, and what became of the rows that somebody else wrote all the while. */
export interface UnderLoad extends ReplayResult {
  readonly acknowledged: readonly string[];
  readonly kept: readonly (string | null)[];
}

/** Judges a cluster whose first nodes are taken away in turn, while another client writes as fast as it can. */
export async function certifiedUnderLoad(cluster: ContainerCluster, nodes: number): Promise<UnderLoad> {
  const { hostname: host, port } = new URL(cluster.url);
  const client = await openClient({ host, port: Number(port) });
  await client.query('CREATE DATABASE shop');
  await client.query('CREATE TABLE shop.orders (k INT) DUPLICATE KEY(k) DISTRIBUTED BY HASH(k) BUCKETS 2');
  const acknowledged: string[] = [];
  let isOver = false;
  const writing = (async () => {
    for (let key = 0; !isOver; key += 1) {
      // A write that fails is one that nobody counts on.
      await client.query(`INSERT INTO shop.orders VALUES (${key})`).then(
        () => acknowledged.push(String(key)),
        () => wait(10),
      );
    }
  })();
  try {
    const result = await judged(cluster, losing(nodes));
    isOver = true;
    await writing;
    return { ...result, acknowledged, kept: await client.column('SELECT k FROM shop.orders') };
  } finally {
    isOver = true;
    await client.close();
  }
}

async function judged({ url, faults }: ContainerCluster, commands: readonly Command[]): Promise<ReplayResult> {
  const documented = profiles['documented-3.4'];
  const adapter = await connect(url, { profile: documented, allowDestructive: true, live: { faults } });
  try {
    const profile = ('inForce' in adapter && adapter.inForce) || documented;
    const topology = adapter.topology ?? { backends: [] };
    const scenario = {
      profile: profile.name,
      suite: 'replication',
      topology,
      commands,
      choices: commands.map(() => []),
    };
    return await replay({ ...fixture, scenario }, adapter, properties, profile);
  } finally {
    await adapter.close();
  }
}

const fixture: Omit<Fixture, 'scenario'> = {
  kind: 'tabletproof-fixture',
  version: 1,
  id: 'nodes-lost-under-load',
  title: 'every node is lost once',
  clauses: [],
  properties: [],
  expect: 'pass',
};
