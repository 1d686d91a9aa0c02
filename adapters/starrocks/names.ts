import { SCENARIO_DATABASE } from '../../model/replication/names.ts';
import type { CreateTable, TabletRef, Topology } from '../../model/scenario.ts';
import { TargetError } from '../adapter.ts';
import { compareIds, type TableLook, type TabletLook } from '../observing/look.ts';
import type { RowsAnswer } from './connection/wire.ts';
import { bucketKeys } from './statements/bucketKeys.ts';
import { paddingKeys } from './statements/padding.ts';
import type { Places } from './statements/script.ts';
import type { SqlLook } from './views/look.ts';

/** An id that nothing has. */
const nothing = '0';
/** What a target must refuse where the id of a replica belongs. */
const noReplica = '-1';
const heartbeatPort = 9050;

/** What the names of a scenario stand for in a target, and the other way round. */
export class Names implements Places {
  readonly #backends = new Map<string, string>();
  /** Addresses under which backends were added, with the scenario's names for them. */
  readonly #added = new Map<string, string>();
  readonly #lastAddresses = new Map<string, string>();
  /** Further keys for each load, by table. */
  readonly #padding = new Map<string, readonly number[]>();
  readonly #paddingEver = new Set<string>();
  readonly home: string;
  readonly labelPrefix: string;
  #look: SqlLook;

  /**
   * Names the backends in the order of their ids, whatever the order in which they are listed; rejects when there are more or fewer than the topology has.
   * @param home the database in which the tables of the scenario are
   * @param labelPrefix stands before the name of a load in its label
   */
  constructor(topology: Topology, look: SqlLook, home: string = SCENARIO_DATABASE, labelPrefix = '') {
    this.labelPrefix = labelPrefix;
    this.home = home;
    if (look.backends.length !== topology.backends.length) {
      const counts = `${look.backends.length} backends, expected the ${topology.backends.length} of the topology`;
      throw new TargetError('nonsense', `SHOW PROC '/backends' lists ${counts} that the cluster was made with`);
    }
    const ids = look.backends.map(({ BackendId }) => BackendId).sort(compareIds);
    for (const [nth, { name }] of topology.backends.entries()) this.#backends.set(ids[nth] ?? nothing, name);
    this.#look = look;
  }

  /** Takes in what is there now. */
  update(look: SqlLook): void {
    for (const row of look.backends === this.#look.backends ? [] : this.#look.backends)
      this.#lastAddresses.set(this.nameOf(row.BackendId), `${row.IP}:${row.HeartbeatPort}`);
    this.#look = look;
    for (const { BackendId, IP, HeartbeatPort } of look.backends) {
      if (this.#backends.has(BackendId)) continue;
      this.#backends.set(BackendId, this.#added.get(`${IP}:${HeartbeatPort}`) ?? `backend-${BackendId}`);
    }
  }

  /** Remembers under which address a backend is being added. */
  adding(name: string, address: string = this.backendAddress(name)): void {
    this.#added.set(address, name);
  }

  /** The scenario's name of a backend. */
  nameOf(id: string): string {
    return this.#backends.get(id) ?? `backend-${id}`;
  }

  /** The table of that name, if it is there. */
  table(name: string): TableLook | undefined {
    return this.#look.tables.find((table) => table.name === name);
  }

  backendId(name: string): string {
    const present = this.#look.backends.find(({ BackendId }) => this.#backends.get(BackendId) === name);
    return present?.BackendId ?? [...this.#backends].findLast(([, known]) => known === name)?.[0] ?? nothing;
  }

  /** Whether the cluster has that backend now. */
  hasBackend(name: string): boolean {
    return this.presentBackendId(name) !== nothing;
  }

  presentBackendId(name: string): string {
    return this.#look.backends.find(({ BackendId }) => this.#backends.get(BackendId) === name)?.BackendId ?? nothing;
  }

  /** A backend that is not there has the address under which it was added, or the one that its number stands for, as the reference's topologies have it. */
  backendAddress(name: string): string {
    const present = this.#look.backends.find(({ BackendId }) => this.#backends.get(BackendId) === name);
    if (present !== undefined) return `${present.IP}:${present.HeartbeatPort}`;
    const [added] = [...this.#added].findLast(([, known]) => known === name) ?? [];
    return added ?? `10.0.0.${/\d+$/.exec(name)?.[0] ?? 250}:${heartbeatPort}`;
  }

  /** The address that a backend had before it left. */
  lastAddress(name: string): string | undefined {
    return this.#lastAddresses.get(name);
  }

  /** The ids of all tablets of a table. */
  tabletsOf(table: string): readonly number[] {
    const partitions = this.table(table)?.partitions ?? [];
    return partitions.flatMap(({ tablets }) => tablets.map(({ tabletId }) => Number(tabletId)));
  }

  tabletId(ref: TabletRef): string {
    return this.#tablet(ref)?.tabletId ?? nothing;
  }

  replicaId(ref: TabletRef, backend: string): string {
    const id = this.backendId(backend);
    return this.#tablet(ref)?.replicas.find(({ BackendId }) => BackendId === id)?.ReplicaId ?? noReplica;
  }

  /** Whether the backend has a replica of that tablet. */
  hasReplica(ref: TabletRef, backend: string): boolean {
    return this.replicaId(ref, backend) !== noReplica;
  }

  #tablet(ref: TabletRef): TabletLook | undefined {
    const partition = this.table(ref.table)?.partitions.find(({ name }) => name === ref.partition);
    return partition?.tablets[ref.bucket];
  }

  /** Has later loads give the tablets of a new table their sizes by numbers of rows. */
  pad(created: CreateTable): void {
    const keys = paddingKeys(created);
    this.#padding.set(created.table, keys);
    for (const key of keys) this.#paddingEver.add(String(key));
  }

  /** The answer of a query without those further rows. Any table may have them, since tables can be swapped and recovered. */
  withoutPadding(answer: RowsAnswer): RowsAnswer {
    const k = answer.columns.indexOf('k');
    return { ...answer, rows: answer.rows.filter((row) => !this.#paddingEver.has(row[k] ?? '')) };
  }

  keys(table: string, partitions: readonly string[]): readonly (readonly [p: number, k: number])[] {
    const known = this.table(table)?.partitions ?? [];
    return partitions.flatMap((name) => {
      const p = known.findIndex((partition) => partition.name === name);
      const tablets = known[p]?.tablets;
      if (tablets === undefined) return [];
      return [...bucketKeys(tablets.length), ...(this.#padding.get(table) ?? [])].map((k) => [p, k] as const);
    });
  }
}
