import { Agent } from '../../../simulation/backends/agent.ts';
import type { Clock } from '../../../simulation/backends/clock.ts';
import type { BackendContext, Machine } from '../../../simulation/backends/machine.ts';
import { refusalOf } from '../../../simulation/backends/refusal.ts';
import { write } from '../../../simulation/backends/sink.ts';
import { Storage } from '../../../simulation/backends/storage.ts';
import { Switches } from '../../../simulation/backends/switches.ts';
import type { Snapshot, Tablet } from '../../../simulation/backends/tablet.ts';
import { Witness } from '../../../simulation/backends/witness.ts';
import { tcp } from '../../../simulation/wire/network.ts';
import {
  type BackendTask,
  backendNumbers,
  type Clone,
  diskKinds,
  type Kill,
  type Place,
  placeName,
  type TableKind,
  type Write,
} from '../model/operations.ts';
import { changesOf, type RowChange, rowsAfter } from '../model/rows.ts';
import type { Answer, Files, Reported, Request } from '../model/steps.ts';
import { answerOf, failure, placeOf, reportedOf, tabletIdAt, writtenTo } from './answers.ts';
import type { BackendGroup, TabletSession } from './session.ts';
import { simulatedSink, simulatedTask, TABLET_ID } from './simulatedTasks.ts';

/** Nothing takes time. */
const instantClock: Clock = {
  now: () => 0,
  after: (_, act) => {
    queueMicrotask(act);
    return () => {};
  },
};

/** What is open about simulated backends. */
export interface Simulation {
  /** The release that they follow. */
  readonly version?: string;
  /** For each kill during a task, in turn: whether the task has taken effect. It has not where the list ends. */
  readonly survivals?: readonly boolean[];
}

/** One tablet on the backends that the kit simulates for a frontend. */
export class SimulatedSession implements TabletSession {
  readonly #table: TableKind;
  readonly #context: BackendContext;
  readonly #survivals: boolean[];
  readonly #processes = new Map<number, { readonly agent: Agent; readonly end: AbortController }>();
  readonly #tasks = new Map<string, (answer: Answer) => void>();
  readonly #clones = new Map<string, Promise<Answer>>();
  #starts = 0;
  #onSnapshot: (snapshot: Snapshot) => void = () => {};

  constructor({ keys, change }: TableKind, { version, survivals = [] }: Simulation = {}) {
    this.#table = { keys, change };
    this.#survivals = [...survivals];
    this.#context = {
      ...{ version, network: tcp, clock: instantClock, witness: new Witness(), cloneMs: 0, reportMs: 0 },
      peers: new Map(backendNumbers.map(newMachine).map((machine) => [machine.host, machine])),
      log: () => {},
      onNotOffered: () => {},
      onSnapshot: (snapshot) => this.#onSnapshot(snapshot),
    };
    for (const on of backendNumbers) this.#start(on);
  }

  /** The backend with this number. */
  machine(on: number): Machine {
    const machine = this.#context.peers.get(`b${on}`);
    if (machine === undefined) throw new Error(`there is no backend ${on}`);
    return machine;
  }

  /** A replica, if it is there. */
  tablet(place: Place): Tablet | undefined {
    return this.machine(place.on).storage.tablets.get(tabletIdAt(TABLET_ID, place));
  }

  async send(requests: readonly Request[]): Promise<readonly Answer[]> {
    const answers: Answer[] = [];
    for (const request of requests) answers.push(await this.answer(request));
    return answers;
  }

  async report(on: number): Promise<readonly Reported[]> {
    return this.machine(on)
      .storage.tabletInfos()
      .map((info) => reportedOf(on, info, this.#processes.get(on)?.agent.reportVersion ?? 0));
  }

  async kill({ on, by, synced, at }: Kill, during: readonly Request[]): Promise<readonly Answer[]> {
    const { storage } = this.machine(on);
    for (const disk of by === 'disk-full' ? storage.disks : []) disk.usedBytes = disk.totalBytes;
    const answers = during.length > 0 && (at === 100 || this.#survivals.shift()) ? await this.send(during) : [];
    this.#processes.get(on)?.end.abort();
    for (const disk of storage.disks) {
      disk.usedBytes = 0;
      if (disk.medium === synced) storage.log.sync(disk);
    }
    if (by === 'power') storage.cutPower(0);
    this.#start(on);
    return answers;
  }

  async sweep(): Promise<void> {
    for (const { storage } of this.#context.peers.values()) {
      for (const disk of storage.disks) storage.log.sync(disk);
      storage.sweep();
      for (const tablet of storage.tablets.values()) tablet.expire();
    }
  }

  async files(): Promise<readonly Files[]> {
    return backendNumbers.flatMap((on) => {
      const { tablets, dropped, trash } = this.machine(on).storage;
      const inData = [...tablets.values(), ...[...dropped.values()].map(({ tablet }) => tablet)];
      const at = ({ identity, disk }: Tablet) => ({
        ...placeOf(on, identity.tabletId),
        disk: disk.medium,
        inData: 0,
        aside: 0,
      });
      return [
        ...inData.map((each) => ({ ...at(each), inData: filesOf(each) })),
        ...trash.map((each) => ({ ...at(each), aside: filesOf(each) })),
      ];
    });
  }

  async close(): Promise<void> {}

  /** Carries out one request. */
  protected async answer(request: Request): Promise<Answer> {
    switch (request.do) {
      case 'write':
        return this.#write(request);
      case 'open':
        return { status: this.tablet(request)?.writers.add(request.load) ? 'ok' : 'failed' };
      case 'close':
        this.tablet(request)?.writers.delete(request.load);
        return this.#write({ ...request.write, to: [request.on] });
      case 'read':
        return this.#read(request);
      case 'resume':
        this.#turn('stallClones', false, request);
        return this.#clones.get(placeName(request)) ?? { status: 'killed' };
      case 'clone':
        return this.#clone(request);
      default:
        return this.#carryOut(request);
    }
  }

  #start(on: number): void {
    const [machine, end] = [this.machine(on), new AbortController()];
    machine.switches.heal();
    machine.storage.reload();
    const call = () => Promise.reject(new Error('no frontend takes calls'));
    const life = { machine, context: this.#context, signal: end.signal, call };
    const agent = new Agent(life, ++this.#starts, async (finished) => {
      const settle = this.#tasks.get(`${on} ${finished.type} ${finished.signature}`);
      // The agent frees the signature first.
      setImmediate(() => settle?.(answerOf(on, finished)));
    });
    this.#processes.set(on, { agent, end });
  }

  #carryOut(request: BackendTask & Request): Promise<Answer> {
    const task = simulatedTask(request, this.#table, this.machine(request.on).storage);
    return new Promise((resolve) => {
      this.#tasks.set(`${request.on} ${task.type} ${task.signature}`, resolve);
      this.#processes.get(request.on)?.agent.submit(task);
    });
  }

  #clone(request: Clone & Request): Promise<Answer> {
    let files: number | undefined;
    return new Promise<Answer>((resolve) => {
      this.#onSnapshot = (snapshot) => {
        files = filesOf(snapshot);
        if (request.download) this.#turn(request.download === 'held' ? 'stallClones' : 'failClones', true, request);
        if (request.download === 'held') resolve({ status: 'held', files });
      };
      const ended = this.#carryOut(request);
      this.#clones.set(placeName(request), ended);
      void ended.then((answer) => resolve({ ...answer, files }));
    }).finally(() => this.#turn('failClones', false, request));
  }

  #turn(name: 'stallClones' | 'failClones', isOn: boolean, place: Place): void {
    this.machine(place.on).switches.turn(name, isOn, [tabletIdAt(TABLET_ID, place)]);
  }

  #write(request: Write & Request): Promise<Answer> {
    return writtenTo(request, async (tablet) => {
      const changes = changesOf(this.#table, request);
      const sink = simulatedSink(request, tabletIdAt(TABLET_ID, tablet), changes.length === 0);
      const { stored } = write(this.#context, sink, changes.length === 0 ? [[0, 0]] : changes);
      return stored.map(({ backendId }) => backendId).sort();
    });
  }

  #read(request: Place & Request): Answer {
    const tablet = this.machine(request.on).storage.readable(tabletIdAt(TABLET_ID, request));
    if (tablet === undefined) return failure('failed to get tablet');
    try {
      return { status: 'ok', rows: rowsAfter(this.#table, tablet.rowsAt(request.version ?? 1).map(changeIn)) };
    } catch (error) {
      return failure(refusalOf(error).message);
    }
  }
}

/** Backends in memory, on which each table gets such a session. */
export function simulatedGroup(open: (table: TableKind) => TabletSession): BackendGroup {
  return {
    version: '',
    withSessions: (tables, use) => Promise.all(tables.map((table) => use(open(table), table))),
    close: async () => {},
  };
}

function newMachine(id: number): Machine {
  const disks = diskKinds.map((medium) => ({ medium, totalBytes: 2 ** 31 }));
  return { id, host: `b${id}`, isUp: true, storage: new Storage(`b${id}`, disks), switches: new Switches() };
}

function filesOf({ copy }: Pick<Snapshot, 'copy'>): number {
  return copy.rowsets.filter(({ loads }) => loads.length > 0).length;
}

function changeIn(row: string): RowChange {
  const { k, v }: { readonly k: number; readonly v: number | null } = JSON.parse(row);
  return [k, v];
}
