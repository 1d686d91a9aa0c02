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
import type { KeyContext } from '../keys/digest.ts';
import { type Encoder, type Exceptions, exact, list, optional, record, relative, vector } from '../keys/encoders.ts';
import { Numbering } from '../keys/numbering.ts';
import type { Column, Row, Rows } from '../keys/rows.ts';

/** What the views are made from. */
const sources = [
  'backends',
  'diskUse',
  'tables',
  'tablets',
  'pending',
  'running',
  'scheduled',
  'tabletIds',
  'slots',
  'hints',
  'load',
] as const;

/** How many numbers stand for what a client sees of a state. */
export const SOURCES = sources.length;

const bits = (...names: readonly (typeof sources)[number][]): number =>
  names.reduce((sum, name) => sum | (1 << sources.indexOf(name)), 0);

/** The parts of what a client sees, each with its sources as bits. */
export const views = {
  backends: bits('backends', 'diskUse'),
  tables: bits('tables'),
  tablets: bits('tablets', 'tables', 'backends'),
  tasks: bits('pending', 'running', 'scheduled', 'tabletIds'),
  slots: bits('slots'),
  hints: bits('hints'),
  load: bits('load'),
} as const;

interface Clock extends KeyContext {
  nowMs: number;
}

type Of<T> = Encoder<T, Clock>;
const allBut = <T extends object>(exceptions: Exceptions<T, Clock>): Of<T> => record(exceptions);
const hidden = { omit: 'no observation shows it' };
const age: Of<number> = relative((ms, { nowMs }) => nowMs - ms);

const backends = list(
  allBut<Backend>({
    location: exact,
    running: hidden,
    lastHeartbeatMs: hidden,
    startedMs: hidden,
    faults: hidden,
    disks: exact,
  }),
);
const tables = list(
  allBut<Table>({ requiredLocation: exact, partitions: list(allBut<Partition>({ committedVersion: hidden })) }),
);
const replica = allBut<Replica>({
  pathHash: hidden,
  furtherRepairUntilMs: hidden,
  watermark: hidden,
  tooFarBehind: hidden,
});
const tablets = vector(allBut<Tablet>({ replicas: list(replica), copies: hidden, unhealthySinceMs: hidden }));
const cloneEnd = optional(allBut<CloneEnd>({}));
const tasks = list(
  allBut<Task>({
    id: hidden,
    replicaId: hidden,
    forgotten: hidden,
    stuckOn: hidden,
    held: hidden,
    copiedBytes: exact,
    source: cloneEnd,
    destination: cloneEnd,
    createdMs: age,
    lastScheduledMs: age,
    lastVisitedMs: age,
    lastAdjustedMs: age,
    finishedMs: age,
  }),
);
const tabletIds = vector<Tablet, Clock>(({ id }, out) => exact(id, out));
const hints = list(allBut<RepairHint>({ untilMs: age }));
const backendLoad = allBut<BackendLoad>({ paths: list(allBut<PathLoad>({ usedShare: hidden })) });
const mediumLoad = optional(
  allBut<MediumLoad>({ averages: hidden, averageScore: hidden, backends: list(backendLoad) }),
);
const load = allBut<ClusterLoad>({ HDD: mediumLoad, SSD: mediumLoad });

/** The numbers of one source. */
class Source<T> {
  private readonly column: Column<T>;
  private readonly numbering: Numbering<T, Clock>;
  /** By the number of the part, and by that of the time if the part has ages. */
  private readonly known: number[][] = [];
  private readonly isTimed: boolean;

  constructor(column: Column<T>, numbering: Numbering<T, Clock>, isTimed: boolean) {
    this.column = column;
    this.numbering = numbering;
    this.isTimed = isTimed;
  }

  /** @param time the number of the row's time. */
  numberIn(row: Row, time: number): number {
    const part = this.column.numberIn(row);
    const nth = this.isTimed ? time : 0;
    this.known[part] ??= [];
    const numbers = this.known[part];
    numbers[nth] ??= this.numbering.numberOf(this.column.at(part));
    return numbers[nth];
  }
}

/**
 * Numbers for what a client sees of states, made without building any rows. Parts with the same numbers look the same, ids and names
 * included, except that times count by their age.
 */
export class ViewNumbers {
  private readonly clock: Clock = { nowMs: 0 };
  private readonly nowMs: Column<number>;
  private readonly tasks = new Numbering(tasks, this.clock);
  private readonly sources: readonly Pick<Source<unknown>, 'numberIn'>[];

  constructor(rows: Rows<State>) {
    const source = <Field extends keyof State>(field: Field, encode: Of<State[Field]>, isTimed = false) =>
      new Source(rows.column(field), new Numbering(encode, this.clock), isTimed);
    const byName = {
      backends: source('backends', backends),
      diskUse: source('statistics', ({ usedBytes }, out) => exact(usedBytes, out)),
      tables: source('tables', tables),
      tablets: source('tablets', tablets),
      pending: source('pending', tasks, true),
      running: source('running', tasks, true),
      scheduled: source('scheduled', exact),
      tabletIds: source('tablets', tabletIds),
      slots: source('slots', exact),
      hints: source('hints', hints, true),
      load: source('statistics', (statistics, out) => load(statistics.load, out)),
    };
    this.nowMs = rows.column('nowMs');
    this.sources = sources.map((name) => byName[name]);
  }

  /** Writes the number of each source, from the place `first` on. */
  write(row: Row, into: Int32Array, first: number): void {
    const time = this.nowMs.numberIn(row);
    this.clock.nowMs = this.nowMs.at(time);
    let place = first;
    for (const source of this.sources) into[place++] = source.numberIn(row, time);
  }

  /** The number of these tasks as they are shown at the time of the state that was written last. */
  numberOfTasks(shown: readonly Task[]): number {
    return this.tasks.numberOf(shown);
  }
}
