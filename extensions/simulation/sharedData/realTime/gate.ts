import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { closeServer } from '../../../../adapters/loopback.ts';
import {
  type BucketAccess,
  type PlainReply,
  type PlainRequest,
  sendSigned,
} from '../../../../adapters/objects/signedRequest.ts';
import { authorize } from '../../../server/s3/authorize.ts';
import { readRequest } from '../../../server/s3/body.ts';
import { faultable } from '../../../server/s3/endpoint.ts';
import { errorDocument, S3Error } from '../../../server/s3/errors.ts';
import type { FaultableRequest } from '../../../server/s3/faults.ts';
import { readHead, type S3Request } from '../../../server/s3/request.ts';
import { StoreFaults } from '../storeFaults.ts';
import { OutOfScope, scopedRequest } from './scope.ts';

/** Keys of tablets; all others are about snapshots. */
const data = /\/db\d+\//;

/**
 * Stands between a cluster and its store. It makes the faults, can hold all changes back, and signs each request anew, so that the
 * frontend needs no keys of the store. It lets nothing through that is outside the scenario's folder.
 */
export class Gate {
  /** The keys that open it. */
  readonly keys = { accessKey: randomBytes(10).toString('hex'), secretKey: randomBytes(20).toString('hex') };
  readonly faults = new StoreFaults();
  /** When a request about a snapshot was answered last, as `performance.now()` counts. */
  usedMs = 0;
  readonly #store: BucketAccess;
  readonly #server: Server;
  readonly #changing = new Set<Promise<unknown>>();
  #folder: string | undefined;
  #refused: { readonly count: number; readonly first: string } | undefined;
  #held: Promise<void> | undefined;
  #letGo = (): void => undefined;

  constructor(store: BucketAccess) {
    this.#store = store;
    this.#server = createServer({ keepAliveTimeout: 0 }, (message, response) => void this.#serve(message, response));
  }

  /** Takes requests at a socket. */
  async listen(path: string): Promise<void> {
    await once(this.#server.listen({ path, readableAll: true, writableAll: true }), 'listening');
  }

  /** From now on requests may use this folder, and no other. Its name ends with a slash. */
  restrictTo(folder: string): void {
    this.#folder = folder;
  }

  /** Reports requests that went beyond the folder. */
  remarks(): readonly string[] {
    if (this.#refused === undefined) return [];
    const { count, first } = this.#refused;
    return [`the kit has refused ${count} of the cluster's requests to the store. The first was a ${first}`];
  }

  /** Nothing changes in the store from when this settles until {@link letGo}. */
  async hold(): Promise<void> {
    this.#held ??= new Promise((resolve) => {
      this.#letGo = resolve;
    });
    await Promise.allSettled(this.#changing);
  }

  /** Changes go on. */
  letGo(): void {
    this.#held = undefined;
    this.#letGo();
  }

  /** Forgets the requests that wait, since their sender is dead. */
  cutOff(): void {
    this.#server.closeAllConnections();
    this.faults.release('fails');
  }

  /** Ends it. */
  close(): Promise<void> {
    return closeServer(this.#server, new AbortController());
  }

  async #serve(message: IncomingMessage, response: ServerResponse): Promise<void> {
    try {
      const head = readHead(message);
      const request = await readRequest(message, head, authorize(head, this.keys, Date.now()));
      const { status, headers, body } = await this.#replyTo(request, () => message.socket.destroyed);
      const { connection: _, 'keep-alive': __, 'transfer-encoding': ___, ...own } = headers;
      response.writeHead(status, own).end(body);
    } catch (error) {
      const {
        status,
        code,
        message: why,
      } = error instanceof S3Error ? error : new S3Error('InternalError', String(error));
      response.writeHead(status, { 'content-type': 'application/xml' }).end(errorDocument(code, why, '', ''));
    }
  }

  async #replyTo(request: S3Request, isOrphan: () => boolean): Promise<PlainReply> {
    const scoped = this.#scoped(request);
    const about = faultable(request);
    const isSnapshot = !about.keys.some((key) => data.test(key));
    try {
      if (isSnapshot) await this.#suffer(about, isOrphan);
      const send = () => sendSigned(this.#store, scoped);
      return await (['GET', 'HEAD'].includes(request.method) ? send() : this.#change(send, isOrphan));
    } finally {
      if (isSnapshot) this.usedMs = performance.now();
    }
  }

  #scoped(request: S3Request): PlainRequest {
    if (this.#folder === undefined) throw new S3Error('AccessDenied', 'No scenario has begun.');
    try {
      return scopedRequest(request, { bucket: this.#store.bucket, folder: this.#folder });
    } catch (error) {
      if (!(error instanceof OutOfScope)) throw error;
      const { count, first } = this.#refused ?? { count: 0, first: `${request.method}: ${error.message}` };
      this.#refused = { count: count + 1, first };
      throw error;
    }
  }

  /** It is refused for good, since the frontend would hide any other error by trying again. */
  async #suffer({ operation, keys }: FaultableRequest, isOrphan: () => boolean): Promise<void> {
    // Hadoop's S3A writes and deletes empty objects that are named like folders.
    const files = operation === 'list' ? keys : keys.filter((key) => !key.endsWith('/'));
    const before = this.faults.isBroken ? undefined : this.faults.count(operation, files.length);
    // Only a deletion is about several files.
    for (const key of files.slice(0, before ?? 0))
      await this.#change(() => sendSigned(this.#store, { method: 'DELETE', key }), isOrphan);
    const fails = before !== undefined && (await this.faults.hang()) === 'fails';
    if (fails || this.faults.isBroken) throw new S3Error('AccessDenied', 'The scenario has made this request fail.');
  }

  async #change(send: () => Promise<PlainReply>, isOrphan: () => boolean): Promise<PlainReply> {
    while (this.#held !== undefined) await this.#held;
    if (isOrphan()) throw new S3Error('InternalError', 'Nobody waits for this request.');
    const sent = send();
    this.#changing.add(sent);
    return sent.finally(() => this.#changing.delete(sent));
  }
}
