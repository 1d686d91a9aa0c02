import { createSocket } from 'node:dgram';
import dns from 'node:dns';
import { once } from 'node:events';
import http from 'node:http';
import http2 from 'node:http2';
import https from 'node:https';
import net from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';
import { queryObjects } from 'node:v8';
import { expect, test } from 'vitest';
import { listen } from '../../loopback.ts';
import { selfSigned } from '../../testing/certificate.ts';
import { SimulatedProcess } from '../process.ts';
import { CannotSimulate } from '../refusal.ts';
import type { WorldOptions } from '../world.ts';
import { isLocal } from './addresses.ts';
import { addressOf } from './dns.ts';
import { describeMessage } from './messages.ts';
import { Network } from './network.ts';
import { serving, twoNodes } from './testing.ts';

const host = '127.0.0.1';

function logged(socket: net.Socket, log: string[]): net.Socket {
  return socket
    .on('data', (bytes) => log.push(String(bytes)))
    .on('end', () => log.push('end'))
    .on('error', (error: NodeJS.ErrnoException) => log.push(String(error.code)));
}

/** `a` has a connection to a server on `b`, which answers each piece in capitals. */
async function connected(options?: Partial<WorldOptions>) {
  const nodes = twoNodes(options);
  const { a, b, on, world } = nodes;
  const [atClient, atServer]: [string[], string[]] = [[], []];
  const serve = (socket: net.Socket) =>
    logged(socket, atServer).on('data', (bytes) => socket.write(String(bytes).toUpperCase()));
  const port = await on(b, () => listen(net.createServer(serve), 0));
  const dial = () => a.run(() => logged(net.connect(port, host), atClient));
  const client = dial();
  await world.pass(10);
  const send = (text: string, ms = 50, socket = client) => {
    a.run(() => socket.write(text));
    return world.pass(ms);
  };
  return { ...nodes, atClient, atServer, client, dial, send };
}

test('a cut holds back its direction alone, and all arrives in order once it has ended', async () => {
  using pair = await connected();
  pair.links.cut([['b', 'a']]);
  await pair.send('x');
  await pair.send('y', 60_000);
  expect([pair.atServer, pair.atClient, pair.links.counts.held]).toEqual([['x', 'y'], [], 2]);
  pair.links.cut([]);
  await pair.world.pass(1001);
  expect(pair.atClient).toEqual(['XY']);
});

test('a new connection waits for the end of a cut in either direction, but not for ever', async () => {
  using pair = await connected();
  pair.links.cut([['b', 'a']]);
  pair.dial();
  await pair.world.pass(120_000);
  const second = pair.dial();
  await pair.world.pass(10_000);
  expect([pair.atClient, second.connecting]).toEqual([['ETIMEDOUT'], true]);
  pair.links.cut([]);
  await pair.world.pass(1001);
  expect(second.readyState).toBe('open');
});

test('a late packet is overtaken on another connection, and arrives even after its sender has given up', async () => {
  using pair = await connected();
  const other = pair.dial();
  await pair.world.pass(10);
  pair.links.delay([['a', 'b']], { share: 1, maxMs: 100_000 });
  await pair.send('1', 0);
  pair.a.run(() => pair.client.destroy());
  pair.links.delay([]);
  await pair.send('2', 100_010, other);
  expect([pair.atServer.slice(0, 2), pair.links.counts.delayed]).toEqual([['2', '1'], 1]);
});

test('late packets keep the order of their connection, and some come in pieces', async () => {
  using pair = await connected();
  pair.links.delay([['a', 'b']], { share: 0.5, maxMs: 100 });
  const words = Array.from({ length: 30 }, (_, index) => `<word ${index}>`);
  for (const word of words) await pair.send(word, 40);
  await pair.world.pass(200);
  expect(pair.atServer.join('')).toBe(words.join(''));
  expect(pair.atServer.some((piece) => !piece.endsWith('>'))).toBe(true);
});

test('a reset after the arrival loses the answer, and both ends learn of it', async () => {
  using pair = await connected();
  pair.links.reset([['a', 'b']], { share: 1, lostShare: 0 });
  await pair.send('x', 200);
  expect([pair.atServer, pair.atClient, pair.links.counts.reset]).toEqual([['x', 'ECONNRESET'], ['ECONNRESET'], 1]);
});

test('a reset before the arrival looks the same to the sender', async () => {
  using pair = await connected();
  pair.links.reset([['a', 'b']], { share: 1, lostShare: 1 });
  await pair.send('x', 200);
  expect([pair.atServer, pair.atClient]).toEqual([['ECONNRESET'], ['ECONNRESET']]);
});

test('a link that stalls is prompt at times, and at others delivers all that has piled up', async () => {
  using pair = await connected();
  pair.links.stall([['a', 'b']], 200);
  const digits = Array.from({ length: 200 }, (_, index) => String(index % 10));
  for (const digit of digits) await pair.send(digit, 10);
  await pair.world.pass(210);
  const lengths = pair.atServer.map((piece) => piece.length);
  expect(pair.atServer.join('')).toBe(digits.join(''));
  expect(Math.min(...lengths)).toBe(1);
  expect(Math.max(...lengths)).toBeGreaterThan(5);
  expect(Math.max(...lengths)).toBeLessThanOrEqual(21);
});

test('a process that is killed just after its answer has still sent it', async () => {
  using pair = await connected();
  const struck: string[] = [];
  pair.links.afterMessages([['a', 'b']], 1, 'answer', () => struck.push('a'));
  pair.links.afterMessages([['b', 'a']], 1, 'answer', () => {
    struck.push('b');
    pair.b.end();
  });
  await pair.send('x');
  expect([struck, pair.atClient]).toEqual([['b'], ['X', 'end']]);
});

test('a frozen server takes connections and bytes, and answers after the thaw', async () => {
  using pair = await connected();
  pair.b.freeze();
  const second = pair.dial();
  await pair.send('x', 1000, second);
  expect([second.readyState, pair.atServer]).toEqual(['open', []]);
  pair.b.thaw();
  await pair.world.pass(10);
  expect(pair.atClient).toEqual(['X']);
});

test('a kill ends the connections of a process, and frees its port', async () => {
  using pair = await connected();
  pair.b.end();
  await pair.world.pass(10);
  pair.dial();
  await pair.world.pass(10);
  expect([pair.atClient, pair.atServer]).toEqual([['end', 'ECONNREFUSED'], []]);
});

test('what a killed process has sent into a cut is lost', async () => {
  using pair = await connected();
  pair.links.cut([['a', 'b']]);
  await pair.send('x');
  pair.a.end();
  pair.links.cut([]);
  await pair.world.pass(2000);
  expect(pair.atServer).toEqual(['ECONNRESET']);
});

test.each(['writes', 'probes'])('after a power loss a peer hears nothing until it %s', async (how) => {
  using pair = await connected();
  if (how === 'probes') pair.a.run(() => pair.client.setKeepAlive(true, 61_000));
  pair.network.powerOff('b');
  pair.b.end();
  await pair.world.pass(60_000);
  expect(pair.atClient).toEqual([]);
  await (how === 'writes' ? pair.send('x') : pair.world.pass(2000));
  expect(pair.atClient).toEqual(['ECONNRESET']);
});

test('a writer must wait for a reader that is frozen', async () => {
  using pair = await connected();
  pair.b.freeze();
  await pair.send('x'.repeat(3_000_000));
  expect(pair.client.writableLength).toBe(3_000_000);
  pair.b.thaw();
  await pair.world.pass(1000);
  expect(pair.client.writableLength).toBe(0);
});

test('servers and sockets keep their process alive, unless they are unreferenced', async () => {
  using pair = await connected();
  expect([pair.a.isIdle, pair.b.isIdle]).toEqual([false, false]);
  pair.a.run(() => pair.client.unref());
  expect(pair.a.isIdle).toBe(true);
});

test('a cut loses a datagram', async () => {
  using nodes = twoNodes();
  const { a, b, world, links } = nodes;
  const received: string[] = [];
  const receiver = b.run(() => createSocket('udp4', (bytes) => received.push(String(bytes))).bind(0, host));
  await world.pass(1);
  const { port } = b.run(() => receiver.address());
  for (const text of ['lost', 'kept']) {
    links.cut(text === 'lost' ? [['a', 'b']] : []);
    a.run(() => createSocket('udp4').send(text, port, host));
    await world.pass(2000);
  }
  expect(received).toEqual(['kept']);
});

test.each([
  ['fetch', async (url: string) => (await fetch(url)).text()],
  ['http.get', async (url: string) => once((await once(http.get(url), 'response'))[0].resume(), 'end')],
])('each process has its own connections for %s', async (_, ask) => {
  using nodes = twoNodes();
  const { a, b, on, world } = nodes;
  let connections = 0;
  const server = b.run(() => http.createServer((_, response) => response.end()).on('connection', () => connections++));
  const url = `http://${host}:${await on(b, () => listen(server, 0))}`;
  for (const process of [a, a, new SimulatedProcess(world, 'c')]) {
    await on<unknown>(process, () => ask(url));
    await world.pass(10);
  }
  expect(connections).toBe(2);
});

test('a fetch takes the same events however many have come before it', async () => {
  const eventsOfFetch = async (): Promise<number> => {
    using nodes = twoNodes();
    const port = await nodes.on(nodes.b, () =>
      listen(
        http.createServer((_, response) => response.end()),
        0,
      ),
    );
    await nodes.on(nodes.a, async () => (await fetch(`http://${host}:${port}`)).text());
    await nodes.world.pass(10);
    return nodes.world.eventsFired;
  };
  performance.clearResourceTimings();
  const first = await eventsOfFetch();
  // This stands for a buffer that earlier scenarios have filled.
  performance.setResourceTimingBufferSize(0);
  expect(await eventsOfFetch()).toBe(first);
});

test('the trace has each message with its place, also under TLS, and is the same in each run', async () => {
  const certificate = selfSigned();
  const { request } = certificate === undefined ? http : https;
  const answer: http.RequestListener = (_, response) => response.end('done');
  const create = () =>
    certificate === undefined ? http.createServer(answer) : https.createServer(certificate, answer);
  const traceOfRun = async () => {
    using nodes = twoNodes({ traced: true });
    const { a, b, on, world } = nodes;
    const port = await on(b, () => listen(create(), 0));
    const options = { host, port, method: 'PUT', path: '/key', ca: certificate?.cert, servername: 'localhost' };
    await on(a, () => once(request(options).end('value'), 'response'));
    return world.trace?.events ?? [];
  };
  const events = await traceOfRun();
  expect(events.map(({ node, kind, text }) => `${node} ${kind} ${text}`)).toEqual([
    'a send PUT /key value',
    'b receive PUT /key value',
    'b send 200 OK done',
    'a receive 200 OK done',
  ]);
  expect(events[2]?.places?.[0]?.file).toMatch(/network\.test\.ts$/);
  expect((await traceOfRun()).map(({ atMs }) => atMs)).toEqual(events.map(({ atMs }) => atMs));
});

test('the trace does not show the bytes of HTTP/2, whose dates are real', async () => {
  using nodes = twoNodes({ traced: true });
  const { a, b, on, world } = nodes;
  const port = await on(b, () =>
    listen(
      http2.createServer((_, response) => response.end()),
      0,
    ),
  );
  await on(a, () => once(http2.connect(`http://${host}:${port}`).request(), 'response'));
  expect(new Set(world.trace?.events.map(({ text }) => text))).toEqual(new Set(['HTTP/2 frames']));
});

test.each([
  ['HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nhi\r\n0\r\n\r\n', '200 OK hi'],
  ['GET /a HTTP/1.1\r\nAuthorization: secret\r\n\r\n', 'GET /a'],
  ['\x81\x82\x01\x02\x03\x04ik', 'hi'],
  ['\x89\x00', 'ping'],
  ['\x00\x00\x00\x07{"a":1}', '{"a":1}'],
  ['\x00\xff\x01', '3 bytes'],
])('the message %j is shown as %j', (bytes, text) => {
  expect(describeMessage(Buffer.from(bytes, 'latin1'))).toBe(text);
});

test('only the names and addresses of this machine exist', () => {
  expect(['localhost', 'A.localhost', 'db.invalid'].map((name) => addressOf(name, 0))).toEqual([host, host, undefined]);
  expect(['127.0.0.2', '::1', '203.0.113.1'].map(isLocal)).toEqual([true, true, false]);
});

test('nothing reaches a real server', async () => {
  let connections = 0;
  const server = net.createServer((socket) => {
    connections += 1;
    socket.destroy();
  });
  await serving(server, async (port) => {
    using nodes = twoNodes();
    const twice = [host, `::ffff:${host}`].map((address) => ({ address, family: net.isIP(address) }));
    const lookup: net.LookupFunction = (_name, _options, done) => done(null, twice);
    const errorOf = async (emitter: net.Socket | http.ClientRequest) => (await once(emitter, 'error'))[0].code;
    const codes = await nodes.on(nodes.a, async () => [
      await errorOf(net.connect(port, host)),
      await errorOf(net.connect({ port, host: 'localhost', lookup })),
      await errorOf(https.get({ port, host: 'localhost', lookup })),
      await fetch(`http://${host}:${port}`).catch(({ cause }) => cause.code),
    ]);
    expect(codes).toEqual(Array(4).fill('ECONNREFUSED'));
  });
  expect(connections).toBe(0);
});

test('no datagram and no query reaches a real server', async () => {
  const server = createSocket('udp4').bind(0, host);
  await once(server, 'listening');
  const { port } = server.address();
  const first = once(server, 'message');
  using nodes = twoNodes();
  const query = nodes.on(nodes.a, () => {
    createSocket('udp4').send('simulated', port, host);
    const resolver = new dns.promises.Resolver();
    resolver.setServers([`${host}:${port}`]);
    return resolver.resolve4('db.invalid');
  });
  await expect(query).rejects.toMatchObject({ code: 'ENOTFOUND', syscall: 'queryA' });
  server.send('real', port, host);
  expect(String((await first)[0])).toBe('real');
  server.close();
});

test('a socket that cannot be simulated is refused by name', () => {
  using nodes = twoNodes();
  const bind = () => nodes.a.run(() => Reflect.construct(Reflect.get(net, 'BoundSocket'), [{ host }]));
  expect(bind).toThrow(CannotSimulate);
  expect(bind).toThrow('net.BoundSocket');
});

test('a world that ends in the middle of requests leaves nothing in memory', { tags: 'long' }, async () => {
  const endInRequests = async (): Promise<void> => {
    using nodes = twoNodes();
    const port = await nodes.on(nodes.b, () => listen(http.createServer(), 0));
    nodes.a.run(() => [
      http.get({ host, port }),
      fetch(`http://${host}:${port}`, { signal: AbortSignal.timeout(5000) }),
    ]);
    await nodes.world.pass(100);
  };
  const networksAfter = async (worlds: number): Promise<number> => {
    for (let count = 0; count < worlds; count += 1) await endInRequests();
    await turn();
    return queryObjects(Network, { format: 'count' });
  };
  const before = await networksAfter(1);
  expect(await networksAfter(10)).toBeLessThan(before + 3);
});
