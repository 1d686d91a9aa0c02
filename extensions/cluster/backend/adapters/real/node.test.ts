import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { getTabletsInfo } from '../../../../simulation/wire/messages/agent.ts';
import { ok, statusCodes } from '../../../../simulation/wire/messages/common.ts';
import { callThrift, handler, serveThrift } from '../../../../simulation/wire/thriftCalls.ts';
import { BackendNode, heartbeat, report } from './node.ts';

const HOST = '127.0.0.1';
type Serve = (connection: Socket) => void;

async function connectionTo(serve: Serve | undefined): Promise<Socket> {
  const server = createServer(serve).listen(0, HOST);
  await once(server, 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('the server has no port');
  const connection = connect(address.port, HOST);
  onTestFinished(() => {
    connection.end();
    server.close();
  });
  return connection;
}

/** A backend that reports as its release does: 3.4 to each new leader, 3.5 to the first and when it is asked. */
async function greeted(release: '3.4' | '3.5') {
  const state = { status: { code: Number(ok.code) }, reportVersion: 1, tablets: new Map() };
  const leaders = new Map<number, Serve>();
  let leader: number | undefined;
  const onBeat = handler(heartbeat, async ({ argument: { address } }) => {
    const argument = { ...state, disks: new Map([['disk', { pathHash: 1n, medium: 0 }]]) };
    if (release === '3.4' ? leader !== address.port : leader === undefined)
      await callThrift(await connectionTo(leaders.get(address.port)), report, { argument });
    leader = address.port;
    return { status: ok };
  });
  const handlers = release === '3.4' ? [onBeat] : [onBeat, handler(getTabletsInfo, () => state)];
  const router = {
    dial: () => connectionTo((connection) => serveThrift(connection, handlers, () => {})),
    listen: async (port: number, serve: Serve) => void leaders.set(port, serve),
  };
  const node = new BackendNode(router, 1, HOST);
  await node.listen();
  await node.greet();
  return { node, state };
}

test.each(['3.4', '3.5'] as const)('each report of a backend of %s is a new one', { tags: 'long' }, async (release) => {
  const { node, state } = await greeted(release);
  for (const reportVersion of [2, 3, 4]) {
    state.reportVersion = reportVersion;
    expect(await node.report()).toEqual({ reportVersion, tablets: [] });
  }
});

test('a refused report does not count as one without tablets', async () => {
  const { node, state } = await greeted('3.5');
  state.status.code = statusCodes.internalError;

  await expect(node.report()).rejects.toThrow('b1 refuses to report');
});
