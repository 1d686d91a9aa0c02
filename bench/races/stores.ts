/** Two stores whose only bug needs two things to happen at once, and a sound one. Each waits once in a write. */
import type { PlainObservation } from '../../adapters/module/plainRows.ts';
import type { Command, CreateTable, Load, Outcome, TabletRef } from '../../model/scenario.ts';

export const bugs = ['none', 'reads before it waits', 'counts before it waits'] as const;
export type Bug = (typeof bugs)[number];

type Backend = { name: string; alive: boolean };
type Replica = { backend: Backend; loads: readonly string[] };
type Tablet = TabletRef & { id: string; loads: readonly string[]; replicas: Replica[]; quorum: number };

const refused = (message: string): Outcome => ({ kind: 'refused', message });

function soundReplicas({ replicas, loads }: Tablet): Replica[] {
  return replicas.filter((replica) => replica.backend.alive && replica.loads.length === loads.length);
}

export class Store {
  readonly #backends: readonly Backend[];
  readonly #tables = new Map<string, CreateTable & { writeQuorum: string }>();
  readonly #tablets: Tablet[] = [];
  readonly #bug: Bug;
  readonly #network: () => Promise<unknown>;

  constructor(backends: readonly string[], bug: Bug, network: () => Promise<unknown>) {
    this.#backends = backends.map((name) => ({ name, alive: true }));
    this.#bug = bug;
    this.#network = network;
  }

  apply(command: Command): Outcome | Promise<Outcome> {
    if (command.do === 'load') return this.#load(command);
    if (command.do === 'createTable') return this.#create(command);
    if (command.do === 'query') return this.#query(command.table);
    const backend = this.#backends.find(({ name }) => 'backend' in command && name === command.backend);
    if (backend === undefined) return refused('unknown backend');
    backend.alive = command.do === 'restartBackend';
    return { kind: 'done' };
  }

  observe(): PlainObservation {
    const backends = this.#backends.map(({ name, alive }, nth) => ({
      name,
      id: `${nth + 1}`,
      alive,
      decommissioned: false,
      disks: [],
    }));
    const tables = [...this.#tables.values()].map(({ table, replicationNum, writeQuorum, partitions }) => ({
      name: table,
      replicationNum,
      writeQuorum,
      medium: 'HDD' as const,
      partitions: partitions.map((name) => {
        const tablets = this.#tablets.filter((each) => each.table === table && each.partition === name);
        const visibleVersion = 1 + (tablets[0]?.loads.length ?? 0);
        return { name, replicationNum, visibleVersion, tablets: tablets.map((tablet) => this.#row(tablet)) };
      }),
    }));
    return { nowMs: 0, backends, tables, pending: [], running: [], history: [], scheduled: [], slots: [] };
  }

  #row({ id, replicas, loads }: Tablet) {
    const rows = replicas.map(({ backend, loads: held }, nth) => {
      const lags = held.length < loads.length;
      const whileAlive = lags ? 'VERSION_ERROR' : 'OK';
      return {
        ReplicaId: `${id}${nth}`,
        BackendId: `${this.#backends.indexOf(backend) + 1}`,
        Version: held.length + 1,
        LastSuccessVersion: held.length + 1,
        LastFailedVersion: lags ? loads.length + 1 : -1,
        IsBad: false,
        State: 'NORMAL',
        Status: backend.alive ? whileAlive : 'DEAD',
      } as const;
    });
    return { id, replicas: rows };
  }

  #create(command: CreateTable): Outcome {
    const { table, replicationNum, partitions, buckets } = command;
    const writeQuorum = command.writeQuorum?.toUpperCase() ?? 'MAJORITY';
    const quorum = { ONE: 1, MAJORITY: Math.floor(replicationNum / 2) + 1, ALL: replicationNum }[writeQuorum];
    const homes = this.#backends.filter(({ alive }) => alive).slice(0, replicationNum);
    if (this.#tables.has(table) || quorum === undefined) return refused('wrong definition');
    if (replicationNum < 1 || buckets < 1 || homes.length < replicationNum) return refused('too few backends');
    this.#tables.set(table, { ...command, writeQuorum });
    for (const partition of partitions) {
      for (let bucket = 0; bucket < buckets; bucket += 1) {
        const replicas = homes.map((backend) => ({ backend, loads: [] }));
        this.#tablets.push({
          id: `${10_000 + this.#tablets.length}`,
          table,
          partition,
          bucket,
          loads: [],
          replicas,
          quorum,
        });
      }
    }
    return { kind: 'done' };
  }

  async #load({ load, table, partitions }: Load): Promise<Outcome> {
    const living = (): number => this.#backends.filter(({ alive }) => alive).length;
    const livingBefore = living();
    const before = new Map(this.#tablets.map((tablet) => [tablet, tablet.loads]));
    await this.#network();
    if (!partitions.every((each) => this.#tables.get(table)?.partitions.includes(each)))
      return refused('unknown partition');
    const tablets = this.#tablets.filter((each) => each.table === table && partitions.includes(each.partition));
    const short = tablets.find((tablet) => soundReplicas(tablet).length < tablet.quorum);
    for (const tablet of short === undefined ? tablets : []) {
      const base = (this.#bug === 'reads before it waits' && before.get(tablet)) || tablet.loads;
      for (const holder of [...soundReplicas(tablet), tablet]) holder.loads = [...base, load];
    }
    const isMisled = this.#bug === 'counts before it waits' && living() < livingBefore;
    return short === undefined || isMisled
      ? { kind: 'loaded', status: 'VISIBLE' }
      : refused(`no quorum for tablet ${short.id}`);
  }

  #query(table: string): Outcome {
    const tablets = this.#tablets.filter((each) => each.table === table);
    const contents = tablets.flatMap((tablet) =>
      soundReplicas(tablet)
        .slice(0, 1)
        .map(({ loads }) => ({ table, partition: tablet.partition, bucket: tablet.bucket, loads })),
    );
    return tablets.length > 0 && contents.length === tablets.length
      ? { kind: 'answered', contents }
      : refused('unreadable');
  }
}
