// One Redis or Valkey server that syncs its append-only file before each answer.
// Needs redis-server or valkey-server on the PATH, and: npm install --save-dev ioredis
import { randomUUID } from 'node:crypto';
import { Processes, ports, type Replicated, redisClient } from 'tabletproof/systems';

async function lone(program: string): Promise<Replicated> {
  const processes = new Processes({ nemesis: 'crash-points' });
  const nodes = ['a'];
  const port = await ports(nodes);
  const password = randomUUID();
  const settings = `--bind 127.0.0.1 --port ${port.a} --requirepass ${password} --appendonly yes --appendfsync always`;
  const start = async () => processes.start('a', program, settings.split(' '));
  const client = await redisClient({ nodes, addresses: port, password, leader: 'a' });

  await start();
  return {
    ...(await client.prepare()),
    nodes,
    quorum: 1,
    settleMs: 10_000,
    start,
    stop: processes.stop,
    freeze: processes.freeze,
    close: processes.close,
  };
}

/** Redis 5.0 ignores a failed `fsync`. */
export const redis = () => lone('redis-server');

/** Valkey ends at a failed `fsync`, but does not start if its file has a gap. */
export const valkey = () => lone('valkey-server');
