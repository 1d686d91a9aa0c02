import type { Param } from '../protocol/index.ts';
import { tokenize } from './lexer.ts';
import { bindParams, placeholders } from './params.ts';
import { type ParseResult, parseTokens } from './parser.ts';

export type * from './clusterStatement.ts';
export type { ParseFailure } from './failure.ts';
export { maxNesting, maxTokens } from './lexer.ts';
export type { ParseResult } from './parser.ts';
export type * from './statement.ts';
export type * from './syntax.ts';

/** A client that watches a cluster sends the same few short statements after every command, so these are parsed once. */
const kept = new Map<string, ParseResult>();
const MOST_KEPT = 1_000;
const LONGEST_KEPT = 300;

/**
 * Reads one statement of the StarRocks SQL subset that the reference server understands. Pure; never throws.
 * @param sql the statement, of any origin, with at most one `;` at its end
 * @param params one value for each `?`, in order
 * @returns the statement, or the 1-based position and one sentence for the first thing that is wrong
 */
export function parseStatement(sql: string, params: readonly Param[]): ParseResult {
  if (params.length > 0 || sql.length > LONGEST_KEPT) return parseAnew(sql, params);
  const result = kept.get(sql) ?? parseAnew(sql, params);
  if (kept.size >= MOST_KEPT) kept.clear();
  kept.set(sql, result);
  return result;
}

function parseAnew(sql: string, params: readonly Param[]): ParseResult {
  const lexed = tokenize(sql);
  if (!lexed.ok) return lexed;
  const bound = bindParams(lexed.tokens, params);
  return bound.ok ? parseTokens(sql, bound.tokens) : bound;
}

/**
 * Counts the `?` of a statement, which a server must tell before any value is bound. Quotes and comments hide a `?`.
 * @param sql the statement, of any origin; what is none has no `?`, and is refused when it is run
 */
export function countPlaceholders(sql: string): number {
  const lexed = tokenize(sql);
  return lexed.ok ? placeholders(lexed.tokens) : 0;
}
