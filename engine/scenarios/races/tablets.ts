/**
 * Short scenarios about races on replicated tablets. Each sets some work of the system going, meets it with a few commands at once, and
 * then reads what has come of that.
 */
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
import { plainCluster } from '../../../model/plainCluster.ts';
import type { Command, CreateTable, Scenario } from '../../../model/scenario.ts';
import { settleMs } from '../../../properties/questions/index.ts';
import { oneByWeight, oneIn, oneOf, type Random, shuffled } from '../random.ts';
import type { PlanOptions } from '../walking/plan.ts';
import { together, untilChange, watching } from './timing.ts';

export interface RaceOptions extends PlanOptions {
  /** How long a write has taken in an earlier scenario. */
  readonly writeMs?: number | undefined;
}

/** What the system is given to do before the commands meet it. */
export type Work = 'none' | 'catching up' | 'replacing' | 'moving';

/** Balancers get so long to begin, since they wait for statistics. */
const BALANCING_SECONDS = 150;

/** @param works those that matter to the subjects which are judged, each as often as it is to be drawn. */
export function raceOnTablets(
  options: RaceOptions,
  random: Random,
  works: readonly Work[],
): Pick<Scenario, 'topology' | 'commands'> {
  const work = oneOf(random, works);
  const count = work === 'replacing' ? 4 + random.below(2) : oneOf(random, [3, 3, 4]);
  const topology = plainCluster(count);
  const draft = new Draft(
    options,
    random,
    topology.backends.map(({ name }) => name),
    work,
  );
  draft.begin();
  draft.meet();
  if (oneIn(random, 3)) draft.meet();
  draft.end();
  return { topology, commands: draft.commands };
}

const restart = (backend: string): Command => ({ do: 'restartBackend', backend });

class Draft {
  readonly commands: Command[] = [];
  readonly #options: RaceOptions;
  readonly #random: Random;
  readonly #backends: string[];
  readonly #work: Work;
  readonly #table: CreateTable;
  /** The commands that end the faults which are in force. */
  readonly #remedies = new Map<string, Command>();
  #loads = 0;

  constructor(options: RaceOptions, random: Random, backends: string[], work: Work) {
    this.#options = options;
    this.#random = random;
    this.#backends = backends;
    this.#work = work;
    const writeQuorum = oneIn(random, 4) ? oneOf(random, work === 'none' ? ['ONE', 'ALL'] : ['ONE']) : undefined;
    this.#table = {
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

  /** Makes the table, and the trouble that sets the work going. */
  begin(): void {
    const random = this.#random;
    if (this.#work === 'none' && oneIn(random, 12))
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

  /** Waits until the work is about to change something, or just has, and then sends a few commands at once. */
  meet(): void {
    const random = this.#random;
    const isAlone = this.#work === 'none';
    if (!isAlone)
      this.#add(untilChange(random, this.#patienceSeconds(), this.#table.buckets > 2 ? 12 : 6, this.#options.writeMs));
    const count = oneOf(random, isAlone ? [2, 2, 3, 3, 4] : [1, 1, 1, 2, 2, 3]);
    const first = oneIn(random, isAlone ? 4 : 1) ? this.#drawn(1) : [this.#load()];
    this.#add(...together(random, [...first, ...this.#drawn(count - 1)]));
  }

  /** Reads at once, and again when the work is done. Each replica is read by itself, if need be by crashing the others. */
  end(): void {
    const random = this.#random;
    const { profile } = this.#options;
    if (this.commands.some((command) => command.do === 'dropTable') && oneIn(random, 2)) this.#add(this.#table);
    this.#add(query);
    if (this.#work !== 'none' && oneIn(random, 2)) this.#add(watching(30, 6), query);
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

  #isAble(command: Command): boolean {
    return carriesOut(this.#options, command);
  }

  #add(...commands: readonly Command[]): void {
    this.commands.push(...commands.filter((command) => this.#isAble(command)));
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
      [{ do: 'dropTable', table: 't1' }, 5],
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
    for (const [key, remedy] of this.#remedies) if (remedy === command) this.#remedies.delete(key);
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

  /** Mostly one that has no fault yet. */
  #backend(): string {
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
