/**
 * Implements `JobStore` for a backup job that saves to S3. It gives the job an endpoint at which the kit can inject
 * faults into single requests, and tracks which keys the job reads and changes.
 */

import { readFileSync } from 'node:fs';
import type { Server } from 'node:net';
import { join } from 'node:path';
import { createServer as createTlsServer } from 'node:tls';
import { messageOf } from '../../../../../fixtures/errors.ts';
import type { Processes } from '../../../../host/processes/processes.ts';
import { Scope } from '../../../../host/processes/scope.ts';
import { parameter } from '../../../../server/s3/request.ts';
import { S3Gate } from '../../proxy/s3Gate.ts';
import type { S3Message } from '../../proxy/s3Messages.ts';
import type { JobClock } from '../clock.ts';
import { JobError } from '../errors.ts';
import type { Workplace } from '../fence/workplace.ts';
import type { JobFile } from '../file.ts';
import type { Variables } from '../sources/source.ts';
import { JobBucket, startStore } from './bucket.ts';
import { Neighbours } from './neighbours.ts';
import { compressedSize, type JobStore, LEAST_BACKUP_BYTES, type PrefixedRun, type StoreChanges } from './store.ts';

/** The variables by which the AWS CLI and SDKs, OpenSSL, Go, curl, Python and Node.js learn whom to trust. */
const trustVariables = [
  'AWS_CA_BUNDLE',
  'SSL_CERT_FILE',
  'CURL_CA_BUNDLE',
  'REQUESTS_CA_BUNDLE',
  'NODE_EXTRA_CA_CERTS',
];

/** Serves a bucket on the job's loopback, and follows what the job does with it. */
export class BucketStore implements JobStore {
  private readonly bucket: JobBucket;
  readonly variables: Variables;
  private readonly startAnother: () => ReturnType<typeof startStore>;
  readonly faults = [
    'refuse',
    'refuse-retries',
    'refuse-rest',
    'lose-answer',
    'kill',
    'overlap',
    'short-pages',
    'neighbour',
  ] as const;
  readonly without = {};
  readonly description = '$BUCKET at $AWS_ENDPOINT_URL (for a job that writes to a folder, say `store: folder`)';
  readonly members: JobStore['members'];
  onRequest = (): void => {};
  #read: string[] = [];
  /** After compression. They are counted only until they are enough for a backup. */
  #uploadedBytes = 0;
  readonly #held = new Set<string>();
  /** By each key that has changed: whether the first request for it was a deletion. */
  readonly #changes = new Map<string, boolean>();

  private constructor(
    bucket: JobBucket,
    gate: S3Gate,
    prefix: string | undefined,
    variables: Variables,
    startAnother: () => ReturnType<typeof startStore>,
  ) {
    this.bucket = bucket;
    this.variables = variables;
    this.startAnother = startAnother;
    const neighbours = new Neighbours(bucket, prefix);
    bucket.watchers.push((message) => this.#watch(message));
    let foreign: readonly string[] = [];
    const neighbour = async (on: boolean): Promise<readonly string[]> => {
      const before = foreign;
      foreign = await neighbours.set(on);
      for (const key of [...before, ...foreign]) this.#changes.set(key, false);
      return foreign;
    };
    this.members = { ...gate.faults, neighbour };
  }

  static async start(job: JobFile, place: Workplace, processes: Processes, clock: JobClock): Promise<BucketStore> {
    const bucket = new JobBucket(await startStore(job, processes), clock, clock.horizonDays > 0);
    const gate = new S3Gate(bucket);
    const tls = job.https ? await withTls(gate.server, place.folder('tls'), processes) : undefined;
    const host = `127.0.0.1:${await place.listen(tls?.server ?? gate.server)}`;
    const endpoint = `${tls ? 'https' : 'http'}://${host}`;
    const variables = {
      BUCKET: job.bucket ?? 'backups',
      BUCKET_HOST: host,
      AWS_ENDPOINT_URL: endpoint,
      AWS_ENDPOINT_URL_S3: endpoint,
      AWS_REGION: 'us-east-1',
      AWS_DEFAULT_REGION: 'us-east-1',
      AWS_ACCESS_KEY_ID: 'any-access-key-will-do',
      AWS_SECRET_ACCESS_KEY: 'any-secret-key-will-do',
      ...Object.fromEntries(tls ? trustVariables.map((name) => [name, tls.certificate]) : []),
    };
    const startAnother = () => startStore({ ...job, store: 'embedded' }, processes);
    return new BucketStore(bucket, gate, job.prefix, variables, startAnother);
  }

  get names(): readonly string[] {
    return [...this.bucket.objects.keys()];
  }

  get hasEnoughData(): boolean {
    return this.#uploadedBytes >= LEAST_BACKUP_BYTES;
  }

  get isEmptied(): boolean {
    return this.bucket.objects.size > 0 && this.#held.size === 0;
  }

  async whileEmpty(work: () => Promise<unknown>): Promise<void> {
    await this.bucket.divertedTo(await this.startAnother(), work);
  }

  async backUp(launch: PrefixedRun<unknown>): Promise<void> {
    this.bucket.runs += 1;
    try {
      await launch([]);
    } finally {
      this.bucket.runs -= 1;
    }
  }

  async watchReads(launch: PrefixedRun<unknown>, read: string[]): Promise<void> {
    this.#read = read;
    await launch([]).finally(() => {
      this.#read = [];
    });
  }

  takeChanges(): StoreChanges {
    const changed = [...this.#changes.keys()];
    const removed = changed.filter((key) => this.#changes.get(key));
    this.#changes.clear();
    return { changed, removed };
  }

  /** The bucket tells the times of its objects by the clock. */
  age(): void {}

  #watch(message: S3Message): void {
    const { kind, keys } = message;
    if (this.bucket.runs > 0) this.onRequest();
    if (kind === 'put' || kind === 'delete') for (const key of keys) this.#held[kind === 'put' ? 'add' : 'delete'](key);
    if (kind === 'put' && !this.hasEnoughData) this.#uploadedBytes += compressedSize(message.body);
    if (kind === 'list') this.#read.push(parameter(message, 'prefix') ?? '');
    else if (kind === 'read') this.#read.push(...keys);
    else for (const key of keys) if (!this.#changes.has(key)) this.#changes.set(key, kind === 'delete');
  }
}

/** A server that speaks TLS in front of a plain one, and the file with its self-signed certificate. */
async function withTls(plain: Server, folder: string, processes: Processes) {
  const certificate = join(folder, 'certificate.pem');
  const key = join(folder, 'key.pem');
  const algorithm = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes'];
  // The job's clock may be decades ahead.
  const subject = [
    '-days',
    '36500',
    '-subj',
    '/CN=localhost',
    '-addext',
    'subjectAltName=IP:127.0.0.1,DNS:localhost,DNS:*.localhost',
  ];
  try {
    await processes.run('openssl', ['req', '-x509', ...algorithm, ...subject, '-keyout', key, '-out', certificate]);
  } catch (error) {
    throw new JobError(`\`https: true\` needs openssl to make a certificate: ${messageOf(error)}`);
  }
  const server = createTlsServer({ key: readFileSync(key), cert: readFileSync(certificate) }, (socket) =>
    plain.emit('connection', socket),
  );
  Scope.adopt({ close: async () => void server.close() });
  return { server, certificate };
}
