import { memoized } from '../util/memo.ts';
import { privileges, resourceGroups, users } from './access.ts';
import { partitionClauses, tableClauses } from './clauses.ts';
import { catalogs, loadJobs, tasks, volumes } from './external.ts';
import { names, values } from './names.ts';
import { derives, type Pattern, parsed, type Rules } from './patterns.ts';
import { alterJobs, placement, tableKinds, writes } from './storage.ts';
import type { Subject } from './subject.ts';
import { columns, databases, partitions, properties, schemaChanges, tables } from './tables.ts';
import { materializedViews, views } from './views.ts';

/** What statements are about. */
export const subjects = {
  ...{ volumes, materializedViews, properties, loadJobs, partitions, users, columns },
  ...{ resourceGroups, tables, privileges, views, databases, catalogs, tasks, schemaChanges },
} satisfies Record<string, Subject>;

/** It comes before the openings of subjects, which need a database and a table. */
export const commonOpening = ['CREATE DATABASE g_db', 'CREATE TABLE g_db.a (<columns>) <ranges> <hashed>'];

/** It is of no subject, since a frontend takes it only while nothing lies on that volume. */
export const DROP_BUILTIN_VOLUME = 'DROP STORAGE VOLUME builtin_storage_volume';

/** The first six are drawn only by a comparison, which needs no list of the bugs that they meet in unchanged builds. */
const all: readonly Subject[] = [
  writes,
  alterJobs,
  tableKinds,
  placement,
  partitionClauses,
  tableClauses,
  ...Object.values(subjects),
];

/** What a comparison of frontends with backends draws. */
export const subjectsToCompare = all.filter(({ onlyWith }) => onlyWith !== 'sharedData');

const rules: Rules = Object.assign({}, names, values, ...all.map((subject) => subject.rules));

/** Every pattern of a whole statement. */
export const statementPatterns: readonly string[] = [
  ...new Set([...commonOpening, DROP_BUILTIN_VOLUME, ...all.flatMap((each) => [...each.opening, ...each.statements])]),
];

/** A pattern with the rules of the grammar filled in. */
export function patternOf(text: string): Pattern {
  return parsed(text, rules);
}

const anyOf = memoized((texts: readonly string[]): Pattern => [{ among: texts.map(patternOf) }]);

/** Whether the grammar derives exactly this text. */
export function isDerivable(sql: string): boolean {
  return derives(anyOf(statementPatterns), sql);
}

/** The statements of the grammar that lack one stretch of this one, the shortest first. */
export function shorterStatements(sql: string): readonly string[] {
  if (!isDerivable(sql)) return [];
  const cuts = [...sql.matchAll(/[ ,)]|$/g)].map(({ index }) => index);
  const texts = cuts.flatMap((from, nth) => cuts.slice(nth + 1).map((to) => sql.slice(0, from) + sql.slice(to)));
  return [...new Set(texts)].filter(isDerivable).sort((one, other) => one.length - other.length);
}
