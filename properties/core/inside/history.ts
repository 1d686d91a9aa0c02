import type { Catalog, ListedLoad, ListedReplica, Order, Write } from '../../../adapters/adapter.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import type { Placed } from './catalog.ts';

/** The known ways in which a tablet may be about to lose rows. */
export type Threats = Readonly<Record<'wasCrowded' | 'isRevived' | 'isSuccessor', boolean>>;

/** A committed load, as one tablet owes it. */
export interface Owed {
  readonly load: ListedLoad;
  readonly version: number;
  readonly rows: readonly string[];
}

/** What has really happened in a scenario: the rows that were written, what clients were told, and what faults have destroyed. */
export class History {
  /** The labels of the loads that were answered as committed, and are not checked yet. */
  readonly acknowledged = new Set<string>();
  /** The labels of the loads that were prepared in a step of their own. */
  readonly prepared = new Set<string>();
  /** The transactions that were written and not visible when the leader changed. */
  readonly handedOver = new Set<number>();
  /** Those that were visible by then, and that the leader knows from the journal alone. */
  readonly replayed = new Set<number>();
  /** The transactions that were seen committed without a version for each partition. */
  readonly halfCommitted = new Set<number>();
  /** The tables that were dropped in the middle of a schema change or rollup. */
  readonly droppedUnderAlter = new Set<number>();
  /** The tables that were put into a colocate group of which they were the only member already. */
  readonly colocatedAgain = new Set<number>();
  /** The tables that were put into a colocate group with another replication number than they had at first. */
  readonly colocatedAfterResize = new Set<number>();
  /** For each tablet, the backends on which a fault or an operator has taken its data. The leader may not know yet. An audit adds the ids of those replicas. */
  readonly damaged = new Map<number, Map<number, number | undefined>>();
  /** The tablets that are not judged any more: faults have destroyed their rows, or a failure was reported. */
  readonly writtenOff = new Set<number>();
  /** Those of them for which a failure was reported. */
  readonly failed = new Set<number>();
  /** Of each tablet at the last audit. The replica that was the cause may be gone by the time that the rows are. */
  readonly threats = new Map<number, Threats>();
  /** The kinds of commands and the actions so far, and the items that were set to anything but false. */
  readonly happened = new Set<string>();
  /** The tables that have got back a partition which lay in the recycle bin during their schema change or rollup. */
  readonly recoveredAcrossAlter = new Set<number>();
  /** The partitions that have come back after their erasure had begun. */
  readonly recoveredAfterErasure = new Set<number>();
  readonly #recycledUnderAlter = new Set<number>();
  readonly #writes = new Map<number, Write>();
  /** The tablets that were in a table, or have stored rows. */
  readonly #used = new Set<number>();
  readonly #struck = new Set<string>();
  /** For each transaction, the replicas that were seen in the state CLONE just before or after it became visible. */
  readonly #clonesAt = new Map<number, readonly number[]>();
  #clones: readonly number[] = [];
  /** By the ids of the tables. */
  readonly #firstNumbers = new Map<number, number>();
  /** The replication numbers of the tables that no audit has seen yet, by their names. */
  readonly #createdWith = new Map<string, number | undefined>();
  #colocated: readonly number[] = [];
  readonly #everDamaged = new Set<number>();
  /** For each copy whose last order was a drop, the newest replica that had been seen by then. */
  readonly #drops = new Map<string, number>();
  readonly #overtaken = new Set<string>();
  /** For each transaction, the newest replica that had been seen when it was written. */
  readonly #newestAtWrite = new Map<number, number>();
  #newestReplica = 0;
  #altering: readonly number[] = [];
  /** The leader forgets old ones. */
  readonly #committed = new Map<number, ListedLoad>();

  /** Notes what the backends have stored. */
  noteWrite(write: Write): void {
    this.#writes.set(write.transactionId, write);
    for (const { tabletId } of write.stored) this.#used.add(tabletId);
    this.#newestAtWrite.set(write.transactionId, this.#newestReplica);
  }

  /** Notes what a client was told. */
  noteOutcome(command: Command, outcome: Outcome): void {
    if (outcome.kind === 'refused') return;
    if (command.do === 'prepareLoad') this.prepared.add(command.load);
    if (command.do === 'createTable') this.#createdWith.set(command.table, command.replicationNum);
  }

  /** Notes what a backend was told. */
  noteOrder({ verb, tabletId, backendId }: Order): void {
    const copy = `${tabletId} ${backendId}`;
    if (verb === 'drop') this.#overtaken.delete(copy);
    if (verb === 'clone' && this.#drops.has(copy) && this.happened.has('delayTasks')) this.#overtaken.add(copy);
    if (verb === 'drop') this.#drops.set(copy, this.#newestReplica);
    else if (verb === 'clone' || verb === 'create') this.#drops.delete(copy);
    // The operator has allowed an empty tablet in the place of a damaged one.
    if (verb === 'create' && this.happened.has('recover_with_empty_tablet') && this.wasDamaged(Number(tabletId)))
      this.writtenOff.add(Number(tabletId));
  }

  /** Whether the last order to some backend about this tablet was to drop it. */
  wasDropped(tabletId: number): boolean {
    return [...this.#drops.keys()].some((key) => key.startsWith(`${tabletId} `));
  }

  /** Whether a replica has been added after its data was to be dropped, and without a clone: by a stale report. */
  isRevived(tabletId: number, { id, backendId }: ListedReplica): boolean {
    return id > (this.#drops.get(`${tabletId} ${backendId}`) ?? id);
  }

  /** Whether a replica was cloned where a drop may still have been waiting, and no drop was ordered since. */
  mayHaveOvertakenDrop(tabletId: number, { backendId }: ListedReplica): boolean {
    return this.#overtaken.has(`${tabletId} ${backendId}`);
  }

  /** Notes that these replicas exist, so that none of them passes for a later one. */
  noteReplicas(ids: readonly number[]): void {
    this.#newestReplica = ids.reduce((newest, id) => Math.max(newest, id), this.#newestReplica);
  }

  /** Notes what the leader has now, and may forget. */
  noteCatalog({ loads, partitions }: Catalog): void {
    const replicas = partitions.flatMap(({ tablets }) => tablets).flatMap((each) => each.replicas);
    const formerClones = this.#clones;
    this.#clones = replicas.flatMap(({ id, state }) => (state === 'CLONE' ? [id] : []));
    this.noteReplicas(replicas.map(({ id }) => id));
    this.#noteAlters(partitions);
    for (const id of tabletIdsIn(partitions)) this.#used.add(id);
    this.#noteNumbers(partitions);
    for (const load of loads.filter(({ status }) => status === 'COMMITTED' || status === 'VISIBLE')) {
      const known = this.#committed.get(load.id);
      if (known?.status !== 'VISIBLE') this.#clonesAt.set(load.id, [...formerClones, ...this.#clones]);
      this.#committed.set(load.id, load);
    }
  }

  #noteNumbers(partitions: Catalog['partitions']): void {
    for (const { table, replicationNum } of partitions) {
      const first = this.#firstNumbers.get(table.id) ?? this.#createdWith.get(table.name) ?? replicationNum;
      this.#firstNumbers.set(table.id, first);
      const joinsGroup = table.group !== '' && !this.#colocated.includes(table.id);
      if (joinsGroup && replicationNum !== first) this.colocatedAfterResize.add(table.id);
    }
    this.#createdWith.clear();
    this.#colocated = partitions.flatMap(({ table }) => (table.group === '' ? [] : [table.id]));
  }

  #noteAlters(partitions: Catalog['partitions']): void {
    const live = new Set(partitions.flatMap(({ table, place }) => (place === 'LIVE' ? [table.id] : [])));
    const altering = partitions.flatMap(({ table }) => (table.state === 'NORMAL' ? [] : [table.id]));
    for (const id of [...this.#altering, ...altering]) if (!live.has(id)) this.droppedUnderAlter.add(id);
    this.#altering = altering;
    for (const { id, place, table } of partitions) {
      if (place === 'RECYCLED' && live.has(table.id) && table.state !== 'NORMAL') this.#recycledUnderAlter.add(id);
      if (place === 'LIVE' && this.#recycledUnderAlter.has(id)) this.recoveredAcrossAlter.add(table.id);
    }
  }

  /** Notes that a table of this catalog is put into the colocate group. */
  noteColocation({ partitions }: Catalog, name: string | undefined): void {
    const members = partitions.flatMap(({ table, place }) => (table.group !== '' && place === 'LIVE' ? [table] : []));
    if (members.every((each) => each.name === name)) for (const { id } of members) this.colocatedAgain.add(id);
  }

  /** Whether a replica has replaced one on the same backend that had stored a transaction. */
  isSuccessor(transactionId: number, tabletId: number, replica: ListedReplica): boolean {
    return this.wasStored(transactionId, tabletId, replica.backendId) && this.isNewcomer(transactionId, replica);
  }

  /** Whether a replica was added after a transaction had been written. */
  isNewcomer(transactionId: number, { id }: ListedReplica): boolean {
    return id > (this.#newestAtWrite.get(transactionId) ?? id);
  }

  /** Owes the rows of a transaction no longer. */
  forget(transactionId: number): void {
    this.#committed.delete(transactionId);
  }

  /** Notes that the leader changes. */
  noteNewLeader(): void {
    for (const id of this.#writes.keys())
      (this.#committed.get(id)?.status === 'VISIBLE' ? this.replayed : this.handedOver).add(id);
  }

  /** Notes that these tablets may have lost data on a backend. */
  noteDamage(backendId: number, tabletIds: Iterable<number>): void {
    for (const id of tabletIds) {
      this.damaged.set(id, (this.damaged.get(id) ?? new Map<number, number | undefined>()).set(backendId, undefined));
      for (const load of this.#writes.keys())
        if (!this.#committed.has(load) && this.wasStored(load, id, backendId))
          this.#struck.add(`${load} ${id} ${backendId}`);
      this.#everDamaged.add(id);
    }
  }

  /** Whether faults have hit all copies of a transaction's rows in a tablet before they were owed. */
  wasStruck(transactionId: number, tabletId: number): boolean {
    const copies = this.#writes.get(transactionId)?.stored.filter((each) => each.tabletId === tabletId) ?? [];
    return (
      copies.length > 0 &&
      copies.every(({ backendId }) => this.#struck.has(`${transactionId} ${tabletId} ${backendId}`))
    );
  }

  /** Whether a replica was still being cloned when a transaction was published. */
  wasCloning(transactionId: number, { id }: ListedReplica): boolean {
    return this.#clonesAt.get(transactionId)?.includes(id) === true;
  }

  /** Whether a fault has ever taken data of this tablet. */
  wasDamaged(tabletId: number): boolean {
    return this.#everDamaged.has(tabletId);
  }

  /** The tablets that were once in use, and that this catalog lacks. */
  formerTablets({ partitions }: Catalog): readonly number[] {
    const present = new Set(tabletIdsIn(partitions));
    return [...this.#used].filter((id) => !present.has(id));
  }

  /** All loads that have been seen committed. */
  get committed(): readonly ListedLoad[] {
    return [...this.#committed.values()];
  }

  /** The committed loads of a tablet, whichever replicas they were written to. */
  owedBy({ partition, tablet }: Placed): readonly Owed[] {
    return this.committed.flatMap((load) => {
      const rows = this.#writes.get(load.id)?.rows.get(partition.id)?.[tablet.bucket];
      const { version } = load.versions.find(({ partitionId }) => partitionId === partition.id) ?? {};
      return rows === undefined || version === undefined ? [] : [{ load, version, rows }];
    });
  }

  /** A committed load that has had rows for a tablet, and no version for its partition. */
  leftOutBy({ partition, tablet }: Placed): ListedLoad | undefined {
    return this.committed.find(({ id, versions }) => {
      const rows = this.#writes.get(id)?.rows.get(partition.id)?.[tablet.bucket] ?? [];
      return rows.length > 0 && versions.every(({ partitionId }) => partitionId !== partition.id);
    });
  }

  /** Whether a transaction has had rows for this partition. */
  hasWritten(transactionId: number, partitionId: number): boolean {
    return this.#writes.get(transactionId)?.rows.has(partitionId) === true;
  }

  /** Whether a backend has stored the rows of a transaction for a tablet. */
  wasStored(transactionId: number, tabletId: number, backendId: number): boolean {
    const { stored = [] } = this.#writes.get(transactionId) ?? {};
    return stored.some((each) => each.tabletId === tabletId && each.backendId === backendId);
  }
}

function tabletIdsIn(partitions: Catalog['partitions']): readonly number[] {
  return partitions.flatMap(({ tablets, shadowTablets }) => [...tablets, ...shadowTablets]).map(({ id }) => id);
}
