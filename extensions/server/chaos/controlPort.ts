import { createServer, type IncomingMessage } from 'node:http';
import { LARGEST_LENGTH } from '../../../adapters/documents/bounds.ts';
import { decodeText } from '../../../adapters/documents/decode.ts';
import { closeServer, listen } from '../../../adapters/loopback.ts';
import { endFaults } from '../../../model/replication/backends.ts';
import { byChance } from '../clusters/clock.ts';
import { change } from '../clusters/cluster.ts';
import { catchUp } from '../clusters/realTime.ts';
import { Refusal } from '../replies/index.ts';
import type { Session } from '../session/session.ts';
import type { Procedure } from './chaosProcedure.ts';
import { faults } from './faults.ts';
import { restartFrom } from './restart.ts';

/** A port on which faults are taken. */
export interface ControlPort {
  readonly port: number;
  close(): Promise<void>;
}

/** Its file is too long for a path. */
const RESTORE = 'restore';

interface Answer {
  readonly status: number;
  readonly text: string;
}

/**
 * Takes faults by HTTP on the loopback: `POST /<fault>/<argument>/...` with the names and arguments of the procedures of the schema
 * `chaos`, such as `POST /crash_backend/10003`. `GET /` lists them. `POST /restore` takes a cluster_snapshot.yaml as its body.
 * Answers are one line of plain text: 200 done, 400 wrong arguments, 404 no such fault, 405 no POST, 409 refused, 413 too long.
 * @param session whose cluster they befall
 * @param port 0 takes any free one
 */
export async function openControlPort(session: Session, port: number): Promise<ControlPort> {
  const server = createServer(async (request, response) => {
    const { status, text } = await answerTo(session, request).catch(refused);
    request.resume();
    const allow = status === 405 ? { allow: 'POST' } : {};
    response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8', ...allow }).end(`${text}\n`);
  });
  const closing = new AbortController();
  return { port: await listen(server, port), close: () => closeServer(server, closing) };
}

function refused(error: unknown): Answer {
  if (error instanceof Refusal) return { status: 409, text: error.message };
  throw error;
}

async function answerTo(session: Session, request: IncomingMessage): Promise<Answer> {
  const { method, url = '/', headers } = request;
  // A page in a browser on this machine is nobody who may break things.
  if (headers.origin !== undefined) return { status: 403, text: 'requests of web pages are not taken' };
  const parts = partsOf(url);
  if (parts === undefined) return { status: 400, text: 'the path has a malformed escape' };
  const [name = '', ...args] = parts;
  if (name === '') return { status: 200, text: [...faults].map(usageOf).join('\n') };
  const fault = faults.get(name);
  if (fault === undefined) return { status: 404, text: `unknown fault '${name.slice(0, 80)}'; GET / lists them` };
  if (method !== 'POST') return { status: 405, text: `use ${usageOf([name, fault])}` };
  if (name === RESTORE && args.length === 0) return restore(session, request);
  const { parameters, optional = 0 } = name === RESTORE ? { parameters: [] } : fault;
  if (args.length > parameters.length || args.length < parameters.length - optional) {
    return { status: 400, text: `${args.length} arguments; use ${usageOf([name, fault])}` };
  }
  return befall(session, name, fault, args);
}

function befall(session: Session, name: string, fault: Procedure, args: readonly string[]): Answer {
  const { clusters } = session;
  if (clusters.processes !== undefined && (name === 'crash_backend' || name === 'restart_backend')) {
    return { status: 409, text: 'backends live as long as their processes here; end or start the process' };
  }
  catchUp(clusters);
  if (clusters.processes !== undefined && name === 'heal') change(session.cluster, byChance, endFaults);
  else fault.run(session, args);
  return { status: 200, text: 'done' };
}

/** The file may hold keys, so that nothing of it is repeated. */
async function restore(session: Session, request: IncomingMessage): Promise<Answer> {
  const bytes = await bodyOf(request);
  if (bytes === undefined) return { status: 413, text: `the file is longer than ${LARGEST_LENGTH} bytes` };
  const decoded = decodeText(bytes);
  if ('flaws' in decoded) {
    return {
      status: 400,
      text: decoded.flaws.map(({ found, expected }) => `${found}; expected ${expected}`).join('\n'),
    };
  }
  catchUp(session.clusters);
  const reply = await restartFrom(session, decoded.text);
  return reply.kind === 'error' ? { status: 409, text: reply.message } : { status: 200, text: 'done' };
}

/** The body of a request; undefined when it is too long to be a cluster_snapshot.yaml, or broke off. */
async function bodyOf(request: IncomingMessage): Promise<Uint8Array | undefined> {
  const parts: Uint8Array[] = [];
  let length = 0;
  try {
    // The answer takes the way on which the request came.
    for await (const part of request.iterator({ destroyOnReturn: false })) {
      const bytes: Uint8Array = part;
      length += bytes.length;
      if (length > LARGEST_LENGTH) return undefined;
      parts.push(bytes);
    }
    return Buffer.concat(parts, length);
  } catch {
    return undefined;
  }
}

/** The decoded segments of a path, or undefined when one cannot be decoded. */
function partsOf(url: string): readonly string[] | undefined {
  const [path = ''] = url.split('?');
  try {
    return path.split('/').slice(1).map(decodeURIComponent);
  } catch {
    return undefined;
  }
}

function usageOf([name, { parameters }]: readonly [string, Procedure]): string {
  if (name === RESTORE) return `POST /${RESTORE} with a cluster_snapshot.yaml as the body`;
  return `POST /${[name, ...parameters.map((parameter) => `<${parameter}>`)].join('/')}`;
}
