/*
 * Implements the calls of `driver/crashPoints.ts` for the fault `crash-points`: it saves the servers' folders, records them with
 * strace, and rewrites them to crash states. It runs where the driver runs, which may be another process, so it takes
 * and gives only plain data. The kit stops the servers before it asks for a change of their folders.
 */

import { randomUUID } from 'node:crypto';
import { statSync } from 'node:fs';
import { durations } from '../../../host/durations.ts';
import {
  allowsBootId,
  DiskModel,
  explain,
  type Image,
  type Rules,
  TooMuchData,
  type Trace,
  unseenIn,
} from '../../../host/fileSystem/index.ts';
import { type Machine, nodeOf } from '../../../host/machine.ts';
import { isRunning } from '../../../host/processes/output.ts';
import type {
  Aim,
  Built,
  CallCrashPoints,
  Choice,
  CompactionMarks,
  CrashPointCalls,
  Ending,
  Obstacle,
  Period,
  RecordedWork,
  RecordingOptions,
  StateChoice,
  Summary,
} from '../driver/crashPoints.ts';
import { showsCompaction } from './calls.ts';
import { clusterStates } from './clusterStates.ts';
import { type FailurePoint, failurePoints } from './failurePoints.ts';
import { crashesAfterWrites } from './followUps.ts';
import { idsIn } from './idSearch.ts';
import type { ClusterState, RecordedDisk } from './instant.ts';
import { keepState } from './keep.ts';
import { type Boots, type Killed, Tracer } from './tracer.ts';

const NO_CRASH = { after: 0, loss: { rule: 'nothing' } } as const;

const THE_END = {
  focus: 0,
  withoutLeader: false,
  untilMs: Number.POSITIVE_INFINITY,
  spansAcknowledgement: false,
  form: 'the end',
};

const NO_STATES = {
  operations: 0,
  forms: 0,
  firstRound: 0,
  suspects: 0,
  wanted: 0,
  kills: [],
  leastKills: [],
  toFollow: [],
  withLostPage: 0,
  failures: [],
  endsUnsynced: false,
  mapped: [],
  mustBeRepeated: false,
};

const hasLostPage = ({ crashes }: ClusterState): boolean => crashes.some(({ loss }) => loss.rule === 'one page');

function withoutFailedSyncs({ recording, rules }: DiskModel): DiskModel {
  const operations = recording.operations.map((each) =>
    each.kind === 'failure' && each.inode !== undefined ? { ...each, kind: 'sync' as const } : each,
  );
  return new DiskModel({ ...recording, operations }, rules);
}

function endsUnsynced(model: DiskModel): boolean {
  return model.lostIn({ after: model.recording.operations.length, loss: { rule: 'everything' } }).length > 0;
}

/** Why the states of a trace would prove nothing, as a clause. */
function problemOf(trace: Trace, rebuilt: Image = new Map(), real: Image = new Map()): string | undefined {
  const [unwatched] = [...trace.writablyMapped].find(([, calls]) => calls.has('sync') || calls.has('syncfs')) ?? [];
  return unwatched === undefined
    ? unseenIn(trace, rebuilt, real).problem
    : `${unwatched} is mapped, and the kit cannot see what a sync of the whole file system saves of it`;
}

/** How the recording that is under way has begun. */
interface Start {
  readonly boots: Boots;
  /** Only a follow-up has the state on which it began. */
  readonly after?: Built;
}

/** A recording that has ended. */
interface Recorded extends Start {
  readonly disks: readonly RecordedDisk[];
  readonly states: readonly ClusterState[];
  readonly ending: Ending;
  readonly choice: Choice;
  /** The real folders, where not all changes were recorded. */
  readonly found?: readonly Image[];
}

/** Serves one open system. */
class CrashPointService implements CrashPointCalls {
  private readonly machine: Machine;
  private readonly nodes: readonly string[];
  #tracer: Tracer;
  #saved: readonly Image[] = [];
  #built: readonly Image[] = [];
  #recorded: Recorded | undefined;
  #followUp: Recorded | undefined;
  #start: Start = { boots: new Map() };
  #points: readonly FailurePoint[] = [];
  /** The folders at the start of the latest recording. */
  #rehearsed: readonly Image[] = [];
  /** The calls with which the store has synced files that it maps for writing. Once there are any, its syncs are watched. */
  readonly #syncsOfMappings = new Set<string>();
  /** The servers that read the boot id, and so get a new one after a power loss. */
  readonly #readersOfBootId = new Set<string>();
  #isPartial = false;

  constructor(machine: Machine, nodes: readonly string[]) {
    this.machine = machine;
    this.nodes = nodes;
    this.#tracer = new Tracer(machine, []);
  }

  save(): string | undefined {
    const names = (this.machine.isServerless ? this.nodes : this.machine.servers).filter(
      (name) => this.nodes.includes(nodeOf(name, this.nodes)) || this.machine.dataOf(name).length > 0,
    );
    const stray = names.find((name) => isRunning(this.machine.member(name).server));
    if (stray !== undefined)
      return `the server ${stray} goes on when all nodes are stopped, and would remember what a crash state lacks`;
    if (`${names}` !== `${this.#tracer.names}`) this.#tracer = new Tracer(this.machine, names);
    return this.#unlessTooLarge(() => {
      this.#saved = this.#read();
      return undefined;
    })?.reason;
  }

  restore(): void {
    this.#tracer.discard();
    this.#tracer.boots = new Map();
    this.#write(this.#saved);
  }

  end(): void {
    this.restore();
    for (const name of this.#tracer.names) this.machine.member(name).disk?.sync();
    this.#saved = [];
    this.#built = [];
    this.#rehearsed = [];
    this.#recorded = undefined;
    this.#followUp = undefined;
    this.#points = [];
  }

  restoreFirst(): boolean {
    const images = this.#tracer.names.flatMap((name) => this.machine.member(name).firstImage ?? []);
    if (images.length < this.#tracer.names.length) return false;
    this.#write(images);
    return true;
  }

  rewind({ point, attempt }: Aim): boolean {
    const options = this.#points[point]?.attempts[attempt];
    // An injection would take the place of the stop that lets the kit see what these calls sync.
    if (options === undefined || this.#syncsOfMappings.has(options.injection?.call ?? '')) return false;
    this.#tracer.boots = this.#start.boots;
    this.#write(this.#rehearsed);
    return true;
  }

  record({ delayMs, failure, after }: RecordingOptions): Built | undefined {
    const point = failure && this.#points[failure.point];
    const attempt = failure && point?.attempts[failure.attempt];
    const built = after === undefined ? undefined : this.build({ nth: after });
    if (built === undefined) this.#rehearsed = this.#read();
    this.#start = { boots: this.#tracer.boots, ...(built && { after: built }) };
    this.#isPartial = attempt?.injection?.path !== undefined;
    const { names } = this.#tracer;
    const files = Math.max(1, ...this.#saved.map(({ size }) => size));
    const usual = {
      delaysMs: {
        fdatasync: delayMs,
        msync: delayMs,
        fsync: Math.min(delayMs, durations.crashPoints.slowStartMs / files),
      },
      stopsAtSyncs: this.#syncsOfMappings.size > 0 && !this.#isPartial,
    };
    const isHit = (name: string, nth: number): boolean => names[point?.disk ?? -1] === name && nth === point?.program;
    const killed = after === undefined ? [] : this.#killedIn(after);
    this.#tracer.begin((name, nth) => (isHit(name, nth) ? { ...usual, ...attempt } : usual), killed);
    return built;
  }

  finish(ending: Ending): ReturnType<CrashPointCalls['finish']> {
    return this.#unlessTooLarge(() => {
      const traces = [...this.#tracer.end()];
      const real = this.#read();
      const disks = traces.map(([name, trace]) => this.#diskOf(name, trace, ending.rules, ending.leader));
      const choice = { ...ending, sinceMs: Math.max(this.#tracer.sinceMs, ending.fromMs ?? 0) };
      const recorded = { ...this.#start, disks, ending, choice };
      if (recorded.after) return this.#finishFollowUp(recorded, traces, real);
      const mappings = traces.flatMap(([, { writablyMapped }]) => [...writablyMapped]);
      const wasWatched = this.#syncsOfMappings.size > 0;
      for (const [, calls] of mappings) for (const call of calls) this.#syncsOfMappings.add(call);
      for (const [nth, [name, trace]] of traces.entries()) {
        const problem = this.#isPartial ? undefined : problemOf(trace, disks[nth]?.model.finalImage, real[nth]);
        if (problem !== undefined) return { reason: `in the folder of ${name}, ${problem}`, isFailure: true };
        const [unseen] = wasWatched && !this.#isPartial ? trace.syncedUnseen : [];
        if (unseen !== undefined)
          return {
            reason: `in the folder of ${name}, the kit missed what a sync has saved of the mapped file ${unseen}`,
            isFailure: true,
          };
        const [elsewhere] = trace.syncedElsewhere;
        if (elsewhere) return { reason: `${name} keeps data outside its folder, in ${elsewhere}` };
        if (!trace.readsBootId || this.#readersOfBootId.has(name)) continue;
        if (!allowsBootId(statSync(this.#tracer.folder(name).path)))
          return {
            reason: `${name} reads the boot id, and the kit needs user namespaces to give it a new one after a power loss`,
          };
        this.#readersOfBootId.add(name);
      }
      const { states, count, suspects, ...order } = clusterStates(disks, choice);
      this.#recorded = { ...recorded, states, ...(this.#isPartial && { found: real }) };
      const failures = traces.flatMap(([name, { operations }]) =>
        operations.flatMap(({ kind, text }) => (kind === 'failure' ? this.#on(name, text) : [])),
      );
      return {
        operations: traces.reduce((sum, [, { operations }]) => sum + operations.length, 0),
        states: count,
        ...order,
        isServerless: this.machine.isServerless,
        suspects: this.#isPartial ? 0 : suspects,
        withLostPage: states.filter(hasLostPage).length,
        failures,
        endsUnsynced: !this.#isPartial && !ending.isKillOnly && disks.some(({ model }) => endsUnsynced(model)),
        mapped: mappings.map(([path]) => path),
        mustBeRepeated: !wasWatched && this.#syncsOfMappings.size > 0,
      };
    });
  }

  hasFailed(): boolean {
    return this.#tracer.hasSeenFailure;
  }

  measureWork(): RecordedWork {
    return this.#tracer.measureWork();
  }

  showsCompaction(marks: CompactionMarks): boolean {
    return this.#latest.disks.some(({ model }) => showsCompaction(model.recording, marks));
  }

  planFailures(period: Period): readonly string[] {
    this.#points = this.#recorded ? failurePoints(this.#recorded.disks, this.#recorded.choice, period) : [];
    return this.#points.map(({ form }) => form);
  }

  findPowerLoss(among: number): number | undefined {
    const rules = this.#latest.states
      .slice(0, among)
      .map(({ crashes, focus, withoutLeader }) => (withoutLeader ? undefined : crashes[focus]?.loss.rule));
    return (['torn write', 'zeros', 'all data', 'everything', 'nothing'] as const)
      .map((rule) => rules.indexOf(rule))
      .find((nth) => nth >= 0);
  }

  build(choice: StateChoice): Built {
    const { disks, found, ending, boots, after } = this.#recordingOf(choice);
    const state = this.#stateOf(choice);
    const models = disks.map(({ model }) => (choice.ifSynced ? withoutFailedSyncs(model) : model));
    this.#built = found ?? models.map((model, nth) => model.imageAfter(state.crashes[nth] ?? NO_CRASH));
    this.#write(this.#built);
    const rebooted = this.#tracer.names.filter(
      (name, nth) => this.#readersOfBootId.has(name) && (state.crashes[nth] ?? NO_CRASH).loss.rule !== 'nothing',
    );
    this.#tracer.boots = new Map([...boots, ...rebooted.map((name) => [name, randomUUID()] as const)]);
    const isPowerLoss = state.crashes.some(({ loss }) => loss.rule !== 'nothing');
    const hasDroppedPage = isPowerLoss && models.some(({ hasDroppedData }) => hasDroppedData);
    return {
      form: after?.form ?? state.form,
      untilMs: Math.min(state.untilMs, Number.MAX_SAFE_INTEGER),
      isPowerLoss,
      hasLostPage: hasLostPage(state) || hasDroppedPage || after?.hasLostPage === true,
      ...(state.withoutLeader && ending.leader !== undefined && { absent: ending.leader }),
    };
  }

  explain(choice: StateChoice, failed?: string): ReturnType<CrashPointCalls['explain']> {
    const { disks, ending, found, after } = this.#recordingOf(choice);
    const { crashes, focus, others, withoutLeader } = this.#stateOf(choice);
    // The disk of a node that stays down explains nothing.
    const running = this.#tracer.names.flatMap((name, nth) =>
      withoutLeader && nodeOf(name, this.nodes) === ending.leader ? [] : nth,
    );
    const hasLoss = (nth: number): boolean => Boolean(disks[nth]?.model.lostIn(crashes[nth] ?? NO_CRASH).length);
    const hasFailure = (nth: number): boolean =>
      Boolean(disks[nth]?.model.recording.operations.some(({ kind }) => kind === 'failure'));
    // A server that refuses to start has read only its own disk, whatever the others have lost.
    const own = running.filter((nth) => nodeOf(this.#tracer.names[nth] ?? '', this.nodes) === failed);
    const told =
      running.find(hasFailure) ??
      own.find(hasLoss) ??
      own[0] ??
      [focus, ...running].find((nth) => running.includes(nth) && hasLoss(nth)) ??
      focus;
    const model = disks[told]?.model;
    if (model === undefined) throw new RangeError('nothing was recorded');
    const { text, operations, ...rule } = explain(model, crashes[told] ?? NO_CRASH, ending.acknowledged);
    const killed = told === focus || !hasLoss(focus) ? 'were killed' : 'were killed or lost power';
    const fate = others === 'killed' ? killed : 'lost power';
    const aftermath = withoutLeader ? `, and ${ending.leader} stayed down` : '';
    const beside = this.nodes.length > 1 ? ` (the other nodes ${fate} at that instant${aftermath})` : '';
    const isOnOnePath = found !== undefined && after === undefined && hasFailure(told);
    return {
      text: `${this.#on(this.#tracer.names[told] ?? '', text)}${beside}`,
      ...rule,
      operations: isOnOnePath ? ['-- only the calls on one file were recorded --', ...operations] : operations,
    };
  }

  copiesOf(ids: readonly string[], absent: string): readonly number[] {
    const others = this.#tracer.names.flatMap((name, nth) =>
      nodeOf(name, this.nodes) === absent ? [] : idsIn(this.#built[nth] ?? new Map()),
    );
    return ids.map((id) => others.filter((held) => held.has(id)).length);
  }

  keep(destination: string, finding: readonly string[], acknowledged: readonly string[], absent?: string): void {
    const servers = this.#tracer.names.map((name, nth) => {
      const { folder, program } = this.machine.member(name);
      const isAbsent = nodeOf(name, this.nodes) === absent;
      return {
        name,
        folder,
        image: this.#built[nth] ?? new Map(),
        program: isAbsent ? undefined : program,
        wrapper: this.#tracer.bootWordsOf(name),
      };
    });
    keepState(destination, servers, finding, acknowledged);
  }

  async terminate(node: string, ms: number): Promise<void> {
    const own = this.#tracer.names.filter((name) => nodeOf(name, this.nodes) === node);
    await Promise.all(own.map((name) => this.machine.member(name).processes.terminate(name, ms)));
  }

  exits(): ReturnType<CrashPointCalls['exits']> {
    const owners = new Set(this.#tracer.names.map((name) => this.machine.member(name).processes));
    const exits = [...owners].flatMap((processes) => processes.exits());
    return exits.flatMap(({ node, text }) =>
      this.#tracer.names.includes(node) ? { node: nodeOf(node, this.nodes), text } : [],
    );
  }

  get #latest(): Recorded {
    if (this.#recorded === undefined) throw new RangeError('nothing was recorded');
    return this.#recorded;
  }

  #recordingOf({ isFollowUp }: StateChoice): Recorded {
    return (isFollowUp && this.#followUp) || this.#latest;
  }

  /** For each disk that was only killed in the state that was built last: what had been done to it by then. */
  #killedIn(nth: number): readonly (Killed | undefined)[] {
    const { crashes } = this.#stateOf({ nth });
    return this.#latest.disks.map(({ model: { recording } }, disk) => {
      const { after, loss } = crashes[disk] ?? NO_CRASH;
      const image = this.#built[disk];
      if (image === undefined || loss.rule !== 'nothing') return undefined;
      return { image, recording: { ...recording, operations: recording.operations.slice(0, after) } };
    });
  }

  /** If the recording has missed a change, only the real folders are judged, as the kill at its end has left them. */
  #finishFollowUp(
    recorded: Omit<Recorded, 'states'>,
    traces: readonly (readonly [string, Trace])[],
    real: readonly Image[],
  ): Summary {
    const { disks, choice } = recorded;
    const isWatched = this.#syncsOfMappings.size > 0;
    const isWhole = traces.every(
      ([, trace], nth) =>
        problemOf(trace, disks[nth]?.model.finalImage, real[nth]) === undefined &&
        trace.syncedUnseen.length === 0 &&
        (isWatched || [...trace.writablyMapped.values()].every(({ size }) => size === 0)),
    );
    const states = crashesAfterWrites(disks, isWhole ? choice : { ...choice, isKillOnly: true });
    this.#followUp = { ...recorded, states, ...(!isWhole && { found: real }) };
    return { ...NO_STATES, states: states.length, isServerless: this.machine.isServerless };
  }

  #stateOf(choice: StateChoice): ClusterState {
    const { nth, rule: wanted } = choice;
    const { disks, states, found } = this.#recordingOf(choice);
    // The real folders are what a kill has left.
    const rule = found === undefined ? wanted : 'nothing';
    const listed = nth === 'last' ? undefined : states[nth];
    if (listed && rule === undefined) return listed;
    const crashes = disks.map(({ model }, disk) => ({
      after: listed?.crashes[disk]?.after ?? model.recording.operations.length,
      loss: { rule: rule ?? 'nothing' },
    }));
    return {
      ...(listed ?? THE_END),
      crashes,
      others: rule === undefined || rule === 'nothing' ? 'killed' : 'lose power',
    };
  }

  #diskOf(name: string, trace: Trace, rules: Rules, leader: string | undefined): RecordedDisk {
    const node = nodeOf(name, this.nodes);
    const role = node === leader || this.nodes.length === 1 ? 'leader' : leader === undefined ? 'node' : 'follower';
    return { role: name.replace(node, role), model: new DiskModel(trace, rules) };
  }

  #on(name: string, text: string): string {
    return this.#tracer.names.length > 1 ? `on ${name}, ${text}` : text;
  }

  #read(): readonly Image[] {
    return this.#tracer.names.map((name) => this.#tracer.folder(name).read());
  }

  #write(images: readonly Image[]): void {
    for (const [nth, image] of images.entries()) this.#tracer.folder(this.#tracer.names[nth] ?? '').write(image);
  }

  #unlessTooLarge<Result>(work: () => Result): Result | Obstacle {
    try {
      return work();
    } catch (error) {
      if (error instanceof TooMuchData) return { reason: error.message };
      throw error;
    }
  }
}

/** The method `crashPoints` for a driver on this machine. */
export function serviceOn(machine: Machine, nodes: readonly string[]): CallCrashPoints {
  const service = new CrashPointService(machine, nodes);
  return async (name, ...args) => Reflect.apply(service[name], service, args);
}
