import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { onTestFinished, vi } from 'vitest';
import type { S3StoreOptions } from '../objects/s3/options.ts';
import { createS3Store } from '../objects/s3/store.ts';
import { reservedPort } from './ports.ts';

type Keys = Pick<S3StoreOptions, 'accessKey' | 'secretKey' | 'sessionToken'>;

/** An object store that a test can start on the loopback. It ends with the test. */
interface RealStore {
  readonly name: string;
  readonly isInstalled: boolean;
  /** Gives a bucket that is there, with keys that may use it and cannot create one. */
  start(folder: string): Promise<S3StoreOptions>;
}

const HOST = '127.0.0.1';
const [bucket, region] = ['snapshots', 'us-east-1'];
const admin: Keys = { accessKey: 'test-admin', secretKey: 'test-admin-secret' };
/** In the form that Garage demands. */
const user: Keys = { accessKey: `GK${'a'.repeat(24)}`, secretKey: 'b'.repeat(64) };
const patience = { timeout: 180_000, interval: 250 };

/** The stores beside Ceph. */
export const realStores: readonly RealStore[] = [
  { name: 'MinIO', isInstalled: isInPath('minio') && isInPath('curl'), start: startMinio },
  { name: 'SeaweedFS', isInstalled: isInPath('weed'), start: startSeaweed },
  { name: 'Garage', isInstalled: isInPath('garage'), start: startGarage },
];

/** Creates the bucket that the options name, unless it is there. */
export async function createBucketOf(options: S3StoreOptions): Promise<void> {
  const store = await createS3Store(options);
  await store.createBucket().finally(store.close);
}

function isInPath(program: string): boolean {
  return (process.env.PATH ?? '').split(delimiter).some((folder) => existsSync(join(folder, program)));
}

function bucketAt(port: number, keys: Keys): S3StoreOptions {
  return { endpoint: `http://${HOST}:${port}`, bucket, region, style: 'path', timeoutMs: 10_000, attempts: 1, ...keys };
}

function launch(folder: string, program: string, args: readonly string[], env: NodeJS.ProcessEnv = {}): void {
  const child = spawn(program, args, {
    cwd: folder,
    stdio: 'ignore',
    env: { PATH: process.env.PATH, HOME: folder, ...env },
  });
  const ended = once(child, 'exit');
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await ended;
  });
}

async function outputOf(program: string, ...args: readonly string[]): Promise<string> {
  return (await promisify(execFile)(program, args)).stdout;
}

async function startMinio(folder: string): Promise<S3StoreOptions> {
  const port = await reservedPort();
  const env = {
    MINIO_ROOT_USER: admin.accessKey,
    MINIO_ROOT_PASSWORD: admin.secretKey,
    MINIO_BROWSER: 'off',
    MINIO_UPDATE: 'off',
  };
  launch(folder, 'minio', ['server', '--address', `${HOST}:${port}`, join(folder, 'data')], env);
  await vi.waitFor(() => createBucketOf(bucketAt(port, admin)), patience);
  return bucketAt(port, await temporaryKeysAt(port));
}

/** Users of MinIO are made by a client of its own. Temporary keys with a policy need only a signed request. */
async function temporaryKeysAt(port: number): Promise<Keys> {
  const Action = ['s3:ListBucket', 's3:GetObject', 's3:PutObject', 's3:DeleteObject'];
  const Statement = [{ Effect: 'Allow', Action, Resource: [`arn:aws:s3:::${bucket}`, `arn:aws:s3:::${bucket}/*`] }];
  const Policy = JSON.stringify({ Version: '2012-10-17', Statement });
  const form = new URLSearchParams({ Action: 'AssumeRole', Version: '2011-06-15', Policy });
  const signing = ['--aws-sigv4', `aws:amz:${region}:sts`, '--user', `${admin.accessKey}:${admin.secretKey}`];
  const answer = await outputOf(
    'curl',
    '--fail',
    '--noproxy',
    HOST,
    ...signing,
    '--data',
    String(form),
    `http://${HOST}:${port}/`,
  );
  const field = (name: string): string => new RegExp(`<${name}>([^<]*)`).exec(answer)?.[1] ?? '';
  return { accessKey: field('AccessKeyId'), secretKey: field('SecretAccessKey'), sessionToken: field('SessionToken') };
}

async function startSeaweed(folder: string): Promise<S3StoreOptions> {
  const identities = [
    { name: 'admin', credentials: [admin], actions: ['Admin'] },
    { name: 'user', credentials: [user], actions: ['Read', 'Write', 'List'].map((action) => `${action}:${bucket}`) },
  ];
  writeFileSync(join(folder, 's3.json'), JSON.stringify({ identities }));
  const port = await reservedPort();
  const args = [
    'server',
    `-dir=${folder}`,
    `-ip=${HOST}`,
    `-ip.bind=${HOST}`,
    '-master.telemetry=false',
    '-master.volumeSizeLimitMB=64',
    '-volume.max=32',
  ];
  for (const part of ['master', 'volume', 'filer'])
    args.push(`-${part}.port=${await reservedPort()}`, `-${part}.port.grpc=${await reservedPort()}`);
  args.push(
    '-s3',
    '-s3.config=s3.json',
    `-s3.port=${port}`,
    `-s3.port.grpc=${await reservedPort()}`,
    '-s3.port.iceberg=0',
  );
  launch(folder, 'weed', args);
  await vi.waitFor(() => createBucketOf(bucketAt(port, admin)), patience);
  return bucketAt(port, user);
}

async function startGarage(folder: string): Promise<S3StoreOptions> {
  const [port, rpc, config] = [await reservedPort(), `${HOST}:${await reservedPort()}`, join(folder, 'garage.toml')];
  const lines = [
    ...[`metadata_dir = "${folder}/meta"`, `data_dir = "${folder}/data"`, 'replication_factor = 1'],
    ...[`rpc_bind_addr = "${rpc}"`, `rpc_public_addr = "${rpc}"`, `rpc_secret = "${'c'.repeat(64)}"`],
    ...['[s3_api]', `s3_region = "${region}"`, `api_bind_addr = "${HOST}:${port}"`],
  ];
  writeFileSync(config, lines.join('\n'));
  const garage = (line: string): Promise<string> => outputOf('garage', '-c', config, ...line.split(' '));
  launch(folder, 'garage', ['-c', config, 'server']);
  await vi.waitFor(() => garage('status'), patience);
  const [node] = (await garage('node id -q')).split('@');
  await garage(`layout assign -z here -c 1G ${node}`);
  await garage('layout apply --version 1');
  await garage(`bucket create ${bucket}`);
  await garage(`key import --yes ${user.accessKey} ${user.secretKey}`);
  await garage(`bucket allow --read --write ${bucket} --key ${user.accessKey}`);
  return bucketAt(port, user);
}
