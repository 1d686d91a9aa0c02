/**
 * Short scenarios about races on replicated tablets. Each sets some work of the system going, meets it with a few commands at once, and
 * then reads what has come of that.
 */

import { isDeepStrictEqual } from 'node:util';
import { carriesOut } from '../../../adapters/adapter.ts';
import {
  addBackend,
  crash,
  decommission,
  fault,
  heal,
  load,
  query,
  readReplica,
  replicaOn,
  replicate,
  wait,
} from '../../../model/commands/script.ts';
import { designOf } from '../../../model/design.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import type { Command, CreateTable, Topology } from '../../../model/scenario.ts';
import { settleMs } from '../../../properties/questions/index.ts';
import { oneByWeight, oneIn, oneOf, type Random, shuffled } from '../random.ts';
import { offeredTable, suitsGroup } from '../walking/design.ts';
import type { PlanOptions } from '../walking/plan.ts';
import { type Ends, type Moment, type Race, type SeenStep, type Series, Sight } from './scouting.ts';
import { drawShuffle, together, untilChange, watching } from './timing.ts';

/** What the system is given to do before the commands meet it. */
export type Work = 'none' | 'catching up' | 'replacing' | 'moving';

/** Balancers get so long to begin, since they wait for statistics. */
const BALANCING_SECONDS = 150;

/** Races without end. Where the system has work to do, they all begin alike, and a scout comes first. */
export function* racesOnTablets(options: PlanOptions, random: Random, work: Work): Series {
  if (work === 'none') return yield* racesWithoutWork(options, random);
  const opening = Draft.begun(options, random, work);
  const sight = yield* opening.scouted();
  for (let moment = sight.drawMoment(random); moment !== undefined; moment = sight.drawMoment(random)) {
    const draft = opening.copy();
    draft.aim(sight, moment);
    yield draft.ended(sight);
  }
  // The system has done nothing. A balancer may have more to do after another opening.
  yield* racesOnTablets(options, random, work === 'moving' ? work : 'none');
}

function* racesWithoutWork(options: PlanOptions, random: Random): Series {
  for (;;) {
    const draft = Draft.begun(options, random, 'none');
    draft.meet();
    yield draft.ended();
  }
}

const restart = (backend: string): Command => ({ do: 'restartBackend', backend });

const drop: Command = { do: 'dropTable', table: 't1' };

function drawTable(random: Random, work: Work): CreateTable {
  const writeQuorum = oneIn(random, 4) ? oneOf(random, work === 'none' ? ['ONE', 'ALL'] : ['ONE']) : undefined;
  return {
    do: 'createTable',
    table: 't1',
    replicationNum: work === 'moving' ? oneOf(random, [1, 2, 2, 3]) : 3,
    ...(writeQuorum !== undefined && { writeQuorum }),
    partitions: work === 'none' && oneIn(random, 4) ? ['p1', 'p2'] : ['p1'],
    buckets: oneOf(
      random,
      { none: [1, 1, 2], 'catching up': [1, 2, 6, 6], replacing: [1, 2, 8], moving: [4, 8, 12] }[work],
    ),
  };
}

class Draft {
  readonly #commands: Command[] = [];
  readonly #options: PlanOptions;
  readonly #random: Random;
  readonly #work: Work;
  readonly #topology: Topology;
  readonly #table: CreateTable;
  #backends: string[];
  /** The commands that end the faults which are in force. */
  #remedies = new Map<string, Command>();
  /** The backends of the clone that the commands meet. */
  #ends: Ends | undefined;
  #loads = 0;

  static begun(options: PlanOptions, random: Random, work: Work): Draft {
    const topology = plainCluster(work === 'replacing' ? 4 + random.below(2) : oneOf(random, [3, 3, 4]));
    const draft = new Draft(
      options,
      random,
      work,
      topology,
      offeredTable(options.profile, drawTable(random, work), topology),
    );
    draft.#begin();
    return draft;
  }

  constructor(options: PlanOptions, random: Random, work: Work, topology: Topology, table: CreateTable) {
    this.#options = options;
    this.#random = random;
    this.#work = work;
    this.#topology = topology;
    this.#table = table;
    this.#backends = topology.backends.map(({ name }) => name);
  }

  copy(): Draft {
    const copy = new Draft(this.#options, this.#random, this.#work, this.#topology, this.#table);
    copy.#commands.push(...this.#commands);
    copy.#backends = [...this.#backends];
    copy.#remedies = new Map(this.#remedies);
    copy.#loads = this.#loads;
    return copy;
  }

  /** Watches the work, and then sends the usual commands one by one to see how long they take. */
  *scouted(): Generator<Race, Sight, readonly SeenStep[]> {
    const scout = this.copy();
    const watch = watching(this.#patienceSeconds(), 12, drawShuffle(this.#random));
    const backend = this.#backend();
    scout.#add(watch, scout.#load(), query, crash(backend), restart(backend), drop);
    return new Sight(watch, yield { topology: this.#topology, commands: scout.#commands });
  }

  /** Makes the table, and the trouble that sets the work going. */
  #begin(): void {
    const random = this.#random;
    if (this.#isGroup) this.#commands.push(this.#table);
    else if (this.#work === 'none' && oneIn(random, 12))
      this.#add(...together(random, [this.#table, ...(oneIn(random, 2) ? [this.#table] : this.#drawn(1))]));
    else this.#add(this.#table);
    if (this.#work === 'moving' || oneIn(random, 2)) this.#add(this.#load());
    if (this.#work === 'none' && oneIn(random, 2)) this.#add(...this.#oneAble([this.#crash, this.#failWrites]));
    if (this.#work === 'catching up') {
      const lagging = this.#backend();
      this.#add(...this.#oneAble([() => crash(lagging), () => fault('failWrites', lagging)]), this.#load());
      this.#add(...this.#endFaults());
      // The clone then hangs, and the commands meet its timeout.
      if (oneIn(random, 6)) this.#add(...this.#oneAble([() => fault('stallClones', lagging)]));
    }
    if (this.#work === 'replacing') this.#add(...this.#oneAble([this.#crash, this.#removal]));
    if (this.#work === 'moving') this.#add(this.#addBackend());
  }

  /** Waits until the work is about to make this change, or just has, and then strikes at the table and the backends that it involves. */
  aim(sight: Sight, moment: Moment): void {
    const random = this.#random;
    this.#ends = moment.ends.length === 0 ? undefined : oneOf(random, moment.ends);
    const stall = this.#ends && ({ do: 'stallClones', backend: this.#ends.destination, on: true } as const);
    const meeting = oneIn(random, 4) ? this.#drawn(1 + random.below(3)) : this.#blow();
    if (stall === undefined || !this.#isAble(stall) || !oneIn(random, 6)) {
      this.#add(sight.waitFor(random, moment, meeting[0]), ...together(random, meeting));
      return;
    }
    // A clone that is held up is still in flight when the system notices a crash, however quick it is otherwise.
    const noticing = watching(this.#noticingSeconds(), 12);
    this.#add(sight.waitUntil(moment), stall, ...meeting, noticing, { ...stall, on: false });
  }

  /** Sends a few commands at once. If the system has work, they come close to one of its next changes. */
  meet(sight?: Sight): void {
    const random = this.#random;
    const count = oneOf(random, sight === undefined ? [2, 2, 3, 3, 4] : [1, 1, 1, 2, 2, 3]);
    const first = sight !== undefined || oneIn(random, 4) ? this.#drawn(1) : [this.#load()];
    if (sight !== undefined) this.#add(untilChange(random, this.#patienceSeconds(), sight.durationMsOf(first[0])));
    this.#add(...together(random, [...first, ...this.#drawn(count - 1)]));
  }

  /** What most often outdates a decision of the work in flight: newer data, a backend that goes or returns, a table that goes. */
  #blow(): readonly Command[] {
    const { source = this.#backend(), destination = this.#backend() } = this.#ends ?? {};
    const either = oneOf(this.#random, [source, destination]);
    const write = this.#load();
    const weighted: readonly (readonly [readonly Command[], number])[] = [
      [[write], 5],
      [[crash(destination)], 4],
      [[crash(source)], 2],
      [[crash(either), restart(either)], 2],
      [[write, crash(either)], 1],
      [[fault('failWrites', either), write], 1],
      [[drop], 4],
      [[drop, this.#table], 1],
      [[query], 1],
      ...[...this.#remedies.values()].map((remedy) => [[remedy], 3] as const),
    ];
    const able = weighted.filter(([commands]) => commands.every((command) => this.#isAble(command)));
    const blows = able.map(([commands, weight]) => ({ commands, weight }));
    return blows.length === 0 ? [] : oneByWeight(this.#random, blows).commands.map((command) => this.#noted(command));
  }

  /** The race, at times with a second meeting. */
  ended(sight?: Sight): Race {
    if (oneIn(this.#random, 4)) this.meet(sight);
    this.#end();
    return { topology: this.#topology, commands: this.#commands };
  }

  /** Reads at once, and again when the work is done. Each replica is read by itself, if need be by crashing the others. */
  #end(): void {
    const random = this.#random;
    const { profile } = this.#options;
    // What the work does during a command is judged more leniently, so it mostly gets a wait to itself, while the faults last.
    if (this.#work !== 'none' && oneIn(random, 4)) this.#add(query);
    if (this.#work !== 'none' && !oneIn(random, 4)) this.#add(watching(30, 6));
    if (this.#commands.some((command) => command.do === 'dropTable') && oneIn(random, 2)) this.#add(this.#table);
    this.#add(query);
    this.#add(...this.#endFaults());
    if (this.#work !== 'none') this.#add(watching(this.#patienceSeconds(), 12), wait(10_000), query);
    if (oneIn(random, this.#work === 'none' ? 20 : 4))
      this.#add(wait(1.25 * settleMs(profile, profile.cloneTimeoutMinMs)));
    if (oneIn(random, 3)) this.#add(this.#load());
    this.#add(...this.#backends.map((backend) => readReplica(backend)));
    for (const backend of shuffled(random, this.#backends).slice(1))
      if (this.#isAble(crash(backend))) this.#add(crash(backend), query);
  }

  #patienceSeconds(): number {
    const { backendDownToleranceMs, repairDelayMs, checkerIntervalMs } = this.#options.profile;
    if (this.#work === 'moving') return BALANCING_SECONDS;
    const toleranceMs = this.#work === 'replacing' ? backendDownToleranceMs : 0;
    const isStalled = [...this.#remedies.values()].some((remedy) => remedy.do === 'stallClones');
    const timeoutMs = isStalled ? this.#options.profile.cloneTimeoutMinMs : 0;
    return Math.ceil((toleranceMs + timeoutMs + 3 * repairDelayMs + 3 * checkerIntervalMs) / 1000) + 30;
  }

  #noticingSeconds(): number {
    const { heartbeatIntervalMs, heartbeatRetryTimes } = this.#options.profile;
    return Math.ceil((heartbeatIntervalMs * (heartbeatRetryTimes + 1)) / 1000);
  }

  #isAble(command: Command): boolean {
    return carriesOut(this.#options, command) && (!this.#isGroup || suitsGroup(command));
  }

  get #isGroup(): boolean {
    return designOf(this.#options.profile).groups === 'one';
  }

  #add(...commands: readonly Command[]): void {
    this.#commands.push(...commands.filter((command) => this.#isAble(command)));
  }

  /** One command that the target takes; none if it takes none of them. */
  #oneAble(makers: readonly (() => Command)[]): readonly Command[] {
    const able = makers.map((make) => make()).filter((command) => this.#isAble(command));
    return able.length === 0 ? [] : [this.#noted(oneOf(this.#random, able))];
  }

  #drawn(count: number): readonly Command[] {
    return Array.from({ length: count }, () => {
      const able = this.#candidates().filter(({ command }) => this.#isAble(command));
      if (able.length === 0) return [];
      const { command } = oneByWeight(this.#random, able);
      return command.do === 'load' ? this.#load() : this.#noted(command);
    }).flat();
  }

  #candidates(): readonly { readonly command: Command; readonly weight: number }[] {
    const random = this.#random;
    const remedies = [...this.#remedies.values()];
    const weighted: readonly (readonly [Command, number])[] = [
      [load(), 12],
      [query, 6],
      [this.#crash(), 12],
      [this.#failWrites(), 3],
      ...(remedies.length === 0 ? [] : [[oneOf(random, remedies), 8] as const]),
      [drop, 5],
      [
        { do: 'alterWriteQuorum', table: 't1', writeQuorum: oneOf(random, ['ONE', 'MAJORITY', 'ALL']) },
        this.#work === 'none' ? 3 : 1,
      ],
      [replicate('t1', 1 + random.below(this.#backends.length)), 2],
      [{ ...this.#table, table: 't2' }, 1],
      [this.#removal(), 1],
      [fault(oneOf(random, ['stallClones', 'failClones'] as const), this.#backend()), this.#work === 'none' ? 0 : 2],
      [addBackend(`b${this.#backends.length + 1}`), this.#work === 'none' ? 0 : 1],
    ];
    return weighted.filter(([, weight]) => weight > 0).map(([command, weight]) => ({ command, weight }));
  }

  /** Remembers what the command leaves behind. */
  #noted(command: Command): Command {
    for (const [key, remedy] of this.#remedies) if (isDeepStrictEqual(remedy, command)) this.#remedies.delete(key);
    if (command.do === 'addBackend') this.#backends.push(command.backend);
    if (command.do === 'crashBackend') this.#remedies.set(`crash ${command.backend}`, restart(command.backend));
    if ('on' in command && command.on && 'backend' in command)
      this.#remedies.set(`${command.do} ${command.backend}`, { ...command, on: false });
    return command;
  }

  #endFaults(): readonly Command[] {
    const remedies = [...this.#remedies.values()];
    this.#remedies.clear();
    return remedies.length > 1 && this.#isAble(heal) ? [heal] : remedies;
  }

  /** Mostly one that the work involves, or else one that has no fault yet. */
  #backend(): string {
    if (this.#ends !== undefined && !oneIn(this.#random, 3)) return oneOf(this.#random, Object.values(this.#ends));
    const struck = [...this.#remedies.values()].flatMap((remedy) => ('backend' in remedy ? remedy.backend : []));
    const sound = this.#backends.filter((backend) => !struck.includes(backend));
    return oneOf(this.#random, sound.length > 0 && !oneIn(this.#random, 8) ? sound : this.#backends);
  }

  #load(): Command {
    this.#loads += 1;
    const { partitions } = this.#table;
    return load(`l${this.#loads}`, 't1', oneIn(this.#random, 3) ? [oneOf(this.#random, partitions)] : partitions);
  }

  #addBackend(): Command {
    return this.#noted(addBackend(`b${this.#backends.length + 1}`));
  }

  readonly #crash = (): Command => crash(this.#backend());

  readonly #failWrites = (): Command => fault('failWrites', this.#backend());

  /** Something that takes replicas away for good, if the target has such a command. */
  readonly #removal = (): Command => {
    const backend = this.#backend();
    const all: readonly Command[] = [
      { do: 'dropBackend', backend },
      decommission(backend),
      { do: 'loseReplica', ...replicaOn(backend) },
    ];
    const able = all.filter((command) => this.#isAble(command));
    return oneOf(this.#random, able.length > 0 ? able : all);
  };
}
