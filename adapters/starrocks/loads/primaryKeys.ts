import type { Command, CreateTable, Outcome } from '../../../model/scenario.ts';
import { grouped } from '../../../model/util/lists.ts';
import { unreadable } from '../connection/failures.ts';
import type { RowsAnswer, Wire } from '../connection/wire.ts';
import type { OwnedCommands } from '../live/ownedCommands.ts';
import type { Names } from '../names.ts';
import { outcomeOf } from '../outcomes/outcomes.ts';
import { scriptOf } from '../statements/script.ts';
import { createTableStatement, insertStatement } from '../statements/tables.ts';
import { changesOf, type KeyedLoad, loadsIn, nextLoad } from './keyedRows.ts';

type Of<Kind extends Command['do']> = Extract<Command, { do: Kind }>;
type Steps = Pick<OwnedCommands, 'begin' | 'carryOut'>;

const SCHEMA = '(p INT NOT NULL, k INT NOT NULL, n INT NOT NULL, v VARCHAR(64)) PRIMARY KEY(p, k, n)';
const COLUMNS = 'p, k, n, v';

/** Creates, loads and reads the tables of one scenario as primary-key tables, with the rows of `keyedRows.ts`. */
export class PrimaryKeyTables {
  readonly #names: Names;
  readonly #steps: Steps;
  /** By table, and by the value of the column p. */
  readonly #loads = new Map<string, Map<number, readonly KeyedLoad[]>>();
  /** By label. */
  readonly #begun = new Map<string, readonly KeyedLoad[]>();
  /** The backends whose writes are to fail. */
  readonly #failing = new Set<string>();

  constructor(names: Names, steps: Steps) {
    this.#names = names;
    this.#steps = steps;
  }

  /** Takes note of a command that was done. */
  note(command: Command): void {
    if (command.do === 'heal') this.#failing.clear();
    if (command.do !== 'failWrites') return;
    if (command.on) this.#failing.add(command.backend);
    else this.#failing.delete(command.backend);
  }

  /** Undefined if the command is to be carried out as usual. */
  async carryOut(wire: Wire, command: Command): Promise<Outcome | undefined> {
    switch (command.do) {
      case 'createTable':
        return this.#create(wire, command);
      case 'load':
        return this.#withheld(command) ?? this.#insert(wire, command);
      case 'beginLoad':
        return this.#withheld(command) ?? this.#begin(command);
      case 'commitLoad':
        return acknowledging(this.#begun.get(command.load) ?? [], await this.#steps.carryOut(command));
      case 'query':
      case 'readReplica':
        return this.#read(wire, command);
      default:
        return undefined;
    }
  }

  /**
   * Writes are made to fail by a limit of zero rowsets, which an empty primary-key replica does not exceed (storage/delta_writer.cpp,
   * _init). It would store a load that the properties expect it to miss.
   */
  #withheld({ table, partitions }: Of<'load' | 'beginLoad'>): Outcome | undefined {
    const written = this.#names.table(table)?.partitions.filter(({ name }) => partitions.includes(name)) ?? [];
    const empty = written.flatMap(({ tablets, visibleVersion }) =>
      tablets.flatMap(({ replicas }) => replicas.filter(({ Version }) => Version === 1 || visibleVersion === 1)),
    );
    const backend = empty.map(({ BackendId }) => this.#names.nameOf(BackendId)).find((name) => this.#failing.has(name));
    if (backend === undefined) return undefined;
    return { kind: 'indefinite', message: `not sent: writes to an empty replica on ${backend} cannot be made to fail` };
  }

  async #create(wire: Wire, command: CreateTable): Promise<Outcome> {
    const sql = createTableStatement(command, this.#names.home, SCHEMA);
    const outcome = outcomeOf(command, sql, await wire.ask(sql), this.#names);
    if (outcome.kind === 'done') this.#loads.delete(command.table);
    return outcome;
  }

  async #insert(wire: Wire, command: Of<'load'>): Promise<Outcome | undefined> {
    const { loads, changes } = this.#plan(command);
    const keys = changes.length === 0 ? [[0, 0, 0]] : changes.map(({ key }) => key);
    const sql = insertStatement(command, keys, this.#names.home, this.#names.labelPrefix, COLUMNS);
    return acknowledging(loads, outcomeOf(command, sql, await wire.ask(sql), this.#names));
  }

  async #begin(command: Of<'beginLoad'>): Promise<Outcome> {
    const { load: label, table, partitions } = command;
    const { loads, changes } = this.#plan(command);
    const rows = changes.map(({ key, isDelete }) => [...key, label, Number(isDelete)]);
    const columns = `${COLUMNS}, __op`;
    const outcome = await this.#steps.begin({ database: this.#names.home, table, label, partitions, rows, columns });
    if (outcome.kind === 'done') this.#begun.set(label, loads);
    return outcome;
  }

  /** Only a stream load can write and delete in one version. */
  #plan({ do: kind, load: label, table, partitions }: Of<'load' | 'beginLoad'>) {
    const known = this.#loads.get(table) ?? new Map<number, readonly KeyedLoad[]>();
    this.#loads.set(table, known);
    const parts = [...grouped(this.#names.keys(table, partitions), ([p]) => p)].map(([p, keys]) => {
      const earlier = known.get(p) ?? [];
      const load = nextLoad(earlier, label, kind === 'beginLoad');
      known.set(p, [...earlier, load]);
      const changes = keys.flatMap((key) => changesOf(load).map(({ n, isDelete }) => ({ key: [...key, n], isDelete })));
      return { load, changes };
    });
    return { loads: parts.map(({ load }) => load), changes: parts.flatMap(({ changes }) => changes) };
  }

  async #read(wire: Wire, command: Of<'query' | 'readReplica'>): Promise<Outcome> {
    const sql = scriptOf(command, this.#names).statement.replace('p, k, v', COLUMNS);
    const answer = await wire.ask(sql);
    const plain = answer.kind === 'rows' ? this.#rowPerLoad(command.table, sql, answer) : answer;
    return outcomeOf(command, sql, plain, this.#names);
  }

  /** The answer that a duplicate-key table with the same loads would give. */
  #rowPerLoad(table: string, sql: string, answer: RowsAnswer): RowsAnswer {
    const rows = [...grouped(answer.rows, ([p, k]) => `${p} ${k}`).values()].flatMap((cells) => {
      const [[p = null, k = null]] = cells;
      const loads = this.#loads.get(table)?.get(Number(p)) ?? [];
      const found = cells.map(([, , n, v]) => ({ n: Number(n ?? Number.NaN), v: v ?? 'NULL' }));
      const written = new Set(loads.flatMap(changesOf).map(({ n }) => n));
      const stray = found.find(({ n }) => !written.has(n));
      if (stray !== undefined) throw unreadable(sql, `no load has written the key (${p}, ${k}, ${stray.n})`);
      return loadsIn(found, loads).map((label) => [p, k, label]);
    });
    return { kind: 'rows', columns: ['p', 'k', 'v'], rows };
  }
}

function acknowledging(loads: readonly KeyedLoad[], outcome: Outcome | undefined): Outcome | undefined {
  if (outcome?.kind === 'loaded') for (const load of loads) load.isAcknowledged = true;
  return outcome;
}
