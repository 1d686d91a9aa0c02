import type { Command, CreateTable, Outcome } from '../../../model/scenario.ts';
import type { TableLook } from '../../observing/look.ts';
import type { Wire } from '../connection/wire.ts';
import type { TwoStepLoad } from '../live/owner.ts';
import type { Names } from '../names.ts';
import { outcomeOf } from '../outcomes/outcomes.ts';
import { bucketKeys } from '../statements/bucketKeys.ts';
import { doubleQuoted, quoted, tableOf } from '../statements/quoting.ts';
import { refused } from './ask.ts';

/** How the rows of a table are keyed. */
interface Layout {
  readonly buckets: number;
  /** The value of the column p in the partition p1. An automatic partition is named after its value. */
  readonly firstKey: number;
}

/** Loads and reads the tables whose tablets are no longer one for each bucket of each partition, or whose partitions come by themselves. */
export class Layouts {
  readonly #tables = new Map<string, Layout>();
  readonly #wire: Wire;
  readonly #names: Names;
  readonly #begin: (load: TwoStepLoad) => Promise<Outcome>;

  constructor(wire: Wire, names: Names, begin: (load: TwoStepLoad) => Promise<Outcome>) {
    this.#wire = wire;
    this.#names = names;
    this.#begin = begin;
  }

  /** Whether there is any such table. */
  get hasAny(): boolean {
    return this.#tables.size > 0;
  }

  /** Notes a table before it gets another layout, and gives its buckets. */
  note({ name }: TableLook, firstKey?: number): number {
    const layout = this.#of(name);
    this.#tables.set(name, { ...layout, firstKey: firstKey ?? layout.firstKey });
    return layout.buckets;
  }

  /** Notes that a plain table has taken the name of another. */
  noteCreation({ table, buckets }: CreateTable): void {
    if (this.#tables.has(table)) this.#tables.set(table, { buckets, firstKey: 0 });
  }

  /** One row for each bucket of these partitions, as the VALUES of an INSERT. */
  values(table: string, partitions: readonly string[], text: string): string {
    return this.#keys(table, partitions)
      .map((key) => `(${key.join(', ')}, ${doubleQuoted(text)})`)
      .join(', ');
  }

  /** Undefined if the command is to be carried out as usual. */
  async carryOut(command: Command): Promise<Outcome | undefined> {
    if (!('table' in command) || !this.#tables.has(command.table)) return undefined;
    const { table } = command;
    switch (command.do) {
      case 'load': {
        const into = `${tableOf(table, this.#names.home)} WITH LABEL ${quoted(this.#names.labelPrefix + command.load)}`;
        const sql = `INSERT INTO ${into} (p, k, v) VALUES ${this.values(table, command.partitions, command.load)}`;
        return outcomeOf(command, sql, await this.#wire.ask(sql), this.#names);
      }
      case 'beginLoad': {
        const rows = this.#keys(table, command.partitions).map((key) => [...key, command.load]);
        return this.#begin({ database: this.#names.home, table, label: command.load, partitions: [], rows });
      }
      case 'query':
        return this.read(table);
      case 'readReplica':
        // The kit cannot name the tablets of such a table. A refusal would look like a replica that cannot be read.
        return { kind: 'listed', results: [] };
      default:
        return undefined;
    }
  }

  /** The load of each row of any table, sorted. */
  async read(table: string): Promise<Outcome> {
    const answer = await this.#wire.ask(`SELECT p, k, v FROM ${tableOf(table, this.#names.home)}`);
    if (answer.kind !== 'rows') return refused(answer.kind === 'error' ? answer.message : 'no rows');
    const { rows } = this.#names.withoutPadding(answer);
    return { kind: 'listed', results: [{ columns: ['v'], rows: rows.map((row) => row.slice(2)).sort() }] };
  }

  #of(table: string): Layout {
    return (
      this.#tables.get(table) ?? { buckets: this.#names.table(table)?.partitions[0]?.tablets.length ?? 1, firstKey: 0 }
    );
  }

  #keys(table: string, partitions: readonly string[]): readonly (readonly number[])[] {
    const { buckets, firstKey } = this.#of(table);
    return partitions.flatMap((name) =>
      bucketKeys(buckets).map((k) => [firstKey + Number(name.replace(/\D/g, '')) - 1, k]),
    );
  }
}
