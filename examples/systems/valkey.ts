// Valkey: one primary and its replicas, without failover.
// Needs valkey-server on the PATH, and: npm install --save-dev ioredis
import { randomUUID } from 'node:crypto';
import { Redis } from 'ioredis';
import { type Answer, Processes, ports, type Replicated } from 'tabletproof/systems';

export default async function open(size = 3, moreSettings = (_node: string): string[] => []): Promise<Replicated> {
  const processes = new Processes({ nemesis: 'all' });
  const nodes = [...'abcde'].slice(0, size);
  const [port, password] = [await ports(nodes), randomUUID()];

  async function start(node: string) {
    const settings = [
      `--bind 127.0.0.1 --port ${port[node]} --requirepass ${password} --masterauth ${password}`,
      // To see the test fail, turn appendonly to no: a crash then loses acknowledged writes.
      '--appendonly yes --appendfsync always',
      '--min-replicas-to-write 1 --repl-diskless-sync-delay 0',
      ...(node === 'a' ? [] : [`--replicaof 127.0.0.1 ${port.a}`]),
    ];
    processes.start(node, 'valkey-server', [...settings, ...moreSettings(node)].join(' ').split(' '));
  }

  const on = connections(port, password);
  const change = (command: (db: Redis) => Promise<unknown>) =>
    on<Answer>('a', async (db) => {
      await command(db);
      return (await db.wait(1, 1000)) >= 1 ? 'ok' : 'unknown';
    }).catch((error) => (/NOREPLICAS/.test(String(error)) ? 'failed' : Promise.reject(error)));
  const read = (node = 'a') => on(node, (db) => db.smembers('ids'));

  await Promise.all(nodes.map(start));
  return {
    nodes,
    clusterSizes: [3, 5],
    quorum: 2,
    fixedLeader: 'a',
    monotonicReads: true,
    notPromised: { 'CL-1': 'a replica that restarts from its append-only file needs a full resync' },
    settleMs: 20_000,
    jobs: 3,
    serverVersion: (await processes.run('valkey-server', ['--version'])).replace(/ sha=.*/s, ''),
    write: (id) => change((db) => db.sadd('ids', id)),
    read,
    readNode: read,
    putKey: (key, value) => change((db) => db.hset('keys', key, value)),
    deleteKey: (key) => change((db) => db.hdel('keys', key)),
    readKeys: (node = 'a') => on(node, (db) => db.hgetall('keys')),
    start,
    stop: processes.stop,
    freeze: processes.freeze,
    replace: (node) => processes.wipe(node).then(() => start(node)),
    fullCopies: async (node) => processes.log(node).split('Full resync from').length - 1,
    close: processes.close,
  };
}

/** WAIT covers the writes of its own connection, so a connection serves one call at a time, and never reconnects. */
export function connections(port: Readonly<Record<string, number>>, password = '') {
  const options = { password, protocol: 2, enableReadyCheck: false, retryStrategy: () => null } as const;
  const idle = new Map<string, Redis[]>(Object.keys(port).map((node) => [node, []]));
  return async function on<T>(node: string, work: (db: Redis) => Promise<T>): Promise<T> {
    const db = idle.get(node)?.pop() ?? new Redis(`127.0.0.1:${port[node]}`, options).on('error', () => {});
    return db.status === 'end' ? on(node, work) : work(db).finally(() => idle.get(node)?.push(db));
  };
}
