import type { Medium } from '../../../model/scenario.ts';
import { grouped, sameElements } from '../../../model/util/lists.ts';
import {
  type PartitionRow,
  partitionsView,
  type ReplicaStatusRow,
  replicaStatusView,
} from '../../../model/views/replication.ts';
import { compareIds, type PartitionLook, type TableLook, type TabletLook } from '../../observing/look.ts';
import { unlessEqual, unlessSame } from '../../observing/same.ts';
import { askRows } from '../connection/ask.ts';
import { unreadable } from '../connection/failures.ts';
import type { Wire } from '../connection/wire.ts';
import { partitionList, tableOf } from '../statements/quoting.ts';
import { comparePartitions } from './partitionOrder.ts';
import { askStatus } from './replicaStatus.ts';
import { createRowReader } from './rowCache.ts';
import { mediumNamed, type TableProperties, tablePropertiesIn } from './tableProperties.ts';

/** What is judged of a partition. */
const neededOfPartitions = ['PartitionId', 'PartitionName', 'VisibleVersion', 'Buckets', 'ReplicationNum'] as const;

/** What is judged of a replica. */
const neededOfReplicas = [
  'TabletId',
  'ReplicaId',
  'BackendId',
  'Version',
  'LastFailedVersion',
  'LastSuccessVersion',
  'CommittedVersion',
  'IsBad',
  'State',
  'Status',
] as const;

/** Reads one table; what did not change since the look before is the same object. */
export class TableReader {
  readonly #name: string;
  readonly #home: string;
  readonly #partitionRows = createRowReader(partitionsView, neededOfPartitions);
  readonly #replicaRows = createRowReader(replicaStatusView, neededOfReplicas);
  readonly #partitionReplicaRows = createRowReader(replicaStatusView, neededOfReplicas);
  /** By partition id: the ids of its tablets, in bucket order. */
  #tabletIds: ReadonlyMap<string, readonly string[]> = new Map();
  #properties: TableProperties | undefined;
  #tablets: ReadonlyMap<string, TabletLook> = new Map();
  #last: TableLook | undefined;
  /** The partitions were read before the replicas, so a version may have become visible in between. */
  #mayBeTorn = false;

  /** @param home the database that it is in */
  constructor(name: string, home: string) {
    this.#name = name;
    this.#home = home;
  }

  /** Properties change by ALTER TABLE and the like only; whoever sends one says so here. */
  forgetProperties(): void {
    this.#properties = undefined;
  }

  /**
   * Looks at the replicas alone, and at the rest only if they have changed. That does where statements are dear: nothing changes a
   * partition but ALTER TABLE and a new version, which the replicas show.
   */
  async glimpse(wire: Wire, altering: boolean): Promise<TableLook> {
    const last = this.#last;
    if (last === undefined || last.altering !== altering || this.#properties === undefined)
      return this.look(wire, altering);
    const tablets = await this.#lookAtTablets(wire);
    if (!this.#mayBeTorn && [...tablets].every(([id, tablet]) => this.#tablets.get(id) === tablet)) return last;
    this.#tablets = tablets;
    this.#mayBeTorn = false;
    return this.#assembled(await this.#lookAtPartitions(wire), this.#properties, altering);
  }

  /**
   * Looks at the table. Rejects with a TargetError when an answer cannot be understood.
   * @param altering whether its schema is being changed, which the list of tables says
   * @param isAnyLayout a partition may have other tablets than at the last look, and more than its buckets
   */
  async look(wire: Wire, altering: boolean, isAnyLayout = false): Promise<TableLook> {
    const listed = await this.#lookAtPartitions(wire);
    const partitions = isAnyLayout
      ? [...grouped(listed, (row) => row.PartitionName).values()].map(([first]) => first)
      : listed;
    const isKnown =
      partitions.length === this.#tabletIds.size &&
      partitions.every(({ PartitionId }) => this.#tabletIds.has(PartitionId));
    if (!isKnown) this.#properties = undefined;
    if (!isKnown || isAnyLayout) this.#tabletIds = await this.#lookAtTabletIds(wire, partitions, isAnyLayout);
    this.#properties ??= await this.#lookAtProperties(wire);
    this.#tablets = await this.#lookAtTablets(wire, isAnyLayout);
    this.#mayBeTorn = true;
    return this.#assembled(partitions, this.#properties, altering);
  }

  #assembled(partitions: readonly PartitionRow[], properties: TableProperties, altering: boolean): TableLook {
    const looks = partitions.map((partition) => this.#partitionLook(partition));
    this.#last = unlessEqual(this.#last, {
      name: this.#name,
      ...properties,
      medium: mediumOf(partitions) ?? properties.medium,
      altering,
      partitions: unlessSame(this.#last?.partitions ?? [], looks),
    });
    return this.#last;
  }

  async #lookAtPartitions(wire: Wire): Promise<PartitionRow[]> {
    const sql = `SHOW PARTITIONS FROM ${tableOf(this.#name, this.#home)}`;
    const answer = await askRows(wire, sql);
    // Automatic partitions have lists of values in the place of ranges.
    const place = answer.columns.indexOf('List');
    const rows = this.#partitionRows(
      sql,
      place < 0 ? answer : { ...answer, columns: answer.columns.with(place, 'Range') },
    );
    return [...rows].sort(comparePartitions);
  }

  async #lookAtProperties(wire: Wire): Promise<TableProperties> {
    const sql = `SHOW CREATE TABLE ${tableOf(this.#name, this.#home)}`;
    const { columns, rows } = await askRows(wire, sql);
    const properties = tablePropertiesIn(rows[0]?.[columns.indexOf('Create Table')] ?? '');
    if (properties !== undefined) return properties;
    throw unreadable(
      sql,
      'column Create Table: expected a statement with the property "replication_num", and none but HDD or SSD as "storage_medium"',
    );
  }

  /** Which tablet belongs to which partition is only to be had by asking for each partition alone. */
  async #lookAtTabletIds(
    wire: Wire,
    partitions: readonly PartitionRow[],
    isAnyLayout: boolean,
  ): Promise<Map<string, readonly string[]>> {
    const ids = new Map<string, readonly string[]>();
    for (const { PartitionId, PartitionName, Buckets } of partitions) {
      const sql = `${this.#statusStatement()} ${partitionList([PartitionName])}`;
      // The reader of the whole table would forget the rows of the other partitions, and take them for changed.
      const rows = this.#partitionReplicaRows(sql, await askStatus(wire, sql));
      const listed = [...new Set(rows.map((row) => row.TabletId))].sort(compareIds);
      if (listed.length !== Buckets && !isAnyLayout) {
        throw unreadable(sql, `it lists ${listed.length} tablets, expected one for each of the ${Buckets} buckets`);
      }
      ids.set(PartitionId, listed);
    }
    return ids;
  }

  /** The statement also lists the hidden partition of a table with automatic partitions. */
  async #lookAtTablets(wire: Wire, isAnyLayout = false): Promise<ReadonlyMap<string, TabletLook>> {
    if (isAnyLayout && this.#tabletIds.size === 0) return new Map();
    const sql = this.#statusStatement();
    const groups = new Map<string, ReplicaStatusRow[]>();
    for (const ids of this.#tabletIds.values()) for (const id of ids) groups.set(id, []);
    for (const row of this.#replicaRows(sql, await askStatus(wire, sql))) {
      const group = groups.get(row.TabletId);
      if (group === undefined && !isAnyLayout)
        throw unreadable(sql, `tablet ${row.TabletId} belongs to no partition of the table`);
      group?.push(row);
    }
    const tablets = new Map<string, TabletLook>();
    for (const [id, rows] of groups) {
      if (rows.length === 0) throw unreadable(sql, `tablet ${id} has no row any more, expected at least one`);
      tablets.set(id, this.#tabletLook(id, rows));
    }
    return tablets;
  }

  #tabletLook(tabletId: string, rows: readonly ReplicaStatusRow[]): TabletLook {
    const replicas = rows.filter((row) => row.Status !== 'MISSING');
    const missing = rows.length - replicas.length;
    const before = this.#tablets.get(tabletId);
    const same = before !== undefined && before.missing === missing && sameElements(before.replicas, replicas);
    return same ? before : { tabletId, replicas, missing };
  }

  #partitionLook({
    PartitionId: id,
    PartitionName: name,
    VisibleVersion,
    ReplicationNum,
  }: PartitionRow): PartitionLook {
    const before = this.#last?.partitions.find((partition) => partition.id === id);
    const tablets = (this.#tabletIds.get(id) ?? []).flatMap((tabletId) => this.#tablets.get(tabletId) ?? []);
    return unlessEqual(before, {
      id,
      name,
      visibleVersion: VisibleVersion,
      replicationNum: ReplicationNum,
      tablets: unlessSame(before?.tablets ?? [], tablets),
    });
  }

  #statusStatement(): string {
    return `ADMIN SHOW REPLICA STATUS FROM ${tableOf(this.#name, this.#home)}`;
  }
}

/**
 * The medium on which the partitions are kept. A release chooses it by the disks where the table names none, and its definition does not tell;
 * targets that go by the documents do not list it. Partitions of one table that were made together are on the same.
 */
function mediumOf([first]: readonly PartitionRow[]): Medium | undefined {
  return mediumNamed(first?.StorageMedium ?? '');
}
