import type { Remark, SessionAnswer } from '../../../fixtures/runs/session.ts';
import type { Printed } from './printed.ts';
import type { Typed } from './typed.ts';

/** So many statements may stand together before their answers. */
const MOST_WAITING = 20;

/** What a client says between a statement and its answer. */
const chatter =
  /^(?:mysql: |mariadb: |Warning|Enter password|Connection id|Current database|Reading table|You can turn off|ERROR: ?$|No query specified|Defaulted container)/i;
const reconnection = /Trying to reconnect/;

/** What people write between a statement and its answer, unless they turn to something else. */
const introduction =
  /\b(?:results?|output|return|give|show|get|got|print|example|response|answer|see|says?|real|actual)|结果|返回|输出|如下/i;
const turn = /\b(?:without|but|other|another|nothing|empty|instead|expected|should)\b/i;

/** Whether an answer with these columns may be that of a statement. It is asked only where several statements wait. */
export type MayAnswer = (sql: string, columns: readonly string[]) => boolean;

interface Asked {
  readonly line: number;
  readonly sql: string;
  readonly isFiltered?: boolean;
}

/**
 * The statements that have no answer yet. An answer gets one of them only where that is sure: judged by the WHERE of another
 * statement, a sound system would be accused.
 */
export class Waiting {
  readonly #answers: SessionAnswer[];
  readonly #remarks: Remark[];
  readonly #mayAnswer: MayAnswer;
  #asked: readonly Asked[] = [];
  #where: Typed['where'] = 'text';

  /** Both lists are filled as the text is read. */
  constructor(answers: SessionAnswer[], remarks: Remark[], mayAnswer: MayAnswer) {
    this.#mayAnswer = mayAnswer;
    this.#answers = answers;
    this.#remarks = remarks;
  }

  ask(line: number, { statements, where, isFiltered = false }: Typed): void {
    if (where !== 'text' || this.#where !== 'text') this.end();
    this.#where = where;
    this.#asked = [...this.#asked, ...statements.map((sql) => ({ line, sql, isFiltered }))];
    this.#giveUp(this.#asked.length - MOST_WAITING);
  }

  answer(line: number, answer: Printed['answer']): void {
    const nth = this.#answered(answer);
    const { sql, isFiltered } = this.#asked[nth] ?? {};
    const mayLackRows = isFiltered === true && answer.rows !== undefined && answer.count === undefined;
    this.#giveUp(nth < 0 ? this.#asked.length : nth);
    this.#asked = this.#asked.slice(1);
    this.#answers.push({
      line,
      ...(sql === undefined ? {} : { sql }),
      ...(mayLackRows ? { gap: 'its rows went through a filter' } : {}),
      ...answer,
    });
  }

  /** A line that is neither a statement nor an answer. */
  pass(text: string, isPrompt: boolean): void {
    const last = this.#answers.at(-1);
    // The client sends the statement again.
    if (reconnection.test(text) && last?.sql !== undefined && last.error !== undefined)
      this.#asked = [{ line: last.line, sql: last.sql }, ...this.#asked].slice(0, MOST_WAITING);
    else if (isPrompt || !(chatter.test(text) || (introduction.test(text) && !turn.test(text))))
      this.#giveUp(this.#asked.length);
  }

  /** No more answers follow for those that wait. In batch output, that is how an answer without rows looks. */
  end(): void {
    const [echoed] = this.#where === 'echo' ? this.#asked : [];
    if (echoed !== undefined) this.answer(echoed.line, { rows: [], count: 0 });
    this.#giveUp(this.#asked.length);
  }

  /** Which of the waiting statements has this answer; -1 when nobody can tell. */
  #answered({ columns }: Printed['answer']): number {
    const asked = this.#asked;
    const isInTurn = this.#where !== 'text';
    if (asked.length === 1) return 0;
    if (columns === undefined) return isInTurn && asked.length > 0 ? 0 : -1;
    const fitting = asked.filter(({ sql }) => this.#mayAnswer(sql, columns));
    const [first] = fitting;
    return first !== undefined && (isInTurn || fitting.length === 1) ? asked.indexOf(first) : -1;
  }

  #giveUp(count: number): void {
    if (count <= 0) return;
    for (const { line } of this.#asked.slice(0, count))
      this.#remarks.push({ line, reason: 'a statement that no answer surely belongs to' });
    this.#asked = this.#asked.slice(count);
  }
}
