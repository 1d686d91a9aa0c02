import type { Session, SessionAnswer } from '../../../fixtures/runs/session.ts';
import type { Command, Outcome, ResultSet } from '../../../model/scenario.ts';
import type { Answer, Condition, Subject } from '../../../properties/operations/index.ts';
import { type Expr, parseStatement, type Statement, type TableName } from '../../server/sql/index.ts';
import { type KnownView, viewsWith } from './views.ts';

/** An answer of a session with what it is about. */
export interface ShownAnswer {
  readonly source: SessionAnswer;
  /** The command that its statement stands for, and how that ended; absent when no scenario has such a command. */
  readonly step?: { readonly command: Command; readonly outcome: Outcome };
  /** Absent when it is of no known view, or has shown nothing. */
  readonly answer?: Answer;
  /** Its statement was not understood, and may have asked for only some rows. */
  readonly isObscure?: true;
}

/** What was asked, as far as an answer can be judged by it. */
interface Asked extends Pick<Answer, 'subject' | 'conditions' | 'limit' | 'path'> {
  readonly command?: Command;
}

/** The error of a mysql client that has got a row with too few cells. */
const MALFORMED_PACKET = 2027;

/** Each answer of a session, with the view that its statement or its columns tell. */
export function shownIn({ answers, isCopied }: Session): readonly ShownAnswer[] {
  /** Where only the cells of an answer were recorded, its columns are those of the statement of the same kind before it. */
  const known = new Map<Command['do'] | undefined, readonly string[]>();
  const statements = new Map<string, Asked | undefined>();
  return answers.map((source) => {
    const { sql = '', error } = source;
    if (!statements.has(sql)) statements.set(sql, askedBy(sql));
    const asked = statements.get(sql);
    if (error !== undefined) return refusedIn(source, error, asked);
    const result = resultOf(source, known.get(asked?.command?.do) ?? []);
    if (result === undefined) return { source };
    if (result.columns.length > 0) known.set(asked?.command?.do, result.columns);
    return listedIn(source, result, asked, isCopied === true);
  });
}

/** Whether an answer with these columns is one that the statement gives. */
export function mayAnswer(sql: string, columns: readonly string[]): boolean {
  const subject = askedBy(sql)?.subject;
  return viewsWith(columns).some((view) => view.subject === subject);
}

function refusedIn(source: SessionAnswer, error: NonNullable<SessionAnswer['error']>, asked?: Asked): ShownAnswer {
  if (asked?.command === undefined) return { source };
  const step = { command: asked.command, outcome: { kind: 'refused', message: error.message } } as const;
  if (error.errno !== MALFORMED_PACKET) return { source, step };
  const result = { columns: [], rows: [] };
  return { source, step, answer: { ...asked, result, count: undefined, isCopied: true, isMalformed: true } };
}

/** The columns decide what a copied answer is about: the statement above it may be that of an answer which was left out. */
function listedIn(source: SessionAnswer, result: ResultSet, said: Asked | undefined, isCopied: boolean): ShownAnswer {
  const views = viewsWith(result.columns);
  const own = views.find(({ subject }) => subject === said?.subject);
  const isTrusted = own !== undefined || !isCopied || result.columns.length === 0 || said?.subject === 'computed';
  const view = own ?? (views.every(({ subject }) => subject === views[0]?.subject) ? views[0] : undefined);
  const asked = (isTrusted ? said : undefined) ?? (view === undefined ? undefined : about(view.subject));
  if (asked === undefined) return { source };
  const isObscure = said === undefined && /\b(?:WHERE|LIMIT)\b/i.test(source.sql ?? '');
  const count = isCopied ? source.count : result.rows.length;
  const { command } = asked;
  return {
    source,
    ...(command === undefined ? {} : { step: { command, outcome: { kind: 'listed', results: [result] } } }),
    answer: { ...asked, result: respelled(result, view), count: isObscure ? undefined : count, isCopied },
    ...(isObscure ? { isObscure } : {}),
  };
}

function respelled({ columns, rows }: ResultSet, view: KnownView | undefined): ResultSet {
  return { columns: columns.map((name) => view?.names.get(name.toLowerCase()) ?? name), rows };
}

function askedBy(sql: string): Asked | undefined {
  if (!/\b(?:SHOW|SELECT)\b/i.test(sql)) return undefined;
  // Some forks take these statements without ADMIN.
  const parsed = parseStatement(sql.replace(/^(?=SHOW\s+REPLICA\b)/i, 'ADMIN '), []);
  if (parsed.ok) return askedIn(parsed.statement);
  return /^SELECT\b(?!\s+\*)/i.test(sql) ? about('computed') : undefined;
}

const subjectsByPath: readonly (readonly [RegExp, Subject])[] = [
  [/^\/statistic$/, 'statistic'],
  [/^\/cluster_balance\/(?:pending|running|history)_tablets$/, 'tasks'],
  [/^\/cluster_balance\/working_slots$/, 'slots'],
  [/^\/cluster_balance\/(?:balance_stat|cluster_load_stat)|^\/dbs\/[^/]+\/[^/]+\/partitions\/[^/]+$/, 'balance'],
];

/** The documented statements that show something. */
function askedIn(statement: Statement): Asked | undefined {
  switch (statement.kind) {
    case 'adminShowReplicaStatus':
      return about('replicaStatus', { do: 'showReplicaStatus', table: nameOf(statement.table) }, statement.where);
    case 'adminShowReplicaDistribution':
      return about('distribution', { do: 'showReplicaDistribution', table: nameOf(statement.table) });
    case 'showTablets': {
      const { table, where, limit } = statement;
      const asked = about('tablets', { do: 'showTablets', table: nameOf(table) }, where);
      return limit === null ? asked : { ...asked, limit: limit.count };
    }
    case 'showTablet':
      return about('other', { do: 'showTablet', table: 'unknown', partition: 'unknown', bucket: 0 });
    case 'showProc':
      return askedOfPath(statement.path);
    case 'select':
      return about(selectedBy(statement));
    default:
      return about('other');
  }
}

function askedOfPath(written: string): Asked {
  const path = written.replace(/\/$/, '');
  const subject = subjectsByPath.find(([pattern]) => pattern.test(path))?.[1] ?? 'other';
  const command: Command = subject === 'statistic' ? { do: 'showStatistic' } : { do: 'showProc', path: written };
  return { ...about(subject, command), path };
}

const subjectsByTable: ReadonlyMap<string, Subject> = new Map([
  ['cluster_snapshots', 'snapshots'],
  ['cluster_snapshot_jobs', 'snapshotJobs'],
]);

/** Only rows that are shown as they are stored say something about the system. */
function selectedBy({ from, items, groupBy }: Extract<Statement, { kind: 'select' }>): Subject {
  const arePlain = items.every((item) => item.kind === 'star' || (item.expr.kind === 'column' && item.alias === null));
  if (from === null || from.joins.length > 0 || groupBy.length > 0 || !arePlain) return 'computed';
  return subjectsByTable.get(from.table.table.toLowerCase()) ?? 'computed';
}

function about(subject: Subject, command?: Command, where: Expr | null = null): Asked {
  return {
    subject,
    conditions: where === null ? [] : conditionsIn(where),
    ...(command === undefined ? {} : { command }),
  };
}

function nameOf({ database, table }: TableName): string {
  return database === null ? table : `${database}.${table}`;
}

/** Comparisons that every row must fulfil; what is said in another way is left out. */
function conditionsIn(where: Expr): readonly Condition[] {
  if (where.kind === 'and') return where.operands.flatMap(conditionsIn);
  if (where.kind === 'in') return conditionOn(where.operand, where.list, where.negated);
  if (where.kind !== 'comparison' || (where.operator !== '=' && where.operator !== '!=')) return [];
  return conditionOn(where.left, [where.right], where.operator === '!=');
}

function conditionOn(column: Expr, constants: readonly Expr[], isNegated: boolean): readonly Condition[] {
  const values = constants.flatMap(textOfConstant);
  if (column.kind !== 'column' || values.length < constants.length) return [];
  return [{ column: column.name, values, isNegated }];
}

function textOfConstant(constant: Expr): readonly string[] {
  if (constant.kind !== 'literal') return [];
  const { literal } = constant;
  if (literal.type === 'number') return [literal.text];
  return literal.type === 'string' ? [literal.value] : [];
}

function resultOf(line: SessionAnswer, known: readonly string[]): ResultSet | undefined {
  const { columns, rows, raw_row_packets: packets } = line;
  if (packets !== undefined) return known.length === line.column_count ? { columns: known, rows: packets } : undefined;
  if (rows === undefined || (columns === undefined && rows.length > 0)) return undefined;
  return { columns: (columns ?? []).map((column) => (typeof column === 'string' ? column : column.name)), rows };
}
