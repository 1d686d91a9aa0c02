import { isDeepStrictEqual } from 'node:util';
import { UnreliableError } from '../../../adapters/adapter.ts';
import { unreadable } from '../../../adapters/starrocks/connection/failures.ts';
import type { Answer, RowWidths, Wire, WireCell } from '../../../adapters/starrocks/connection/wire.ts';
import type { Simulation } from './simulation.ts';

/** As in `Views.java`. */
const marks = { answerEnd: '\x1d', rowStart: '\x1e', cellStart: '\x1f', null: '\\N', unchanged: '=', failed: '!' };
/** The number of any refusal. */
const REFUSED = 1064;

/** Answers SHOW statements from inside the JVM. An observation asks what the one before has asked, so all that is fetched in one turn. */
export class Views implements Wire {
  readonly #simulation: Pick<Simulation, 'order'>;
  readonly #answers = new Map<string, Answer>();
  /** The cells in the last answer to each statement, by the text of their row. Most rows stay when an answer changes. */
  readonly #rows = new Map<string, ReadonlyMap<string, readonly WireCell[]>>();
  readonly #current = new Set<string>();
  readonly #asked = new Set<string>();

  constructor(simulation: Pick<Simulation, 'order'>) {
    this.#simulation = simulation;
  }

  /**
   * Must come before each observation.
   * @param unchanged matches the statements whose last answers still hold
   */
  async refresh(unchanged?: RegExp): Promise<void> {
    for (const sql of this.#current) if (unchanged?.test(sql) !== true) this.#current.delete(sql);
    const likely = [...this.#asked].filter((sql) => !this.#current.has(sql));
    this.#asked.clear();
    if (likely.length > 0) await this.#fetch(likely);
  }

  async ask(sql: string, widths: RowWidths = 'even'): Promise<Answer> {
    this.#asked.add(sql);
    if (!this.#current.has(sql)) await this.#fetch([sql]);
    const answer = this.#answers.get(sql);
    if (answer === undefined) throw unreadable(sql, 'the agent has not answered');
    if (
      widths === 'even' &&
      answer.kind === 'rows' &&
      answer.rows.some(({ length }) => length !== answer.columns.length)
    )
      throw unreadable(sql, 'a row does not have one cell for each column');
    return answer;
  }

  /**
   * Reads the last observation again over the MySQL port.
   * @throws UnreliableError when that gives other answers
   */
  async expectSameBy(wire: Wire): Promise<void> {
    for (const sql of this.#asked) {
      const [inside, outside] = [this.#answers.get(sql), await wire.ask(sql, 'any')];
      if (outside.kind === 'error' ? inside?.kind === 'error' : isDeepStrictEqual(inside, outside)) continue;
      throw new UnreliableError(`${sql} gives another answer inside the JVM than over the MySQL port`);
    }
  }

  isOpen(): boolean {
    return true;
  }

  close(): void {}

  async #fetch(statements: readonly string[]): Promise<void> {
    const texts = (await this.#simulation.order('show', statements.join('\n'))).split(marks.answerEnd);
    for (const [nth, sql] of statements.entries()) {
      const text = texts[nth] ?? marks.failed;
      if (text !== marks.unchanged) this.#answers.set(sql, this.#answerIn(sql, text));
      this.#current.add(sql);
    }
  }

  #answerIn(sql: string, text: string): Answer {
    if (text.startsWith(marks.failed)) return { kind: 'error', errno: REFUSED, message: text.slice(1) };
    const lines = text.split(marks.rowStart);
    const known = this.#rows.get(sql);
    const next = new Map<string, readonly WireCell[]>();
    const rows = lines.slice(2).map((line) => {
      const cells = known?.get(line) ?? cellsIn(line).map((cell) => (cell === marks.null ? null : cell));
      next.set(line, cells);
      return cells;
    });
    this.#rows.set(sql, next);
    return { kind: 'rows', columns: cellsIn(lines[1] ?? ''), rows };
  }
}

function cellsIn(line: string): string[] {
  return line.split(marks.cellStart).slice(1);
}
