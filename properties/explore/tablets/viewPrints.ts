import type {
  BackendLoad,
  ClusterLoad,
  MediumLoad,
  PathLoad,
} from '../../../model/replication/decisions/clusterLoad.ts';
import type {
  Backend,
  CloneEnd,
  Partition,
  RepairHint,
  Replica,
  State,
  Table,
  Tablet,
  Task,
} from '../../../model/replication/state.ts';
import { at } from '../../../model/vector.ts';
import { Digest, type KeyContext } from '../keys/digest.ts';
import {
  cached,
  type Encoder,
  type Exceptions,
  exact,
  list,
  optional,
  record,
  relative,
  vector,
} from '../keys/encoders.ts';
import { type Fingerprint, restart } from '../keys/fingerprint.ts';

/** The parts of what a client sees, in the order of their fingerprints. */
export const views = { backends: 0, tables: 1, tablets: 2, tasks: 3, slots: 4, hints: 5, load: 6 } as const;

type Of<T> = Encoder<T, ViewPrints>;
const allBut = <T extends object>(exceptions: Exceptions<T, ViewPrints>): Of<T> => record(exceptions);
const hidden = { omit: 'no observation shows it' };
const age: Of<number> = relative((ms, { state }) => state.nowMs - ms);

const backends = cached(
  list(
    allBut<Backend>({
      location: exact,
      running: hidden,
      lastHeartbeatMs: hidden,
      startedMs: hidden,
      faults: hidden,
      disks: cached(exact),
    }),
  ),
);
const tables = cached(
  list(allBut<Table>({ requiredLocation: exact, partitions: list(allBut<Partition>({ committedVersion: hidden })) })),
);
const replica = allBut<Replica>({
  pathHash: hidden,
  furtherRepairUntilMs: hidden,
  watermark: hidden,
  tooFarBehind: hidden,
});
const tablets = cached(vector(allBut<Tablet>({ replicas: list(replica), copies: hidden, unhealthySinceMs: hidden })));
const cloneEnd = optional(allBut<CloneEnd>({}));
const tasks = list(
  allBut<Task>({
    id: hidden,
    replicaId: hidden,
    forgotten: hidden,
    stuckOn: hidden,
    source: cloneEnd,
    destination: cloneEnd,
    createdMs: age,
    lastScheduledMs: age,
    lastVisitedMs: age,
    lastAdjustedMs: age,
    finishedMs: age,
  }),
);
const queue = cached(tasks);
const hints = list(allBut<RepairHint>({ untilMs: age }));
const diskUse: Of<object> = cached(exact);
const slots: Of<object> = cached(exact);
const backendLoad = allBut<BackendLoad>({ paths: list(allBut<PathLoad>({ usedShare: hidden })) });
const mediumLoad = optional(
  allBut<MediumLoad>({ averages: hidden, averageScore: hidden, backends: list(backendLoad) }),
);
const load = cached(allBut<ClusterLoad>({ HDD: mediumLoad, SSD: mediumLoad }));

/** What each part is made from, in the order of `views`. */
const sources: readonly Of<State>[] = [
  (state, out) => {
    backends(state.backends, out);
    diskUse(state.statistics.usedBytes, out);
  },
  (state, out) => tables(state.tables, out),
  (state, out) => {
    tablets(state.tablets, out);
    tables(state.tables, out);
    backends(state.backends, out);
  },
  (state, out) => {
    queue(state.pending, out);
    queue(state.running, out);
    for (const ordinal of state.scheduled) exact(at(state.tablets, ordinal)?.id, out);
  },
  (state, out) => slots(state.slots, out),
  (state, out) => hints(state.hints, out),
  (state, out) => load(state.statistics.load, out),
];

/**
 * Fingerprints of what a client sees of a state, each made on demand and without building any rows. Parts with the same
 * fingerprint look the same, ids and names included, except that times count by their age.
 */
export class ViewPrints implements KeyContext {
  state: State;
  /** The parts whose fingerprints are up to date, as bits. */
  private made = 0;
  private readonly parts = sources.map((encode) => ({ encode, print: new Digest<ViewPrints>(this) }));
  private readonly scratch = new Digest<ViewPrints>(this);

  constructor(state: State) {
    this.state = state;
  }

  /** Turns to another state. Parts that both share keep their fingerprints. */
  turnTo(state: State): void {
    this.made &= sharedParts(state, this.state);
    this.state = state;
  }

  /** The fingerprint of one of the `views`. */
  of(view: number): Fingerprint {
    const part = this.parts[view];
    if (part === undefined) throw new RangeError(`there is no view ${view}`);
    if ((this.made & (1 << view)) === 0) {
      restart(part.print);
      part.encode(this.state, part.print);
      this.made |= 1 << view;
    }
    return part.print;
  }

  /** The fingerprint of these tasks as they are shown now. */
  ofTasks(shown: readonly Task[]): Fingerprint {
    restart(this.scratch);
    tasks(shown, this.scratch);
    return this.scratch;
  }
}

/** The parts that two states share, so that they look the same, as bits of their places. */
export function sharedParts(state: State, other: State): number {
  const { backends, tables, tablets, statistics } = state;
  const isDiskUseShared = statistics.usedBytes === other.statistics.usedBytes;
  const isHomeShared = backends === other.backends && tables === other.tables;
  return (
    bitIf(backends === other.backends && isDiskUseShared, views.backends) |
    bitIf(tables === other.tables, views.tables) |
    bitIf(tablets === other.tablets && isHomeShared, views.tablets) |
    bitIf(hasSameTasks(state, other), views.tasks) |
    bitIf(state.slots === other.slots, views.slots) |
    bitIf(state.hints.length === 0 && other.hints.length === 0, views.hints) |
    bitIf(statistics.load === other.statistics.load, views.load)
  );
}

function bitIf(condition: boolean, part: number): number {
  return condition ? 1 << part : 0;
}

/** Ages of tasks change with the time. */
function hasSameTasks(state: State, other: State): boolean {
  const { pending, running, scheduled } = state;
  if (pending !== other.pending || running !== other.running || scheduled !== other.scheduled) return false;
  return state.nowMs === other.nowMs || (pending.length === 0 && running.length === 0);
}
