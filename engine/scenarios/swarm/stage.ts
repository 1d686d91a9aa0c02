import type { Command, CreateTable, Scenario, TabletRef, Topology } from '../../../model/scenario.ts';
import { oneIn, oneOf, type Random } from '../random.ts';

/** The cluster and the one table of a scenario that is being drawn. */
export class Stage {
  readonly random: Random;
  readonly topology: Topology;
  readonly creation: CreateTable;
  readonly table: string;
  /** Those that are in the cluster now. */
  backends: readonly string[];
  readonly #isSticky: boolean;
  #recent: readonly string[] = [];
  #added = 0;
  #loads = 0;

  /** @param isSticky faults often hit a backend that has just had one */
  constructor(topology: Topology, creation: CreateTable, random: Random, isSticky = false) {
    this.#isSticky = isSticky;
    this.random = random;
    this.topology = topology;
    this.creation = creation;
    this.table = creation.table;
    this.backends = topology.backends.map(({ name }) => name);
  }

  /** That of a scenario after so many steps; undefined if it has no replicated table by then. */
  static after({ topology, commands }: Scenario, steps: number, random: Random): Stage | undefined {
    const kept = commands.slice(0, steps);
    const creation = kept.find((command) => command.do === 'createTable');
    if (creation === undefined || topology.sharedData !== undefined) return undefined;
    const stage = new Stage(topology, creation, random, true);
    for (const command of kept) stage.#follow(command);
    return stage;
  }

  /** No name may be given twice. */
  #follow(command: Command): void {
    if ('load' in command) this.#loads = Math.max(this.#loads, numberIn(command.load));
    if ('backend' in command && command.backend !== undefined) this.#hit(command.backend);
    if (command.do !== 'addBackend') return;
    this.#added = Math.max(this.#added, numberIn(command.backend) - this.topology.backends.length);
  }

  backend(): string {
    const recent = this.#recent.filter((name) => this.backends.includes(name));
    const isAgain = this.#isSticky && recent.length > 0 && oneIn(this.random, 3);
    return this.#hit(oneOf(this.random, isAgain ? recent : this.backends));
  }

  #hit(backend: string): string {
    this.#recent = [...this.#recent.slice(-1), backend];
    return backend;
  }

  /** One or two. */
  someBackends(): string[] {
    return [...new Set([this.backend(), ...(oneIn(this.random, 2) ? [this.backend()] : [])])];
  }

  added(): Command {
    this.#added += 1;
    const backend = `b${this.topology.backends.length + this.#added}`;
    this.backends = [...this.backends, backend];
    return { do: 'addBackend', backend };
  }

  dropped(): Command {
    const backend = this.backend();
    this.backends = this.backends.filter((name) => name !== backend);
    return { do: 'dropBackend', backend };
  }

  /** Mostly the same one, so that faults meet. */
  tablet(): TabletRef {
    const { random, table, creation } = this;
    return { table, partition: 'p1', bucket: oneIn(random, 3) ? random.below(creation.buckets) : 0 };
  }

  /** Mostly all of them. */
  partitions(): readonly string[] {
    const { partitions } = this.creation;
    return oneIn(this.random, 4) ? [oneOf(this.random, partitions)] : partitions;
  }

  load<Kind extends 'load' | 'beginLoad'>(kind: Kind) {
    this.#loads += 1;
    return { do: kind, load: `l${this.#loads}`, table: this.table, partitions: this.partitions() };
  }

  /** A wait of one of these lengths. */
  wait(...seconds: readonly number[]): Command {
    return { do: 'advance', seconds: oneOf(this.random, seconds) };
  }
}

function numberIn(name: string): number {
  return Number(name.replace(/\D/g, ''));
}
