import { analyzing } from '../replies/index.ts';
import type { Comparison, Expr, Literal } from '../sql/index.ts';
import { knownColumn, type TableDefinition } from './definition.ts';
import { isLike } from './like.ts';
import { textOfLiteral } from './literals.ts';
import type { Row } from './rows.ts';
import { scalarFunctions } from './scalarFunctions.ts';
import { textOfValue, truth, type Value } from './value.ts';

export { textOfValue, truth, type Value } from './value.ts';

/** What an expression is evaluated in. */
export interface EvaluationScope {
  /** The value of a column in a row; throws a refusal when there is no such column. */
  readonly column: (name: string, row: Row | undefined, table: string | null) => Value;
  /** The rows of the group, or the one row; the first stands for all where they agree. */
  readonly rows: readonly Row[];
  readonly variable: (name: string) => string | null;
  readonly call: (name: string) => Value | undefined;
}

/** The value of an expression; throws a refusal for names that are unknown. */
export function evaluate(expr: Expr, scope: EvaluationScope): Value {
  switch (expr.kind) {
    case 'literal':
      return literalValue(expr.literal);
    case 'column':
      return scope.column(expr.name, scope.rows[0], expr.qualifier);
    case 'variable':
      return scope.variable(expr.name);
    case 'userVariable':
      return scope.variable(`@${expr.name}`);
    case 'sum':
      return total(expr.terms.map(({ negative, value }) => ({ negative, value: evaluate(value, scope) })));
    case 'case':
      return chosen(expr, scope);
    case 'countAll':
      return BigInt(scope.rows.length);
    case 'function':
      return functionValue(expr, scope);
    case 'comparison':
      return compared(expr.operator, evaluate(expr.left, scope), evaluate(expr.right, scope));
    case 'like':
      return negatedIf(expr.negated, likeValue(evaluate(expr.operand, scope), evaluate(expr.pattern, scope)));
    case 'in':
      return negatedIf(expr.negated, amongValue(evaluate(expr.operand, scope), expr.list, scope));
    case 'isNull':
      return (evaluate(expr.operand, scope) === null) !== expr.negated;
    case 'not':
      return negatedIf(true, truth(evaluate(expr.operand, scope)));
    case 'and':
      return joined(expr.operands, scope, false);
    case 'or':
      return joined(expr.operands, scope, true);
  }
}

/** Reads columns of a table. */
export function tableColumn(definition: TableDefinition): EvaluationScope['column'] {
  return (name, row, table) => {
    const position = knownColumn(definition, name, 'field list', table);
    const cell = row?.[position] ?? null;
    const kind = definition.columns[position]?.type.kind;
    if (cell === null) return null;
    if (kind === 'integer') return BigInt(cell);
    return kind === 'double' || kind === 'decimal' ? Number(cell) : cell;
  };
}

/** Where nothing is read there are no columns. */
export function noColumn(name: string): Value {
  throw analyzing(`Column '${name}' cannot be resolved`, 'unknownColumn');
}

/** Whether an expression counts rows, so that it is about a group of them. */
export function isAggregate(expr: Expr): boolean {
  return expr.kind === 'countAll' || (expr.kind === 'function' && expr.name === 'count');
}

/** Negative, zero or positive as `left` sorts before, with or after `right`; null sorts before everything. */
export function order(left: Value, right: Value): number {
  if (left === null || right === null) return Number(left !== null) - Number(right !== null);
  return difference(left, right);
}

function literalValue(literal: Literal): Value {
  if (literal.type === 'boolean') return literal.value;
  if (literal.type === 'number') return /^-?\d+$/.test(literal.text) ? BigInt(literal.text) : Number(literal.text);
  return textOfLiteral(literal);
}

/** Whole numbers stay exact. */
function total(terms: readonly { readonly negative: boolean; readonly value: Value }[]): Value {
  const isExact = terms.every(({ value }) => typeof value === 'bigint');
  let exact = 0n;
  let sum = 0;
  for (const { negative, value } of terms) {
    if (value === null) return null;
    if (typeof value === 'bigint') exact += negative ? -value : value;
    sum += negative ? -Number(value) : Number(value);
  }
  return isExact ? exact : sum;
}

function chosen({ operand, branches, otherwise }: Extract<Expr, { kind: 'case' }>, scope: EvaluationScope): Value {
  const compare = operand === null ? undefined : evaluate(operand, scope);
  for (const { when, result } of branches) {
    const value = evaluate(when, scope);
    if (truth(compare === undefined ? value : compared('=', compare, value)) === true) return evaluate(result, scope);
  }
  return otherwise === null ? null : evaluate(otherwise, scope);
}

function functionValue(expr: Extract<Expr, { kind: 'function' }>, scope: EvaluationScope): Value {
  const [argument] = expr.args;
  if (expr.name === 'count' && argument !== undefined && expr.args.length === 1) {
    const counted = scope.rows.filter((row) => evaluate(argument, { ...scope, rows: [row] }) !== null);
    return BigInt(counted.length);
  }
  const compute = scalarFunctions[expr.name];
  const value =
    expr.args.length === 0 ? scope.call(expr.name) : compute?.(expr.args.map((arg) => evaluate(arg, scope)));
  if (value === undefined) throw analyzing(`Unknown function '${expr.name}'`, 'unknownFunction', expr.span);
  return value;
}

function compared(operator: Comparison, left: Value, right: Value): boolean | null {
  if (operator === '<=>') return order(left, right) === 0;
  if (left === null || right === null) return null;
  const by = difference(left, right);
  switch (operator) {
    case '=':
      return by === 0;
    case '!=':
      return by !== 0;
    case '<':
      return by < 0;
    case '<=':
      return by <= 0;
    case '>':
      return by > 0;
    case '>=':
      return by >= 0;
  }
}

/** Texts compare as texts, whole numbers exactly, everything else as numbers. */
function difference(left: NonNullable<Value>, right: NonNullable<Value>): number {
  const asTexts = typeof left === 'string' && typeof right === 'string';
  const exactly = typeof left === 'bigint' && typeof right === 'bigint';
  if (asTexts || exactly) return Number(left > right) - Number(left < right);
  const [first, second] = [Number(left), Number(right)];
  return Number(first > second) - Number(first < second);
}

function likeValue(operand: Value, pattern: Value): boolean | null {
  if (operand === null || pattern === null) return null;
  return isLike(textOfValue(operand) ?? '', textOfValue(pattern) ?? '');
}

function amongValue(operand: Value, list: readonly Expr[], scope: EvaluationScope): boolean | null {
  const found = list.map((item) => compared('=', operand, evaluate(item, scope)));
  return found.includes(true) ? true : found.includes(null) ? null : false;
}

function negatedIf(negated: boolean, value: boolean | null): boolean | null {
  return value === null ? null : value !== negated;
}

/** AND ends at the first false, OR at the first true; what is unknown stays unknown otherwise. */
function joined(operands: readonly Expr[], scope: EvaluationScope, ending: boolean): boolean | null {
  let unknown = false;
  for (const operand of operands) {
    const value = truth(evaluate(operand, scope));
    if (value === ending) return ending;
    unknown ||= value === null;
  }
  return unknown ? null : !ending;
}
