/**
 * Chooses the next race to try on a simulated frontend.
 *
 * A race pauses one thread at a point near changed code, which is called a window. Meanwhile a second client makes a move, such
 * as dropping the table on which that thread works. There are far more races than time, so they are ranked.
 */

import type * as fc from 'fast-check';
import { type Abilities, carriesOut, type Trail } from '../../../adapters/adapter.ts';
import type { Pause } from '../../../model/commands/pause.ts';
import { heal, settle, wait } from '../../../model/commands/script.ts';
import { eventOf } from '../../../model/commands/unmodelled.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { grouped, sumOf } from '../../../model/util/lists.ts';
import { oneIn } from '../random.ts';
import { generateOnce } from '../seeded.ts';
import { holding, withCommands } from './aiming.ts';
import { type Move, movesAfter } from './secondActor.ts';
import { type Focus, isEditIn, sortOf, type Window, windowsIn } from './windows.ts';

/** Less than the timeout of a load, or time for a report of every backend and a repair. */
const heldSeconds = { short: 2, long: 11 };
/** Moves on these take effect only through daemons. */
const slowObjects: readonly Move['object'][] = ['replica', 'index'];
const verbWeights = { repeat: 1, remove: 1, change: 0.45 };
/** The agent repeats a backend's call itself. Beside a daemon's work, the other daemons and the backends' next calls go on. */
const byItself: Move = { verb: 'repeat', object: 'request', way: 0, commands: [] };
/** The work in these steps is the kit's own, or that of a process which ends. */
const UNHELD = /^(settle|changeLeader|inspection|restore|(crash|restart)Frontend)$/;
const READING = /^(show|monitor|query|readReplica|inspection)/;
/** The longest that `await` takes. */
const AWAITED_MS = 28_000;
/** Beyond so many races, the unlikeliest are forgotten. */
const MOST_KEPT = 8_000;

/** One window with one move, and the scenario that leads a thread to that window. */
interface Race {
  readonly window: Window;
  readonly move: Move;
  /** Identifies the window and the move, whichever scenario leads there. */
  readonly pair: string;
  /** The scenario whose last command makes a thread reach the window. */
  readonly start: Scenario;
  /** If two scenarios lead to the same race, the one with more merit is kept. It is cheaper to run, or its paused thread does more. */
  readonly merit: number;
  /** Each counter counts the attempts that resemble this race in one respect. Every such attempt lowers the race's rank by `effect`. */
  readonly likes: readonly (readonly [counter: string, effect: number])[];
}

/** Pairs the windows that runs have shown with the moves of the second actor, and gives the likeliest pairs first. */
export class Races {
  readonly #target: Abilities;
  readonly #tried = new Map<string, number>();
  #open = new Map<string, Race>();

  constructor(target: Abilities) {
    this.#target = target;
  }

  /**
   * Notes the windows of a run.
   * @param share of their weight, if the focus is on code that has not changed
   */
  add(scenario: Scenario, trails: readonly Trail[], focus: Focus, chance: fc.Random, share = 1): void {
    const windows = trails.flatMap((trail) => windowsIn(trail, isEditIn(focus)));
    for (const [step, own] of grouped(windows, (each) => each.step)) {
      const start = startOf(scenario, step);
      if (start === undefined) continue;
      const all = generateOnce(chance, (random) => movesAfter(start.commands, start.topology, random));
      const moves = all.filter(({ commands }) => commands.every((each) => carriesOut(this.#target, each)));
      for (const window of own) this.#offer({ ...window, weight: share * window.weight }, [byItself, ...moves], start);
    }
    if (this.#open.size > MOST_KEPT) this.#open = new Map(this.#ranked().slice(0, MOST_KEPT / 2));
  }

  /** The scenario of the next race; undefined if none is open. A later run may open the same race again, in another state. */
  next(chance: fc.Random): Scenario | undefined {
    const [key, race] = this.#ranked()[0] ?? [];
    if (key === undefined || race === undefined) return undefined;
    this.#open.delete(key);
    for (const [counter] of race.likes) this.#tried.set(counter, (this.#tried.get(counter) ?? 0) + 1);
    return generateOnce(chance, (random) => {
      const isLong = isSlow(race) !== (this.#tried.get(race.pair) !== 1 && oneIn(random, 3));
      return this.#scenarioOf(race, isLong ? heldSeconds.long : heldSeconds.short);
    });
  }

  #offer(window: Window, moves: readonly Move[], start: Scenario): void {
    const merit = (window.weight * window.breadth) / effortOf(start);
    const path = `${eventOf(start.commands.at(-1) ?? heal)} ${window.breadth}`;
    for (const move of moves) {
      const name = move === byItself ? 'itself' : `${move.verb} ${move.object} ${move.way}`;
      const pair = `${window.key}: ${name}`;
      const key = `${pair} in ${path}`;
      if (merit <= (this.#open.get(key)?.merit ?? 0)) continue;
      const likes = Object.entries({
        [key]: 1,
        [pair]: 0.8,
        [path]: 0.04,
        [window.key]: 0.05,
        [name]: 0.06,
        [sortOf(window.point)]: 0.02,
      });
      this.#open.set(key, { window, move, pair, start, merit, likes });
    }
  }

  #ranked(): (readonly [string, Race])[] {
    return [...this.#open]
      .map((entry) => ({ entry, rank: this.#rankOf(entry[1]) }))
      .sort((one, other) => other.rank - one.rank)
      .map(({ entry }) => entry);
  }

  #rankOf(race: Race): number {
    const { window, move, likes, merit } = race;
    // Two requests of one kind may share their lock of the catalog.
    const shared = window.isGuarded && move.verb === 'repeat' ? 2.5 : 1;
    const weight = (shared * window.weight * verbWeights[move.verb] * (isSlow(race) ? 0.7 : 1)) / (1 + move.way / 3);
    return likes.reduce(
      (rank, [counter, effect]) => rank / (1 + effect * (this.#tried.get(counter) ?? 0)),
      weight * (merit / window.weight) ** 0.25,
    );
  }

  #scenarioOf({ window: { point, skip, isCall }, move, start }: Race, seconds: number): Scenario {
    const meanwhile = isCall && move === byItself ? 'repeat' : 'proceed';
    const pause: Pause = { do: 'pause', ...point, seconds, ...(skip > 0 && { skip }), meanwhile };
    const ending = carriesOut(this.#target, settle) ? settle : wait(8_000);
    return withCommands(start, [
      ...start.commands.slice(0, -1),
      ...holding(pause, start.commands.at(-1)),
      ...move.commands,
      wait(1000 * (seconds + 2)),
      ending,
    ]);
  }
}

/** About what a scenario costs a stepped frontend, counted in commands. */
export function effortOf({ commands }: Scenario): number {
  const ofCommand = (each: Command): number => {
    if (each.do === 'advance') return 1 + Math.min(each.seconds, 100) / 5;
    return /settle|monitor|changeLeader/.test(eventOf(each)) ? 6 : 1;
  };
  return 10 + sumOf(commands.map(ofCommand));
}

function isSlow({ move, window }: Race): boolean {
  return move === byItself ? !window.isCall : slowObjects.includes(move.object);
}

/** The scenario up to a step, without the commands that only read; undefined if no second actor can come in there. */
function startOf(scenario: Scenario, step: number): Scenario | undefined {
  const [before, last] = [scenario.commands.slice(0, step - 1), scenario.commands[step - 1]];
  if (last === undefined || UNHELD.test(eventOf(last))) return undefined;
  if ([...before, last].some((each) => each.do === 'pause' || each.do === 'restore')) return undefined;
  const trigger = eventOf(last) === 'await' ? wait(AWAITED_MS) : last;
  return withCommands(scenario, [...before.filter((each) => !READING.test(each.do)), trigger]);
}
