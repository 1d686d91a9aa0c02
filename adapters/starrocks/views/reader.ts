import { SCENARIO_DATABASE } from '../../../model/replication/names.ts';
import { databasesView, tablesView } from '../../../model/views/catalog.ts';
import { backendsView, hintsView, slotsView, tasksView } from '../../../model/views/replication.ts';
import { compareIds, type TableLook } from '../../observing/look.ts';
import { unlessSame } from '../../observing/same.ts';
import { askRows, askText, askTexts } from '../connection/ask.ts';
import { unreadable } from '../connection/failures.ts';
import { readingsOn } from '../connection/spread.ts';
import type { Wire } from '../connection/wire.ts';
import { type Arrange, CapacityReader, rowsIfAny } from './capacityReader.ts';
import type { SqlLook } from './look.ts';
import { neededOfBackends, neededOfTasks } from './needed.ts';
import { OwnHistory } from './ownHistory.ts';
import { createRowReader, createSpareReader, type RowReader } from './rowCache.ts';
import { TableReader } from './tableReader.ts';

/** Milliseconds since the scenario's start, as the target counts them. */
export type Clock = (wire: Wire) => Promise<number>;

const noSlots: SqlLook['slots'] = [];

/** Reads a target through its documented statements; what did not change since the look before is the same object. */
export class Reader {
  /** Tables may have rollups and sub-partitions, and get new tablets at any time. All of them count as buckets of their partition. */
  takesAnyLayout = false;
  readonly #backends = createRowReader(backendsView, neededOfBackends);
  readonly #tableRows = createRowReader(tablesView, ['TableId', 'TableName', 'State']);
  readonly #pending = createRowReader(tasksView, neededOfTasks);
  readonly #running = createRowReader(tasksView, neededOfTasks);
  readonly #history = createRowReader(tasksView, neededOfTasks);
  readonly #slots = createSpareReader(slotsView);
  readonly #hints = createRowReader(hintsView);
  readonly #capacity: CapacityReader;
  readonly #home: string;
  readonly #clock: Clock;
  readonly #isCrowded: boolean;
  #databaseId: string | undefined;
  /** Kept in a crowd, where each statement counts, until the scenario changes something. */
  #listed: readonly Readonly<Record<'TableId' | 'TableName' | 'State', string>>[] | undefined;
  #tableReaders = new Map<string, TableReader>();
  #tables: readonly TableLook[] = [];
  readonly #ended = new OwnHistory();
  #scheduled: readonly string[] = [];

  /**
   * @param home the database in which the tables of the scenario are
   * @param clock what tells the time since the scenario's start
   * @param isCrowded many other scenarios run meanwhile. Slots and load statistics say nothing then, and are not read
   */
  constructor(
    home: string = SCENARIO_DATABASE,
    clock: Clock = virtualTime,
    arrange: Arrange = (disks) => disks,
    isCrowded = false,
  ) {
    this.#capacity = new CapacityReader(arrange, isCrowded ? [] : undefined);
    this.#isCrowded = isCrowded;
    this.#home = home;
    this.#clock = clock;
  }

  /** Properties of tables change by ALTER TABLE and the like only; whoever sends one says so here. */
  forgetProperties(): void {
    this.#listed = undefined;
    for (const table of this.#tableReaders.values()) table.forgetProperties();
  }

  /** A database that is dropped and created again has another id; whoever does that says so here. */
  forgetDatabase(): void {
    this.#databaseId = undefined;
  }

  /** Disks and load change by some commands and with time; whoever sends such a command says so here. */
  forgetDisks(): void {
    this.#capacity.forget();
  }

  /**
   * Looks at everything, at once where the wire has several connections. Rejects with a TargetError when the conversation breaks or an
   * answer cannot be understood.
   */
  look(wire: Wire): Promise<SqlLook> {
    return this.#look(wire, () => balance(wire, 'history_tablets', this.#history));
  }

  /** The same with the history as {@link readHistory} last saw it. */
  async glance(wire: Wire): Promise<SqlLook> {
    const { rows, gaps } = this.#ended;
    const look = await this.#look(wire, async () => rows);
    return gaps === 0 ? look : { ...look, historyGaps: gaps };
  }

  /**
   * Reads the history of these tablets, for the glances that follow.
   * @param limit how many rows the history keeps
   */
  readHistory(wire: Wire, tablets: ReadonlySet<string>, limit: number): Promise<void> {
    return this.#ended.read(wire, tablets, limit);
  }

  /** Reads disks and load statistics now, for the looks that follow. */
  async readDisks(wire: Wire, backends: SqlLook['backends']): Promise<void> {
    this.#capacity.forget();
    await this.#capacity.look(wire, backends);
  }

  async #look(wire: Wire, readHistory: () => Promise<SqlLook['history']>): Promise<SqlLook> {
    const read = readingsOn(wire);
    const [places, tables, pending, running, history, slots, hints, scheduled] = await Promise.all([
      read(() => this.#lookAtBackends(wire)),
      read(() => this.#lookAtTables(wire)),
      read(() => balance(wire, 'pending_tablets', this.#pending)),
      read(() => balance(wire, 'running_tablets', this.#running)),
      read(readHistory),
      this.#isCrowded ? noSlots : read(() => balance(wire, 'working_slots', this.#slots)),
      read(() => rowsIfAny(wire, "SHOW PROC '/cluster_balance/priority_repair'", this.#hints)),
      read(() => askTexts(wire, "SHOW PROC '/cluster_balance/all_tablets'")),
    ]);
    this.#scheduled = unlessSame(this.#scheduled, scheduled);
    const nowMs = await this.#clock(wire);
    return { nowMs, ...places, tables, pending, running, history, scheduled: this.#scheduled, slots, hints };
  }

  async #lookAtBackends(wire: Wire): Promise<Pick<SqlLook, 'backends' | 'disks' | 'load'>> {
    const backends = await proc(wire, '/backends', this.#backends);
    return { backends, ...(await this.#capacity.look(wire, backends)) };
  }

  async #lookAtTables(wire: Wire): Promise<readonly TableLook[]> {
    this.#databaseId ??= await databaseId(wire, this.#home);
    const rows = this.#listed ?? (await proc(wire, `/dbs/${this.#databaseId}`, this.#tableRows));
    if (this.#isCrowded && rows.every(({ State }) => State === 'NORMAL')) this.#listed = rows;
    this.#tableReaders = new Map(
      rows.map(({ TableId: id, TableName: name }) => [
        id,
        this.#tableReaders.get(id) ?? new TableReader(name, this.#home),
      ]),
    );
    const read = readingsOn(wire);
    const looks = rows.map(({ TableId, State }) =>
      read(async () =>
        this.#tableReaders
          .get(TableId)
          ?.[this.#isCrowded ? 'glimpse' : 'look'](wire, State !== 'NORMAL', this.takesAnyLayout),
      ),
    );
    const tables = (await Promise.all(looks)).filter((table) => table !== undefined);
    // Ids only grow, so the order of the first partitions' ids is the order in which the tables were made.
    tables.sort((left, right) => compareIds(left.partitions[0]?.id ?? '', right.partitions[0]?.id ?? ''));
    this.#tables = unlessSame(this.#tables, tables);
    return this.#tables;
  }
}

/** The id of the scenario's database. */
async function databaseId(wire: Wire, home: string): Promise<string> {
  const sql = "SHOW PROC '/dbs'";
  const databases = createRowReader(databasesView, ['DbId', 'DbName'])(sql, await askRows(wire, sql));
  const id = databases.find(({ DbName }) => DbName === home)?.DbId;
  if (id === undefined) throw unreadable(sql, `expected a row for the database ${home}, which was made`);
  return id;
}

/** Reads one list of the tablet scheduler. */
export function balance<Row>(wire: Wire, list: string, read: RowReader<Row>): Promise<readonly Row[]> {
  return proc(wire, `/cluster_balance/${list}`, read);
}

export async function proc<Row>(wire: Wire, path: string, read: RowReader<Row>): Promise<readonly Row[]> {
  const sql = `SHOW PROC '${path}'`;
  return read(sql, await askRows(wire, sql));
}

async function virtualTime(wire: Wire): Promise<number> {
  const sql = 'CALL chaos.now()';
  const text = await askText(wire, sql);
  if (/^\d{1,15}$/.test(text)) return Number(text);
  throw unreadable(sql, `expected milliseconds as a whole number, got "${text.slice(0, 40)}"`);
}
