import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { profileNamed } from '../../../model/profile.ts';
import { properties } from '../../../properties/catalog.ts';
import { judgeSession } from '../sessions/judgeSession.ts';
import { readRecording } from './recording.ts';

const profile = profileNamed('documented-3.4') ?? expect.fail('no such profile');
const folder = tempFolder();

function sessionIn(text: string) {
  const path = join(folder, 'session.txt');
  writeFileSync(path, text);
  const recording = readRecording(path);
  return recording.form === 'session' ? recording : expect.fail('not a session');
}

/** The failures of a session, as property and kind. */
async function failuresIn(text: string): Promise<string[]> {
  const options = { profile, suites: ['replication', 'operations'], properties } as const;
  const { counterexamples } = await judgeSession(sessionIn(text), options);
  return counterexamples.map(({ property, kind }) => `${property}: ${kind}`);
}

const runningColumns = ['TabletId', 'SrcBe', 'SrcPath', 'DestBe', 'DestPath'];

/** A session that looks at slots, and before and after at running clones. */
function slotsBetween(before: number, free: readonly [free: number, total: number], after: number): string {
  const clones = (count: number) => Array.from({ length: count }, (_, nth) => `| ${nth} | 1 | 11 | 2 | 12 |`);
  const running = (count: number) =>
    table("SHOW PROC '/cluster_balance/running_tablets'", `| ${runningColumns.join(' | ')} |`, clones(count));
  const path = `| 2 | 12 | ${free[0]} | ${free[1]} | 0 |`;
  const slots = table(
    "SHOW PROC '/cluster_balance/working_slots'",
    '| BeId | PathHash | AvailSlots | TotalSlots | AvgRate |',
    [path],
  );
  return running(before) + slots + running(after);
}

function table(sql: string, header: string, rows: readonly string[]): string {
  if (rows.length === 0) return `mysql> ${sql};\nEmpty set (0.01 sec)\n\n`;
  const border = header.replace(/[^|]/g, '-').replaceAll('|', '+');
  return `${[`mysql> ${sql};`, border, header, border, ...rows, border, `${rows.length} rows in set (0.01 sec)`].join('\n')}\n\n`;
}

test.each<[string, number, readonly [number, number], number, string[]]>([
  ['every slot is free while nothing runs', 0, [8, 8], 0, []],
  ['clones take the slots that are missing', 3, [5, 8], 3, []],
  ['a clone has begun since', 0, [7, 8], 1, []],
  ['a clone has ended since', 1, [7, 8], 0, []],
  ['a short clone began and ended in between', 0, [7, 8], 0, []],
  ['the number of slots was lowered while clones run', 3, [-1, 2], 3, []],
  ['nothing runs, but no slot is free', 0, [0, 8], 0, ['SL-2: slots do not add up']],
  ['fewer than no slots are free', 0, [-1, 8], 0, ['SL-2: slots do not add up']],
  ['more slots are free than there are', 0, [14, 8], 0, ['SL-2: slots do not add up']],
])('slots of a session: %s', async (_what, before, free, after, expected) => {
  expect(await failuresIn(slotsBetween(before, free, after))).toEqual(expected);
});

test('a slot that is missing in two looks, while nothing runs, is lost', async () => {
  const look = slotsBetween(0, [7, 8], 0);
  expect(await failuresIn(look + look)).toEqual(['SL-2: slots do not add up']);
});

test.each<[string, string, readonly string[], string[]]>([
  ['obeyed', "WHERE STATUS = 'OK'", ['| 1 | 2 | 3 | -1 | false | OK |'], []],
  ['in other letters', "where status != 'ok'", ['| 1 | 2 | 3 | -1 | false | DEAD |'], []],
  ['ignored', "WHERE STATUS = 'DEAD'", ['| 1 | 2 | 3 | -1 | false | OK |'], ['SQL-3: filter ignored']],
  ['turned round', "WHERE STATUS != 'OK'", ['| 1 | 2 | 3 | -1 | false | OK |'], ['SQL-3: filter ignored']],
  ['absent, and a bad replica is OK', '', ['| 1 | 2 | 3 | -1 | true | OK |'], ['SQL-5: shown as OK']],
  ['absent, and a gap is OK', '', ['| 1 | 2 | 3 | 7 | false | OK |'], ['SQL-5: shown as OK']],
])('a filter by status: %s', async (_what, where, rows, expected) => {
  const header = '| TabletId | ReplicaId | BackendId | LastFailedVersion | IsBad | Status |';
  expect(await failuresIn(table(`ADMIN SHOW REPLICA STATUS FROM shop.orders ${where}`, header, rows))).toEqual(
    expected,
  );
});

test.each<[string, string, string[]]>([
  ['obeyed', 'WHERE BackendId = 3 LIMIT 2', []],
  ['ignored', 'WHERE BackendId = 4', ['SQL-11: row that does not match']],
  ['passed over', 'LIMIT 1', ['SQL-11: wrong number of rows']],
])('a page of SHOW TABLET: %s', async (_what, clauses, expected) => {
  const text = table(`SHOW TABLET FROM shop.orders ${clauses}`, '| TabletId | BackendId |', ['| 1 | 3 |', '| 2 | 3 |']);
  expect(await failuresIn(text)).toEqual(expected);
});

test.each<[string, readonly string[], string[]]>([
  ['right', ['| 1 | 3 | 75.00% | >>>> |', '| 2 | 1 | 25.00% | > |'], []],
  ['of another total', ['| 1 | 3 | 50.00% | >>>> |', '| 2 | 1 | 50.00% | > |'], ['SQL-7: wrong share']],
  [
    'with a graph that does not follow',
    ['| 1 | 3 | 75.00% | > |', '| 2 | 1 | 25.00% | >> |'],
    ['SQL-8: graph does not follow'],
  ],
])('shares of replicas: %s', async (_what, rows, expected) => {
  const header = '| BackendId | ReplicaNum | Percent | Graph |';
  expect(await failuresIn(table('ADMIN SHOW REPLICA DISTRIBUTION FROM shop.orders', header, rows))).toEqual(expected);
});

test('totals that are no sums are found', async () => {
  const rows = (total: number) => ['| 10 | shop | 4 |', '| 11 | depot | 5 |', `| Total | 2 | ${total} |`];
  const header = '| DbId | DbName | TabletNum |';
  expect(await failuresIn(table("SHOW PROC '/statistic'", header, rows(9)))).toEqual([]);
  expect(await failuresIn(table("SHOW PROC '/statistic'", header, rows(8)))).toEqual(['SQL-9: wrong total']);
  const cloning = (total: number) =>
    failuresIn(table("SHOW PROC '/statistic'", '| DbId | DbName | CloningTabletNum |', rows(total)));
  expect(await cloning(10)).toEqual(['SQL-9: clones of no database']);
  expect(await cloning(8)).toEqual(['SQL-9: wrong total']);
});

test('a repair that repeats for one version is in vain, one for each new version is not', async () => {
  const history = (versionOf: (nth: number) => number): string =>
    table(
      "SHOW PROC '/cluster_balance/history_tablets'",
      '| TabletId | Status | State | DestBe | VisibleVer | CmtVer |',
      Array.from(
        { length: 6 },
        (_, nth) => `| 7 | VERSION_INCOMPLETE | FINISHED | 2 | ${versionOf(nth)} | ${versionOf(nth) + 1} |`,
      ),
    );
  expect(await failuresIn(history(() => 4))).toEqual(['SC-26: repaired in vain']);
  expect(await failuresIn(history((nth) => 4 + nth))).toEqual([]);
});

test.each<[string, string, RegExp]>([
  ['an empty file', '', /it is empty/],
  ['a letter', 'Dear all', /:1:1: no statement and no answer stands in this text; expected what a mysql client/],
])('%s is no recording', (_what, text, message) => {
  expect(() => sessionIn(text)).toThrow(message);
});
