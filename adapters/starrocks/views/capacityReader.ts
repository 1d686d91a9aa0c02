import type { Medium } from '../../../model/scenario.ts';
import { type DiskRow, disksView } from '../../../model/views/catalog.ts';
import { type BackendRow, type LoadRow, loadView } from '../../../model/views/replication.ts';
import type { DiskView } from '../../adapter.ts';
import { unlessEqual, unlessSame } from '../../observing/same.ts';
import { expectRows } from '../connection/ask.ts';
import { refusedStatement, unreadable } from '../connection/failures.ts';
import { readingsOn } from '../connection/spread.ts';
import type { RowsAnswer, Wire } from '../connection/wire.ts';
import type { SqlLook } from './look.ts';
import { neededOfDisks } from './needed.ts';
import { createRowReader, createSpareReader, type RowReader } from './rowCache.ts';
import { mediumNamed } from './tableProperties.ts';

/** The part of a look that tells how full the backends are. */
type CapacityLook = Pick<SqlLook, 'disks' | 'load'>;

/** Puts the disks of a backend into the order in which scenarios count them. */
export type Arrange = (disks: RowsAnswer) => RowsAnswer;

/**
 * Reads the disks of all backends and the load statistics: some statements more, so that they are only sent when something
 * may have changed them. What did not change is the same object.
 */
export class CapacityReader {
  readonly #diskReaders = new Map<string, RowReader<DiskRow>>();
  readonly #loadReaders: Readonly<Record<Medium, RowReader<LoadRow>>> = {
    HDD: createSpareReader(loadView),
    SSD: createSpareReader(loadView),
  };
  #last: CapacityLook = { disks: new Map(), load: { HDD: [], SSD: [] } };
  #isStale = true;
  readonly #arrange: Arrange;

  readonly #media: readonly Medium[];

  /** @param media those whose load statistics are read */
  constructor(arrange: Arrange, media: readonly Medium[] = ['HDD', 'SSD']) {
    this.#media = media;
    this.#arrange = arrange;
  }

  /** Disks and load change by some commands and with time; whoever sends such a command says so here. */
  forget(): void {
    this.#isStale = true;
  }

  /** What there is now, of backends that were just read. Rejects with a TargetError when it cannot be understood. */
  async look(wire: Wire, backends: readonly BackendRow[]): Promise<CapacityLook> {
    if (!this.#isStale) return this.#last;
    const read = readingsOn(wire);
    const disks = backends.map(({ BackendId: id }) =>
      read(async () => [id, await this.#lookAtDisks(wire, id)] as const),
    );
    const media = this.#media.map((medium) => read(() => this.#lookAtLoad(wire, medium)));
    const [found, [HDD = [], SSD = []]] = await Promise.all([Promise.all(disks), Promise.all(media)]);
    this.#last = { disks: new Map(found), load: unlessEqual(this.#last.load, { HDD, SSD }) };
    this.#isStale = false;
    return this.#last;
  }

  async #lookAtDisks(wire: Wire, backendId: string): Promise<readonly DiskView[]> {
    const sql = `SHOW PROC '/backends/${backendId}'`;
    const read = this.#diskReaders.get(backendId) ?? createRowReader(disksView, neededOfDisks);
    this.#diskReaders.set(backendId, read);
    const before = this.#last.disks.get(backendId) ?? [];
    const answer = await wire.ask(sql);
    // A decommissioned backend leaves when it likes, also between two statements.
    if (answer.kind === 'error' && answer.message.includes(`Backend[${backendId}] does not exist`)) return before;
    if (answer.kind === 'error') throw refusedStatement(sql, answer.errno, answer.message);
    const views = read(sql, this.#arrange(expectRows(sql, answer))).map((row, nth) =>
      unlessEqual(before[nth], diskView(sql, row, before[nth])),
    );
    return unlessSame(before, views);
  }

  /** A medium that no disk has is no path, and some targets have no statistics at all: both are refused. */
  async #lookAtLoad(wire: Wire, medium: Medium): Promise<readonly LoadRow[]> {
    const sql = `SHOW PROC '/cluster_balance/cluster_load_stat/${medium}'`;
    return rowsIfAny(wire, sql, this.#loadReaders[medium]);
  }
}

/** The rows of a list that a target need not have. */
export async function rowsIfAny<Row>(wire: Wire, sql: string, read: RowReader<Row>): Promise<readonly Row[]> {
  const answer = await wire.ask(sql);
  if (answer.kind === 'ok') throw unreadable(sql, 'it has no rows, expected a result set');
  return read(sql, answer.kind === 'rows' ? answer : { kind: 'rows', columns: [], rows: [] });
}

/** A leader knows the medium of a disk only once its backend has reported to it, which a dead one has not. */
function diskView(sql: string, row: DiskRow, before: DiskView | undefined): DiskView {
  const medium = row.StorageMedium === 'N/A' ? (before?.medium ?? 'HDD') : mediumNamed(row.StorageMedium);
  if (medium === undefined) {
    throw unreadable(sql, `column StorageMedium: expected HDD or SSD, got "${row.StorageMedium.slice(0, 80)}"`);
  }
  return {
    pathHash: row.PathHash,
    medium,
    totalBytes: row.TotalCapacity,
    freeBytes: row.AvailCapacity,
    online: row.State === 'ONLINE',
  };
}
