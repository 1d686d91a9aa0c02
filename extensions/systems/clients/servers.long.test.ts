/** The built-in clients on real servers: lost updates in MariaDB, and the ways in which a replica of Valkey catches up. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { mariadbServers, unprivileged } from '../../../examples/systems/mariadbServers.ts';
import { Processes, ports, type Replicated, type Store } from '../index.ts';
import { checkSystem } from '../runner/checkSystem.ts';
import { mysqlClient } from './mysql.ts';
import { redisClient } from './redis.ts';

const lacks = (program: string): boolean => spawnSync(program, ['--version']).status !== 0;
const briefly = { runs: 0, bail: true, shrinkExecutions: 0 };

async function mariadb(snapshotIsolation: 'ON' | 'OFF'): Promise<Store> {
  const [processes, nodes] = [new Processes(), ['a']];
  const servers = mariadbServers(processes);
  const settings = ['--skip-networking', `--innodb-snapshot-isolation=${snapshotIsolation}`];
  const start = async (node: string) =>
    processes.start(node, 'mariadbd', [...servers.args(node), ...settings], { unprivileged });
  await servers.install(nodes);
  await start('a');
  const client = await mysqlClient({ nodes, addresses: servers.sockets(nodes), isolation: 'REPEATABLE-READ' });
  return { ...(await client.prepare()), nodes, settleMs: 30_000, start, stop: processes.stop, close: processes.close };
}

test.skipIf(lacks('mariadbd')).for([
  ['OFF', ['TX-2']],
  ['ON', []],
] as const)('MariaDB with innodb_snapshot_isolation=%s breaks %j', async ([setting, broken]) => {
  const { findings, verdict } = await checkSystem(() => mariadb(setting), {
    ...briefly,
    scenarios: ['contend for rows'],
  });
  expect(findings.map(({ failure }) => failure.property)).toEqual(broken);
  expect(verdict).toBe(broken.length > 0 ? 'violates' : 'conforms');
});

async function valkeyPair(): Promise<Replicated> {
  const [processes, nodes] = [new Processes(), ['a', 'b']];
  const port = await ports(nodes);
  const start = async (node: string) => {
    const own = node === 'a' ? [] : ['--replicaof', '127.0.0.1', `${port.a}`];
    const common = `--bind 127.0.0.1 --port ${port[node]} --repl-diskless-sync-delay 0`.split(' ');
    processes.start(node, 'valkey-server', [...common, ...own]);
  };
  await Promise.all(nodes.map(start));
  const client = await redisClient({ nodes, addresses: port, leader: 'a', isolation: 'serializable' });
  const { stop, freeze, close } = processes;
  const operations = { ...(await client.prepare()), ...(await client.catchUp()) };
  return { ...operations, nodes, quorum: 1, settleMs: 30_000, start, stop, freeze, close };
}

test.skipIf(lacks('valkey-server'))(
  'a replica of Valkey goes on after a freeze, and needs a full copy after a crash',
  async () => {
    const scenarios = ['the first followers freeze', 'the log is discarded', 'contend for rows'];
    const { verdict, totals } = await checkSystem(valkeyPair, { ...briefly, scenarios });
    expect(verdict).toBe('conforms');
    expect(totals?.incidents?.map(({ happened, costs }) => [happened, costs[2]?.text.split(', ').at(-1)])).toEqual([
      ['a follower crashed, and the log was discarded', 'by a full copy'],
      ['a follower froze briefly', 'incrementally'],
    ]);
  },
);
