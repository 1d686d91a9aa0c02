import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { checkSystem, Processes, retry, type Store } from '../index.ts';

/** It replaces its log at each start, and syncs that but never its folder. Unless it is careless, it ends at an error. */
const server = `
  import { appendFileSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
  import { createServer } from 'node:http';
  const [log, manner] = process.argv.slice(2);
  const text = readFileSync(log, { encoding: 'utf8', flag: 'a+' });
  writeFileSync(log + '.new', text + '\\n', { flush: true });
  renameSync(log + '.new', log);
  const ids = text.match(/^w\\d+(?=;$)/gm) ?? [];
  createServer(({ method, url }, response) => {
    if (method === 'GET') return response.end(JSON.stringify(ids));
    try {
      appendFileSync(log, url.slice(1) + ';\\n', { flush: manner !== 'unsynced' });
      ids.push(url.slice(1));
    } catch (error) {
      if (manner !== 'careless') throw error;
      response.statusCode = 500;
    }
    response.end('[]');
  }).listen(7001, '127.0.0.1');`;

async function verdictOf(nemesis: string, { log = 'log', manner = 'sound', strictPosix = false } = {}) {
  const script = join(tempFolder(), 'server.mjs');
  writeFileSync(script, server);
  async function open(): Promise<Store> {
    const processes = new Processes();
    const start = async (node: string) => processes.start(node, 'node', [script, log, manner]);
    const ask = async (method: string, id = ''): Promise<string[]> =>
      JSON.parse(await (await fetch(`http://127.0.0.1:7001/${id}`, { method })).text());
    await start('a');
    await retry(() => ask('GET'));
    const { stop, close } = processes;
    const write = (id: string) => ask('PUT', id).then(() => 'ok' as const);
    return { nodes: ['a'], settleMs: 2000, strictPosix, start, stop, close, write, read: () => ask('GET') };
  }
  const options = { simulate: true, nemesis, properties: ['DU-1'], seed: 1, runs: 5, bail: true, shrinkExecutions: 0 };
  return (await checkSystem(open, options)).verdict;
}

test('a power loss takes an unsynced log, and by strict POSIX one whose folder was not synced', async () => {
  expect(await verdictOf('power')).toBe('conforms');
  expect(await verdictOf('power', { manner: 'unsynced' })).toBe('violates');
  expect(await verdictOf('power', { strictPosix: true })).toBe('violates');
});

test("a power loss proves nothing of data that lies outside the node's folder", async () => {
  const folder = tempFolder();
  expect(await verdictOf('power', { log: join(folder, 'log'), manner: 'unsynced' })).toBe('unknown');
  expect(readdirSync(folder)).toEqual([]);
});

test('a full disk tears a record of a short log', async () => {
  expect(await verdictOf('disk-full')).toBe('conforms');
  expect(await verdictOf('disk-full', { manner: 'careless' })).toBe('violates');
});
