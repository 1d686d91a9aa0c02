/**
 * Provides `S3Gate`, the HTTP server between a backup job and its S3 store at which the kit injects faults. It forwards
 * each request, refuses it, drops its answer, or cuts a listing down to one entry per page.
 */

import { createHash } from 'node:crypto';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { closeServer } from '../../../../adapters/loopback.ts';
import type { PlainReply, PlainRequest } from '../../../../adapters/objects/signedRequest.ts';
import { Scope } from '../../../host/processes/scope.ts';
import { readHead } from '../../../server/s3/request.ts';
import { Denials } from '../denials.ts';
import type { Interceptor, JobRequest, RequestFaults, Served, StoreFaults } from '../driver.ts';
import { batchBody, failsWith200, lateFailure, refusal, type S3Message, s3Message } from './s3Messages.ts';

/** The store behind a gate. */
export interface Upstream {
  forward(message: S3Message, original: IncomingMessage): Promise<PlainReply>;
  /** Sends another request in the place of the job's. Gives undefined if it lacks the keys to sign it. */
  replace(message: S3Message, by: PlainRequest): Promise<PlainReply> | undefined;
  /** Whether faults leave this key alone. */
  spares(key: string): boolean;
}

type Handled = Pick<Served, 'changed'> & { readonly reply: PlainReply };

/** An HTTP server that its owner lets listen. */
export class S3Gate {
  private readonly upstream: Upstream;
  // An idle connection that is closed under a request would be a fault that no scenario asked for.
  readonly server = createServer({ keepAliveTimeout: 0 }, (request, response) =>
    this.#serve(request, response).catch(() => response.destroy()),
  );
  readonly #denials = new Denials();
  readonly faults: Required<StoreFaults> & RequestFaults = {
    ...this.#denials.faults,
    intercept: (interceptor) => {
      this.#interceptor = interceptor;
    },
  };
  #interceptor: Interceptor | undefined;

  constructor(upstream: Upstream) {
    this.upstream = upstream;
    Scope.adopt(this);
  }

  readonly close = (): Promise<void> => closeServer(this.server, new AbortController());

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const message = s3Message(readHead(request), await buffer(request));
    const { text, kind, keys } = message;
    let answer: PlainReply | undefined;
    const serve: JobRequest['serve'] = async (how) => {
      const { reply, changed } = await this.#handle(message, request, how);
      answer = reply;
      const isTruncated = kind === 'list' && reply.body.includes('<IsTruncated>true');
      const objects = kind === 'list' && { objects: reply.body.toString().split('<Contents>').length - 1 };
      return { status: reply.status, changed, ...(isTruncated && { isTruncated }), ...objects };
    };
    const isSpared = keys.length > 0 && keys.every((key) => this.upstream.spares(key));
    const interceptor = isSpared ? undefined : this.#interceptor;
    const isAnswered = await (interceptor?.({ text, kind, serve }) ?? serve('pass'));
    if (!isAnswered || answer === undefined) return void response.destroy();
    const { connection: _, 'keep-alive': _idle, 'transfer-encoding': _coding, ...headers } = answer.headers;
    const length = message.method !== 'HEAD' && { 'content-length': answer.body.length };
    response.writeHead(answer.status, { ...headers, ...length }).end(answer.body);
  }

  async #handle(
    message: S3Message,
    original: IncomingMessage,
    how: Parameters<JobRequest['serve']>[0],
  ): Promise<Handled> {
    const { kind, keys } = message;
    const exposed = keys.filter((key) => !this.upstream.spares(key));
    if (how === 'refuse' && failsWith200(message)) return { reply: lateFailure(message), changed: [] };
    if (how === 'refuse') return this.#refuse(message, exposed);
    const isChange = kind === 'put' || kind === 'delete';
    const denied = isChange ? this.#denials.deniedOf(kind, exposed) : [];
    if (denied.length > 0) return this.#refuse(message, denied);
    const page = how === 'shorten' && kind === 'list' ? this.#firstEntry(message) : undefined;
    const reply = await (page ?? this.upstream.forward(message, original));
    return { reply, changed: isChange && reply.status < 300 ? keys : [] };
  }

  #firstEntry(message: S3Message): Promise<PlainReply> | undefined {
    const query = message.query.filter(([name]) => name !== 'max-keys' && !/^x-amz-/i.test(name));
    return this.upstream.replace(message, { method: 'GET', key: '', query: [...query, ['max-keys', '1']] });
  }

  /** The other keys of a batch are deleted. Where that cannot be signed, they are refused too. */
  async #refuse(message: S3Message, denied: readonly string[]): Promise<Handled> {
    const allowed = message.keys.filter((key) => !denied.includes(key));
    const body = batchBody(allowed);
    const headers = { 'content-md5': createHash('md5').update(body).digest('base64') };
    const rest: PlainRequest = { method: 'POST', key: '', query: [['delete', '']], headers, body };
    const isDone = allowed.length > 0 && (await this.upstream.replace(message, rest))?.status === 200;
    return isDone ? { reply: refusal(message, denied), changed: allowed } : { reply: refusal(message), changed: [] };
  }
}
