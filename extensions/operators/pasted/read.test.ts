import { expect, test } from 'vitest';
import { profiles } from '../../../model/profile.ts';
import { readPasted } from './read.ts';
import { failuresOf, judged } from './testing/sessions.ts';

const read = (text: string) => readPasted('session.txt', Buffer.from(text));

test('greetings, long statements, records, errors, and cells with bars and line ends are read', () => {
  const { answers, remarks } = read(`Welcome to the MySQL monitor.  Commands end with ; or \\g.

MySQL [(none)]> SHOW PROC
    -> '/backends';
+-----------+------------+
| BackendId | ErrMsg     |
+-----------+------------+
|     10001 | a | b      |
|     10002 | two
lines     |
|     10003 | NULL       |  <-- this one
+-----------+------------+
3 rows in set (0.00 sec)

MySQL [shop]> SHOW TABLET 20011\\G
*************************** 1. row ***************************
       DbName: shop
    DetailCmd: SHOW PROC '/dbs/1/2';
1 row in set (0.00 sec)

mysql> SELECT nothing;
ERROR 1064 (HY000): Getting analyzing error.
mysql> SHOW TABLES;
Empty set (0.00 sec)
mysql> `);
  expect(answers).toEqual([
    {
      line: 5,
      sql: "SHOW PROC\n'/backends'",
      columns: ['BackendId', 'ErrMsg'],
      rows: [
        ['10001', 'a | b'],
        ['10002', 'two\nlines'],
        ['10003', null],
      ],
      count: 3,
    },
    {
      line: 16,
      sql: 'SHOW TABLET 20011',
      columns: ['DbName', 'DetailCmd'],
      rows: [['shop', "SHOW PROC '/dbs/1/2';"]],
      count: 1,
    },
    { line: 22, sql: 'SELECT nothing', error: { errno: 1064, message: 'Getting analyzing error.' } },
    { line: 24, sql: 'SHOW TABLES', rows: [], count: 0 },
  ]);
  expect(remarks.map(({ line }) => line)).toEqual([1, 25]);
});

const dead = "ADMIN SHOW REPLICA STATUS FROM shop.orders WHERE STATUS = 'DEAD'";
const ok = '| TabletId | IsBad | Status |\n|---|---|---|\n| 20011 | false | OK |\n';
const statistic = (...rows: string[]) => `| DbId | DbName | TabletNum | ReplicaNum |\n|-|-|-|-|\n${rows.join('\n')}\n`;
const shares = (...rows: string[]) => `BackendId\tReplicaNum\tGraph\tPercent\n${rows.join('\n')}\n`;
const job = (finished: string, state: string) =>
  `SNAPSHOT_NAME: automated_cluster_snapshot_1780000000000\nJOB_ID: 30001\nCREATED_TIME: 2026-05-29 04:26:40\nFINISHED_TIME: ${finished}\nSTATE: ${state}\n`;

test.each<[string, string, readonly string[]]>([
  ['a filter is ignored', `${dead};\n${ok}`, ['SQL-3: filter ignored']],
  ['the same without ADMIN', `${dead.slice(6)};\n${ok}`, ['SQL-3: filter ignored']],
  ['the answer is of another statement', `${dead};\ngives nothing, but without the filter I get\n${ok}`, []],
  ['two statements may have the answer', `${dead};\n${dead.replace('DEAD', 'OK')};\n${ok}`, []],
  ['the statement was cancelled', `mysql> ${dead}\\c\n${ok}`, []],
  ['the cell is masked', `${dead};\n${ok.replace('OK', 'xxx')}`, []],
  ['tabs have become spaces', 'TabletId ReplicaId IsBad Status\n20011  20012  true  OK\n', ['SQL-5: shown as OK']],
  ['a table has no edges', 'TabletId | IsBad | Status\n---|---|---\n20011 | **true** | `OK`\n', ['SQL-5: shown as OK']],
  ['a fork has further columns', 'TabletId,IsBad,IsUserDrop,Status\n"20,011",true,false,OK\n', ['SQL-5: shown as OK']],
  ['every cell is quoted', '"TabletId"\t"IsBad"\t"Status"\n"1"\t"true"\t"OK"\n', ['SQL-5: shown as OK']],
  ['databases were left out', statistic('| 1 | a | 4 | 12 |', '| Total | 12 | 40 | 120 |'), []],
  [
    'those that are left exceed the total',
    statistic('| 1 | a | 41 | 12 |', '| Total | 12 | 40 | 120 |'),
    ['SQL-9: wrong total'],
  ],
  ['all databases are there', statistic('| 1 | a | 4 | 12 |', '| Total | 1 | 40 | 12 |'), ['SQL-9: wrong total']],
  ['a number is masked', statistic('| 1 | a | xx | 12 |', '| Total | 1 | 40 | 12 |', '2 rows in set'), []],
  ['the text ends within a number', 'DbId\tDbName\tTabletNum\n1\ta\t40\nTotal\t1\t4', []],
  ['backends may be missing', shares('1\t2\t>\t20.00 %', '2\t3\t>>\t30.00 %'), []],
  ['no total fits the shares', shares('1\t2\t>\t20.00 %', '2\t3\t>>\t60.00 %'), ['SQL-7: wrong share']],
  [
    'a row is too short for the client',
    `mysql> ${dead};\nERROR 2027 (HY000): Malformed packet`,
    ['SQL-1: cells and columns differ'],
  ],
  ['the login fails in the same words', '$ mysql -uroot\nERROR 2027 (HY000): Malformed packet', []],
  [
    'the right end is cut off within a number',
    '| DbId | TabletNum | ReplicaNum | Unhealthy\n| 1 | 4 | 12 | 3\n| Total | 4 | 12 | 1\n',
    [],
  ],
  [
    'a formatter has broken the lines',
    `mysql>\nSELECT *\nFROM information_schema.cluster_snapshot_jobs \\ G;\n${job('2026-05-29 04:26:50', 'FINISHED').replace(': automated', '\n: automated').replace('26:40', '26:41')}`,
    ['SN-16: time of the name'],
  ],
  ['times are of another zone', job('2026-05-29 04:26:50', 'FINISHED'), []],
  ['a time that has not come is the start of 1970', job('1970-01-01 08:00:00', 'SNAPSHOTING'), []],
  ['a job ends before it begins', job('2026-05-29 04:20:00', 'FINISHED'), ['SJ-5: finished before created']],
  ['the times are computed', `SELECT max(a) CREATED_TIME FROM t;\n${job('2026-05-29 04:20:00', 'FINISHED')}`, []],
])('%s', async (_what, text, expected) => {
  expect(failuresOf(await judged(text))).toEqual(expected);
});

test('rows that are too short are what the profile of a release expects', async () => {
  const text = `mysql> ${dead};\nERROR 2027 (HY000): Malformed packet`;
  expect(failuresOf(await judged(text, profiles['starrocks-3.4']))).toEqual([]);
});

test('a state of balance is judged by the edition that describes it', async () => {
  const state =
    '{"balanced":false,"maxBeId":1,"minBeId":2,"maxUsedPercent":0.1,"minUsedPercent":0.9,"type":"INTER_NODE_DISK_USAGE"}';
  const text = `StorageMedium\tClusterDiskBalanceStat\nHDD\t${state}\n`;
  expect(failuresOf(await judged(text, profiles['documented-4.0']))).toEqual(['BS-2: no extremes']);
  expect(await judged(text)).toMatchObject({ counterexamples: [], session: { judged: 0 } });
});

test('every answer and every other line is accounted for', async () => {
  const { session } = await judged(`Dear all,
| 7 | 8 | 9 |
mysql> SHOW PROC '/statistic';
+-------+-----------+
| DbId  | TabletNum |
+-------+-----------+
| 20001 | 16        |
| 20002 |
| Total | 99        |

mysql> SHOW FRONTENDS;
mysql> SHOW DATABASES;
+----------+
| Database |
+----------+
| shop     |
+----------+
mysql> ALTER USER a IDENTIFIED BY 'secret';
Query OK, 0 rows affected
`);
  expect(session).toEqual({
    lines: 19,
    answers: 3,
    judged: 1,
    judgedInPart: [{ reason: 'the table is cut off', lines: [4] }],
    notJudged: [
      { reason: 'what it shows proves nothing by itself', lines: [13] },
      { reason: 'the statement shows nothing', lines: [19] },
    ],
    notRead: [
      { reason: 'neither a statement nor an answer', lines: [1] },
      { reason: 'a row without the names of its columns above it', lines: [2] },
      { reason: 'a row that does not fit its columns', lines: [8] },
      { reason: 'a statement that no answer surely belongs to', lines: [11] },
    ],
  });
});

test.each([
  ['\n \n```\n```\n', /:1:1: it is empty/],
  ['[\n{"sql": "SHOW PROC 1"}\n]', /expected .* or one JSON object in each line/],
  ['\u007fELF\0\0', /:1:1: this is no text/],
])('%j is refused', (text, message) => {
  expect(() => read(text)).toThrow(message);
});
