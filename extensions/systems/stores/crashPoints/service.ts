/*
 * Implements the calls of `driver/crashPoints.ts` for the fault `crash-points`: it saves the servers' folders, records them with
 * strace, and rewrites them to crash states. It runs where the driver runs, which may be another process, so it takes
 * and gives only plain data. The kit stops the servers before it asks for a change of their folders.
 */

import { randomUUID } from 'node:crypto';
import { statSync } from 'node:fs';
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
  CrashPointCalls,
  Ending,
  Period,
  RecordingOptions,
  StateChoice,
  Summary,
} from '../driver/crashPoints.ts';
import { type ClusterState, clusterStates, type RecordedDisk } from './clusterStates.ts';
import { type FailurePoint, failurePoints } from './failurePoints.ts';
import { idsIn } from './idSearch.ts';
import { keepState } from './keep.ts';
import { type Boots, Tracer } from './tracer.ts';

/** Some servers sync each of their files when they start. Slowed syncs may add this much to such a start. */
const SLOW_START_MS = 3000;

const NO_CRASH = { after: 0, loss: { rule: 'nothing' } } as const;

const THE_END = {
  focus: 0,
  withoutLeader: false,
  untilMs: Number.POSITIVE_INFINITY,
  spansAcknowledgement: false,
  form: 'the end',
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

/** The latest recording. */
interface Recorded {
  readonly disks: readonly RecordedDisk[];
  readonly states: readonly ClusterState[];
  readonly ending: Ending;
  readonly choice: Choice;
  /** The real folders, where only the calls on one path were recorded. */
  readonly found?: readonly Image[];
}

/** Serves one open system. */
class CrashPointService implements CrashPointCalls {
  #tracer: Tracer;
  #saved: readonly Image[] = [];
  #built: readonly Image[] = [];
  #recorded: Recorded | undefined;
  #points: readonly FailurePoint[] = [];
  /** The folders at the start of the latest recording. */
  #rehearsed: readonly Image[] = [];
  /** The calls with which the store has synced files that it maps for writing. Once there are any, its syncs are watched. */
  readonly #syncsOfMappings = new Set<string>();
  /** The boot ids under which the latest recording was made. */
  #recordedBoots: Boots = new Map();
  /** The servers that read the boot id, and so get a new one after a power loss. */
  readonly #readersOfBootId = new Set<string>();
  #isPartial = false;

  constructor(
    private readonly machine: Machine,
    private readonly nodes: readonly string[],
  ) {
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
    });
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
    this.#tracer.boots = this.#recordedBoots;
    this.#write(this.#rehearsed);
    return true;
  }

  record({ delayMs, failure }: RecordingOptions): void {
    const point = failure && this.#points[failure.point];
    const attempt = failure && point?.attempts[failure.attempt];
    this.#rehearsed = this.#read();
    this.#recordedBoots = this.#tracer.boots;
    this.#isPartial = attempt?.injection?.path !== undefined;
    const { names } = this.#tracer;
    const files = Math.max(1, ...this.#saved.map(({ size }) => size));
    const usual = {
      delaysMs: { fdatasync: delayMs, msync: delayMs, fsync: Math.min(delayMs, SLOW_START_MS / files) },
      stopsAtSyncs: this.#syncsOfMappings.size > 0 && !this.#isPartial,
    };
    const isHit = (name: string, nth: number): boolean => names[point?.disk ?? -1] === name && nth === point?.program;
    this.#tracer.begin((name, nth) => (isHit(name, nth) ? { ...usual, ...attempt } : usual));
  }

  finish(ending: Ending): Summary | string {
    return this.#unlessTooLarge(() => {
      const traces = [...this.#tracer.end()];
      const real = this.#read();
      const disks = traces.map(([name, trace]) => this.#diskOf(name, trace, ending.rules, ending.leader));
      const mappings = traces.flatMap(([, { writablyMapped }]) => [...writablyMapped]);
      const wasWatched = this.#syncsOfMappings.size > 0;
      for (const [, calls] of mappings) for (const call of calls) this.#syncsOfMappings.add(call);
      for (const [nth, [name, trace]] of traces.entries()) {
        const problem = this.#isPartial ? undefined : problemOf(trace, disks[nth]?.model.finalImage, real[nth]);
        if (problem !== undefined) return `in the folder of ${name}, ${problem}`;
        if (trace.syncedElsewhere[0]) return `${name} keeps data outside its folder, in ${trace.syncedElsewhere[0]}`;
        if (!trace.readsBootId || this.#readersOfBootId.has(name)) continue;
        if (!allowsBootId(statSync(this.#tracer.folder(name).path)))
          return `${name} reads the boot id, and the kit needs user namespaces to give it a new one after a power loss`;
        this.#readersOfBootId.add(name);
      }
      const choice = { ...ending, sinceMs: this.#tracer.sinceMs };
      const { states, forms, suspects, firstRound } = clusterStates(disks, choice);
      this.#recorded = { disks, states, ending, choice, ...(this.#isPartial && { found: real }) };
      const failures = traces.flatMap(([name, { operations }]) =>
        operations.flatMap(({ kind, text }) => (kind === 'failure' ? this.#on(name, text) : [])),
      );
      return {
        operations: traces.reduce((sum, [, { operations }]) => sum + operations.length, 0),
        states: states.length,
        forms,
        firstRound,
        suspects: this.#isPartial ? 0 : suspects,
        withLostPage: states.filter(hasLostPage).length,
        failures,
        endsUnsynced: !this.#isPartial && disks.some(({ model }) => endsUnsynced(model)),
        mapped: mappings.map(([path]) => path),
        mustBeRepeated: !wasWatched && this.#syncsOfMappings.size > 0,
      };
    });
  }

  hasFailed(): boolean {
    return this.#tracer.hasSeenFailure;
  }

  planFailures(period: Period): readonly string[] {
    this.#points = this.#recorded ? failurePoints(this.#recorded.disks, this.#recorded.choice, period) : [];
    return this.#points.map(({ form }) => form);
  }

  findPowerLoss(among: number): number | undefined {
    const rules = this.#latest.states
      .slice(0, among)
      .map(({ crashes, focus, withoutLeader }) => (withoutLeader ? undefined : crashes[focus]?.loss.rule));
    return (['torn write', 'all data', 'everything'] as const)
      .map((rule) => rules.indexOf(rule))
      .find((nth) => nth >= 0);
  }

  build(choice: StateChoice): Built {
    const { disks, found, ending } = this.#latest;
    const state = this.#stateOf(choice);
    const models = disks.map(({ model }) => (choice.ifSynced ? withoutFailedSyncs(model) : model));
    this.#built = found ?? models.map((model, nth) => model.imageAfter(state.crashes[nth] ?? NO_CRASH));
    this.#write(this.#built);
    const rebooted = this.#tracer.names.filter(
      (name, nth) => this.#readersOfBootId.has(name) && (state.crashes[nth] ?? NO_CRASH).loss.rule !== 'nothing',
    );
    this.#tracer.boots = new Map([...this.#recordedBoots, ...rebooted.map((name) => [name, randomUUID()] as const)]);
    const isPowerLoss = state.crashes.some(({ loss }) => loss.rule !== 'nothing');
    return {
      form: state.form,
      untilMs: Math.min(state.untilMs, Number.MAX_SAFE_INTEGER),
      isPowerLoss,
      hasLostPage: hasLostPage(state) || (isPowerLoss && models.some(({ hasDroppedData }) => hasDroppedData)),
      ...(state.withoutLeader && ending.leader !== undefined && { absent: ending.leader }),
    };
  }

  explain(choice: StateChoice): ReturnType<CrashPointCalls['explain']> {
    const { disks, ending } = this.#latest;
    const { crashes, focus, others, withoutLeader } = this.#stateOf(choice);
    // The disk of a node that stays down explains nothing.
    const running = this.#tracer.names.flatMap((name, nth) =>
      withoutLeader && nodeOf(name, this.nodes) === ending.leader ? [] : nth,
    );
    const hasLoss = (nth: number): boolean => Boolean(disks[nth]?.model.lostIn(crashes[nth] ?? NO_CRASH).length);
    const hasFailure = (nth: number): boolean =>
      Boolean(disks[nth]?.model.recording.operations.some(({ kind }) => kind === 'failure'));
    const told =
      running.find(hasFailure) ?? [focus, ...running].find((nth) => running.includes(nth) && hasLoss(nth)) ?? focus;
    const model = disks[told]?.model;
    if (model === undefined) throw new RangeError('nothing was recorded');
    const { text, rule, operations } = explain(model, crashes[told] ?? NO_CRASH, ending.acknowledged);
    const fate = others === 'killed' ? 'were killed' : 'lost power';
    const aftermath = withoutLeader ? `, and ${ending.leader} stayed down` : '';
    const beside = this.nodes.length > 1 ? ` (the other nodes ${fate} at that instant${aftermath})` : '';
    return { text: `${this.#on(this.#tracer.names[told] ?? '', text)}${beside}`, rule, operations };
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

  #stateOf({ nth, rule: wanted }: StateChoice): ClusterState {
    const { disks, states, found } = this.#latest;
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

  #unlessTooLarge<Result>(work: () => Result): Result | string {
    try {
      return work();
    } catch (error) {
      if (error instanceof TooMuchData) return error.message;
      throw error;
    }
  }
}

/** The method `crashPoints` for a driver on this machine. */
export function serviceOn(machine: Machine, nodes: readonly string[]): CallCrashPoints {
  const service = new CrashPointService(machine, nodes);
  return async (name, ...args) => Reflect.apply(service[name], service, args);
}
