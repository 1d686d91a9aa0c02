import { expect, onTestFinished, test } from 'vitest';
import { startServer } from '../../adapters/testing/servers.ts';
import { faultyTarget, type Interception } from '../../adapters/testing/targets.ts';
import { exits } from '../exits.ts';
import { tabletproof } from '../testing/judging.ts';

type Row = Readonly<Record<string, string | null>>;

/** From the history of a healthy cluster of 3.4.3, which also kept the id of tablet 13313 after its database was dropped. */
const timedOut: Row = {
  TabletId: '13329',
  Type: 'REPAIR',
  Medium: 'HDD',
  Status: 'REPLICA_MISSING',
  State: 'CANCELLED',
  OrigPrio: 'VERY_HIGH',
  DynmPrio: 'VERY_HIGH',
  SrcBe: '10002',
  SrcPath: '-8515361842675131688',
  DestBe: '10004',
  DestPath: '-6534466597731348363',
  Timeout: '20000',
  Create: '2026-12-31 12:49:15',
  LstSched: '2026-12-31 12:49:15',
  LstVisit: '2026-12-31 12:49:15',
  Finished: '2026-12-31 12:49:35',
  Rate: null,
  FailedSched: '0',
  FailedRunning: '0',
  LstAdjPrio: null,
  VisibleVer: '1',
  VisibleVerHash: '0',
  CmtVer: '1',
  CmtVerHash: '0',
  ErrMsg: '',
};
const dropped: Row = { DbName: null, TableName: null, PartitionName: null, IndexName: null, IsSync: 'false' };
const living: Row = { DbName: 'd', TableName: 't1', PartitionName: 'p1', IndexName: 't1', IsSync: 'true' };

function answer(...rows: readonly Row[]): Interception {
  const columns = Object.keys(rows[0] ?? {}).map((name) => ({ name, type: 'string' as const }));
  return { kind: 'rows', columns, rows: rows.map(Object.values) };
}

/** Watches a release that has this task in its history, and holds a dropped tablet and this one as scheduled. */
async function watch(task: Row, tablet: Row, ...args: readonly string[]) {
  const answers = new Map([
    ["SHOW PROC '/cluster_balance'", answer({ Item: 'all_tablets', Number: '2' })],
    ["SHOW PROC '/cluster_balance/history_tablets'", answer(task)],
    ["SHOW PROC '/cluster_balance/all_tablets'", answer({ TabletId: '13313' }, { TabletId: '13315' })],
    ['SHOW TABLET 13313', answer(dropped)],
    ['SHOW TABLET 13315', answer(tablet)],
  ]);
  const server = await startServer('starrocks-3.4', { clock: 'real' });
  onTestFinished(() => server.close());
  const target = await faultyTarget(server, (sql) => answers.get(sql) ?? 'pass');
  onTestFinished(() => target.close());
  return tabletproof(['watch', '--target', `mysql://root@127.0.0.1:${target.port}/`, ...args]);
}

test('watch names the known deviations of the release once, and goes on', { tags: 'long' }, async () => {
  const { code, out } = await watch(timedOut, dropped, '--interval', '1', '--time', '1');
  expect(out.match(/SC-.* is known as [\w-]+/g)?.sort()).toEqual([
    'SC-1 (id of a dropped tablet) is known as tasks-of-dropped-databases-vanish',
    'SC-8 (no reason) is known as timeout-without-a-reason',
  ]);
  expect(out).toContain(': 2 polls');
  expect(code).toBe(exits.conforms);
});

test.each([
  ['the id of a tablet that exists', timedOut, living, [], ['SC-1']],
  ['a task that ends before its timeout', { ...timedOut, Finished: '2026-12-31 12:49:16' }, dropped, [], ['SC-8']],
  ['both with --no-deviations', timedOut, dropped, ['--no-deviations'], ['SC-1', 'SC-8']],
])('watch still reports %s', async (_, task, tablet, args, violated) => {
  const { code, out } = await watch(task, tablet, '--once', ...args);
  expect(out.match(/SC-\d+(?= \([^)]*\):)/g)?.sort()).toEqual(violated);
  expect(code).toBe(exits.violates);
});
