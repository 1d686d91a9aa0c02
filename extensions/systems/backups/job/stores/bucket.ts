/**
 * Starts the S3 server that holds a backup job's bucket, and forwards the job's requests to it. Each request is signed
 * anew and the times in the answers follow the job's simulated clock, so the job may use any keys and any date.
 */

import { randomUUID } from 'node:crypto';
import {
  type BucketAccess,
  type PlainReply,
  type PlainRequest,
  sendSigned,
} from '../../../../../adapters/objects/signedRequest.ts';
import { durations } from '../../../../host/durations.ts';
import type { Processes } from '../../../../host/processes/processes.ts';
import { Scope } from '../../../../host/processes/scope.ts';
import { accessTo, startSeaweed } from '../../../../host/processes/seaweed.ts';
import { decodeChunks } from '../../../../server/s3/chunked.ts';
import { startObjectEndpoint } from '../../../../server/s3/endpoint.ts';
import { decodePart, parameter } from '../../../../server/s3/request.ts';
import { childText, readXml } from '../../../../server/s3/xmlReader.ts';
import type { Upstream } from '../../proxy/s3Gate.ts';
import type { S3Message } from '../../proxy/s3Messages.ts';
import { DAY_MS, type JobClock } from '../clock.ts';
import type { JobFile } from '../file.ts';

/** Encryption, tags, storage classes and Object Lock change nothing that is checked, and not every store has them. */
const passedHeaders =
  /^(content-(type|md5|disposition|language)|cache-control|expires|range|if-(none-)?match|x-amz-(meta|checksum-|copy-source(-range|-if-(none-)?match)?$))/;
const timeConditions = /^(x-amz-copy-source-)?if-(un)?modified-since$/;
const signatureParameters = /^(x-amz-.*|AWSAccessKeyId|Signature|Expires)$/i;

const uploadIdIn = (xml: string): string | undefined => /<UploadId>([^<]*)/.exec(xml)?.[1];

const answer = (body: string): PlainReply => ({ status: 200, headers: {}, body: Buffer.from(body) });

/** The body and the headers that are passed on. A body in chunks is joined, and the checksum that follows it becomes a header. */
function plainContent({ header, headerNames, body }: S3Message) {
  const chunks = header('x-amz-content-sha256')?.startsWith('STREAMING') ? decodeChunks(body) : undefined;
  const given = new Map([
    ...headerNames.map((name) => [name, header(name) ?? ''] as const),
    ...(chunks?.trailers ?? []),
  ]);
  const headers = new Map([...given].filter(([name]) => passedHeaders.test(name)));
  const codings = header('content-encoding')
    ?.split(/\s*,\s*/)
    .filter((coding) => coding !== 'aws-chunked');
  if (codings?.length) headers.set('content-encoding', codings.join(','));
  return { body: chunks?.bytes ?? body, headers: Object.fromEntries(headers) };
}

/** Starts the store that a job file names. It ends with the scope. */
export async function startStore(
  { store, bucket = 'backups' }: Pick<JobFile, 'store' | 'bucket'>,
  processes: Processes,
): Promise<BucketAccess> {
  const seaweed = store === 'seaweed' && accessTo((await startSeaweed(processes, bucket)).endpoint);
  if (seaweed) return seaweed;
  const keys = { accessKey: 'tabletproof', secretKey: randomUUID() };
  const endpoint = await startObjectEndpoint({ ...keys, buckets: [bucket] });
  Scope.adopt(endpoint);
  return {
    endpoint: endpoint.url,
    bucket,
    region: 'us-east-1',
    style: 'path',
    timeoutMs: durations.backups.storeRequestMs,
    ...keys,
  };
}

/** Passes requests on, and tells the times of objects by the job's clock. */
export class JobBucket implements Upstream {
  private access: BucketAccess;
  private readonly clock: JobClock;
  private readonly expiresByAge: boolean;
  /** How many runs are under way. Faults are for those, and not for the commands by which the kit looks. */
  runs = 0;
  /** Each gets every request that the store has answered. */
  readonly watchers: ((message: S3Message) => void)[] = [];
  /** When each object was written. */
  readonly objects = new Map<string, number>();
  /** When each multipart upload was started, by its id. */
  readonly #uploads = new Map<string, number>();

  /** @param expiresByAge hides the time of the uploaded file, which rclone prefers to the object's, and which may be a real one. */
  constructor(access: BucketAccess, clock: JobClock, expiresByAge: boolean) {
    this.access = access;
    this.clock = clock;
    this.expiresByAge = expiresByAge;
  }

  spares(): boolean {
    return this.runs === 0;
  }

  forward(message: S3Message): Promise<PlainReply> {
    const { method, key = '' } = message;
    // Tags are not stored, but the AWS CLI asks for them before it copies a large object.
    if (parameter(message, 'tagging') !== undefined) return Promise.resolve(answer('<Tagging><TagSet/></Tagging>'));
    const { body, headers } = plainContent(message);
    const query = message.query.filter(([name]) => !signatureParameters.test(name));
    return this.replace(message, { method, key, query, headers: { ...headers, ...this.#conditionsOf(message) }, body });
  }

  async replace(message: S3Message, request: PlainRequest): Promise<PlainReply> {
    const access = { ...this.access, bucket: message.bucket ?? '' };
    const reply = await sendSigned(access, request);
    // In the job's region, S3 lets the owner of a bucket create it again.
    if (message.text === 'PUT /' && reply.status === 409) return answer('');
    if (message.kind === 'put' && reply.status < 300) {
      // A job may have created a bucket of its own.
      this.access = access;
      this.#noteWrite(request.key, reply);
    }
    for (const watch of this.watchers) watch(message);
    if (!this.clock.isMoved || reply.status >= 300) return reply;
    if (message.kind === 'list') return this.#datedListing(message, reply);
    const isAboutUploads = ['uploads', 'uploadId'].some((name) => parameter(message, name) !== undefined);
    if (message.kind === 'put' || isAboutUploads) return this.#datedUploads(message, reply);
    return this.#datedObject(request.key, reply);
  }

  /** Passes requests on to another store for the time of some work, and tells no watcher of them. */
  async divertedTo(other: BucketAccess, work: () => Promise<unknown>): Promise<void> {
    const { access } = this;
    const watchers = this.watchers.splice(0);
    const objects = [...this.objects];
    this.access = other;
    await work().finally(() => {
      this.access = access;
      this.watchers.push(...watchers);
      for (const [key, writtenMs] of objects) this.objects.set(key, writtenMs);
    });
  }

  /** The keys in the bucket, at most a thousand. */
  async keys(): Promise<readonly string[]> {
    const { children } = readXml((await this.#send({ method: 'GET', key: '' })).body, 'ListBucketResult');
    return children.flatMap((entry) => childText(entry, 'Key') ?? []);
  }

  /** The copy is as old as the original. */
  async copy(from: string, key: string): Promise<void> {
    await this.#send({ method: 'PUT', key, body: (await this.#send({ method: 'GET', key: from })).body });
    this.objects.set(key, this.objects.get(from) ?? this.clock.nowMs);
  }

  async remove(key: string): Promise<void> {
    await this.#send({ method: 'DELETE', key });
  }

  async #send(request: PlainRequest): Promise<PlainReply> {
    const reply = await sendSigned(this.access, request);
    if (reply.status >= 300)
      throw new Error(`the store answered ${request.method} /${request.key} with ${reply.status}`);
    return reply;
  }

  #timeOf(key: string): Date | undefined {
    const writtenMs = this.objects.get(key);
    return writtenMs === undefined ? undefined : this.clock.shown(writtenMs);
  }

  #noteWrite(key: string, reply: PlainReply): void {
    this.objects.set(key, this.clock.nowMs);
    const uploadId = uploadIdIn(reply.body.toString());
    if (uploadId !== undefined) this.#uploads.set(uploadId, this.clock.nowMs);
  }

  /** The store knows only real times, so each condition on a time is replaced by one that has the same outcome there. */
  #conditionsOf({ key = '', header, headerNames }: S3Message): Readonly<Record<string, string>> {
    const source = header('x-amz-copy-source')?.replace(/^\/?[^/]*\/|\?.*/g, '');
    const time = this.#timeOf(source === undefined ? key : decodePart(source));
    const translated = (given: string): string => {
      if (time === undefined || Number.isNaN(Date.parse(given))) return given;
      const isModified = Date.parse(time.toUTCString()) > Date.parse(given);
      return new Date(isModified ? DAY_MS : Date.now() + 1000).toUTCString();
    };
    const names = headerNames.filter((name) => timeConditions.test(name));
    return Object.fromEntries(names.map((name) => [name, translated(header(name) ?? '')]));
  }

  /** Dates the result of a copy, a list of parts, or a list of unfinished uploads. */
  #datedUploads(message: S3Message, reply: PlainReply): PlainReply {
    const startOf = (uploadId = ''): string =>
      this.clock.shown(this.#uploads.get(uploadId) ?? this.clock.nowMs).toISOString();
    const dated = reply.body
      .toString()
      .replace(/(?<=<LastModified>)[^<]*/g, startOf(parameter(message, 'uploadId')))
      .replace(/<Upload>.*?<\/Upload>/gs, (entry) =>
        entry.replace(/(?<=<Initiated>)[^<]*/, startOf(uploadIdIn(entry))),
      );
    return { ...reply, body: Buffer.from(dated) };
  }

  #datedObject(key: string, reply: PlainReply): PlainReply {
    const time = this.#timeOf(key);
    if (time === undefined || reply.headers['last-modified'] === undefined) return reply;
    const { 'x-amz-meta-mtime': _, ...others } = reply.headers;
    return {
      ...reply,
      headers: { ...(this.expiresByAge ? others : reply.headers), 'last-modified': time.toUTCString() },
    };
  }

  #datedListing(message: S3Message, reply: PlainReply): PlainReply {
    const isEncoded = parameter(message, 'encoding-type') === 'url';
    const dated = reply.body.toString().replace(/<Contents>.*?<\/Contents>/gs, (entry) => {
      const key = childText(readXml(Buffer.from(entry), 'Contents'), 'Key') ?? '';
      const time = this.#timeOf(isEncoded ? decodeURIComponent(key.replaceAll('+', ' ')) : key);
      return time ? entry.replace(/(?<=<LastModified>)[^<]*/, time.toISOString()) : entry;
    });
    return { ...reply, body: Buffer.from(dated) };
  }
}
