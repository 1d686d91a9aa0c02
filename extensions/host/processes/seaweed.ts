import { randomUUID } from 'node:crypto';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type BucketAccess, type PlainRequest, sendSigned } from '../../../adapters/objects/signedRequest.ts';
import { durations } from '../durations.ts';
import { retry } from './attempts.ts';
import { ports } from './ports.ts';
import type { Processes } from './processes.ts';
import { Scope } from './scope.ts';

/** An empty bucket of a running S3 store. */
export interface Bucket {
  readonly endpoint: string;
  readonly bucket: string;
  /** The keys and the region as `AWS_` variables. They also keep clients from asking a metadata service for credentials. */
  readonly env: Readonly<Record<string, string>>;
  put(key: string, body: string | Uint8Array): Promise<void>;
}

const listeners = ['master', 'volume', 'filer', 's3'] as const;
const required = [
  ...['-dir=.', '-ip=127.0.0.1', '-ip.bind=127.0.0.1', '-master.peers=none', '-master.volumeSizeLimitMB=64'],
  ...['-volume.max=32', '-s3', '-s3.config=s3.json'],
];
const whereKnown = ['-master.telemetry=false', '-filer.localSocket=filer.sock', '-s3.localSocket=s3.sock'];
const started = new Map<string, BucketAccess>();

/** The keys of the store that `startSeaweed` has started at this address. */
export function accessTo(endpoint: string): BucketAccess | undefined {
  return started.get(endpoint);
}

/** The options that fit a release, by its help. Further services of S3, such as Iceberg and Lance, would bind fixed ports. */
export function optionsFor(help: string): readonly string[] {
  const known: readonly string[] = help.match(/(?<=^\s+)-[\w.]+/gm) ?? [];
  const services = known.filter((name) => /^-s3\.port\.(?!grpc$)/.test(name)).map((name) => `${name}=0`);
  return [...required, ...whereKnown.filter((each) => known.includes(each.replace(/=.*/, ''))), ...services];
}

/** Starts SeaweedFS 4 (`weed`) on the loopback as the node `store`, and waits until its bucket takes objects. */
export async function startSeaweed(processes: Processes, bucket = 'backups'): Promise<Bucket> {
  const options = optionsFor(await processes.run('sh', ['-c', 'weed server -h 2>&1 || true']));
  const keys = { accessKey: 'tabletproof', secretKey: randomUUID() };
  const identities = [{ name: 'admin', credentials: [keys], actions: ['Admin'] }];
  writeFileSync(join(processes.folder('store'), 's3.json'), JSON.stringify({ identities }));
  const [http, grpc] = [await ports(listeners), await ports(listeners)];
  const bound = listeners.flatMap((name) => [`-${name}.port=${http[name]}`, `-${name}.port.grpc=${grpc[name]}`]);
  processes.start('store', 'weed', ['server', ...options, ...bound, '-s3.domainName=localhost']);

  const [endpoint, region] = [`http://127.0.0.1:${http.s3}`, 'us-east-1'];
  const access: BucketAccess = {
    endpoint,
    bucket,
    region,
    style: 'path',
    timeoutMs: durations.host.seaweedCallMs,
    ...keys,
  };
  started.set(endpoint, access);
  // No option moves these sockets, and a killed `weed` leaves them.
  const sockets = listeners.map((name) => `/tmp/seaweedfs-${name}-grpc-${grpc[name]}.sock`);
  const close = async (): Promise<void> => {
    started.delete(endpoint);
    for (const socket of sockets) rmSync(socket, { force: true });
  };
  Scope.adopt({ close });
  const put: Bucket['put'] = (key, body) => send(access, { method: 'PUT', key, body: Buffer.from(body) });
  await retry(() => put('', ''));
  await retry(() => put('probe', 'probe'));
  await send(access, { method: 'DELETE', key: 'probe' });
  const env = {
    AWS_ACCESS_KEY_ID: keys.accessKey,
    AWS_SECRET_ACCESS_KEY: keys.secretKey,
    AWS_DEFAULT_REGION: region,
    AWS_EC2_METADATA_DISABLED: 'true',
  };
  return { endpoint, bucket, env, put };
}

async function send(access: BucketAccess, request: PlainRequest): Promise<void> {
  const { status, body } = await sendSigned(access, request);
  if (status >= 300) throw new Error(`the store answered ${request.method} /${request.key} with ${status}: ${body}`);
}
