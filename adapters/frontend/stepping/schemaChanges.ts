import { SCENARIO_DATABASE } from '../../../model/replication/names.ts';
import type { Outcome } from '../../../model/scenario.ts';
import { askRows, mustDo } from '../../starrocks/connection/ask.ts';
import type { Wire } from '../../starrocks/connection/wire.ts';
import { doubleQuoted, quoted, tableOf } from '../../starrocks/statements/quoting.ts';
import type { Backends } from '../backends/backends.ts';
import { ask, refused } from '../unmodelled/ask.ts';
import type { Simulation } from './simulation.ts';

interface Parts {
  readonly wire: Wire;
  readonly simulation: Pick<Simulation, 'order'>;
  readonly backends: Pick<Backends, 'machines'>;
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
    const { wire, simulation } = this.#parts;
    const asked = await ask(
      wire,
      `ALTER TABLE ${tableOf(table, SCENARIO_DATABASE)} SET ("bloom_filter_columns" = "k")`,
    );
    if (asked.kind !== 'done') return asked;
    this.#held.set(table, tabletIds);
    this.#hold(table, true);
    // The handler of such jobs has its round now, so that no time passes in this command.
    await simulation.order('wake', '(?i).*schema.?change.*');
    const states = await this.#statesOfJobs(table);
    if (states.includes('WAITING_TXN') || states.includes('RUNNING')) return asked;
    if (states.includes('PENDING')) await mustDo(wire, cancellation(table));
    this.#release(table);
    return refused(`the schema change cannot start, since ${table} is not stable`);
  }

  /** Cancels the job of a table. */
  async end(table: string): Promise<Outcome> {
    const outcome = await ask(this.#parts.wire, cancellation(table));
    this.#release(table);
    return outcome;
  }

  /** Cancels all of them. */
  async endAll(): Promise<void> {
    for (const table of this.#held.keys()) await this.end(table);
  }

  async #statesOfJobs(table: string): Promise<readonly unknown[]> {
    const sql = `SHOW ALTER TABLE COLUMN FROM ${quoted(SCENARIO_DATABASE)} WHERE TableName = ${doubleQuoted(table)}`;
    const { columns, rows } = await askRows(this.#parts.wire, sql);
    return rows.map((row) => row[columns.indexOf('State')]);
  }

  #release(table: string): void {
    this.#hold(table, false);
    this.#held.delete(table);
  }

  #hold(table: string, isOn: boolean): void {
    for (const { switches } of this.#parts.backends.machines)
      switches.turn('holdAlters', isOn, this.#held.get(table) ?? []);
  }
}

function cancellation(table: string): string {
  return `CANCEL ALTER TABLE COLUMN FROM ${tableOf(table, SCENARIO_DATABASE)}`;
}
