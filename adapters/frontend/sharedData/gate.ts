import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { closeServer } from '../../loopback.ts';
import { authorize } from '../../objects/endpoint/authorize.ts';
import { readRequest } from '../../objects/endpoint/body.ts';
import { faultable } from '../../objects/endpoint/endpoint.ts';
import { errorDocument, S3Error } from '../../objects/endpoint/errors.ts';
import type { FaultableRequest } from '../../objects/endpoint/faults.ts';
import { readHead, type S3Request } from '../../objects/endpoint/request.ts';
import { type BucketAccess, type PlainReply, sendSigned } from '../../objects/signedRequest.ts';
import { StoreFaults } from './storeFaults.ts';

/** What a request says beside its signature and the form of its body. */
const passedOn =
  /^(?:content-(?:type|md5)|range|if-(?:none-)?match|x-amz-(?:meta-|copy-source|checksum-|metadata-).*)$/;
/** Keys of tablets; all others are about snapshots. */
const data = /\/db\d+\//;

/**
 * Stands between a cluster and its store. It makes the faults, can hold all changes back, and signs each request anew, so that the
 * frontend never sees the keys of the store.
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
    if (request.bucket !== this.#store.bucket) throw new S3Error('NoSuchBucket', 'There is no such bucket.');
    const about = faultable(request);
    const isSnapshot = !about.keys.some((key) => data.test(key));
    try {
      if (isSnapshot) await this.#suffer(about, isOrphan);
      const send = () => sendSigned(this.#store, plainOf(request));
      return await (['GET', 'HEAD'].includes(request.method) ? send() : this.#change(send, isOrphan));
    } finally {
      if (isSnapshot) this.usedMs = performance.now();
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

function plainOf({ method, key = '', query, headerNames, header, body }: S3Request) {
  const headers = headerNames.filter((name) => passedOn.test(name)).map((name) => [name, header(name) ?? ''] as const);
  return { method, key, query, headers: Object.fromEntries(headers), body };
}
