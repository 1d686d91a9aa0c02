// One of three equal servers that store ids. A write or a read needs this server and one more, so any two of them overlap.
// Usage: node server.mts --port 7001 --peer 7002 --peer 7003 [--new]
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { ask } from './ask.mts';
import { openLog, readLog } from './log.mts';

const { values: flags } = parseArgs({
  options: { port: { type: 'string' }, peer: { type: 'string', multiple: true }, new: { type: 'boolean' } },
});
const peers = (flags.peer ?? []).map(Number);

const copyOf = (peer: number) => ask(peer, 'GET', '/copy');

/** A server that has lost its disk must get back all that it once confirmed, and either peer may be the only one to have it. */
async function copyOfAllPeers(): Promise<string[]> {
  for (;;) {
    const copies = await Promise.all(peers.map(copyOf)).catch(() => undefined);
    if (copies) return copies.flat();
    await sleep(500);
  }
}

const log = await openLog((await readLog()) ?? (flags.new ? [] : await copyOfAllPeers()));

/** Clients use /ids, and peers use /copy. */
async function answer(method: string, path: string): Promise<string[]> {
  const [, kind, id] = path.split('/');
  if (method === 'PUT' && id) {
    await log.add([id]);
    if (kind === 'ids') await Promise.any(peers.map((peer) => ask(peer, 'PUT', `/copy/${id}`)));
    return [id];
  }
  const others = kind === 'ids' ? await Promise.any(peers.map(copyOf)) : [];
  return [...new Set([...log.ids(), ...others])];
}

createServer(({ method = 'GET', url = '/' }, response) => {
  answer(method, url).then(
    (ids) => response.end(JSON.stringify(ids)),
    () => response.writeHead(503).end('no peer has answered'),
  );
}).listen(Number(flags.port), '127.0.0.1');

// A server catches up on the writes that it has missed.
setInterval(() => {
  for (const peer of peers) copyOf(peer).then(log.add, () => {});
}, 2000);
