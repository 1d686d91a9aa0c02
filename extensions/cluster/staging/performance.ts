import { eventOf } from '../../../model/commands/unmodelled.ts';
import type { Command, Topology } from '../../../model/scenario.ts';
import type { Player } from './player.ts';
import type { Cue } from './rehearsal.ts';
import { differenceText, type Renaming, renamingFor, situationOf } from './situation.ts';

/** A real cluster gets twice the time of the simulation for a situation, and then two rounds of the load statistics. */
const SPARE_SECONDS = 45;

/** Follows the cues of a rehearsal on another cluster, whose tablets may lie elsewhere, and whose work takes other times. */
export class Performance {
  names: Renaming = new Map();
  /** The places of the player's waits that have ended when their situation was there. */
  readonly awaited = new Set<number>();
  readonly #player: Player;
  /** No command has named them yet, and they have the same disks. */
  #free: readonly string[];

  constructor(player: Player, { backends }: Topology) {
    const usual = JSON.stringify(backends[0]?.disks);
    this.#player = player;
    this.#free = backends.filter(({ disks }) => JSON.stringify(disks) === usual).map(({ name }) => name);
  }

  /**
   * Carries out one command, or waits for the situation that it has led to.
   * @returns how the cluster has gone another way; undefined when it has not
   */
  async follow(cue: Cue): Promise<string | undefined> {
    const { command } = cue;
    if (eventOf(command) === 'settle') return undefined;
    if (command.do === 'advance') return this.#await(cue, command.seconds);
    if (eventOf(command) === 'await') return this.#await(cue, 0);
    const outcome = await this.#player.play(this.#renamed(command));
    if (outcome.kind !== cue.outcome) {
      const said = 'message' in outcome ? ` (${outcome.message})` : '';
      return `it is ${cue.outcome} in the simulation, and ${outcome.kind} on the cluster${said}`;
    }
    return this.#isIn(cue) || command.do !== 'createTable' ? undefined : this.#difference(cue);
  }

  async #await(cue: Cue, seconds: number): Promise<string | undefined> {
    const player = this.#player;
    const limit = 2 * (seconds - cue.heldSeconds) + SPARE_SECONDS;
    if (!(await player.waitUntil(limit, () => this.#isIn(cue)))) return `after ${limit} s ${this.#difference(cue)}`;
    this.awaited.add(player.steps.length - 1);
    if (cue.heldSeconds > 0) await player.waitUntil(cue.heldSeconds);
    return undefined;
  }

  #isIn({ situation }: Cue): boolean {
    const names = renamingFor(situation, situationOf(this.#player), this.names, this.#free);
    this.names = names ?? this.names;
    return names !== undefined;
  }

  #difference({ situation }: Cue): string {
    return differenceText(situation, situationOf(this.#player), this.names);
  }

  #renamed(command: Command): Command {
    if (!('backend' in command) || command.backend === undefined) return command;
    const { backend } = command;
    this.#free = this.#free.filter((name) => name !== backend);
    return { ...command, backend: this.names.get(backend) ?? backend };
  }
}
