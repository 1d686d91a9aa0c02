import { connect, createServer } from 'node:http2';
import type { Duplex, Readable } from 'node:stream';
import { Cursor } from './cursor.ts';
import { Malformed, MOST_BYTES } from './fields.ts';

/** Carries out a method, such as `/staros.Starlet/AddShard`; gives undefined for one that it does not know. */
export type GrpcHandler = (method: string, request: Buffer) => Buffer | undefined;

const codes = { ok: '0', unimplemented: '12', internal: '13' } as const;
const content = { 'content-type': 'application/grpc' };

/** Gives what answers the calls on a connection. Each has one request and one response. */
export function grpcServer(handle: GrpcHandler): (connection: Duplex) => void {
  const server = createServer((request, response) => {
    const end = (code: string, body?: Buffer): void => {
      response.writeHead(200, content).addTrailers({ 'grpc-status': code });
      response.end(body === undefined ? '' : framed(body));
    };
    messageIn(request)
      .then((bytes) => handle(request.url, bytes))
      .then(
        (body) => end(body === undefined ? codes.unimplemented : codes.ok, body),
        () => end(codes.internal),
      );
  });
  return (connection) => void server.emit('connection', connection);
}

/** Makes one call on a connection, and ends it. Rejects when it breaks, or no message comes back in time. */
export async function callGrpc(connection: Duplex, method: string, request: Buffer, limitMs: number): Promise<Buffer> {
  const session = connect('http://localhost', { createConnection: () => connection });
  try {
    // What breaks the session also ends its stream.
    session.on('error', () => undefined);
    const headers = { ':method': 'POST', ':path': method, te: 'trailers', ...content };
    return await messageIn(session.request(headers, { signal: AbortSignal.timeout(limitMs) }).end(framed(request)));
  } finally {
    session.destroy();
  }
}

/** A message has one byte that says whether it is compressed, and its length. */
function framed(message: Buffer): Buffer {
  const head = Buffer.alloc(5);
  head.writeUInt32BE(message.length, 1);
  return Buffer.concat([head, message]);
}

async function messageIn(stream: Readable): Promise<Buffer> {
  let bytes = Buffer.alloc(0);
  for await (const chunk of stream) {
    bytes = Buffer.concat([bytes, chunk]);
    if (bytes.length > MOST_BYTES) throw new Malformed(`a message has over ${MOST_BYTES} bytes`);
  }
  const cursor = new Cursor(bytes);
  if (cursor.byte() !== 0) throw new Malformed('a message is compressed');
  return cursor.take(cursor.integer(4));
}
