import { createServer, type Socket } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Reply } from '../../../extensions/server/protocol/index.ts';
import type { RunningServer } from '../../../extensions/server/serve.ts';
import { profileNamed } from '../../../model/profile.ts';
import { startServer } from '../../testing/servers.ts';
import { faultyTarget } from '../../testing/targets.ts';
import { connect } from '../adapter.ts';
import { parseTarget } from '../connection/target.ts';
import { leaderConnections } from './frontends.ts';

const profile = profileNamed('starrocks-main') ?? expect.fail('no such profile');

let server: RunningServer;
/** Two frontends of one cluster. */
let frontends: readonly RunningServer[] = [];
let leader = 1;
/** How often each was asked for what only the leader knows. */
const asked = [0, 0];

beforeAll(async () => {
  server = await startServer('starrocks-main', { clock: 'real' });
  frontends = [await frontend(0), await frontend(1)];
});
afterAll(async () => {
  for (const each of [...frontends, server]) await each.close();
});

/** A follower knows nothing of the scheduler; who loses the leadership ends its connections. */
function frontend(nth: number): Promise<RunningServer> {
  return faultyTarget(server, (sql) => {
    if (sql === 'SHOW FRONTENDS') return frontendList();
    if (!sql.includes('/cluster_balance/')) return 'pass';
    asked[nth] = (asked[nth] ?? 0) + 1;
    return nth === leader ? 'pass' : { kind: 'disconnect' };
  });
}

function frontendList(): Reply {
  const names = ['IP', 'QueryPort', 'Role', 'Alive', 'Version'];
  return {
    kind: 'rows',
    columns: names.map((name) => ({ name, type: 'string' })),
    rows: frontends.map(({ host, port }, nth) => [
      host,
      String(port),
      nth === leader ? 'LEADER' : 'FOLLOWER',
      'true',
      '3.4.2',
    ]),
  };
}

test('the leader is found from any frontend, and again when another one becomes it', { tags: 'long' }, async () => {
  const [follower] = frontends;
  const url = `mysql://root@${follower?.host}:${follower?.port}/`;
  const adapter = await connect(url, { profile, allowDestructive: true });
  const session = await adapter.open(adapter.topology ?? expect.fail('no topology'));
  await session.observe();
  expect(asked[0]).toBe(0);
  leader = 0;
  // What was seen a moment ago counts once more.
  await session.observe();
  const { backends } = await session.observe();
  expect(backends).toHaveLength(4);
  expect(asked[0]).toBeGreaterThan(0);
  await session.close();
  await adapter.close();
});

test('an address that nobody answers at is waited for once, and the frontend that was named is the leader all the same', {
  tags: 'long',
}, async () => {
  const sockets = new Set<Socket>();
  const silent = createServer((socket) => void sockets.add(socket));
  await new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve));
  const address = silent.address();
  const port = typeof address === 'object' ? address?.port : undefined;
  const names = ['IP', 'QueryPort', 'Role', 'Alive', 'Version'];
  const rows = [
    ['127.0.0.1', String(port), 'LEADER', 'true', '3.4.2'],
    ['127.0.0.1', '1', 'FOLLOWER', 'true', '3.4.2'],
  ];
  const columns = names.map((name) => ({ name, type: 'string' }) as const);
  const forwarded = await faultyTarget(server, (sql) =>
    sql === 'SHOW FRONTENDS' ? { kind: 'rows', columns, rows } : 'pass',
  );
  const open = leaderConnections(parseTarget(`mysql://root@${forwarded.host}:${forwarded.port}/`, '', 10_000));
  for (const _ of [1, 2]) {
    const wire = await open();
    expect((await wire.ask("SHOW PROC '/cluster_balance/working_slots'")).kind).toBe('rows');
    wire.close();
  }
  expect(sockets.size).toBe(1);
  for (const socket of sockets) socket.destroy();
  silent.close();
  await forwarded.close();
});
