import { TargetError } from '../../../adapters/adapter.ts';
import type { Wire } from '../../../adapters/starrocks/connection/wire.ts';
import type { Statement } from '../../../model/commands/inspected.ts';
import { isDerivable } from '../../../model/grammar/grammar.ts';
import { GRAMMAR_PREFIX } from '../../../model/grammar/names.ts';
import { isQuestion } from '../../../model/grammar/questions.ts';
import type { Outcome } from '../../../model/scenario.ts';

/** Why a statement is not run; undefined when it is. Anybody may have written it, and SQL can run code and reach hosts. */
export function statementRefusal({ sql }: Statement): string | undefined {
  return isDerivable(sql) || isQuestion(sql)
    ? undefined
    : 'holds a statement that the grammar of this kit does not derive';
}

/**
 * Runs a statement. A release may refuse any.
 * @throws TargetError `unable` if it is not of the grammar
 */
export async function runStatement(statement: Statement, wire: Pick<Wire, 'ask'>): Promise<Outcome> {
  const why = statementRefusal(statement);
  if (why !== undefined) throw new TargetError('unable', `the scenario ${why}`);
  const answer = await wire.ask(statement.sql, 'any');
  if (answer.kind === 'rows' && isQuestion(statement.sql))
    return { kind: 'listed', results: [{ columns: answer.columns, rows: answer.rows }] };
  return answer.kind === 'error' ? { kind: 'refused', message: answer.message } : { kind: 'done' };
}

/** Hides the rows that begin with an object of the grammar. The kit can read only tables and users of its own shape. */
export function withoutGrammarObjects(wire: Wire): Wire {
  const name = new RegExp(`^'?${GRAMMAR_PREFIX}`);
  return {
    ask: async (sql, widths) => {
      const answer = await wire.ask(sql, widths);
      if (answer.kind !== 'rows') return answer;
      return { ...answer, rows: answer.rows.filter(([first]) => !name.test(first ?? '')) };
    },
    isOpen: () => wire.isOpen(),
    close: () => wire.close(),
  };
}
