// Valkey: one primary and two replicas, without failover.
// Needs valkey-server on the PATH, and: npm install --save-dev ioredis
import { randomUUID } from 'node:crypto';
import { Redis } from 'ioredis';
import { Processes, ports, type Replicated } from 'tabletproof/systems';

const nodes = ['a', 'b', 'c'];

export default async function open(): Promise<Replicated> {
  const [port, processes, password] = [await ports(nodes), new Processes(), randomUUID()];

  async function start(node: string) {
    const settings = [
      `--bind 127.0.0.1 --port ${port[node]} --requirepass ${password} --primaryauth ${password}`,
      // To see the test fail, turn appendonly to no: a crash then loses acknowledged writes.
      '--appendonly yes --appendfsync always',
      '--min-replicas-to-write 1 --repl-diskless-sync-delay 0',
      ...(node === 'a' ? [] : [`--replicaof 127.0.0.1 ${port.a}`]),
    ];
    processes.start(node, 'valkey-server', settings.join(' ').split(' '));
  }

  // WAIT covers the writes of its own connection, so each call gets one.
  async function on<T>(node: string, work: (db: Redis) => Promise<T>): Promise<T> {
    const options = { password, lazyConnect: true, enableReadyCheck: false, retryStrategy: () => null };
    const db = new Redis(`redis://127.0.0.1:${port[node]}`, options).on('error', () => {});
    await db.connect();
    return work(db).finally(() => db.disconnect());
  }

  const readNode = (node: string) => on(node, (db) => db.smembers('ids'));
  await Promise.all(nodes.map(start));
  return {
    nodes,
    quorum: 2,
    fixedLeader: 'a',
    settleMs: 20_000,
    notPromised: { 'CL-1': 'a replica that restarts from its append-only file needs a full resync' },
    write: (id) =>
      on('a', async (db) => {
        try {
          await db.sadd('ids', id);
        } catch (error) {
          return /NOREPLICAS|LOADING/.test(String(error)) ? 'failed' : 'unknown';
        }
        return (await db.wait(1, 1000)) >= 1 ? 'ok' : 'unknown';
      }),
    read: () => readNode('a'),
    readNode,
    start,
    stop: processes.stop,
    freeze: processes.freeze,
    replace: (node) => processes.wipe(node).then(() => start(node)),
    fullCopies: async (node) => processes.log(node).split('Full resync from').length - 1,
    close: processes.close,
  };
}
