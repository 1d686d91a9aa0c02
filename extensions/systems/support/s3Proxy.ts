import { createServer, request as httpRequest, type IncomingMessage, type ServerResponse } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { closeServer, listen } from '../../../adapters/loopback.ts';
import { batchKeys } from '../../server/s3/batchDelete.ts';
import { errorDocument } from '../../server/s3/errors.ts';
import { parameter, type RequestHead, readHead } from '../../server/s3/request.ts';
import { Denials } from '../backups/denials.ts';
import type { StoreFaults } from '../backups/driver.ts';
import { Scope } from './scope.ts';

/** An S3 endpoint on the loopback that passes requests on, and can deny uploads or deletions. */
export interface S3Proxy {
  /** Such as `http://127.0.0.1:40123`. */
  readonly endpoint: string;
  /** To be spread into a driver. */
  readonly faults: Required<StoreFaults>;
  close(): Promise<void>;
}

/** What a proxy leaves alone. */
export interface S3ProxyOptions {
  /** Keys that are never denied, such as lock files, without which a job would not even begin. */
  readonly spare?: RegExp;
}

/**
 * Starts a proxy in front of a store. Requests keep their `Host` header, so their signatures stay valid and the proxy needs no keys.
 *
 * @param store an `http://` address.
 */
export async function s3Proxy(store: string, { spare }: S3ProxyOptions = {}): Promise<S3Proxy> {
  if (!store.startsWith('http://')) throw new Error('the address of the store must begin with http://');
  const [upstream, denials] = [new URL(store), new Denials()];

  async function serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const [head, body] = [readHead(request), await buffer(request)];
    const isDeletion = head.method === 'DELETE' || isBatchDeletion(head);
    const keys = changedKeys(head, body).filter((key) => spare === undefined || key.search(spare) < 0);
    if (!denials.refuses(isDeletion ? 'delete' : 'put', keys)) return forward(upstream, request, body, response);
    response.writeHead(403, { 'content-type': 'application/xml' });
    response.end(errorDocument('AccessDenied', 'Access Denied', head.path, 'tabletproof'));
  }

  const server = createServer((request, response) => serve(request, response).catch(() => response.destroy()));
  const close = (): Promise<void> => closeServer(server, new AbortController());
  Scope.adopt({ close });
  return { endpoint: `http://127.0.0.1:${await listen(server, 0)}`, faults: denials.faults, close };
}

function isBatchDeletion(head: RequestHead): boolean {
  return head.method === 'POST' && parameter(head, 'delete') !== undefined;
}

function changedKeys(head: RequestHead, body: Buffer): readonly string[] {
  if (isBatchDeletion(head)) return batchKeys({ body });
  return head.key !== undefined && ['PUT', 'POST', 'DELETE'].includes(head.method) ? [head.key] : [];
}

async function forward(store: URL, request: IncomingMessage, body: Buffer, response: ServerResponse): Promise<void> {
  const { method, url: path, headers } = request;
  const reply = await new Promise<IncomingMessage>((resolve, reject) => {
    // A pooled connection that the store has just closed would be a fault that no scenario asked for.
    const sent = httpRequest(store, { method, path, headers, agent: false }, resolve);
    response.on('close', () => sent.destroy());
    sent.on('error', reject).end(body);
  });
  await pipeline(reply, response.writeHead(reply.statusCode ?? 502, reply.rawHeaders));
}
