import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import type { RunningServer } from '../../../extensions/server/serve.ts';
import { startServer } from '../../testing/servers.ts';
import { createPool, type Pool } from '../connection/pool.ts';
import { openWire, type Wire } from '../connection/wire.ts';
import { configOf } from './discovery.ts';
import { tune } from './tune.ts';
import { Journal } from './undo/journal.ts';

let server: RunningServer;
let pool: Pool;
let wire: Wire;
let journal: Journal;

beforeAll(async () => {
  server = await startServer('starrocks-main', { clock: 'real' });
  pool = createPool(() => openWire({ ...server, user: 'root', password: '', timeoutMs: 10_000 }));
  wire = await pool.take();
});
beforeEach(() => {
  journal = new Journal('000000abcdef');
});
afterEach(() => journal.restore(pool).then(() => {}));
afterAll(async () => {
  pool.close();
  await server.close();
});

const delay = 'tablet_sched_repair_delay_factor_second';
const fullClones = 'tablet_sched_consecutive_full_clone_delay_sec';
const config = async () => Object.fromEntries(await configOf(wire));

test('waiting times are short while it lasts, and then what they were', async () => {
  const before = await config();
  const tuned = await tune(
    reportingAfter(() => 2),
    journal,
    true,
  );
  expect(await config()).toMatchObject({
    [delay]: '1',
    tablet_sched_be_down_tolerate_time_s: '12',
    tablet_sched_checker_interval_seconds: '20',
  });
  expect(tuned.get(delay)).toBe('1');
  expect(await journal.restore(pool)).toEqual([]);
  expect(await config()).toEqual(before);
});

/** The connection, on which every look finds that each backend has reported again after so many seconds. */
function reportingAfter(seconds: () => number | undefined): Wire {
  let atMs = 0;
  return {
    ...wire,
    ask: async (sql, widths) => {
      if (sql !== "SHOW PROC '/backends'") return wire.ask(sql, widths);
      const gap = seconds();
      atMs += (gap ?? 0) * 1000;
      const at = gap === undefined ? 'N/A' : new Date(atMs).toISOString().slice(0, 19).replace('T', ' ');
      const status = JSON.stringify({ lastSuccessReportTabletsTime: at });
      return { kind: 'rows', columns: ['BackendId', 'Status'], rows: ['1', '2'].map((id) => [id, status]) };
    },
  };
}

/** The connection to a frontend that leaves the reports to its backends. */
function withoutAsking(to: Wire): Wire {
  return {
    ...to,
    ask: async (sql, widths) => {
      const answer = await to.ask(sql, widths);
      if (answer.kind !== 'rows') return answer;
      return { ...answer, rows: answer.rows.filter(([name]) => name?.startsWith('tablet_collect_') !== true) };
    },
  };
}

test('beside the tables of others, repairs only begin sooner', async () => {
  const before = await config();
  await tune(
    reportingAfter(() => 1),
    journal,
    false,
  );
  expect(await config()).toEqual({
    ...before,
    [delay]: '1',
    tablet_sched_max_not_being_scheduled_interval_ms: '10000',
  });
});

test.each([
  [5, '50'],
  [60, '160'],
  [300, '180'],
  [undefined, '180'],
])('alone, with reports every %s s, full clones of a tablet stay %s s apart', async (seconds, kept) => {
  await tune(withoutAsking(reportingAfter(() => seconds)), journal, true);
  expect(await config()).toMatchObject({ [fullClones]: kept });
  await journal.restore(pool);
  expect(await config()).toMatchObject({ [fullClones]: '180' });
});

test('a frontend that asks for reports is made to ask often, and the gap that began before is not counted', async () => {
  const gaps = [0, 45];
  await tune(
    reportingAfter(() => gaps.shift() ?? 2),
    journal,
    true,
  );
  expect(await config()).toMatchObject({ tablet_collect_interval_seconds: '2', [fullClones]: '44' });
});

test('a value that somebody else has changed meanwhile is left and said', async () => {
  await tune(wire, journal, false);
  await wire.ask(`ADMIN SET FRONTEND CONFIG ("${delay}" = "7")`);
  expect(await journal.restore(pool)).toEqual([`${delay} was 60, was set to 1 and is 7 now: left as it is`]);
  expect(await config()).toMatchObject({ [delay]: '7', tablet_sched_max_not_being_scheduled_interval_ms: '900000' });
  await wire.ask(`ADMIN SET FRONTEND CONFIG ("${delay}" = "60")`);
});
