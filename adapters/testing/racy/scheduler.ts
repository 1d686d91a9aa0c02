/** The tables with repairs, slots and a balancer. Each clone is an asynchronous function of its own. */
import { TIMEOUT_MS, taskRow } from '../../../examples/subjects/scheduler.ts';
import type { Command, Outcome, Topology } from '../../../model/scenario.ts';
import type { PlainObservation, PlainTask } from '../../module/plainRows.ts';
import { type Build, network, sleep } from './build.ts';
import { type Backend, DISK_BYTES, done, type Replica, soundReplicas, Tables, type Tablet } from './tables.ts';

interface Clone {
  readonly tablet: Tablet;
  readonly source: Replica;
  readonly destination: Backend;
  readonly row: PlainTask;
}

const SLOTS_PER_PATH = 2;
const ROUND_MS = 5000;
const HISTORY_LENGTH = 200;
const THRESHOLD = 0.1;

export class Scheduler extends Tables {
  readonly #clones = new Map<Tablet, Clone>();
  readonly #planned = new Set<Tablet>();
  readonly #taken = new Map<Backend, number>();
  readonly #stalled = new Set<string>();
  #history: PlainTask[] = [];

  constructor(topology: Topology, build: Build) {
    super(topology, build);
    setInterval(() => this.#round(), ROUND_MS);
  }

  override async apply(command: Command): Promise<Outcome> {
    if (command.do === 'heal') this.#stalled.clear();
    if (command.do !== 'stallClones') return super.apply(command);
    this.#stalled[command.on ? 'add' : 'delete'](command.backend);
    return done;
  }

  override observe(): PlainObservation {
    const running = [...this.#clones.values()].map(({ row }) => row);
    const slots = this.backends.map((backend) => ({
      BeId: backend.id,
      PathHash: backend.id,
      AvailSlots: this.#free(backend),
      TotalSlots: SLOTS_PER_PATH,
    }));
    const scheduled = running.map(({ TabletId }) => TabletId);
    return { ...super.observe(), running, scheduled, history: this.#history, slots, load: { HDD: this.#statistics() } };
  }

  protected override drop(table: string): Outcome {
    for (const clone of this.#clones.values())
      if (clone.tablet.table === table) this.#end(clone, 'CANCELLED', 'the table is gone');
    return super.drop(table);
  }

  #round(): void {
    for (const tablet of this.tablets) if (!this.#isBusy(tablet)) this.#repair(tablet);
    if (this.#clones.size + this.#planned.size === 0 && this.backends.every(({ isUp }) => isUp)) this.#balance();
  }

  #isBusy(tablet: Tablet): boolean {
    return this.#clones.has(tablet) || this.#planned.has(tablet);
  }

  #repair(tablet: Tablet): void {
    const { replicas } = tablet;
    const replicationNum = this.tables.get(tablet.table)?.replicationNum ?? 0;
    const sound = soundReplicas(tablet);
    const source = sound.find(({ backend }) => this.#free(backend) > 0);
    if (source === undefined) return;
    const lagging = replicas.find(({ backend, missed }) => backend.isUp && backend.isShownUp && missed >= 0);
    const spare = this.backends.find((each) => each.isUp && !replicas.some(({ backend }) => backend === each));
    const isShort = replicas.filter(({ backend }) => backend.isShownUp).length < replicationNum;
    if (sound.length >= replicationNum) {
      if (replicas.length > replicationNum)
        this.#remove(tablet, replicas.find((each) => !sound.includes(each)) ?? source);
    } else if (lagging !== undefined) void this.#clone(tablet, 'VERSION_INCOMPLETE', source, lagging.backend);
    else if (isShort && spare !== undefined) void this.#clone(tablet, 'REPLICA_MISSING', source, spare);
  }

  #balance(): void {
    const byLoad = this.backends.toSorted((one, other) => this.#count(one) - this.#count(other));
    const emptiest = byLoad[0];
    const fullest = byLoad.at(-1);
    if (!emptiest || !fullest || this.#count(fullest) - this.#count(emptiest) < 2) return;
    const tablet = this.tablets.find(
      (each) =>
        replicaOn(each, fullest) && !replicaOn(each, emptiest) && soundReplicas(each).length === each.replicas.length,
    );
    const source = tablet && replicaOn(tablet, fullest);
    if (tablet && source) this.#start(tablet, 'HEALTHY', source, emptiest);
  }

  /** Asks the destination first, so that the slots may be taken when the answer comes. */
  async #clone(tablet: Tablet, status: PlainTask['Status'], source: Replica, destination: Backend): Promise<void> {
    const hasSlots = (): boolean => this.#free(source.backend) > 0 && this.#free(destination) > 0;
    const hadSlots = hasSlots();
    this.#planned.add(tablet);
    await network(this.build);
    this.#planned.delete(tablet);
    const mayStart = this.build.race === 'takes a slot that was free before the wait' ? hadSlots : hasSlots();
    if (mayStart && this.tablets.includes(tablet) && soundReplicas(tablet).includes(source) && destination.isUp)
      this.#start(tablet, status, source, destination);
  }

  #start(tablet: Tablet, status: PlainTask['Status'], source: Replica, destination: Backend): void {
    const row = taskRow(tablet, status, { from: source.backend.id, to: destination.id, nowMs: performance.now() });
    const clone = { tablet, source, destination, row };
    this.#clones.set(tablet, clone);
    this.#take(clone, 1);
    void this.#copy(clone);
  }

  async #copy(clone: Clone): Promise<void> {
    const { tablet, source, destination, row } = clone;
    const { race } = this.build;
    const isCurrent = (): boolean => this.#clones.get(tablet) === clone;
    const isMove = row.Type === 'BALANCE';
    const isBlind = isMove && race === 'finishes a move although its destination is shown as dead';
    const areUp = (): boolean => source.backend.isUp && (destination.isUp || isBlind);
    const isLate = (): boolean => performance.now() > (row.Create ?? 0) + TIMEOUT_MS;
    do await sleep(1500);
    while (isCurrent() && areUp() && this.#stalled.has(destination.name) && !isLate());
    if (!isCurrent()) return;
    if (!areUp()) return this.#end(clone, 'CANCELLED', 'a backend has died');
    if (this.#stalled.has(destination.name)) return this.#end(clone, 'TIMEOUT', 'no report came');
    const { loads, version } = source;
    await network(this.build);
    if (!isCurrent()) return race === 'frees the slots of a dropped table twice' ? this.#take(clone, -1) : undefined;
    if (areUp()) return this.#finish(clone, { loads, version });
    this.#end(clone, 'CANCELLED', 'a backend has died');
    if (race === 'keeps the slots of a clone whose backend dies at its end') this.#take(clone, 1);
    if (race === 'removes the source of a move whose destination has just died' && isMove && source.backend.isUp)
      this.#remove(tablet, source);
  }

  #finish(clone: Clone, copied: Pick<Replica, 'loads' | 'version'>): void {
    const { tablet, source, destination, row } = clone;
    const { race } = this.build;
    const isMove = row.Type === 'BALANCE';
    const isHasty = race === 'gives a clone the version of a write that came after its copy';
    const isCareless = race === 'removes the source of a move after a write that the copy has missed';
    if (isMove && source.version < tablet.version) return void this.#end(clone, 'CANCELLED', 'the source is behind');
    // A move hands over in one step, with the writes that came after its copy.
    const { loads, version: own } = isMove && !isCareless ? source : copied;
    const version = isHasty ? tablet.version : own;
    const state = { loads, version, missed: version < tablet.version ? tablet.version : -1 };
    const replica = replicaOn(tablet, destination);
    if (replica === undefined) tablet.replicas.push({ id: this.newId(), backend: destination, ...state });
    else Object.assign(replica, state);
    this.#end(clone, 'FINISHED');
    if (isMove) this.#remove(tablet, source);
  }

  #end(clone: Clone, State: PlainTask['State'], ErrMsg = ''): void {
    this.#clones.delete(clone.tablet);
    this.#take(clone, -1);
    this.#note({ ...clone.row, State, ErrMsg });
  }

  #remove(tablet: Tablet, replica: Replica): void {
    tablet.replicas = tablet.replicas.filter((each) => each !== replica);
    const row = taskRow(tablet, 'REDUNDANT', { from: '-1', to: '-1', nowMs: performance.now() });
    this.#note({ ...row, State: 'FINISHED' });
  }

  #note(row: PlainTask): void {
    this.#history = [...this.#history.slice(-HISTORY_LENGTH), { ...row, Finished: performance.now() }];
  }

  #free(backend: Backend): number {
    return SLOTS_PER_PATH - (this.#taken.get(backend) ?? 0);
  }

  /** Moves have slots of their own, and only one runs at a time. */
  #take({ source, destination, row }: Clone, slots: number): void {
    if (row.Type === 'BALANCE') return;
    for (const backend of [source.backend, destination])
      this.#taken.set(backend, (this.#taken.get(backend) ?? 0) + slots);
  }

  #count(backend: Backend): number {
    return this.tablets.filter((tablet) => replicaOn(tablet, backend)).length;
  }

  #statistics() {
    const available = this.backends.filter(({ isShownUp }) => isShownUp);
    const average = available.reduce((sum, backend) => sum + this.#count(backend), 0) / available.length;
    return available.map((backend) => {
      const ReplicaNum = this.#count(backend);
      const relative = average === 0 ? 0 : ReplicaNum / average;
      const side = relative > 1 ? 'HIGH' : 'LOW';
      const Class = average > 0 && Math.abs(relative - 1) > THRESHOLD ? side : 'MID';
      const room = { Capacity: DISK_BYTES, UsedCapacity: 0, UsedPercent: 0 };
      return {
        BeId: backend.id,
        Available: true,
        ...room,
        ReplicaNum,
        CapCoeff: 0.5,
        ReplCoeff: 0.5,
        Score: 0.5 * relative,
        Class,
      } as const;
    });
  }
}

function replicaOn({ replicas }: Tablet, backend: Backend): Replica | undefined {
  return replicas.find((replica) => replica.backend === backend);
}
