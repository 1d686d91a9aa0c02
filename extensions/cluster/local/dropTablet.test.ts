import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { UnrestError } from '../../../adapters/adapter.ts';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { handler, serveThrift } from '../../simulation/wire/thriftCalls.ts';
import { ports } from './addresses.ts';
import { dropTablet, submitDrops } from './dropTablet.ts';

/** A backend that keeps its tablet at the first drop, as during a clone. */
async function cloningBackend() {
  const folder = tempFolder();
  const pathOf = (port: number): string => join(folder, String(port));
  const hashes: number[] = [];
  const submit = handler(submitDrops, ({ argument }) => {
    hashes.push(...argument.map(({ drop }) => drop.schemaHash));
    return { status: { code: 0 } };
  });
  const servers = [
    createServer((socket) => serveThrift(socket, [submit], () => {})).listen(pathOf(ports.agent)),
    createHttpServer((_, answer) =>
      answer.writeHead(hashes.length > 1 ? 500 : 200).end('{ "schema_hash": 42 }'),
    ).listen(pathOf(ports.backendHttp)),
  ];
  for (const server of servers) onTestFinished(() => void server.close());
  await Promise.all(servers.map((server) => once(server, 'listening')));
  return { hashes, dial: async (_: string, port: number) => connect(pathOf(port)) };
}

test('a refused drop is repeated, with the schema hash', { tags: 'long' }, async () => {
  const backend = await cloningBackend();
  expect(await dropTablet(backend, 'b1', 7)).toBeUndefined();
  expect(backend.hashes).toEqual([42, 42]);
  expect(await dropTablet(backend, 'b1', 7)).toBe('b1 has no tablet 7');
});

test('a drop that is refused for too long ends only its scenario', { tags: 'long' }, async () => {
  await expect(dropTablet(await cloningBackend(), 'b1', 7, 0)).rejects.toThrow(UnrestError);
});
