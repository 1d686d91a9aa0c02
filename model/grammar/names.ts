/**
 * The names and values from which generated statements are built.
 */

import type { Rules } from './patterns.ts';

/** Every object that is not inside a database has a name that begins so. */
export const GRAMMAR_PREFIX = 'g_';

/**
 * There are few names of each kind, so that successive statements often concern the same object.
 * The generator picks each entry of a list equally often, so a name that is repeated is picked more often.
 */
export const names: Rules = {
  database: ['g_db', 'g_other', 'g_other'],
  table: ['g_db.a', 'g_db.a', 'g_db.a', 'g_db.b', 'g_db.b', 'g_db.c', 'g_other.a'],
  partition: ['p1', 'p1', 'p2', 'p3'],
  view: ['g_db.v', 'g_db.v', 'g_other.w'],
  mv: ['g_db.m', 'g_db.m', 'g_db.m', 'g_db.n'],
  user: ['g_ann', 'g_ann', 'g_bob', 'g_ann@"127.0.0.%"'],
  role: ['g_reader', 'g_writer'],
  group: ['g_small', 'g_small', 'g_large'],
  catalog: ['g_lake', 'g_lake', 'g_pond'],
  volume: ['g_hot', 'g_hot', 'g_cold'],
};

/** Values that several subjects use. */
export const values: Rules = {
  flag: ['"true"', '"false"'],
  few: ['1', '2', '3'],
  comment: ['"first"', '"second"', '""'],
  /** A host of the simulated network that no backend gets. */
  nowhere: ['127.0.0.254:1'],
};
