import { type IncomingMessage, request } from 'node:http';
import { connect } from 'node:net';
import { TargetError } from '../../adapter.ts';
import type { Target } from '../connection/target.ts';

/** The HTTP port of a node. */
export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** A request to the HTTP interface of StarRocks. It has a body only if it brings rows. */
export interface Call {
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
}

/** What a node has answered. */
export interface Reply {
  /** Where it sends the client instead. */
  readonly location: string | undefined;
  readonly text: string;
}

/** No answer about a load comes near this size. */
const MOST_CHARACTERS = 65_536;

/**
 * Sends one request, and follows no redirection.
 * @throws TargetError when there is no answer
 */
export async function send(target: Target, { host, port }: Endpoint, { path, headers, body }: Call): Promise<Reply> {
  const socket = (await target.dial?.(host, port)) ?? connect({ host, port });
  const options = {
    ...{ host, port, path, method: body === undefined ? 'POST' : 'PUT', auth: `${target.user}:${target.password}` },
    headers: { ...headers, Expect: '100-continue', 'Content-Length': Buffer.byteLength(body ?? '') },
    signal: AbortSignal.timeout(target.timeoutMs),
    createConnection: () => socket,
  };
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) =>
      request(options, resolve).on('error', reject).end(body),
    );
    const { location } = response.headers;
    return { location, text: location === undefined ? await textOf(response) : '' };
  } catch (error) {
    const why = options.signal.aborted ? `within ${target.timeoutMs / 1000} s` : `(${String(error)})`;
    throw new TargetError('disconnected', `${host}:${port} has not answered ${path} ${why}`, error);
  } finally {
    socket.destroy();
  }
}

async function textOf(response: IncomingMessage): Promise<string> {
  let text = '';
  for await (const chunk of response.setEncoding('utf8')) {
    text += chunk;
    if (text.length > MOST_CHARACTERS) break;
  }
  return text;
}
