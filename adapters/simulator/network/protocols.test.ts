import { createHash } from 'node:crypto';
import { createSocket } from 'node:dgram';
import dns from 'node:dns';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import http from 'node:http';
import http2 from 'node:http2';
import https from 'node:https';
import net from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer, text } from 'node:stream/consumers';
import tls from 'node:tls';
import { afterAll, expect, test } from 'vitest';
import { WebSocket as PackagedWebSocket, WebSocketServer } from 'ws';
import { selfSigned } from '../../testing/certificate.ts';
import { serving, twoNodes } from './testing.ts';

const host = '127.0.0.1';
const folder = mkdtempSync(join(tmpdir(), 'sockets-'));
afterAll(() => rmSync(folder, { recursive: true }));
const certificate = selfSigned();
const trusting = { host, ca: certificate?.cert, servername: 'localhost' };

async function echo(request: http.IncomingMessage, response: http.ServerResponse): Promise<void> {
  response.end(`${request.method} ${request.url} ${await text(request)}`);
}

/** An error without its port, which differs from run to run. */
function shapeOf(error: NodeJS.ErrnoException): unknown {
  return { ...error, port: undefined, message: error.message.replace(/:\d+/, '') };
}

async function answerOf(request: http.ClientRequest): Promise<unknown> {
  const [response] = await once(request.end('body'), 'response');
  return [response.statusCode, Object.keys(response.headers), await text(response), request.reusedSocket];
}

async function talkOverHttp2(session: http2.ClientHttp2Session): Promise<unknown> {
  const answers = await Promise.all(['/1', '/2'].map((path) => text(session.request({ ':path': path }).end())));
  await new Promise<void>((resolve) => session.close(resolve));
  return answers;
}

async function talkOverWebSocket(open: (url: string) => WebSocket) {
  const server = http.createServer();
  new WebSocketServer({ server }).on('connection', (socket) => socket.on('message', (data) => socket.send(`${data}!`)));
  return serving(server, async (port) => {
    const socket = open(`ws://${host}:${port}`);
    const next = (type: string) => new Promise<Event>((resolve) => socket.addEventListener(type, resolve));
    await next('open');
    socket.send('hello');
    const answer = Reflect.get(await next('message'), 'data');
    socket.close(1000);
    return [answer, Reflect.get(await next('close'), 'code')];
  });
}

const plain: Record<string, () => Promise<unknown>> = {
  'http with a kept connection': () =>
    serving(http.createServer(echo), async (port) => {
      const ask = () => answerOf(http.request({ host, port, method: 'POST' }));
      return [await ask(), await ask()];
    }),
  fetch: () =>
    serving(http.createServer(echo), async (port) => {
      const response = await fetch(`http://${host}:${port}/path`, { method: 'PUT', body: 'body' });
      return [response.status, [...response.headers.keys()], await response.text()];
    }),
  'fetch from a server that hangs up': () =>
    serving(
      http.createServer((request) => request.socket.destroy()),
      (port) => fetch(`http://${host}:${port}`).catch(({ message, cause }) => [message, cause.code]),
    ),
  'a date that the program has set': () =>
    serving(
      http.createServer((_, response) => response.writeHead(200, { Date: 'today' }).end()),
      async (port) => (await fetch(`http://${host}:${port}`)).headers.get('date'),
    ),
  "Node's WebSocket": () => talkOverWebSocket((url) => new WebSocket(url)),
  'the package ws': () => talkOverWebSocket((url) => Object(new PackagedWebSocket(url))),
  http2: () =>
    serving(
      http2.createServer(({ url }, response) => response.end(url)),
      (port) => talkOverHttp2(http2.connect(`http://${host}:${port}`)),
    ),
  'more bytes than the buffers hold': () =>
    serving(
      net.createServer((socket) => socket.pipe(socket)),
      async (port) => {
        const socket = net.connect(port, host);
        const hasRoom = socket.write(Buffer.alloc(9_000_000, 'abcdefg'));
        const echoed = await buffer(socket.end());
        return [hasRoom, socket.bytesWritten, createHash('sha1').update(echoed).digest('hex')];
      },
    ),
  'a buffer of the reader': () =>
    serving(
      net.createServer((socket) => socket.end('abcde')),
      async (port) => {
        const reads: string[] = [];
        const callback = (length: number, bytes: Uint8Array) => reads.push(String(bytes.subarray(0, length))) > 0;
        await once(net.connect({ port, host, onread: { buffer: Buffer.alloc(2), callback } }), 'close');
        return reads;
      },
    ),
  'a socket that is connected again': () =>
    serving(
      net.createServer((socket) => socket.end('hi')),
      async (port) => {
        const socket = new net.Socket().setEncoding('utf8');
        const ask = async () =>
          (await Promise.all([once(socket.connect(port, host), 'data'), once(socket, 'close')]))[0];
        return [await ask(), await ask()];
      },
    ),
  'the addresses of both ends': () => {
    const server = net.createServer();
    return serving(server, async (port) => {
      const client = net.connect(port, host);
      const [[peer]] = await Promise.all([once(server, 'connection'), once(client, 'connect')]);
      const seen = [
        peer.remoteAddress,
        peer.remoteFamily,
        peer.remotePort === client.localPort,
        client.remotePort === port,
      ];
      client.destroy();
      return seen;
    });
  },
  'a port in use': () =>
    serving(net.createServer(), async (port) =>
      shapeOf((await once(net.createServer().listen(port, host), 'error'))[0]),
    ),
  'a Unix socket': async () => {
    const path = join(folder, 'socket');
    const [missing] = await once(net.connect(path), 'error');
    const server = http.createServer(echo).listen(path);
    const seen = [
      shapeOf(missing),
      server.address(),
      await answerOf(http.request({ socketPath: path, method: 'PUT' })),
    ];
    await once(server.close(), 'close');
    return seen;
  },
  UDP: async () => {
    const [one, other] = [createSocket('udp4').bind(0, host), createSocket('udp4').bind(0, host)];
    await Promise.all([once(one, 'listening'), once(other, 'listening')]);
    one.send(['he', 'llo'], other.address().port, host);
    const [bytes, from] = await once(other, 'message');
    const seen = [String(bytes), { ...from, port: from.port === one.address().port }];
    await Promise.all([one, other].map((socket) => once(socket.close(), 'close')));
    return seen;
  },
  'the address of localhost': () => dns.promises.lookup('localhost', { family: 4 }),
};

const secure: typeof plain = {
  https: () =>
    serving(https.createServer({ ...certificate }, echo), async (port) => {
      const ask = () => answerOf(https.request({ ...trusting, port, method: 'POST' }));
      return [await ask(), await ask()];
    }),
  'a certificate that is not trusted': () =>
    serving(https.createServer({ ...certificate }, echo), (port) =>
      fetch(`https://${host}:${port}`).catch(({ cause }) => cause.code),
    ),
  'TLS on a socket that is already open': () =>
    serving(
      tls.createServer({ ...certificate }, (socket) => socket.pipe(socket)),
      async (port) => {
        const socket = net.connect(port, host);
        await once(socket, 'connect');
        return (await buffer(tls.connect({ ...trusting, socket }).end(Buffer.alloc(3_000_000)))).length;
      },
    ),
  'http2 with TLS': () =>
    serving(
      http2.createSecureServer({ ...certificate }, ({ url }, response) => response.end(url)),
      (port) => talkOverHttp2(http2.connect(`https://${host}:${port}`, trusting)),
    ),
};

async function expectAgreement(_name: string, program: () => Promise<unknown>): Promise<void> {
  using nodes = twoNodes();
  const simulated = await nodes.on(nodes.a, program);
  // Had time passed while work was under way, a timeout would have been reached.
  expect(nodes.world.nowMs).toBeLessThan(1000);
  expect(simulated).toEqual(await program());
}

test.each(Object.entries(plain))('%s is the same as on real sockets', expectAgreement);
test.runIf(certificate).each(Object.entries(secure))('%s is the same as on real sockets', expectAgreement);
