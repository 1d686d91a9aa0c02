import type { Duplex } from 'node:stream';
import type { Answer, RowWidths, Wire } from '../../../../adapters/starrocks/connection/wire.ts';
import { clusterSnapshotJobsView, clusterSnapshotsView } from '../../../../model/views/snapshot.ts';
import type { Life } from '../../backends/machine.ts';
import { viewRows } from '../../backends/views.ts';
import type { Jvm } from '../../stepping/jvm.ts';
import { Views } from '../../stepping/views.ts';
import { needed } from '../../wire/fields.ts';
import { bool, encode, struct, text } from '../../wire/thrift.ts';
import { callThrift } from '../../wire/thriftCalls.ts';

/** A `TUserIdentity`. */
const user = encode(struct({ name: needed(1, text), host: needed(2, text), isDomain: needed(3, bool) }), {
  name: 'root',
  host: '%',
  isDomain: false,
});
const allColumns = new Map([
  ['cluster_snapshots', Object.keys(clusterSnapshotsView.columns)],
  ['cluster_snapshot_jobs', Object.keys(clusterSnapshotJobsView.columns)],
]);

/**
 * Answers the statements of an observation without planning queries, which would take most of a run's time. SHOW runs inside the JVM,
 * `information_schema` is asked for as a compute node does it, and a table is read only once until it is forgotten.
 */
export class Shortcut implements Wire {
  readonly jvm: Jvm;
  readonly views: Views;
  readonly #call: Life['call'];
  readonly #contents = new Map<string, Answer>();

  /** @param connect opens a connection to the frontend's Thrift service */
  constructor(jvm: Jvm, connect: () => Duplex) {
    this.jvm = jvm;
    this.views = new Views(jvm.simulation);
    this.#call = (method, argument) => callThrift(connect(), method, { argument });
  }

  /** These tables are read again; all of them when none is named. */
  forget(table = ''): void {
    for (const sql of this.#contents.keys()) if (sql.includes(table)) this.#contents.delete(sql);
  }

  async ask(sql: string, widths?: RowWidths): Promise<Answer> {
    if (!sql.startsWith('SELECT')) return this.views.ask(sql, widths);
    const [, columns = '', view] = /^SELECT (.*) FROM information_schema\.(\w+)$/.exec(sql) ?? [];
    if (view !== undefined)
      return this.#rows(view, allColumns.get(view) ?? columns.split(', ')).catch(() => this.jvm.observingWire.ask(sql));
    const answer = this.#contents.get(sql) ?? (await this.jvm.observingWire.ask(sql));
    if (answer.kind === 'rows') this.#contents.set(sql, answer);
    return answer;
  }

  isOpen(): boolean {
    return true;
  }

  close(): void {}

  async #rows(name: string, columns: readonly string[]): Promise<Answer> {
    const rows = await this.jvm.simulation.until(viewRows({ name, user }, { call: this.#call }), false);
    return {
      kind: 'rows',
      columns,
      rows: rows.map((row) => columns.map((column) => row[column.toLowerCase()]?.toString() ?? null)),
    };
  }
}
