// SeaweedFS: three volume servers, each with a copy of every object. One master, filer and S3 gateway get no faults.
// Needs weed on the PATH.
import { randomUUID } from 'node:crypto';
import { Processes, ports, type Replicated, retry, s3Client } from 'tabletproof/systems';

export default async function open(): Promise<Replicated> {
  const processes = new Processes({ nemesis: 'all' });
  const nodes = ['a', 'b', 'c'];
  const services = [...nodes, 'master', 'filer', 's3'];
  const port = await ports(services.flatMap((name) => [name, `${name}-grpc`]));
  const keys = { user: 'tabletproof', password: randomUUID() };
  const master = `127.0.0.1:${port.master}.${port['master-grpc']}`;
  const listen = (name: string, prefix: string) => [
    `-${prefix}port=${port[name]}`,
    `-${prefix}port.grpc=${port[`${name}-grpc`]}`,
  ];
  const common = ['-ip=127.0.0.1', '-ip.bind=127.0.0.1', '-dir=.'];

  async function start(node: string) {
    const args = [...common, ...listen(node, ''), `-master=${master}`, '-max=100', '-preStopSeconds=0'];
    processes.start(node, 'weed', ['-logtostderr', 'volume', ...args]);
  }
  const shell = (line: string) =>
    processes.run('sh', ['-c', 'echo "$1" | weed shell -master="$2"', 'sh', line, master]);

  // A server whose name begins with "client" reaches all nodes during a partition.
  const parts = ['master', 'filer', 's3'].flatMap((name) => listen(name, `${name}.`));
  const settings = ['-master.defaultReplication=002', '-master.volumeSizeLimitMB=64', '-master.telemetry=false'];
  const gateway = ['-filer', '-s3', '-volume=false', '-s3.port.iceberg=0', '-s3.ip.bind=127.0.0.1'];
  processes.start('client', 'weed', ['-logtostderr', 'server', ...common, ...parts, ...settings, ...gateway], {
    env: { AWS_ACCESS_KEY_ID: keys.user, AWS_SECRET_ACCESS_KEY: keys.password },
  });
  await Promise.all(nodes.map(start));

  const client = await s3Client({ nodes: [], entry: ['s3'], addresses: port, ...keys, timeoutMs: 8000 });
  // Only the filer records a deletion, and it is no node. So the quorum cannot be demanded for keys that change.
  const { putKey: _put, deleteKey: _delete, readKeys: _read, ...operations } = await client.prepare();
  await retry(() => shell('fs.configure -locationPrefix=/buckets/tabletproof/ -fsync -apply'));
  return {
    ...operations,
    // The same goes for an empty object, which has no chunk. So each value gets one more byte.
    write: (id, value = '') => operations.write(id, `:${value}`),
    readValue: async (id) => (await operations.readValue?.(id))?.slice(1),
    nodes,
    quorum: 3,
    dynamicQuorum: false,
    // Only an operator's command copies a volume.
    lazyRepair: true,
    settleMs: 30_000,
    jobs: 3,
    serverVersion: `SeaweedFS ${/\d+\.\d+/.exec(await processes.run('weed', ['version']))}`,
    start,
    stop: processes.stop,
    freeze: processes.freeze,
    close: processes.close,
  };
}
