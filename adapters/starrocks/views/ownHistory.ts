import { setTimeout } from 'node:timers/promises';
import { memoized } from '../../../model/util/memo.ts';
import { type TaskRow, tasksView } from '../../../model/views/replication.ts';
import { unlessSame } from '../../observing/same.ts';
import { askRows } from '../connection/ask.ts';
import type { Answer, Wire } from '../connection/wire.ts';
import { neededOfTasks } from './needed.ts';
import { createRowReader } from './rowCache.ts';

const SHOW_HISTORY = "SHOW PROC '/cluster_balance/history_tablets'";

/** The time that the scheduler gets to complete a row of the history, on a busy machine. */
const FILING_MS = 200;

/** The ended tasks of one scenario, collected from a history that all tablets of a running cluster share. */
export class OwnHistory {
  /** All rows that were read. They stay here when the tasks of others push them out of the cluster's history. */
  rows: readonly TaskRow[] = [];
  /** How often the whole history was replaced between two readings. */
  gaps = 0;
  readonly #decode = createRowReader(tasksView, neededOfTasks);
  #halfFiled: ReadonlySet<TaskRow> = new Set();
  #lastTasks: ReadonlySet<string> | undefined;

  /**
   * Adds the tasks of these tablets that have ended so far. The scheduler moves a task to the history before it sets its state and its end,
   * so a row without them is read again: left out, its task would be in no list.
   * @param limit how many rows the history keeps
   */
  async read(wire: Wire, tablets: ReadonlySet<string>, limit: number): Promise<void> {
    if (tablets.size === 0 || (await this.#readOnce(wire, tablets, limit)) === 'complete') return;
    await setTimeout(FILING_MS);
    await this.#readOnce(wire, tablets, limit);
  }

  async #readOnce(wire: Wire, tablets: ReadonlySet<string>, limit: number): Promise<'complete' | 'incomplete'> {
    const answer = await askRows(wire, SHOW_HISTORY);
    const [earlier, tasks] = [this.#lastTasks, tasksIn(answer)];
    if (earlier !== undefined && answer.rows.length >= limit && ![...tasks].some((task) => earlier.has(task)))
      this.gaps += 1;
    this.#lastTasks = tasks;
    // Most rows are of other tablets, and are not decoded.
    const at = answer.columns.indexOf('TabletId');
    const rows = answer.rows.filter((row) => at < 0 || tablets.has(row[at] ?? ''));
    const listed = this.#settled(this.#decode(SHOW_HISTORY, { ...answer, rows }));
    const still = new Set(listed);
    this.rows = unlessSame(this.rows, [...this.rows.filter((row) => !still.has(row)), ...listed]);
    return listed.length === rows.length ? 'complete' : 'incomplete';
  }

  /** A row without a final state or an end counts once it has been read twice. */
  #settled(rows: readonly TaskRow[]): readonly TaskRow[] {
    const before = this.#halfFiled;
    this.#halfFiled = new Set(
      rows.filter(({ State, Finished }) => Finished === null || State === 'PENDING' || State === 'RUNNING'),
    );
    return rows.filter((row) => before.has(row) || !this.#halfFiled.has(row));
  }
}

/** The identities of the tasks in an answer, which concurrent scenarios share. */
const tasksIn = memoized(({ columns, rows }: Extract<Answer, { kind: 'rows' }>): ReadonlySet<string> => {
  const [tablet, created] = [columns.indexOf('TabletId'), columns.indexOf('Create')];
  return new Set(rows.map((row) => `${row[tablet]}@${row[created]}`));
});
