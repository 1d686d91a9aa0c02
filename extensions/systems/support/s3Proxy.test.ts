import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { closeServer, listen } from '../../../adapters/loopback.ts';
import { s3Proxy } from './s3Proxy.ts';

async function open() {
  const store = createServer(async (request, response) =>
    response.end(`${request.headers.host}${request.url} ${await text(request)}`),
  );
  const proxy = await s3Proxy(`http://127.0.0.1:${await listen(store, 0)}`, { spare: /^locks\//g });
  onTestFinished(() => proxy.close().then(() => closeServer(store, new AbortController())));
  async function refusedOf(...requests: string[]): Promise<string[]> {
    const refused = [];
    for (const request of requests) {
      const [method = '', key, body = null] = request.split(' ');
      const reply = await fetch(`${proxy.endpoint}/bucket/${key}`, { method, body });
      if ((await reply.text()).includes('AccessDenied') && reply.status === 403) refused.push(request);
    }
    return refused;
  }
  return { ...proxy, refusedOf };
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
