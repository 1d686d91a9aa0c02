import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Reply } from '../../../extensions/server/protocol/index.ts';
import { recordedLines } from '../../testing/recordedFrontend.ts';
import { startSqlServer } from '../../testing/sqlServer.ts';
import type { Wire } from '../connection/wire.ts';
import { discover } from './discovery.ts';
import { leaderConnections } from './frontends.ts';

/** The simulated backends of the recording had no disks to show; the columns are those of the release's source. */
const disk: Reply = rowsReply(
  [
    'RootPath',
    'DataUsedCapacity',
    'OtherUsedCapacity',
    'AvailCapacity',
    'TotalCapacity',
    'TotalUsedPct',
    'State',
  ].concat(['PathHash', 'StorageMedium', 'TabletNum', 'DataTotalCapacity', 'DataUsedPct']),
  [
    [
      '/data/storage',
      '18.626 GB',
      '27.940 GB',
      '46.566 GB',
      '93.132 GB',
      '50.00 %',
      'ONLINE',
      '123456',
      'SSD',
      '0',
      '1 B',
      '0 %',
    ],
  ],
);

function rowsReply(names: readonly string[], rows: readonly (readonly (string | null)[])[]): Reply {
  return { kind: 'rows', columns: names.map((name) => ({ name, type: 'string' })), rows };
}

function answerTo(sql: string): Reply {
  if (/^SET /.test(sql)) return { kind: 'ok' };
  if (/'\/backends\/\d+'$/.test(sql)) return disk;
  // The recording asked for the configuration in parts.
  const asked = sql === 'ADMIN SHOW FRONTEND CONFIG' ? /^admin show frontend config like '[^']*%'$/ : undefined;
  const lines = recordedLines.filter((line) => asked?.test(line.sql ?? '') ?? line.sql === sql.toLowerCase());
  const [first] = lines;
  if (first?.columns === undefined)
    return { kind: 'error', errno: 1064, sqlState: 'HY000', message: `not recorded: ${sql}` };
  const rows = asked === undefined ? (first.rows ?? []) : lines.flatMap((line) => line.rows ?? []);
  return rowsReply(
    first.columns.map(({ name }) => name),
    rows,
  );
}

let server: Awaited<ReturnType<typeof startSqlServer>>;
let wire: Wire;
beforeAll(async () => {
  server = await startSqlServer(answerTo);
  wire = await leaderConnections({ ...server, user: 'root', password: '', timeoutMs: 5_000 })();
});
afterAll(async () => {
  wire.close();
  await server.close();
});

test('a live FE of the main branch is found out by what it answered', async () => {
  expect(await discover(wire, undefined)).toMatchObject({
    version: 'UNKNOWN-UNKNOWN',
    topology: { backends: ['b1', 'b2', 'b3'].map((name) => ({ name, disks: [{ medium: 'SSD' }] })) },
    profile: { name: 'starrocks-main', checkerIntervalMs: 1_000, backendDownToleranceMs: 2_000, slotsPerPath: 8 },
    strangers: [],
  });
});
