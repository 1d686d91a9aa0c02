import { expect, test } from 'vitest';
import { recordingIn } from './recording.ts';

const columns = ['BeId', 'PathHash', 'AvailSlots'];
const rows = [
  ['1', '-4400000000000010011', '8'],
  ['2', '7', null],
];
const objects = rows.map((row) => Object.fromEntries(columns.map((name, nth) => [name, row[nth]])));
const meta = columns.map((name) => ({ name, type: 'varchar' }));
const sql = "SHOW PROC '/cluster_balance/working_slots'";
const lines = (values: readonly unknown[]): string => values.map((value) => JSON.stringify(value)).join('\n');

function answersIn(text: string) {
  const recording = recordingIn('export', Buffer.from(`${text}\n`));
  return recording.form === 'session' ? recording.answers : [];
}

test.each([
  ['a list of objects, as /api/show_proc answers', JSON.stringify(objects)],
  ['the same over many lines', JSON.stringify(objects, null, 2)],
  ['the same with numbers', JSON.stringify(objects).replace(/"(-?\d+)"/g, '$1')],
  ['one object in each line', lines(objects)],
  ['lists under a list of names', JSON.stringify([columns, ...rows])],
  ['rows under the statement', JSON.stringify({ [sql]: objects }, null, '\t')],
  ['columns beside rows', JSON.stringify({ meta, data: rows.map((row) => ({ row })), statistics: {} })],
  ['the same in a wrapper', JSON.stringify({ code: 0, data: { column_names: columns, rows } }, null, 1)],
  [
    'the stream of the HTTP SQL API',
    lines([{ connectionId: 7 }, { meta }, ...rows.map((data) => ({ data })), { statistics: {} }]),
  ],
  ['the objects of MySQL Shell', JSON.stringify({ hasData: true, rows: objects, warnings: [] }, null, 4)],
  ['what curl has printed', `$ curl 'fe:8030/api/show_proc?path=/x'\n${JSON.stringify(objects, null, 2)}\nAny idea?`],
  ['what jq has printed', `$ jq '.[]' slots.json\n${objects.map((row) => JSON.stringify(row, null, 2)).join('\n')}`],
  ['a data frame', `   ${columns.join('  ')}\n0  1  -4400000000000010011  8\n1  2  7  NULL`],
  ['the same as CSV', `,${columns.join()}\n0,1,-4400000000000010011,8\n1,2,7,NULL`],
  ['rows in single quotes', `# ${columns.join(', ')}\n'1', '-4400000000000010011', '8'\n'2', '7', NULL`],
])('%s is read', (_shape, text) => {
  expect(answersIn(text)).toMatchObject([{ columns, rows }]);
});

test('a row of CSV may begin with a name, and a sentence below it is no row', () => {
  expect(
    answersIn('Key,Value,Type\nheartbeat_retry_times,3,int\ndisable_balance,true,boolean\nSo 1, 2, 3 fail'),
  ).toMatchObject([
    {
      rows: [
        ['heartbeat_retry_times', '3', 'int'],
        ['disable_balance', 'true', 'boolean'],
      ],
    },
  ]);
});

test('a statement beside the rows is theirs, also where there is no row', () => {
  expect(answersIn(JSON.stringify({ [`${sql};`]: objects, 'SHOW BACKENDS': [] }))).toMatchObject([
    { sql, count: 2 },
    { sql: 'SHOW BACKENDS', rows: [] },
  ]);
});

test('JSON without rows is not said to be cut off', () => {
  expect(() => answersIn(JSON.stringify({ name: 'x' }, null, 2))).toThrow('no statement and no answer');
});
