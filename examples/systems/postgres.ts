// PostgreSQL: a primary and two standbys, of which one must confirm each commit. There is no failover.
// Needs postgres, initdb and pg_basebackup on the PATH, and: npm install --save-dev pg
import assert from 'node:assert';
import { randomUUID } from 'node:crypto';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Processes, ports, postgresClient, type Replicated, retry } from 'tabletproof/systems';

export default async function open(_size?: number, ...moreSettings: string[]): Promise<Replicated> {
  const processes = new Processes({ nemesis: 'all' });
  const nodes = ['a', 'b', 'c'];
  const port = await ports(nodes);
  const password = randomUUID();
  const options = { unprivileged: true, env: { PGPASSWORD: password } };
  const client = await postgresClient({ nodes, addresses: port, password, leader: 'a', isolation: 'repeatable read' });

  async function start(node: string) {
    const settings = [
      'listen_addresses=127.0.0.1',
      `port=${port[node]}`,
      'unix_socket_directories=',
      `cluster_name=${node}`,
      `primary_slot_name=${node}`,
      'shared_buffers=16MB',
      'dynamic_shared_memory_type=mmap',
      'wal_retrieve_retry_interval=200ms',
      // To see the test fail, add fsync=off: a power loss then takes acknowledged writes.
      'synchronous_standby_names=ANY 1 (b, c)',
      ...moreSettings,
    ];
    // A crash during a start can leave this file empty, and the server then waits for an operator to remove it.
    rmSync(join(processes.folder(node), 'data', 'postmaster.pid'), { force: true });
    const args = ['-D', 'data', ...settings.flatMap((each) => ['-c', each])];
    // After SIGTERM, PostgreSQL would wait until all clients have gone.
    processes.start(node, 'postgres', args, { ...options, stopSignal: 'SIGINT' });
  }

  async function clone(node: string) {
    const primary = `host=127.0.0.1 port=${port.a} user=postgres`;
    const args = ['-D', 'data', '-d', primary, '--write-recovery-conf', '--checkpoint=fast', `--slot=${node}`];
    await retry(() => processes.run('pg_basebackup', args, { ...options, node }));
    await start(node);
    const streaming = "SELECT FROM pg_stat_replication WHERE application_name = $1 AND state = 'streaming'";
    await retry(async () => assert.equal((await client.query('a', streaming, [node])).length, 1));
  }

  async function createPrimary() {
    writeFileSync(join(processes.folder('a'), 'password'), password);
    const init = ['-D', 'data', '-U', 'postgres', '-A', 'md5', '--pwfile=password', '--wal-segsize=1', '--no-locale'];
    await processes.run('initdb', init, { ...options, node: 'a' });
    await start('a');
    for (const node of ['b', 'c'])
      await retry(() => client.query('a', 'SELECT pg_create_physical_replication_slot($1, true)', [node]));
  }

  await createPrimary();
  await Promise.all(['b', 'c'].map(clone));
  return {
    ...(await client.prepare()),
    nodes,
    quorum: 2,
    settleMs: 20_000,
    jobs: 4,
    notPromised: { 'CL-1': 'only an operator makes a full copy' },
    start,
    stop: processes.stop,
    freeze: processes.freeze,
    replace: (node) => processes.wipe(node).then(() => (node === 'a' ? createPrimary() : clone(node))),
    close: processes.close,
  };
}
