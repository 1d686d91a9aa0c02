import { names } from './names.ts';

/** Statements that change nothing, by the kind of object for which `#` stands. Their answers hold no times. */
const questions: Readonly<Record<string, readonly string[]>> = {
  database: ['SHOW TABLES FROM #', 'SHOW CREATE DATABASE #'],
  table: [
    'SHOW CREATE TABLE #',
    'EXPLAIN INSERT INTO # SELECT * FROM #',
    // Materialized views of the grammar can answer these.
    'EXPLAIN SELECT k FROM #',
    'EXPLAIN SELECT k, d, sum(v) FROM # GROUP BY k, d',
  ],
  view: ['SHOW CREATE VIEW #'],
  mv: ['SHOW CREATE MATERIALIZED VIEW #'],
  user: ['SHOW GRANTS FOR #', 'SHOW AUTHENTICATION FOR #'],
  role: ['SHOW GRANTS FOR ROLE #'],
  group: ['SHOW RESOURCE GROUP #'],
  catalog: ['SHOW CREATE CATALOG #'],
  volume: ['DESC STORAGE VOLUME #'],
};

const all = [
  ...Object.entries(questions).flatMap(([kind, texts]) =>
    [...new Set(names[kind])].flatMap((name) => texts.map((text) => ({ name, sql: text.replaceAll('#', name) }))),
  ),
  { name: 'd1.t1', sql: 'EXPLAIN SELECT p, k, v FROM d1.t1' },
];

/** What shows the objects that these statements name. No scenario draws it: it is asked to measure harm. */
export function questionsAbout(statements: readonly string[]): readonly string[] {
  return all.filter(({ name }) => statements.some((sql) => sql.includes(name))).map(({ sql }) => sql);
}

/** Whether it is exactly one of the questions. */
export function isQuestion(text: string): boolean {
  return all.some(({ sql }) => sql === text);
}
