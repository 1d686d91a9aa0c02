import { expect, test } from 'vitest';
import { Transcriber } from './transcriber.ts';

test('a transcript has the statements of each command, and none that only observes', async () => {
  const transcriber = new Transcriber();
  const send = (sql: string): void => transcriber.hear(sql, { kind: 'ok', info: '' }, 0);
  const session = transcriber.following({
    apply: async (command) => {
      for (const sql of command.do === 'query' ? ['SELECT 1'] : ['DROP TABLE t1', 'SHOW TABLES']) send(sql);
      return { kind: 'done' };
    },
    observe: () => expect.unreachable(),
    close: () => expect.unreachable(),
  });
  await session.apply({ do: 'dropTable', table: 't1' }, []);
  await session.apply({ do: 'query', table: 't1' }, []);
  send('SHOW BACKENDS');
  expect(transcriber.transcript('', []).statements).toEqual([[], [{ sql: 'DROP TABLE t1' }], [{ sql: 'SELECT 1' }]]);
});

test('it has the settings in force, without keys', () => {
  const { configuration } = new Transcriber().transcript('', ['a = 1', 'aws_s3_secret_key = mine', 'a=2']);
  expect(configuration).toEqual(['a=2', 'aws_s3_secret_key = ***']);
});
