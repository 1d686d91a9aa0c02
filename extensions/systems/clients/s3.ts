/**
 * Implements the built-in client for S3 object stores with the AWS SDK. It gives a driver its methods to write and
 * read, and stores each of the test's ids and keys as one object. It cannot read the copy of a single node.
 */

import { Agent } from 'node:http';
import type * as Sdk from '@aws-sdk/client-s3';
import { codeOf } from '../../../fixtures/errors.ts';
import { type Members, optional, text } from '../../../model/util/schema.ts';
import { durations } from '../../host/durations.ts';
import { retry } from '../../host/processes/attempts.ts';
import type { Answer } from '../stores/driver/store.ts';
import { authorityOf } from './addresses.ts';
import { answerTo, memberOf, refusingIf } from './answers.ts';
import type { Credentials } from './application.ts';
import { type Client, type ClientOptions, LARGEST_VALUE_BYTES, type Operations } from './client.ts';
import { adopted } from './lifetime.ts';
import type { Protocol } from './protocol.ts';
import type { Guesses, ServiceView } from './recognition.ts';
import { routesFor } from './routing.ts';
import { type Fetched, KeyObjects, type Listed } from './s3Keys.ts';
import { s3Settings, s3Tuning } from './settings/s3.ts';

const IDS = 'ids/';
const KEYS = 'keys/';
const PROBE = 'probe';

/** Where the gateways are, and the keys for them. */
export interface S3Options extends ClientOptions {
  /** It is created if need be; `tabletproof` when absent. */
  readonly bucket?: string | undefined;
  /** `us-east-1` when absent. */
  readonly region?: string | undefined;
}

/** Errors that reject a request for what it is. After a 5xx, also after SlowDown, the object may have been stored. */
const refusals: ReadonlySet<unknown> = new Set([
  'AccessDenied',
  'InvalidAccessKeyId',
  'NoSuchBucket',
  'RequestTimeTooSkewed',
  'SignatureDoesNotMatch',
]);

/** Whether an error of the SDK says that the request has changed nothing. */
export function isS3Refusal(error: unknown): boolean {
  return codeOf(error) === 'ECONNREFUSED' || refusals.has(memberOf(error, 'name'));
}

/** The bucket as one server offers it. */
class Gateway {
  private readonly sdk: typeof Sdk;
  readonly #client: Sdk.S3Client;
  readonly #bucket: string;
  readonly #timeoutMs: number;

  constructor(sdk: typeof Sdk, options: S3Options, server: string) {
    this.sdk = sdk;
    this.#bucket = options.bucket ?? 'tabletproof';
    this.#timeoutMs = options.timeoutMs ?? durations.clients.s3CallMs;
    this.#client = new sdk.S3Client({
      endpoint: `http://${authorityOf(options, server)}`,
      forcePathStyle: true,
      // With all of these given, the SDK looks for nothing in the user's profile or at a metadata service.
      region: options.region ?? 'us-east-1',
      credentials: { accessKeyId: options.user ?? 'anonymous', secretAccessKey: options.password ?? 'anonymous' },
      ...(options.user === undefined && { signer: { sign: async (request) => request } }),
      defaultsMode: 'legacy',
      useFipsEndpoint: false,
      useDualstackEndpoint: false,
      // A second attempt could be refused after the first has taken effect.
      maxAttempts: 1,
      requestChecksumCalculation: 'WHEN_REQUIRED',
      responseChecksumValidation: 'WHEN_REQUIRED',
      requestHandler: { httpAgent: new Agent({ keepAlive: true }) },
      cacheMiddleware: true,
    });
  }

  async createBucket(): Promise<void> {
    // The keys need no right to create a bucket that exists.
    const exists = await this.list(IDS).then(Boolean, () => false);
    if (exists) return;
    await this.#client.send(new this.sdk.CreateBucketCommand({ Bucket: this.#bucket }), this.#limit());
    await this.list(IDS);
  }

  async put(Key: string, Body: string): Promise<void> {
    // The SDK takes an empty body for a stream, and prints a warning unless it is told the length.
    const object = { Bucket: this.#bucket, Key, Body, ContentLength: Buffer.byteLength(Body) };
    await this.#client.send(new this.sdk.PutObjectCommand(object), this.#limit());
  }

  async delete(Key: string): Promise<void> {
    await this.#client.send(new this.sdk.DeleteObjectCommand({ Bucket: this.#bucket, Key }), this.#limit());
  }

  async get(Key: string): Promise<Fetched | undefined> {
    try {
      const command = new this.sdk.GetObjectCommand({ Bucket: this.#bucket, Key });
      const { Body, ETag } = await this.#client.send(command, this.#limit());
      return { bytes: (await Body?.transformToByteArray()) ?? new Uint8Array(), etag: ETag };
    } catch (error) {
      if (memberOf(error, 'name') === 'NoSuchKey') return undefined;
      throw error;
    }
  }

  async list(Prefix: string): Promise<readonly Listed[]> {
    const listed: Listed[] = [];
    let ContinuationToken: string | undefined;
    do {
      const command = new this.sdk.ListObjectsV2Command({ Bucket: this.#bucket, Prefix, ContinuationToken });
      const page = await this.#client.send(command, this.#limit());
      for (const { Key = '', ETag } of page.Contents ?? []) listed.push({ name: Key.slice(Prefix.length), etag: ETag });
      if (page.IsTruncated && [undefined, ContinuationToken].includes(page.NextContinuationToken))
        throw new Error('a listing is truncated, but has no new continuation token');
      ContinuationToken = page.IsTruncated ? page.NextContinuationToken : undefined;
    } while (ContinuationToken !== undefined);
    return listed;
  }

  close(): void {
    this.#client.destroy();
  }

  #limit(): { readonly abortSignal: AbortSignal } {
    return { abortSignal: AbortSignal.timeout(this.#timeoutMs) };
  }
}

/** A client over plain HTTP, with the bucket in the path. Without keys it is anonymous. It makes one attempt at each request. */
export async function s3Client(options: S3Options): Promise<Client> {
  process.env.AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED ??= 'true';
  const sdk = await import('@aws-sdk/client-s3');
  const gateways = new Map<string, Gateway>();
  function on(server: string, account?: Credentials): Gateway {
    const key = `${server} ${account?.user ?? ''}`;
    const gateway = gateways.get(key) ?? new Gateway(sdk, { ...options, ...account }, server);
    gateways.set(key, gateway);
    return gateway;
  }
  const routes = routesFor({ ...options, failover: false }, async () => undefined);
  async function send(server: string, request: (gateway: Gateway) => Promise<void>): Promise<Answer> {
    await request(on(server, options.writer)).catch(refusingIf(isS3Refusal));
    return 'ok';
  }
  const change = (request: (gateway: Gateway) => Promise<void>) =>
    answerTo(routes.write((server) => send(server, request)));
  const keys = new KeyObjects();
  const operations: Operations = {
    ...routes.roles,
    largestValueBytes: LARGEST_VALUE_BYTES,
    write: (id: string, value = id) => change((gateway) => gateway.put(IDS + id, value)),
    read: async () => (await routes.read((server) => on(server).list(IDS))).map(({ name }) => name),
    readValue: async (id) => (await routes.read((server) => on(server).get(IDS + id)))?.bytes,
    concurrentKeyWrites: true,
    putKey: (key, value) => keys.changing(key, value, () => change((gateway) => gateway.put(KEYS + key, value))),
    deleteKey: (key) => keys.changing(key, undefined, () => change((gateway) => gateway.delete(KEYS + key))),
    readKeys: () =>
      routes.read((server) =>
        keys.valuesOf(
          () => on(server).list(KEYS),
          (key) => on(server).get(KEYS + key),
        ),
      ),
  };
  return adopted<Client>(options, {
    async prepare(waitMs) {
      await retry(() => routes.write((server) => on(server).createBucket()), waitMs);
      // A job may still be making the application's account.
      if (options.writer)
        await retry(() => routes.write((server) => on(server, options.writer).put(PROBE, '')), waitMs);
      return operations;
    },
    leads: async () => true,
    settingsOf: (node) => s3Settings(authorityOf(options, node)),
    async close() {
      for (const gateway of gateways.values()) gateway.close();
    },
  });
}

type Settings = Pick<S3Options, 'bucket' | 'region'>;

const isSeaweed = ({ image }: ServiceView): boolean => /seaweedfs/.test(image);

/** MinIO reads `/data{1...4}` as four paths. */
function expanded(pattern: string): readonly string[] {
  const [range, first = '', last = ''] = /\{(\d{1,3})\.\.\.(\d{1,3})\}/.exec(pattern) ?? [];
  if (range === undefined) return [pattern];
  const numbers = Array.from({ length: Number(last) - Number(first) + 1 }, (_, nth) => Number(first) + nth);
  return numbers.flatMap((number) => expanded(pattern.replace(range, `${number}`.padStart(first.length, '0'))));
}

/** The folders that `minio server` is given, alone or in the URLs of a cluster. Those of other nodes are left out. */
function drivesOf(node: ServiceView): readonly string[] {
  const { words } = node;
  const afterServer = words.includes('server') ? words.slice(words.lastIndexOf('server') + 1) : [];
  const isValue = (nth: number) => /^(-[SC]|--[\w-]*(address|dir|config|ftp))$/.test(afterServer[nth - 1] ?? '');
  const given = afterServer.filter((word, nth) => /^(\.?\/|https?:)/.test(word) && !isValue(nth));
  const drives = (node.setting(['MINIO_VOLUMES'])?.value.split(/\s+/) ?? given).flatMap(expanded);
  const own = drives.filter((drive) => URL.parse(drive)?.hostname === node.name);
  return [...new Set((own.length > 0 ? own : drives).map((drive) => drive.replace(/^https?:\/\/[^/]*/, '')))];
}

function gatewayAmong(others: readonly ServiceView[]): Guesses {
  const gateway = others.find((each) => isSeaweed(each) && each.words.some((word) => /^-?s3$/.test(word)));
  return gateway ? { entry: [`${gateway.name}:${gateway.setting(['-port'])?.value ?? 8333}`, 'the S3 gateway'] } : {};
}

/** MinIO and SeaweedFS in a compose file. */
export const s3: Protocol<Settings> = {
  name: 's3',
  port: 9000,
  leadership: 'none',
  keys: {
    bucket: optional('For s3; `tabletproof` when absent.', text(200, 1)),
    region: optional('For s3; `us-east-1` when absent.', text(200, 1)),
  } satisfies Members<Settings>,
  tuning: s3Tuning,
  recognition: {
    servers: /minio|seaweedfs|^weed$/,
    portFrom: ['MINIO_API_PORT_NUMBER'],
    dataFrom: ['-dir'],
    presetData: (node) => (isSeaweed(node) ? [] : drivesOf(node)),
    logins: [
      { user: ['MINIO_ROOT_USER', 'MINIO_ACCESS_KEY'], password: ['MINIO_ROOT_PASSWORD', 'MINIO_SECRET_KEY'] },
      { user: ['AWS_ACCESS_KEY_ID'], password: ['AWS_SECRET_ACCESS_KEY'] },
    ],
    application: {
      schemes: /^(https?|s3)$/,
      hasDatabase: () => false,
      isSetUpByJobs: true,
      keysOf({ variable }) {
        const [bucket = '', region = 'auto'] = [
          variable('BUCKET', 'BUCKET_NAME'),
          variable('REGION', 'DEFAULT_REGION'),
        ];
        return { ...(/^[a-z\d][a-z\d.-]{2,62}$/.test(bucket) && { bucket }), ...(region !== 'auto' && { region }) };
      },
    },
    presetLogin: ({ image }) => (/minio/.test(image) ? { user: 'minioadmin', password: 'minioadmin' } : undefined),
    // Of SeaweedFS, only the volume servers hold the objects.
    isAuxiliary: (service) => isSeaweed(service) && !service.words.some((word) => ['volume', 'server'].includes(word)),
    guess: (_, others) => gatewayAmong(others),
  },
  mark: ({ bucket }) => bucket,
  open: async (options) => ({ client: await s3Client(options) }),
};
