// Valkey with failover by three Sentinels, which no fault hits.
// Needs valkey-server on the PATH, and: npm install --save-dev ioredis
import assert from 'node:assert';
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { Processes, ports, type Replicated, redisClient, retry } from 'tabletproof/systems';

const nodes = ['a', 'b', 'c'];
const sentinels = ['client1', 'client2', 'client3'];

/** Replication is asynchronous. */
export default () => open(0);

/** A write waits for one replica, but Sentinel may promote the other. */
export const wait = () => open(1);

async function open(replicas: number): Promise<Replicated> {
  const processes = new Processes();
  const port = await ports([...nodes, ...sentinels]);
  const password = randomUUID();
  const login = { password, sentinelPassword: password };
  const client = await redisClient({ nodes, addresses: port, sentinels, wait: replicas, ...login });
  const start = async (name: string) =>
    processes.start(name, 'valkey-server', ['./valkey.conf', ...(nodes.includes(name) ? [] : ['--sentinel'])]);
  // Sentinel has these files rewritten, so a node keeps its role over a restart.
  function create(name: string, lines: readonly string[]) {
    const all = ['bind 127.0.0.1', `port ${port[name]}`, `requirepass ${password}`, ...lines, ''];
    writeFileSync(`${processes.folder(name)}/valkey.conf`, all.join('\n'));
    return start(name);
  }
  const until = (name: string, info: RegExp) =>
    retry(async () => assert.match(String(await client.command(name, 'INFO')), info));

  const settings = [`masterauth ${password}`, 'appendonly yes', 'appendfsync always', 'repl-diskless-sync-delay 0'];
  for (const node of nodes) await create(node, [...settings, node === 'a' ? '' : `replicaof 127.0.0.1 ${port.a}`]);
  await until('a', /connected_slaves:2/);
  const watch = [`monitor m 127.0.0.1 ${port.a} 2`, `auth-pass m ${password}`];
  const lines = [...watch, 'down-after-milliseconds m 1500', 'failover-timeout m 4000'].map(
    (line) => `sentinel ${line}`,
  );
  for (const name of sentinels) await create(name, lines);
  for (const name of sentinels) await until(name, /slaves=2,sentinels=3/);
  return {
    ...(await client.prepare()),
    nodes,
    quorum: 1 + replicas,
    staleReads: true,
    notPromised: { 'WQ-12': 'Sentinel promotes no replica that has been out of touch with the primary for long' },
    settleMs: 30_000,
    jobs: 3,
    start,
    stop: processes.stop,
    freeze: processes.freeze,
    close: processes.close,
  };
}
