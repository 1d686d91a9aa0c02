/** One scenario on a system whose clock is the kit's. */
import { overlapsAt, timed, timingOf } from '../../../model/commands/timing.ts';
import type { Advance, Command, Outcome, TimedCommand, Topology } from '../../../model/scenario.ts';
import { type AsyncSession, type Happening, type Interleaving, NoAnswer, type Observation } from '../../adapter.ts';
import { wholeOf } from '../../observing/parts.ts';
import type { WireShown } from '../../stdio/wireTypes.ts';
import { play } from './calls.ts';
import type { Patience } from './patience.ts';
import { Runner } from './runner.ts';
import { passChanges } from './waits.ts';

interface Cluster {
  apply(command: Command, choices: readonly number[]): Outcome | Promise<Outcome>;
  observe(): WireShown | Promise<WireShown>;
  close?(): void | Promise<void>;
}

/** The system, and what checks the form of its answers. */
export interface Simulated {
  readonly patience: Patience;
  open(topology: Topology): Cluster | Promise<Cluster>;
  outcomeOf(command: Command, answer: Outcome): Outcome;
  /** Gives a function that makes the observations of one scenario, each since the one before. */
  observer(): (shown: WireShown) => Observation;
}

/** For the place of each wait that is to end before a change: when that change comes. */
type Foresight = ReadonlyMap<number, number>;

/** What is known of a scenario when it is opened. */
export interface Opening {
  readonly topology: Topology;
  /** Those that will be applied. Without them none overlaps with another. */
  readonly commands: readonly TimedCommand[];
  readonly seed: number | undefined;
}

interface Step {
  readonly command: Command;
  readonly choices: readonly number[];
}

interface Rehearsed {
  /** When the change came that the last step has waited for. */
  readonly changedMs?: number | undefined;
  readonly error?: unknown;
}

const done: Outcome = { kind: 'done' };

/**
 * Opens a cluster. Nobody can tell that a change is about to come, so the scenario is first rehearsed up to each wait that is to end
 * before one. The run itself then goes the same way.
 */
export async function openSimulated(system: Simulated, opening: Opening): Promise<AsyncSession> {
  const { commands } = opening;
  const foresight = new Map<number, number>();
  for (const [place, command] of commands.entries()) {
    if ((timingOf(command).offsetMs ?? 0) >= 0) continue;
    const start = commands.slice(0, place + 1);
    const steps = start.map((each) => ({ command: each, choices: [] }));
    const { changedMs: atMs } = await rehearse(system, { ...opening, commands: start }, foresight, steps);
    if (atMs !== undefined) foresight.set(place, atMs);
  }
  const session = await SimulatedSession.open(system, opening, foresight);
  return withPlacesOfHangs(session, (steps) => rehearse(system, opening, foresight, steps));
}

/** Where a command waits is followed only once its kind has hung. So the steps up to the first such hang are played again. */
function withPlacesOfHangs(
  session: SimulatedSession,
  again: (steps: readonly Step[]) => Promise<Rehearsed>,
): AsyncSession {
  const steps: Step[] = [];
  return {
    apply: async (command, choices) => {
      steps.push({ command, choices });
      try {
        return await session.apply(command, choices);
      } catch (error) {
        if (!(error instanceof NoAnswer) || error.call === undefined || error.stacks.length > 0) throw error;
        const { error: repeated } = await again(steps);
        const isSame = repeated instanceof NoAnswer && repeated.call === error.call;
        throw isSame ? new NoAnswer(error.message, error.call, repeated.stacks) : error;
      }
    },
    observe: () => session.observe(),
    unfinished: () => session.unfinished(),
    close: () => session.close(),
  };
}

/** Plays the first steps of these commands on a cluster of its own. What goes wrong on the way is left for the run itself to find. */
async function rehearse(
  system: Simulated,
  opening: Opening,
  foresight: Foresight,
  steps: readonly Step[],
): Promise<Rehearsed> {
  let session: SimulatedSession | undefined;
  try {
    session = await SimulatedSession.open(system, opening, foresight);
    for (const { command, choices } of steps) await session.apply(command, choices);
    return { changedMs: session.changedMs };
  } catch (error) {
    return { error };
  } finally {
    await session?.close().catch(() => undefined);
  }
}

class SimulatedSession implements AsyncSession {
  /** When the last wait has seen the change that it waited for. */
  changedMs: number | undefined;
  readonly #system: Simulated;
  readonly #cluster: Cluster;
  readonly #runner: Runner;
  readonly #commands: readonly TimedCommand[];
  readonly #foresight: Foresight;
  readonly #take: (shown: WireShown) => Observation;
  #applied = 0;
  /** The outcomes of commands that have overlapped with the last one, and that nobody has asked for yet. */
  #ahead: Outcome[] = [];
  #interleaving: Interleaving<Observation> | undefined;
  #unfinished: readonly Happening[] = [];
  /** What was seen within the last wait, if it has watched for changes. */
  #parts: Observation[] | undefined;
  #seen: Observation | undefined;

  static async open(system: Simulated, { topology, commands, seed }: Opening, foresight: Foresight) {
    const runner = new Runner(seed);
    try {
      const cluster = await runner.within(() => runner.answerOf(() => system.open(topology)));
      return new SimulatedSession(system, cluster, runner, commands, foresight);
    } catch (error) {
      runner.end();
      throw error;
    }
  }

  constructor(system: Simulated, cluster: Cluster, runner: Runner, commands: readonly Command[], foresight: Foresight) {
    this.#system = system;
    this.#cluster = cluster;
    this.#runner = runner;
    this.#commands = commands;
    this.#foresight = foresight;
    this.#take = system.observer();
  }

  async apply(command: Command, choices: readonly number[]): Promise<Outcome> {
    const place = this.#applied;
    this.#applied += 1;
    const ahead = this.#ahead.shift();
    if (ahead !== undefined) return ahead;
    const isAimed = this.#commands[place - 1]?.timing?.change !== undefined;
    return this.#runner.within(() =>
      command.do === 'advance'
        ? this.#wait(command, place)
        : this.#play(this.#groupAt(place, command), choices, isAimed),
    );
  }

  async observe(): Promise<Observation> {
    if (this.#ahead.length > 0 && this.#seen !== undefined) return { ...unchanged(this.#seen), isOverlapped: true };
    const seen = this.#take(await this.#runner.within(() => this.#look()));
    const parts = this.#parts;
    const interleaving = this.#interleaving;
    this.#seen = seen;
    this.#parts = undefined;
    this.#interleaving = undefined;
    if (parts !== undefined) return { ...wholeOf(seen, parts, seen), parts: [...parts, seen] };
    return interleaving !== undefined && isInterleaved(interleaving, seen) ? { ...seen, interleaving } : seen;
  }

  unfinished(): readonly Happening[] {
    return this.#unfinished;
  }

  async close(): Promise<void> {
    const runner = this.#runner;
    try {
      await runner.within(() => runner.answerOf(() => this.#cluster.close?.()));
    } finally {
      runner.end();
    }
  }

  /** The command, and those after it that may overlap with it. */
  #groupAt(place: number, command: Command): readonly TimedCommand[] {
    if (this.#commands[place] !== command) return [command];
    let end = place + 1;
    while (overlapsAt(this.#commands, end)) end += 1;
    return this.#commands.slice(place, end);
  }

  async #look(): Promise<WireShown> {
    const shown = this.#runner.call(() => this.#cluster.observe());
    const rows = shown instanceof Promise ? await this.#runner.answerOf(() => shown) : shown;
    return { ...rows, nowMs: this.#runner.nowMs };
  }

  async #play(commands: readonly TimedCommand[], choices: readonly number[], isAimed: boolean): Promise<Outcome> {
    const looks: Observation[] = [];
    let latest: string | undefined;
    const hasChanged = async (): Promise<boolean> => {
      const shown = await this.#look();
      const earlier = latest;
      latest = JSON.stringify({ ...shown, nowMs: 0 });
      if (latest !== earlier && commands.length > 1 && 'sharedData' in shown) looks.push(this.#take(shown));
      return latest !== earlier;
    };
    const apply = (command: Command, nth: number) => this.#cluster.apply(command, nth === 0 ? choices : []);
    const { patience, outcomeOf: checked } = this.#system;
    const happenings: Happening[] = [];
    const stage = { runner: this.#runner, patience, isAimed, happenings, apply, checked, hasChanged };
    this.#unfinished = happenings;
    const [first = done, ...others] = await play(stage, commands);
    this.#unfinished = [];
    this.#ahead = others;
    this.#interleaving = { happenings, looks };
    return first;
  }

  async #wait(command: Advance, place: number): Promise<Outcome> {
    const runner = this.#runner;
    this.#interleaving = undefined;
    const { shuffle, change, offsetMs = 0 } = timingOf(command);
    const startMs = runner.nowMs;
    const endMs = startMs + 1000 * command.seconds;
    if (shuffle !== undefined) runner.timers.shuffle(shuffle);
    if (command.own !== undefined)
      await runner.answerOf(() => this.#cluster.apply(timed({ ...command, seconds: 0 }, {}), []));
    if (change === undefined) {
      await runner.passUntil(endMs);
      return done;
    }
    const parts: Observation[] = [];
    this.#parts = parts;
    const foreseenMs = this.#foresight.get(place);
    const untilMs = foreseenMs === undefined ? endMs : Math.max(startMs, foreseenMs + offsetMs);
    const onChange = (shown: WireShown): void => void parts.push({ ...this.#take(shown), isInterim: true });
    const hasCome = await passChanges(runner, () => this.#look(), { changes: change, untilMs }, onChange);
    this.changedMs = hasCome ? runner.nowMs : undefined;
    if (hasCome && offsetMs > 0) await runner.passUntil(runner.nowMs + offsetMs);
    return done;
  }
}

/** A command that has waited may have let the system's work go on, by giving back a lock. A task that has ended tells of that. */
function isInterleaved({ happenings }: Interleaving<Observation>, { ended }: Observation): boolean {
  if (happenings.some(({ is, call }) => is === 'changes' || call === 1)) return true;
  return ended.length > 0 && happenings[0]?.atMs !== happenings.at(-1)?.atMs;
}

function unchanged(seen: Observation): Observation {
  return { ...seen, touched: [], ended: [] };
}
