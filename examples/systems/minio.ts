// MinIO: four nodes with one drive each. An object has two data and two parity shards, and a write needs three of them.
// Needs minio on the PATH.
import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { Processes, ports, type Replicated, s3Client } from 'tabletproof/systems';

/** In a container, MinIO refuses peers on 127.0.0.1. The private network of `--nemesis` can be given another address. */
async function hostFor(processes: Processes): Promise<string> {
  if (!existsSync('/.dockerenv')) return '127.0.0.1';
  if (Object.keys(networkInterfaces()).join() !== 'lo') throw new Error('in a container, MinIO needs --nemesis all');
  await processes.run('ip', ['address', 'replace', '10.77.0.1/32', 'dev', 'lo']);
  return '10.77.0.1';
}

export default async function open(_size?: number, moreVariables: Record<string, string> = {}): Promise<Replicated> {
  const processes = new Processes({ nemesis: 'all' });
  const nodes = ['a', 'b', 'c', 'd'];
  const host = await hostFor(processes);
  const port = await ports(nodes);
  const addresses = Object.fromEntries(nodes.map((node) => [node, `${host}:${port[node]}`]));
  const keys = { user: 'tabletproof', password: randomUUID() };
  const env = {
    MINIO_ROOT_USER: keys.user,
    MINIO_ROOT_PASSWORD: keys.password,
    MINIO_UPDATE: 'off',
    MINIO_CALLHOME_ENABLE: 'off',
    MINIO_BROWSER: 'off',
    // MinIO otherwise refuses drives that share a disk with the operating system.
    MINIO_CI_CD: '1',
    ...moreVariables,
  };

  async function start(node: string) {
    const drives = nodes.map((each) => `http://${addresses[each]}${join(processes.folder(each), 'drive')}`);
    processes.start(node, 'minio', ['server', '--address', `${addresses[node]}`, ...drives], { env });
  }

  const client = await s3Client({ nodes, addresses, ...keys, timeoutMs: 8000 });
  await Promise.all(nodes.map(start));
  return {
    ...(await client.prepare()),
    nodes,
    quorum: 3,
    dynamicQuorum: false,
    // A node that has missed a write gets its shard when the object is next read, or from a scanner that takes hours.
    lazyRepair: true,
    // A key stays locked for up to two minutes if the node that was writing it is killed.
    settleMs: 130_000,
    // MinIO notices an absent node much sooner, so its faults need not last for all of settleMs.
    outageMs: 20_000,
    jobs: 3,
    serverVersion: (await processes.run('minio', ['--version'])).replace(/ version| \(.*/gs, ''),
    start,
    stop: processes.stop,
    freeze: processes.freeze,
    close: processes.close,
  };
}
