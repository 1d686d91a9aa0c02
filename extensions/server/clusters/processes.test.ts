import { createServer, type ServerResponse } from 'node:http';
import { afterEach, expect, test } from 'vitest';
import { closeServer, listen } from '../../../adapters/loopback.ts';
import { openClient, startServer } from '../../../adapters/testing/servers.ts';
import { type BackendProcess, startBackendProcess } from './backendProcess.ts';

const closing: { close(): Promise<void> }[] = [];
afterEach(async () => {
  for (const each of closing.splice(0).reverse()) await each.close();
});

async function process(port = 0): Promise<BackendProcess> {
  const started = await startBackendProcess('127.0.0.1', port);
  closing.push(started);
  return started;
}

async function cluster(processes: readonly string[]) {
  const heartbeat = { name: 'heartbeat_timeout_second', value: '1' };
  const server = await startServer('starrocks-main', {
    clock: 'real',
    settings: [heartbeat],
    topology: { backends: [] },
    processes,
    controlPort: 0,
  });
  const client = await openClient(server);
  closing.push(server, client);
  const alive = async () => (await client.query('SHOW BACKENDS')).rows.map((row) => `${row[2]} ${row[8]}`);
  return { client, alive, url: `http://127.0.0.1:${server.controlPort}` };
}

test('a backend crashes with its process and comes back with it, also one that is added later', {
  tags: 'long',
}, async () => {
  const [first, second] = [await process(), await process()];
  const { client, alive, url } = await cluster([`127.0.0.1:${first.port}`]);
  await client.query(`ALTER SYSTEM ADD BACKEND "localhost:${second.port}"`);
  const both = (one: boolean, other: boolean) => [`${first.port} ${one}`, `${second.port} ${other}`];
  await expect.poll(alive, { timeout: 30_000 }).toEqual(both(true, true));
  await second.close();
  await expect.poll(alive, { timeout: 30_000 }).toEqual(both(true, false));
  const refused = await fetch(`${url}/restart_backend/10002`, { method: 'POST' });
  expect([refused.status, await refused.text()]).toEqual([409, expect.stringContaining('start the process')]);
  await process(second.port);
  await expect.poll(alive, { timeout: 30_000 }).toEqual(both(true, true));
});

test('a process that has just ended stores nothing any more, although nobody has noticed', {
  tags: 'long',
}, async () => {
  const processes = [await process(), await process(), await process()];
  const { client, alive } = await cluster(processes.map(({ port }) => `127.0.0.1:${port}`));
  await expect.poll(alive, { timeout: 30_000 }).toEqual(processes.map(({ port }) => `${port} true`));
  await client.query('CREATE DATABASE d');
  await client.query(
    'CREATE TABLE d.t (k INT) DISTRIBUTED BY HASH(k) BUCKETS 1 PROPERTIES ("replication_num" = "3", "write_quorum" = "ALL")',
  );
  await client.query('INSERT INTO d.t VALUES (1)');
  await processes[1]?.close();
  // The process may have been behind the replica through which the tablet is loaded.
  expect(await client.refusal('INSERT INTO d.t VALUES (2)')).toMatch(/quorum|rpc failed/);
  expect(await client.column('SELECT k FROM d.t')).toEqual(['1']);
});

test('a process that hangs stores nothing, is dead when its heartbeat is overdue, and lives when it goes on', {
  tags: 'long',
}, async () => {
  let hangs = false;
  const held: ServerResponse[] = [];
  const hanging = createServer((_request, response) => {
    if (hangs) held.push(response);
    else response.end('one and the same');
  });
  const port = await listen(hanging, 0);
  closing.push({ close: () => closeServer(hanging, new AbortController()) });
  const { client, alive } = await cluster([`127.0.0.1:${port}`]);
  await expect.poll(alive, { timeout: 30_000 }).toEqual([`${port} true`]);
  await client.query('CREATE DATABASE d');
  await client.query('CREATE TABLE d.t (k INT) DISTRIBUTED BY HASH(k) BUCKETS 1 PROPERTIES ("replication_num" = "1")');
  hangs = true;
  expect(await client.refusal('INSERT INTO d.t VALUES (2)')).toMatch(/write failed|rpc failed/);
  await expect.poll(alive, { timeout: 30_000 }).toEqual([`${port} false`]);
  hangs = false;
  for (const response of held) response.end('one and the same');
  await expect.poll(alive, { timeout: 30_000 }).toEqual([`${port} true`]);
  await client.query('INSERT INTO d.t VALUES (3)');
  expect(await client.column('SELECT k FROM d.t')).toEqual(['3']);
});
