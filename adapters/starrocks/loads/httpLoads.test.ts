import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { createPool } from '../connection/pool.ts';
import type { Answer } from '../connection/wire.ts';
import { HttpLoads, outcomeOfReply } from './httpLoads.ts';

// These are answers of 3.4.3.
test.for([
  ['{ "Status": "OK", "Message": "", "Label": "l1", "TxnId": 2 }', { kind: 'loaded', status: 'VISIBLE' }],
  [
    '{ "Status": "FAILED", "Message": "class com.starrocks.common.UserException: publish timeout: 5000, transactionId=2" }',
    { kind: 'loaded', status: 'COMMITTED' },
  ],
  [
    '{ "Status": "FAILED", "Message": "class com.starrocks.common.UserException: Node 10003 is not alive" }',
    { kind: 'refused' },
  ],
] as const)('a commit is answered with %s', ([reply, outcome]) => {
  expect(outcomeOfReply('commit', reply)).toMatchObject(outcome);
});

test('a page in the place of JSON is no outcome', () => {
  expect(() => outcomeOfReply('begin', '<html>502 Bad Gateway</html>')).toThrow('it has no Status');
});

/** One server stands in for all hosts. As the frontend it redirects to the coordinator; the cluster lists only be1. */
async function redirectingTo(coordinator: string) {
  const state = { isAway: false, hasNewLeader: false, received: [] as string[] };
  const server = createServer(async (request, response) => {
    const [{ url, headers }, body] = [request, await text(request)];
    const isForBackend = url?.startsWith('/api/transaction/') === true;
    if (state.hasNewLeader && headers.host === 'fe:8030')
      response.end('{"Status":"FAILED","Message":"No transaction found with db[d1] and label[l1]"}');
    else if (isForBackend && headers.host === 'fe:8030')
      response.writeHead(307, { location: `http://${coordinator}:8040${url}` }).end();
    else if (isForBackend && state.isAway) response.destroy();
    else response.end(`{"Status":"OK","TxnId":${state.received.push(`${url?.split('/').at(-1)} ${body}`.trim())}}`);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const address = server.address();
  const dial = () => connect(typeof address === 'object' ? (address?.port ?? 0) : 0, '127.0.0.1');
  const nodes: Answer = { kind: 'rows', columns: ['IP', 'HttpPort'], rows: [['be1', '8040']] };
  const pool = createPool(async () => ({ ask: async () => nodes, isOpen: () => true, close: () => {} }));
  const target = { host: 'fe', port: 9030, user: 'root', password: 'secret', timeoutMs: 30_000, dial };
  return { state, loads: new HttpLoads(target, pool, () => ({ host: 'fe', port: 8030 })) };
}

const load = {
  database: 'd1',
  table: 't1',
  label: 'l1',
  partitions: ['p1'],
  rows: [
    [0, 0, 'l1'],
    [0, 1, 'l1'],
  ],
};

test('a load whose coordinator is away is cancelled at the frontend', async () => {
  const { state, loads } = await redirectingTo('be1');
  expect(await loads.beginLoad(load)).toEqual({ kind: 'done' });
  state.isAway = true;
  expect(await loads.endLoad('l1', 'commitLoad')).toMatchObject({ kind: 'indefinite' });

  expect(state.received).toEqual(['begin', 'load 0,0,l1\n0,1,l1', '_cancel?label=l1']);
});

test.each([
  ['commit', (loads: HttpLoads) => loads.endLoad('l1', 'commitLoad')],
  ['abort', (loads: HttpLoads) => loads.endLoad('l1', 'abortLoad')],
  ['prepare', (loads: HttpLoads) => loads.prepareLoad('l1')],
])('the %s of a load that a new leader has forgotten rolls it back on its coordinator', async (_, end) => {
  const { state, loads } = await redirectingTo('be1');
  await loads.beginLoad(load);
  state.hasNewLeader = true;

  expect(await end(loads)).toMatchObject({ kind: 'refused' });
  expect(state.received.slice(2)).toEqual(['rollback']);
});

test('the password follows no redirection out of the cluster', async () => {
  const { state, loads } = await redirectingTo('elsewhere');

  await expect(loads.beginLoad(load)).rejects.toThrow('elsewhere:8040, which is no node of the cluster');
  expect(state.received).toEqual([]);
});
