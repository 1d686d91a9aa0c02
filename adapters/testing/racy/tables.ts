/** Replicated tables with a write quorum, as ordinary asynchronous code. */
import type { Command, CreateTable, Load, Outcome, TabletRef, Topology } from '../../../model/scenario.ts';
import type { PlainObservation } from '../../module/plainRows.ts';
import { type Build, lockOf, network } from './build.ts';

export type Backend = { name: string; id: string; isUp: boolean; isShownUp: boolean; failsWrites: boolean };
export type Replica = { id: string; backend: Backend; loads: readonly string[]; version: number; missed: number };
export type Table = CreateTable & { writeQuorum: string };
export type Tablet = TabletRef & { id: string; loads: readonly string[]; version: number; replicas: Replica[] };

export const DISK_BYTES = 2 ** 40;
export const done: Outcome = { kind: 'done' };
export const refused = (message: string): Outcome => ({ kind: 'refused', message });

/** The replicas that run, and have every visible load. */
export function soundReplicas({ replicas, version }: Tablet): Replica[] {
  return replicas.filter((replica) => replica.backend.isUp && replica.version === version);
}

const takesWrites = ({ backend }: Replica): boolean => backend.isUp && !backend.failsWrites;

export class Tables {
  protected backends: Backend[] = [];
  protected tablets: Tablet[] = [];
  protected readonly tables = new Map<string, Table>();
  protected readonly build: Build;
  readonly #inTurn: ReturnType<typeof lockOf>;
  #lastId = 10_000;

  constructor({ backends }: Topology, build: Build) {
    this.build = build;
    this.#inTurn = lockOf(build);
    for (const { name } of backends) this.#addBackend(name);
    if (build.hasHeartbeats) setInterval(() => this.#notice(), 1000);
  }

  async apply(command: Command): Promise<Outcome> {
    switch (command.do) {
      case 'load':
        return this.#inTurn(() => this.#load(command));
      case 'query':
        return this.#query(command.table);
      case 'readReplica':
        return this.#readReplica(command, command.backend);
      case 'createTable':
        return this.#inTurn(() => network(this.build).then(() => this.#create(command)));
      case 'dropTable':
        return this.#inTurn(() => network(this.build).then(() => this.drop(command.table)));
      case 'alterWriteQuorum':
        return this.#inTurn(() => this.#alter(command.table, { writeQuorum: command.writeQuorum.toUpperCase() }));
      case 'addBackend':
        return this.#addBackend(command.backend);
      case 'crashBackend':
      case 'restartBackend':
        return this.#change(command.backend, { isUp: command.do === 'restartBackend' });
      case 'failWrites':
        return this.#change(command.backend, { failsWrites: command.on });
      case 'heal':
        for (const { name } of this.backends) this.#change(name, { isUp: true, failsWrites: false });
        return done;
      default:
        return refused(`there is no command ${command.do}`);
    }
  }

  observe(): PlainObservation {
    const disk = { medium: 'HDD', totalBytes: DISK_BYTES, freeBytes: DISK_BYTES, online: true } as const;
    const backends = this.backends.map(({ name, id, isShownUp }) => ({
      name,
      id,
      alive: isShownUp,
      decommissioned: false,
      disks: [{ ...disk, pathHash: id }],
    }));
    const tables = [...this.tables.values()].map(({ table, replicationNum, writeQuorum, partitions, medium }) => ({
      name: table,
      replicationNum,
      writeQuorum,
      medium: medium ?? 'HDD',
      partitions: partitions.map((name) => {
        const tablets = this.#tabletsOf(table, [name]);
        return { name, replicationNum, visibleVersion: tablets[0]?.version ?? 1, tablets: tablets.map(tabletRow) };
      }),
    }));
    return { nowMs: 0, backends, tables, pending: [], running: [], history: [], scheduled: [], slots: [] };
  }

  protected newId(): string {
    this.#lastId += 1;
    return String(this.#lastId);
  }

  protected drop(table: string): Outcome {
    this.tablets = this.tablets.filter((tablet) => tablet.table !== table);
    return this.tables.delete(table) ? done : refused(`unknown table ${table}`);
  }

  #addBackend(name: string): Outcome {
    if (this.backends.some((backend) => backend.name === name)) return refused(`there is a backend ${name} already`);
    this.backends.push({ name, id: this.newId(), isUp: true, isShownUp: true, failsWrites: false });
    return done;
  }

  #change(name: string, change: Partial<Backend>): Outcome {
    const backend = this.backends.find((each) => each.name === name);
    if (backend === undefined) return refused(`unknown backend ${name}`);
    Object.assign(backend, change);
    if (!this.build.hasHeartbeats) this.#notice();
    return done;
  }

  #notice(): void {
    for (const backend of this.backends) backend.isShownUp = backend.isUp;
  }

  #create(command: CreateTable): Outcome {
    const { table, replicationNum, partitions, buckets } = command;
    const writeQuorum = command.writeQuorum?.toUpperCase() ?? 'MAJORITY';
    const living = this.backends.filter(({ isUp }) => isUp);
    if (this.tables.has(table)) return refused(`there is a table ${table} already`);
    if (!isQuorum(writeQuorum)) return refused(`unknown write quorum ${writeQuorum}`);
    if (replicationNum < 1 || buckets < 1 || living.length < replicationNum) return refused('too few backends');
    this.tables.set(table, { ...command, writeQuorum });
    for (const partition of partitions) {
      for (let bucket = 0; bucket < buckets; bucket += 1) {
        const homes = living.filter((_, nth) => (nth + bucket) % living.length < replicationNum);
        const replicas = homes.map((backend) => ({ id: this.newId(), backend, loads: [], version: 1, missed: -1 }));
        this.tablets.push({ id: this.newId(), table, partition, bucket, loads: [], version: 1, replicas });
      }
    }
    return done;
  }

  async #alter(name: string, change: Pick<Table, 'writeQuorum'>): Promise<Outcome> {
    const early = this.tables.get(name);
    await network(this.build);
    const table =
      this.build.race === 'writes back the definition that it read before the wait' ? early : this.tables.get(name);
    if (table === undefined) return refused(`unknown table ${name}`);
    if (!isQuorum(change.writeQuorum)) return refused(`unknown write quorum ${change.writeQuorum}`);
    if (this.tables.has(name)) this.tables.set(name, { ...table, ...change });
    else this.#create({ ...table, ...change });
    return done;
  }

  /** Sends the rows to all replicas, and decides in one step when the answers are there. */
  async #load({ load, table: name, partitions }: Load): Promise<Outcome> {
    const { race, answersEarly } = this.build;
    const table = this.tables.get(name);
    if (table === undefined) return refused(`unknown table ${name}`);
    if (!partitions.every((each) => table.partitions.includes(each))) return refused('unknown partition');
    const tablets = this.#tabletsOf(name, partitions);
    const earlier = new Map(tablets.map((tablet) => [tablet, tablet.loads]));
    const targets = tablets.flatMap(({ replicas }) => replicas);
    const hopeful = targets.filter((replica) => takesWrites(replica) && replica.missed < 0);
    const isPromising = tablets.every((tablet) => this.#hasQuorum(tablet, hopeful));
    const previews = race === 'shows rows before their write is decided' && isPromising ? hopeful : [];
    for (const replica of previews) replica.loads = [...replica.loads, load];
    const { stored, late } = await this.#send(tablets, targets);
    for (const replica of previews) replica.loads = replica.loads.filter((each) => each !== load);
    if (!tablets.every((tablet) => this.tablets.includes(tablet))) return refused(`${name} was dropped`);
    const counted = race === 'counts the replicas before the wait' ? hopeful : stored;
    const isFragile = race === 'fails a write when any replica crashes during it';
    const short = tablets.find(
      (tablet) => !this.#hasQuorum(tablet, counted) || (isFragile && !hopeful.every(takesWrites)),
    );
    if (short !== undefined) return refused(`no quorum for tablet ${short.id}`);
    for (const tablet of tablets) {
      const base = race === 'writes back the rows that it read before the wait' ? earlier.get(tablet) : undefined;
      this.#commit(tablet, load, base, stored, answersEarly ? late : new Map());
      if (race === 'takes a restarted replica for one that has stored the write')
        for (const replica of tablet.replicas)
          if (!hopeful.includes(replica) && stored.includes(replica) && replica.missed < 0)
            replica.loads = replica.loads.slice(0, -1);
    }
    return { kind: 'loaded', status: 'VISIBLE' };
  }

  /** The replicas that have stored a load, and for those that have not answered yet, whether they will have. */
  async #send(tablets: readonly Tablet[], targets: readonly Replica[]) {
    const stored: Replica[] = [];
    const late = new Map<Replica, Promise<boolean>>();
    await new Promise<void>((resolve) => {
      const send = async (replica: Replica): Promise<boolean> => {
        await network(this.build);
        late.delete(replica);
        if (takesWrites(replica)) stored.push(replica);
        const isEnough = this.build.answersEarly && tablets.every((tablet) => this.#hasQuorum(tablet, stored));
        if (late.size === 0 || isEnough) resolve();
        return takesWrites(replica);
      };
      for (const replica of targets) late.set(replica, send(replica));
      if (targets.length === 0) resolve();
    });
    return { stored, late };
  }

  #hasQuorum(tablet: Tablet, stored: readonly Replica[]): boolean {
    const { replicationNum = 1, writeQuorum } = this.tables.get(tablet.table) ?? {};
    const majority = Math.floor(replicationNum / 2) + 1;
    const quorum = writeQuorum === 'ONE' ? 1 : writeQuorum === 'ALL' ? replicationNum : majority;
    return tablet.replicas.filter((replica) => stored.includes(replica) && replica.missed < 0).length >= quorum;
  }

  #commit(
    tablet: Tablet,
    load: string,
    base: readonly string[] | undefined,
    stored: readonly Replica[],
    late: ReadonlyMap<Replica, Promise<boolean>>,
  ): void {
    const loads = [...(base ?? tablet.loads), load];
    const version = tablet.version + 1;
    Object.assign(tablet, { loads, version });
    const publish = (replica: Replica, hasStored: boolean): void => {
      if (replica.version >= version) return;
      if (!hasStored || replica.missed >= 0) replica.missed = Math.max(replica.missed, version);
      else
        Object.assign(replica, {
          version,
          loads: base ? loads : [...replica.loads, ...loads.slice(replica.version - 1)],
        });
    };
    for (const replica of tablet.replicas) {
      const answer = late.get(replica);
      if (answer === undefined) publish(replica, stored.includes(replica));
      else void answer.then((hasStored) => publish(replica, hasStored));
    }
  }

  async #query(table: string): Promise<Outcome> {
    await network(this.build);
    if (!this.tables.has(table)) return refused(`unknown table ${table}`);
    const contents = [];
    for (const tablet of this.#tabletsOf(table)) {
      const [replica] = soundReplicas(tablet);
      if (replica === undefined) return refused(`tablet ${tablet.id} has no readable replica`);
      contents.push({ table, partition: tablet.partition, bucket: tablet.bucket, loads: replica.loads });
      if (this.build.race === 'reads one tablet after the other') await network(this.build);
    }
    await network(this.build);
    return { kind: 'answered', contents };
  }

  #readReplica({ table, partition, bucket }: TabletRef, backend: string): Outcome {
    const tablet = this.#tabletsOf(table, [partition])[bucket];
    const replica = tablet && soundReplicas(tablet).find((each) => each.backend.name === backend);
    if (replica === undefined) return refused(`${backend} has no readable replica`);
    return { kind: 'answered', contents: [{ table, partition, bucket, loads: replica.loads }] };
  }

  #tabletsOf(table: string, partitions?: readonly string[]): Tablet[] {
    return this.tablets.filter((each) => each.table === table && (partitions?.includes(each.partition) ?? true));
  }
}

function isQuorum(value: string): boolean {
  return ['ONE', 'MAJORITY', 'ALL'].includes(value);
}

function tabletRow(tablet: Tablet) {
  const replicas = tablet.replicas.map(({ id, backend, version, missed }) => {
    const whileAlive = version < tablet.version ? 'VERSION_ERROR' : 'OK';
    return {
      ReplicaId: id,
      BackendId: backend.id,
      Version: version,
      LastSuccessVersion: version,
      LastFailedVersion: missed,
      IsBad: false,
      State: 'NORMAL',
      Status: backend.isShownUp ? whileAlive : 'DEAD',
    } as const;
  });
  return { id: tablet.id, replicas };
}
