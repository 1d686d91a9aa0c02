import { request as httpRequest, type IncomingMessage, type RequestOptions } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { listen } from '../../../../adapters/loopback.ts';
import { uriEncode } from '../../../../adapters/objects/signature.ts';
import { type PlainReply, type PlainRequest, sendSigned } from '../../../../adapters/objects/signedRequest.ts';
import { accessTo } from '../../../host/processes/seaweed.ts';
import type { RequestFaults, StoreFaults } from '../driver.ts';
import { S3Gate, type Upstream } from './s3Gate.ts';
import type { S3Message } from './s3Messages.ts';

/** An S3 endpoint on the loopback that passes requests on, and can disturb each of them. */
export interface S3Proxy {
  /** Such as `http://127.0.0.1:40123`. */
  readonly endpoint: string;
  /** To be spread into a driver. */
  readonly faults: Required<StoreFaults> & Partial<RequestFaults>;
  close(): Promise<void>;
}

/** What a proxy leaves alone. */
export interface S3ProxyOptions {
  /** The keys of locks. They are never denied, and those that a disturbed run leaves are removed. */
  readonly spare?: RegExp;
}

/**
 * Starts a proxy in front of a store. Requests keep their `Host` header, so their signatures stay valid and the proxy needs no keys.
 *
 * @param store an `http://` address.
 */
export async function s3Proxy(store: string, { spare }: S3ProxyOptions = {}): Promise<S3Proxy> {
  if (!store.startsWith('http://')) throw new Error('the address of the store must begin with http://');
  const upstream = new ProxiedStore(store, spare);
  const { server, faults, close } = new S3Gate(upstream);
  const stuck = { without: { kill: 'the proxy has no keys with which to remove the locks that it spares' } };
  const locks = spare && (accessTo(store) ? { unlock: () => upstream.unlock() } : stuck);
  return { endpoint: `http://127.0.0.1:${await listen(server, 0)}`, faults: { ...faults, ...locks }, close };
}

class ProxiedStore implements Upstream {
  private readonly store: string;
  private readonly spare: RegExp | undefined;
  /** The spared objects in the store, each with its upload. */
  readonly #spared = new Map<string, S3Message>();
  /** The folders in which the job has deleted a spared object. Other spared objects, such as a configuration, are no locks. */
  readonly #lockFolders = new Set<string>();

  constructor(store: string, spare: RegExp | undefined) {
    this.store = store;
    this.spare = spare;
  }

  spares(key: string): boolean {
    return this.spare !== undefined && key.search(this.spare) >= 0;
  }

  forward(message: S3Message, { method, url: path, headers }: IncomingMessage): Promise<PlainReply> {
    for (const key of message.keys.filter((each) => this.spares(each))) {
      if (message.kind === 'put') this.#spared.set(key, message);
      else if (message.kind === 'delete' && this.#spared.delete(key)) this.#lockFolders.add(folderOf(key));
    }
    return this.#send({ method, path, headers }, message.body);
  }

  replace({ bucket = '', header, query }: S3Message, by: PlainRequest): Promise<PlainReply> | undefined {
    const access = accessTo(this.store);
    if (access !== undefined) return sendSigned({ ...access, bucket }, by);
    if (header('authorization') || query.some(([name]) => /signature/i.test(name))) return undefined;
    const search = by.query?.map((pair) => pair.map(uriEncode).join('=')).join('&');
    return this.#send({ method: by.method, path: `/${bucket}?${search}`, headers: by.headers }, by.body);
  }

  async unlock(): Promise<void> {
    for (const [key, upload] of this.#spared)
      if (this.#lockFolders.has(folderOf(key))) await this.replace(upload, { method: 'DELETE', key });
    this.#spared.clear();
  }

  async #send(options: RequestOptions, body: Buffer | undefined): Promise<PlainReply> {
    const reply = await new Promise<IncomingMessage>((resolve, reject) => {
      // A pooled connection that the store has just closed would be a fault that no scenario asked for.
      httpRequest(this.store, { ...options, agent: false }, resolve)
        .on('error', reject)
        .end(body);
    });
    return { status: reply.statusCode ?? 502, headers: reply.headers, body: await buffer(reply) };
  }
}

/** A key at the top stands for itself. */
function folderOf(key: string): string {
  return key.replace(/\/[^/]*$/, '/');
}
