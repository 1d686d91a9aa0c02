import { createHash } from 'node:crypto';
import { createServer } from 'node:http';
import { setImmediate } from 'node:timers/promises';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { startObjectEndpoint } from '../../../extensions/server/s3/endpoint.ts';
import { createObjectFaults, type FaultRule, type ObjectFault } from '../../../extensions/server/s3/faults.ts';
import { closeServer, listen } from '../../loopback.ts';
import { createMemoryStore } from '../memoryStore.ts';
import type { ObjectStore } from '../store.ts';
import { faultOf } from '../testing/behaviours.ts';
import { createS3Store, type S3Store } from './store.ts';

const keys = { accessKey: 'access', secretKey: 'secret' };
const patient = { attempts: 1, timeoutMs: 5000 };
const closers: (() => unknown)[] = [];
const x = Buffer.from('x');

afterAll(async () => {
  for (const close of closers) await close();
});

/** How patiently a store asks. */
interface Patience {
  readonly attempts: number;
  readonly timeoutMs: number;
}

async function openStore(endpoint: string, bucket: string, patience: Patience): Promise<S3Store> {
  const store = await createS3Store({ ...keys, ...patience, endpoint, bucket, region: 'us-east-1', style: 'path' });
  closers.push(store.close);
  return store;
}

/** An endpoint of its own, so that no other test's requests are counted. */
async function openOverEndpoint(patience: Patience) {
  const faults = createObjectFaults();
  const endpoint = await startObjectEndpoint({ ...keys, buckets: ['bucket'], faults });
  const store = await openStore(endpoint.url, 'bucket', patience);
  closers.push(endpoint.close);
  return { store, truth: createMemoryStore(endpoint.bucket('bucket')), faults };
}

const rule = (operation: FaultRule['operation'], fault: ObjectFault, more: Partial<FaultRule> = {}): FaultRule => ({
  operation,
  nth: 1,
  fault,
  ...more,
});
const keysOf = async (store: ObjectStore) => (await store.list('')).map(({ key }) => key);

/** A store behind a server that always says the same. */
async function openFake(status: number, type: string, body: string): Promise<S3Store> {
  const server = createServer((_message, response) => {
    response.writeHead(status, { 'content-type': type }).end(body);
  });
  const port = await listen(server, 0);
  closers.push(() => closeServer(server, new AbortController()));
  return openStore(`http://127.0.0.1:${port}`, 'bucket', patient);
}

describe('faults in the endpoint', () => {
  test.each([
    ['InternalError', 'refused InternalError'],
    ['ServiceUnavailable', 'throttled ServiceUnavailable'],
    ['SlowDown', 'throttled SlowDown'],
  ] as const)('answers %s to the second PUT, which does nothing', async (code, seen) => {
    const { store, truth, faults } = await openOverEndpoint(patient);
    faults.add(rule('put', { kind: 'answer', code }, { nth: 2 }));
    await store.put('a', x);
    expect(await faultOf(store.put('b', x))).toBe(seen);
    await store.put('c', x);
    expect(await keysOf(truth)).toEqual(['a', 'c']);
    expect(faults.injected()).toHaveLength(1);
  });

  test('fails on keys with a prefix only', async () => {
    const { store, faults } = await openOverEndpoint(patient);
    faults.add(rule('any', { kind: 'answer', code: 'InternalError' }, { keyPrefix: 'snap/', times: 'always' }));
    await store.put('data', x);
    expect(await faultOf(store.put('snap/a', x))).toBe('refused InternalError');
    expect(await faultOf(store.get('snap/a'))).toBe('refused InternalError');
    expect(await faultOf(store.list('snap/'))).toBe('refused InternalError');
    expect(await faultOf(store.copy('data', 'snap/a'))).toBe('refused InternalError');
    expect(await faultOf(store.delete(['data', 'snap/a']))).toBe('refused InternalError');
    expect(await store.get('data')).toBeDefined();
    expect(faults.injected().map(({ operation }) => operation)).toEqual(['put', 'get', 'list', 'copy', 'delete']);
  });

  test('cuts the connection before a request takes effect', async () => {
    const { store, truth, faults } = await openOverEndpoint(patient);
    await store.put('kept', x);
    faults.add(rule('put', { kind: 'cutBefore' }), rule('delete', { kind: 'cutBefore' }));
    expect(await faultOf(store.put('a', x))).toBe('unreachable');
    expect(await faultOf(store.delete(['kept']))).toBe('unreachable');
    expect(await keysOf(truth)).toEqual(['kept']);
    expect(faults.injected()).toHaveLength(2);
  });

  test('loses the answer to a request that took effect', async () => {
    const { store, truth, faults } = await openOverEndpoint(patient);
    await store.put('gone', x);
    faults.add(...(['put', 'delete', 'copy'] as const).map((each) => rule(each, { kind: 'cutAfter' })));
    expect(await faultOf(store.put('a', x))).toBe('unreachable');
    expect(await faultOf(store.copy('a', 'b'))).toBe('unreachable');
    expect(await faultOf(store.delete(['gone']))).toBe('unreachable');
    expect(await keysOf(truth)).toEqual(['a', 'b']);
    expect(faults.injected()).toHaveLength(3);
  });

  test('delays a request', async () => {
    const { store, faults } = await openOverEndpoint(patient);
    faults.add(rule('get', { kind: 'delay', delayMs: 80 }));
    await store.put('a', x);
    const startMs = performance.now();
    expect(await store.get('a')).toBeDefined();
    expect(performance.now() - startMs).toBeGreaterThan(75);
    expect(faults.injected()).toHaveLength(1);
  });

  test('delays beyond the time limit, which is told as such', async () => {
    const { store, faults } = await openOverEndpoint({ attempts: 1, timeoutMs: 150 });
    faults.add(rule('get', { kind: 'delay', delayMs: 10_000 }));
    // The limit runs out once the request has arrived, however long that takes.
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const fault = faultOf(store.get('a'));
    while (faults.injected().length === 0) await setImmediate();
    vi.advanceTimersByTime(150);
    expect(await fault).toBe('timeout');
    expect(faults.injected()).toHaveLength(1);
  });

  test('refuses keys of a batch', async () => {
    const { store, truth, faults } = await openOverEndpoint(patient);
    for (const key of ['a', 'b']) await store.put(key, x);
    faults.add(rule('delete', { kind: 'keyErrors', code: 'AccessDenied' }));
    expect(await faultOf(store.delete(['a', 'b']))).toBe('denied AccessDenied');
    expect(await keysOf(truth)).toEqual(['a', 'b']);
    expect(faults.injected()).toHaveLength(1);
  });

  test('is overcome by a store with as many attempts as there are faults, and one', async () => {
    const { store, truth, faults } = await openOverEndpoint({ attempts: 3, timeoutMs: 5000 });
    faults.add(
      rule('put', { kind: 'answer', code: 'InternalError' }),
      rule('put', { kind: 'cutAfter' }, { nth: 2 }),
      rule('delete', { kind: 'keyErrors', code: 'InternalError' }),
      rule('delete', { kind: 'cutAfter' }, { nth: 2 }),
      rule('get', { kind: 'cutBefore' }, { times: 3 }),
    );
    await store.put('a', x);
    await store.put('b', x);
    await store.delete(['a', 'absent']);
    expect(await keysOf(truth)).toEqual(['b']);
    expect(await faultOf(store.get('b'))).toBe('unreachable');
    expect(faults.injected().map(({ operation }) => operation)).toEqual([
      'put',
      'put',
      'delete',
      'delete',
      'get',
      'get',
      'get',
    ]);
  });

  test('a batch loses only the keys with the prefix, and a store asks for those again', async () => {
    const { store, truth, faults } = await openOverEndpoint({ attempts: 2, timeoutMs: 5000 });
    for (const key of ['a/1', 'a/2', 'b/1']) await store.put(key, Buffer.from('x'));
    const rule: FaultRule = {
      operation: 'delete',
      keyPrefix: 'a/',
      nth: 1,
      fault: { kind: 'keyErrors', code: 'AccessDenied' },
    };
    faults.add(rule);
    await expect(store.delete(['a/1', 'a/2', 'b/1'])).rejects.toThrow(
      /did not delete a\/1 and 1 more: it answered AccessDenied/,
    );
    expect((await truth.list('')).map(({ key }) => key)).toEqual(['a/1', 'a/2']);
    faults.add({ ...rule, fault: { kind: 'keyErrors', code: 'InternalError' } });
    await store.delete(['a/1', 'a/2']);
    expect(await truth.list('')).toEqual([]);
    expect(faults.injected().map((fault) => fault.keys)).toEqual([
      ['a/1', 'a/2', 'b/1'],
      ['a/1', 'a/2'],
    ]);
  });
});

test('a store that knows no newer checksums can delete: one object by itself, several with their MD5', async () => {
  const asked: string[] = [];
  const server = createServer(async (message, response) => {
    const hash = createHash('md5');
    for await (const chunk of message) hash.update(chunk);
    const isSound = message.headers['content-md5'] === hash.digest('base64');
    asked.push(`${message.method}${isSound ? ' with its MD5' : ''}`);
    if (message.method === 'DELETE') return void response.writeHead(204).end();
    const deleted = ['a', 'b'].map((key) => `<Deleted><Key>${key}</Key></Deleted>`).join('');
    response.writeHead(200, { 'content-type': 'application/xml' }).end(`<DeleteResult>${deleted}</DeleteResult>`);
  });
  const port = await listen(server, 0);
  closers.push(() => closeServer(server, new AbortController()));
  const store = await openStore(`http://127.0.0.1:${port}`, 'bucket', patient);
  await store.delete(['a']);
  await store.delete(['a', 'b']);
  expect(asked).toEqual(['DELETE', 'POST with its MD5']);
});

describe('what is no S3 store', () => {
  test.each([
    ['a page', 404, 'text/html', '<html><body>Not here</body></html>', 'nonsense HTTP 404'],
    ['an empty answer', 200, 'text/plain', '', 'nonsense'],
    ['a page instead of a listing', 200, 'text/html', '<html><p>Hello</html>', 'nonsense'],
    ['a gateway without its store', 502, 'text/html', '<html>Bad gateway</html>', 'refused HTTP 502'],
    ['a login page', 403, 'text/html', '<html>Log in</html>', 'denied HTTP 403'],
  ])('%s is told as what it is', async (_name, status, type, body, fault) => {
    const store = await openFake(status, type, body);
    expect(await faultOf(store.list(''))).toBe(fault);
    expect(await faultOf(store.delete(['a']))).toBe(fault);
    expect(await faultOf(store.put('a', Buffer.from('x')))).toBe(fault);
  });

  const listing = (...lines: string[]) => `<ListBucketResult>${lines.join('')}</ListBucketResult>`;
  const object = (key: string, more = '<Size>1</Size><ETag>"e"</ETag>') =>
    `<Contents><Key>${key}</Key>${more}</Contents>`;
  const whole = '<IsTruncated>false</IsTruncated>';
  const token = '<IsTruncated>true</IsTruncated><NextContinuationToken>again</NextContinuationToken>';

  test.each([
    ['an object outside of what was asked for', listing(whole, object('b/1')), /"b\/1", which does not start/],
    ['an object without a size', listing(whole, object('a/1', '<ETag>"e"</ETag>')), /without a key, a size or an ETag/],
    ['an object without an ETag', listing(whole, object('a/1', '<Size>1</Size>')), /without a key, a size or an ETag/],
    ['an object of a negative size', listing(whole, object('a/1', '<Size>-1</Size><ETag>"e"</ETag>')), /a size/],
    ['a key that is not encoded', listing(whole, '<EncodingType>url</EncodingType>', object('a/%zz')), /without a key/],
    ['a page that goes on nowhere', listing('<IsTruncated>true</IsTruncated>'), /goes on, but not where/],
    ['pages in a circle', listing(token, object('a/1')), /goes on, but not where/],
    ['no word on whether it goes on', listing(object('a/1')), /without telling whether it goes on/],
  ])('a listing with %s is not believed', async (_name, body, message) => {
    const store = await openFake(200, 'application/xml', body);
    expect(await faultOf(store.list('a/'))).toBe('nonsense');
    await expect(store.list('a/')).rejects.toThrow(message);
  });

  test('a listing may encode spaces as a plus', async () => {
    const store = await openFake(
      200,
      'application/xml',
      listing(whole, '<EncodingType>url</EncodingType>', object('a/x+y%2Bz')),
    );
    expect(await store.list('a/')).toEqual([{ key: 'a/x y+z', sizeBytes: 1, etag: 'e' }]);
  });

  test('something that does not speak HTTP is told as such', async () => {
    const { createServer: createSocketServer } = await import('node:net');
    const server = createSocketServer((socket) => socket.end('SSH-2.0-OpenSSH_9.2\r\n'));
    await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
    const address = server.address();
    const port = typeof address === 'object' && address !== null ? address.port : 0;
    const store = await openStore(`http://127.0.0.1:${port}`, 'bucket', patient);
    expect(await faultOf(store.get('a'))).toBe('nonsense');
    server.close();
  });
});
