import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { closeServer, listen } from '../../../../adapters/loopback.ts';
import { optionsFor } from '../../../host/processes/seaweed.ts';
import { batchBody } from './s3Messages.ts';
import { s3Proxy } from './s3Proxy.ts';

async function open() {
  const bodies: string[] = [];
  const store = createServer(async (request, response) => {
    bodies.push(await text(request));
    response.end(`${request.headers.host}${request.url} ${bodies.at(-1)}`);
  });
  const proxy = await s3Proxy(`http://127.0.0.1:${await listen(store, 0)}`, { spare: /^locks\//g });
  onTestFinished(() => proxy.close().then(() => closeServer(store, new AbortController())));
  async function refusedOf(...requests: string[]): Promise<string[]> {
    const refused = [];
    for (const request of requests) {
      const [method = '', key, body = null] = request.split(' ');
      const reply = await fetch(`${proxy.endpoint}/bucket/${key}`, { method, body });
      if ((await reply.text()).includes('AccessDenied') && reply.status === (body ? 200 : 403)) refused.push(request);
    }
    return refused;
  }
  return { ...proxy, refusedOf, bodies };
}

test('a request arrives as it was signed', async () => {
  const url = `${(await open()).endpoint}/bucket/a%20b?partNumber=1`;
  expect(`http://${await (await fetch(url, { method: 'PUT', body: 'data' })).text()}`).toBe(`${url} data`);
});

test('only the denied kind of request is refused, and no spared key', { tags: 'long' }, async () => {
  const { faults, refusedOf } = await open();
  const kinds = {
    put: ['PUT a', 'POST a?uploads'],
    delete: ['DELETE a', 'POST ?delete <Delete><Object><Key>a</Key></Object></Delete>'],
  };
  for (const kind of ['put', 'delete'] as const) {
    await faults.deny(kind, true);
    expect(await refusedOf(...kinds.put, ...kinds.delete, 'GET a', 'PUT locks/1', 'DELETE locks/1')).toEqual(
      kinds[kind],
    );
    await faults.deny(kind, false);
  }
  expect(faults.denied()).toBe(4);
});

test('a denied object stays denied when it is tried again', async () => {
  const { faults, refusedOf } = await open();
  await faults.denySome('put', 1, 1);
  expect(await refusedOf('PUT a', 'PUT a', 'PUT b', 'PUT c', 'PUT b')).toEqual(['PUT b', 'PUT b']);
});

test('a batch deletes the allowed keys, and has an error for each other', async () => {
  const { faults, endpoint, bodies } = await open();
  const send = (body: string, headers = {}) => fetch(`${endpoint}/bucket?delete`, { method: 'POST', body, headers });
  const keysIn = async (reply: Response) => (await reply.text()).match(/(?<=<Error><Key>)[^<]+/g);
  const batch = batchBody(['a', 'b', 'locks/1']).toString();
  await faults.denySome('delete', 1);
  expect(await keysIn(await send(batch))).toEqual(['b']);
  expect(await keysIn(await send(batch, { authorization: 'by unknown keys' }))).toEqual(['a', 'b', 'locks/1']);
  await send('<Delete/>');
  expect(bodies).toEqual([batchBody(['a', 'locks/1']).toString(), '<Delete/>']);
});

test('a completion fails with 200, and a request whose answer is lost is carried out', async () => {
  const { faults, endpoint, bodies } = await open();
  faults.intercept?.(({ text: request, serve }) =>
    request === 'POST a (completion)' ? serve('refuse').then(() => true) : serve('pass').then(() => false),
  );
  const reply = await fetch(`${endpoint}/bucket/a?uploadId=1`, { method: 'POST' });
  expect([reply.status, await reply.text()]).toEqual([200, expect.stringContaining('InternalError')]);
  await expect(fetch(`${endpoint}/bucket/a`, { method: 'PUT', body: 'data' })).rejects.toThrow();
  expect(bodies).toEqual(['data']);
});

test('a refused copy fails with 200', async () => {
  const { faults, endpoint, bodies } = await open();
  faults.intercept?.(({ serve }) => serve('refuse').then(() => true));
  const reply = await fetch(`${endpoint}/bucket/b`, { method: 'PUT', headers: { 'x-amz-copy-source': 'bucket/a' } });
  expect([reply.status, await reply.text(), bodies]).toEqual([200, expect.stringContaining('InternalError'), []]);
});

test('SeaweedFS gets only the options that its release has, and no service on a fixed port', () => {
  const ofS3Ports = (help: string) => optionsFor(help).filter((option) => option.startsWith('-s3.port'));
  expect(ofS3Ports('  -s3.port int\n  -s3.port.grpc int\n')).toEqual([]);
  expect(ofS3Ports('  -s3.port.iceberg int\n  -s3.port.lance int\n')).toEqual([
    '-s3.port.iceberg=0',
    '-s3.port.lance=0',
  ]);
});
