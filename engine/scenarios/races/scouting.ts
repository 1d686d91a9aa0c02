/**
 * Aims commands at the work of a system. Nobody knows beforehand when its clones begin and end, which backends they use, or how long a
 * command takes. So a scout, a scenario without a race, only watches. The races that follow begin as the scout did, and go the same way.
 */
import type { Observation } from '../../../adapters/adapter.ts';
import { timed, timingOf } from '../../../model/commands/timing.ts';
import type { Command, CommandKind, Scenario } from '../../../model/scenario.ts';
import type { TaskRow } from '../../../model/views/replication.ts';
import { Cluster } from '../../../properties/questions/index.ts';
import { oneByWeight, oneOf, type Random } from '../random.ts';
import { drawOffsetMs } from './timing.ts';

export interface SeenStep {
  readonly command: Command;
  readonly before: Observation;
  readonly after: Observation;
}

export type Race = Pick<Scenario, 'topology' | 'commands'>;

/** Yields scenarios, and is told what was seen in each. */
export type Series<Yielded = Race> = Generator<Yielded, void, readonly SeenStep[]>;

/** The backends that a clone copies from and to. */
export interface Ends {
  readonly source: string;
  readonly destination: string;
}

/** A change that the system's own timers have made. */
export interface Moment {
  /** Its number within the scout's wait, from 1. */
  readonly change: number;
  readonly kind: string;
  /** Whether a task begins or ends with it. */
  readonly isOfTask: boolean;
  /** How long nothing changes after it. */
  readonly calmMs: number;
  /** Of the clones that it is about. */
  readonly ends: readonly Ends[];
}

/** What a scout has seen. */
export class Sight {
  readonly #watch: Command;
  readonly #moments: readonly Moment[];
  readonly #durationsMs = new Map<CommandKind, number>();

  /** @param watch the wait of the scout in which the work was done. */
  constructor(watch: Command, steps: readonly SeenStep[]) {
    this.#watch = watch;
    const watched = steps.find(({ command }) => command === watch);
    this.#moments = watched === undefined ? [] : momentsOf(watched);
    for (const { command, before, after } of steps)
      if (command.do !== 'advance') this.#durationsMs.set(command.do, after.nowMs - before.nowMs);
  }

  /** Each kind of change gets its share, however often others occur. Undefined if the system has done nothing. */
  drawMoment(random: Random): Moment | undefined {
    const kinds = [
      ...new Map(this.#moments.map(({ kind, isOfTask }) => [kind, { kind, weight: isOfTask ? 4 : 1 }])).values(),
    ];
    if (kinds.length === 0) return undefined;
    const { kind } = oneByWeight(random, kinds);
    const alike = this.#moments.filter((moment) => moment.kind === kind);
    // The first is drawn most often, since it makes the shortest scenario.
    return oneOf(random, alike.slice(0, 1 + random.below(alike.length)));
  }

  /** How long the command has taken; 0 if it was not seen. */
  durationMsOf(command: Command | undefined): number {
    return (command && this.#durationsMs.get(command.do)) ?? 0;
  }

  /** The wait after which this command meets the moment. */
  waitFor(random: Random, moment: Moment, command: Command | undefined): Command {
    return this.waitUntil(moment, drawOffsetMs(random, this.durationMsOf(command), moment.calmMs));
  }

  waitUntil({ change }: Moment, offsetMs = 0): Command {
    return timed(this.#watch, { ...timingOf(this.#watch), change, offsetMs: offsetMs || undefined });
  }
}

function momentsOf({ before, after }: SeenStep): readonly Moment[] {
  const looks = after.parts ?? [];
  let ends: readonly Ends[] = [];
  return looks.flatMap((look, nth) => {
    if (look.isInterim !== true) return [];
    const earlier = looks[nth - 1] ?? before;
    const begun = look.running.filter((task) => !earlier.running.some(({ TabletId }) => TabletId === task.TabletId));
    const tasks = [...begun, ...look.ended];
    // What follows a clone, such as the removal of the old replica, is still about the backends of that clone.
    ends = [endsOf(look, tasks), endsOf(look, look.running), ends].find(({ length }) => length > 0) ?? [];
    const states = [...tasks.map(({ Status, State }) => `${Status} ${State}`), ...jobStatesOf(look)];
    const calmMs = (looks[nth + 1]?.nowMs ?? look.nowMs) - look.nowMs;
    return { change: nth + 1, kind: [...new Set(states)].sort().join(), isOfTask: tasks.length > 0, calmMs, ends };
  });
}

function jobStatesOf({ sharedData }: Observation): readonly string[] {
  return sharedData?.jobs.map(({ STATE }) => STATE) ?? [];
}

function endsOf(look: Observation, tasks: readonly TaskRow[]): readonly Ends[] {
  return tasks.flatMap(({ SrcBe, DestBe }) => {
    const source = Cluster.backendWithId(look, SrcBe)?.name;
    const destination = Cluster.backendWithId(look, DestBe)?.name;
    return source === undefined || destination === undefined ? [] : { source, destination };
  });
}
