import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type BucketAccess, type PlainRequest, sendSigned } from '../../../adapters/objects/signedRequest.ts';
import { retry } from './attempts.ts';
import { ports } from './ports.ts';
import type { Processes } from './processes.ts';

/** An empty bucket of a running S3 store. */
export interface Bucket {
  readonly endpoint: string;
  readonly bucket: string;
  /** The keys and the region as `AWS_` variables. They also keep clients from asking a metadata service for credentials. */
  readonly env: Readonly<Record<string, string>>;
  put(key: string, body: string | Uint8Array): Promise<void>;
}

const listeners = ['master', 'volume', 'filer', 's3'] as const;
const options = [
  ...['-dir=.', '-ip=127.0.0.1', '-ip.bind=127.0.0.1', '-master.telemetry=false', '-master.peers=none'],
  ...['-master.volumeSizeLimitMB=64', '-volume.max=32', '-filer.localSocket=filer.sock'],
  ...['-s3', '-s3.config=s3.json', '-s3.port.iceberg=0', '-s3.localSocket=s3.sock'],
];

/** Starts SeaweedFS 4 (`weed`) on the loopback as the node `store`, and waits until its bucket takes objects. */
export async function startSeaweed(processes: Processes): Promise<Bucket> {
  const keys = { accessKey: 'tabletproof', secretKey: randomUUID() };
  const identities = [{ name: 'admin', credentials: [keys], actions: ['Admin'] }];
  writeFileSync(join(processes.folder('store'), 's3.json'), JSON.stringify({ identities }));
  const [http, grpc] = [await ports(listeners), await ports(listeners)];
  const bound = listeners.flatMap((name) => [`-${name}.port=${http[name]}`, `-${name}.port.grpc=${grpc[name]}`]);
  processes.start('store', 'weed', ['server', ...options, ...bound]);

  const [endpoint, bucket, region] = [`http://127.0.0.1:${http.s3}`, 'backups', 'us-east-1'];
  const access: BucketAccess = { endpoint, bucket, region, style: 'path', timeoutMs: 60_000, ...keys };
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
