import { openTask } from '../../../../model/replication/change.ts';
import type * as Load from '../../../../model/replication/decisions/clusterLoad.ts';
import type { LoadAverages } from '../../../../model/replication/decisions/loadScore.ts';
import type { Slot } from '../../../../model/replication/decisions/slots.ts';
import { hasLoadNews, withLoadNews } from '../../../../model/replication/shortcuts/loadNews.ts';
import { isStuck, surroundingsOf } from '../../../../model/replication/shortcuts/stuckTasks.ts';
import type * as Model from '../../../../model/replication/state.ts';
import type { OrdinalSet } from '../../../../model/util/ordinals.ts';
import type { KeyContext } from '../../keys/digest.ts';
import { type Encoder, type Exceptions, exact, list, map, optional, record, vector } from '../../keys/encoders.ts';
import { type Numbered, type Row, Rows, type Sameness } from '../../keys/rows.ts';

// Apart from the marks, these encoders tell the same values apart as `exact`. Naming the nested records only makes them faster.
const whole = <T extends object>(nested: Exceptions<T, KeyContext>): Encoder<T, KeyContext> => record(nested);
const compared = { omit: 'it is compared by identity, and `Interned` has the result' };
const values = list(exact);
const numbers = map(exact);
const ordinals = whole<OrdinalSet>({});
const backends = list(
  whole<Model.Backend>({
    location: exact,
    disks: list(whole<Model.Disk>({})),
    faults: whole<Model.BackendFaults>({}),
  }),
);
const copy = whole<Model.Copy>({ rowsets: list(whole<Model.Rowset>({ loads: values })) });
const writes = list(whole<Model.TabletWrite>({ written: values }));
const end = optional(whole<Model.CloneEnd>({}));
const tasks = list(
  whole<Model.Task>({ source: end, destination: end, held: end, copiedBytes: exact, stuckOn: compared }),
);
const slots = map(whole<Slot>({}));
const backendLoad = whole<Load.BackendLoad>({ paths: list(whole<Load.PathLoad>({})) });
const mediumLoad = optional(whole<Load.MediumLoad>({ averages: whole<LoadAverages>({}), backends: list(backendLoad) }));

const sameness: Sameness<Model.State> = {
  backends,
  tables: list(whole<Model.Table>({ requiredLocation: exact, partitions: list(whole<Model.Partition>({})) })),
  tablets: vector(whole<Model.Tablet>({ replicas: list(whole<Model.Replica>({})), copies: list(copy) })),
  loads: list(whole<Model.LoadTransaction>({ partitions: values, versions: values, writes, preparedMs: exact })),
  pending: tasks,
  running: tasks,
  history: tasks,
  abandoned: tasks,
  suspects: ordinals,
  holdings: map(ordinals),
  slots,
  balanceSlots: slots,
  usedBytes: numbers,
  replicaCounts: numbers,
  statistics: whole<Model.Statistics>({
    load: whole<Load.ClusterLoad>({ HDD: mediumLoad, SSD: mediumLoad }),
    backends: optional(backends),
    usedBytes: numbers,
    seen: compared,
  }),
};

/**
 * A state as numbers. In two places the model notes the very objects that it has seen, to tell later that nothing has changed.
 * Equal values are one object here, so the answers are kept as marks.
 */
export interface Interned {
  readonly row: Row;
  readonly hasLoadNews: boolean;
  /** The positions of the waiting tasks that cannot be scheduled until something changes. */
  readonly stuck: readonly number[];
}

const noneStuck: readonly number[] = [];

/** Turns the states of a search into numbers and back. */
export class Interner {
  readonly rows: Rows<Model.State>;
  readonly first: Interned;

  constructor(first: Model.State) {
    this.rows = new Rows(first, sameness);
    this.first = marked(first, this.rows.rowOf(first));
  }

  /** The state that a step has made from another one, as numbers. Only the parts that it has changed are read. */
  intern(state: Model.State, before: Numbered<Model.State>): Interned {
    return marked(state, this.rows.rowAfter(state, before));
  }

  /** A state from which every command leads where it leads from the one that was interned. */
  open({ row, hasLoadNews, stuck }: Interned): Numbered<Model.State> {
    const state = this.rows.recordOf(row);
    state.statistics = withLoadNews(state, hasLoadNews);
    if (state.pending.length > 0) state.pending = withStuck(state, stuck);
    return { record: state, row };
  }
}

function marked(state: Model.State, row: Row): Interned {
  return { row, hasLoadNews: hasLoadNews(state), stuck: stuckIn(state) };
}

function withStuck(state: Model.State, stuck: readonly number[]): readonly Model.Task[] {
  if (stuck.length === 0 && state.pending.every(({ stuckOn }) => stuckOn === undefined)) return state.pending;
  return state.pending.map((task, nth) => {
    const waiting = openTask(task);
    waiting.stuckOn = stuck.includes(nth) ? surroundingsOf(state, task) : undefined;
    return waiting;
  });
}

function stuckIn(state: Model.State): readonly number[] {
  let stuck = noneStuck;
  for (let nth = 0; nth < state.pending.length; nth += 1) {
    const task = state.pending[nth];
    if (task !== undefined && isStuck(state, task)) stuck = [...stuck, nth];
  }
  return stuck;
}
