import type { Outcome } from '../../../model/scenario.ts';
import { askRows, mustDo } from '../connection/ask.ts';
import type { Wire } from '../connection/wire.ts';
import { doubleQuoted, quoted, tableOf } from '../statements/quoting.ts';
import { ask, refused } from './ask.ts';

interface Parts {
  readonly wire: Wire;
  readonly home: string;
  /** Ends when the daemon that starts such jobs has had a round. */
  startJobs(): Promise<unknown>;
  /** Keeps the backends from converting these tablets, or lets them go on. */
  hold(tabletIds: readonly number[], isOn: boolean): Promise<void>;
}

/** The schema changes of the model, as real jobs. Their tasks are held until the job is cancelled, so the table keeps its tablets. */
export class SchemaChanges {
  readonly #parts: Parts;
  /** The tablets whose conversion is held, by table. */
  readonly #held = new Map<string, readonly number[]>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Refused if the job does not start at once: a table in WAITING_STABLE is repaired as usual, which the model does not know. */
  async begin(table: string, tabletIds: readonly number[]): Promise<Outcome> {
    const { wire, hold, startJobs } = this.#parts;
    const asked = await ask(wire, `ALTER TABLE ${tableOf(table, this.#parts.home)} SET ("bloom_filter_columns" = "k")`);
    if (asked.kind !== 'done') return asked;
    this.#held.set(table, tabletIds);
    await hold(tabletIds, true);
    await startJobs();
    const states = await this.#statesOfJobs(table);
    if (states.includes('WAITING_TXN') || states.includes('RUNNING')) return asked;
    if (states.includes('PENDING')) await mustDo(wire, this.#cancellation(table));
    await this.#release(table);
    return refused(`the schema change cannot start, since ${table} is not stable`);
  }

  /** Cancels the job of a table. */
  async end(table: string): Promise<Outcome> {
    const outcome = await ask(this.#parts.wire, this.#cancellation(table));
    await this.#release(table);
    return outcome;
  }

  /** Cancels all of them. */
  async endAll(): Promise<void> {
    for (const table of this.#held.keys()) await this.end(table);
  }

  async #statesOfJobs(table: string): Promise<readonly unknown[]> {
    const sql = `SHOW ALTER TABLE COLUMN FROM ${quoted(this.#parts.home)} WHERE TableName = ${doubleQuoted(table)}`;
    const { columns, rows } = await askRows(this.#parts.wire, sql);
    return rows.map((row) => row[columns.indexOf('State')]);
  }

  async #release(table: string): Promise<void> {
    await this.#parts.hold(this.#held.get(table) ?? [], false);
    this.#held.delete(table);
  }

  #cancellation(table: string): string {
    return `CANCEL ALTER TABLE COLUMN FROM ${tableOf(table, this.#parts.home)}`;
  }
}
