/** One scenario on a system whose clock is the kit's. */
import { overlapsAt, timed, timingOf } from '../../../model/commands/timing.ts';
import type { Advance, Command, Outcome, TimedCommand, Topology } from '../../../model/scenario.ts';
import type { AsyncSession, Interleaving, Observation } from '../../adapter.ts';
import { wholeOf } from '../../observing/parts.ts';
import type { WireShown } from '../../stdio/wireTypes.ts';
import { play } from './calls.ts';
import { eventLoopTurn, SimulatedClock } from './clock.ts';
import { passChanges, passUntil } from './waits.ts';

interface Cluster {
  apply(command: Command, choices: readonly number[]): Outcome | Promise<Outcome>;
  observe(): WireShown | Promise<WireShown>;
  close?(): void | Promise<void>;
}

/** The system, and what checks the form of its answers. */
export interface Simulated {
  open(topology: Topology): Cluster | Promise<Cluster>;
  outcomeOf(command: Command, answer: Outcome): Outcome;
  /** Gives a function that makes the observations of one scenario, each since the one before. */
  observer(): (shown: WireShown) => Observation;
}

/** For the place of each wait that is to end before a change: when that change comes. */
type Foresight = ReadonlyMap<number, number>;

const done: Outcome = { kind: 'done' };

/**
 * Opens a cluster. Nobody can tell that a change is about to come, so the scenario is first rehearsed up to each wait that is to end
 * before one. The run itself then goes the same way.
 *
 * @param commands those that will be applied. Without them none overlaps with another.
 */
export async function openSimulated(
  system: Simulated,
  topology: Topology,
  commands: readonly TimedCommand[] = [],
): Promise<AsyncSession> {
  const foresight = new Map<number, number>();
  for (const [place, command] of commands.entries()) {
    if ((timingOf(command).offsetMs ?? 0) >= 0) continue;
    const atMs = await rehearse(system, topology, commands.slice(0, place + 1), foresight);
    if (atMs !== undefined) foresight.set(place, atMs);
  }
  return SimulatedSession.open(system, topology, commands, foresight);
}

/** When the change comes that the last command waits for. What goes wrong on the way is left for the run itself to find. */
async function rehearse(system: Simulated, topology: Topology, commands: readonly Command[], foresight: Foresight) {
  const listeners = process.listeners('unhandledRejection');
  const ignore = (): void => undefined;
  process.removeAllListeners('unhandledRejection').on('unhandledRejection', ignore);
  let session: SimulatedSession | undefined;
  try {
    session = await SimulatedSession.open(system, topology, commands, foresight);
    for (const command of commands) await session.apply(command, []);
    return session.changedMs;
  } catch {
    return undefined;
  } finally {
    await session?.close().catch(ignore);
    process.off('unhandledRejection', ignore);
    for (const listener of listeners) process.on('unhandledRejection', listener);
  }
}

class SimulatedSession implements AsyncSession {
  /** When the last wait has seen the change that it waited for. */
  changedMs: number | undefined;
  readonly #system: Simulated;
  readonly #cluster: Cluster;
  readonly #clock: SimulatedClock;
  readonly #commands: readonly TimedCommand[];
  readonly #foresight: Foresight;
  readonly #take: (shown: WireShown) => Observation;
  #applied = 0;
  /** The outcomes of commands that have overlapped with the last one, and that nobody has asked for yet. */
  #ahead: Outcome[] = [];
  #interleaving: Interleaving<Observation> | undefined;
  /** What was seen within the last wait, if it has watched for changes. */
  #parts: Observation[] | undefined;
  #seen: Observation | undefined;

  static async open(system: Simulated, topology: Topology, commands: readonly Command[], foresight: Foresight) {
    // Whatever else is due in this turn of the event loop must still see the real clock.
    await eventLoopTurn();
    const clock = new SimulatedClock();
    const cluster = await clock.within(() => clock.answerOf(() => system.open(topology)));
    return new SimulatedSession(system, cluster, clock, commands, foresight);
  }

  constructor(
    system: Simulated,
    cluster: Cluster,
    clock: SimulatedClock,
    commands: readonly Command[],
    foresight: Foresight,
  ) {
    this.#system = system;
    this.#cluster = cluster;
    this.#clock = clock;
    this.#commands = commands;
    this.#foresight = foresight;
    this.#take = system.observer();
  }

  async apply(command: Command, choices: readonly number[]): Promise<Outcome> {
    const place = this.#applied;
    this.#applied += 1;
    const ahead = this.#ahead.shift();
    if (ahead !== undefined) return ahead;
    return this.#clock.within(() =>
      command.do === 'advance' ? this.#wait(command, place) : this.#play(this.#groupAt(place, command), choices),
    );
  }

  async observe(): Promise<Observation> {
    if (this.#ahead.length > 0 && this.#seen !== undefined) return { ...unchanged(this.#seen), isOverlapped: true };
    const seen = this.#take(await this.#clock.within(() => this.#look()));
    const parts = this.#parts;
    const interleaving = this.#interleaving;
    this.#seen = seen;
    this.#parts = undefined;
    this.#interleaving = undefined;
    if (parts !== undefined) return { ...wholeOf(seen, parts, seen), parts: [...parts, seen] };
    return interleaving !== undefined && isInterleaved(interleaving, seen) ? { ...seen, interleaving } : seen;
  }

  async close(): Promise<void> {
    const clock = this.#clock;
    try {
      await clock.within(() => clock.answerOf(() => this.#cluster.close?.()));
    } finally {
      clock.end();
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
    const shown = this.#cluster.observe();
    const rows = shown instanceof Promise ? await this.#clock.answerOf(() => shown) : shown;
    return { ...rows, nowMs: this.#clock.nowMs };
  }

  async #play(commands: readonly TimedCommand[], choices: readonly number[]): Promise<Outcome> {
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
    const stage = { clock: this.#clock, apply, checked: this.#system.outcomeOf, hasChanged };
    const { outcomes, happenings } = await play(stage, commands);
    const [first = done, ...others] = outcomes;
    this.#ahead = others;
    this.#interleaving = { happenings, looks };
    return first;
  }

  async #wait(command: Advance, place: number): Promise<Outcome> {
    const clock = this.#clock;
    this.#interleaving = undefined;
    const { shuffle, change, offsetMs = 0 } = timingOf(command);
    const startMs = clock.nowMs;
    const endMs = startMs + 1000 * command.seconds;
    if (shuffle !== undefined) clock.shuffle(shuffle);
    if (command.own !== undefined)
      await clock.answerOf(() => this.#cluster.apply(timed({ ...command, seconds: 0 }, {}), []));
    if (change === undefined) {
      await passUntil(clock, endMs);
      return done;
    }
    const parts: Observation[] = [];
    this.#parts = parts;
    const foreseenMs = this.#foresight.get(place);
    const untilMs = foreseenMs === undefined ? endMs : Math.max(startMs, foreseenMs + offsetMs);
    const onChange = (shown: WireShown): void => void parts.push({ ...this.#take(shown), isInterim: true });
    const hasCome = await passChanges(clock, () => this.#look(), { changes: change, untilMs }, onChange);
    this.changedMs = hasCome ? clock.nowMs : undefined;
    if (hasCome && offsetMs > 0) await passUntil(clock, clock.nowMs + offsetMs);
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
