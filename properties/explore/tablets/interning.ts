import { openState } from '../../../model/replication/change.ts';
import type * as Model from '../../../model/replication/state.ts';
import { Digest, type KeyContext } from '../keys/digest.ts';
import { cached, type Encoder, type Exceptions, exact, list, optional, record, vector } from '../keys/encoders.ts';
import { restart } from '../keys/fingerprint.ts';
import { VisitedSet } from '../visited.ts';

// These encoders tell the same values apart as `exact`. Naming the nested records only makes them faster.
const whole = <T extends object>(nested: Exceptions<T, KeyContext>): Encoder<T, KeyContext> => record(nested);
const values = list(exact);
const backends = list(whole<Model.Backend>({ location: exact, disks: cached(exact), faults: cached(exact) }));
const tables = list(whole<Model.Table>({ requiredLocation: exact, partitions: list(whole<Model.Partition>({})) }));
const copy = whole<Model.Copy>({ rowsets: list(whole<Model.Rowset>({ loads: values })) });
const tablets = vector(whole<Model.Tablet>({ replicas: list(whole<Model.Replica>({})), copies: list(copy) }));
const writes = list(whole<Model.TabletWrite>({ written: values }));
const loads = list(whole<Model.LoadTransaction>({ partitions: values, versions: values, writes }));
const end = optional(whole<Model.CloneEnd>({}));
const tasks = list(
  whole<Model.Task>({ source: end, destination: end, stuckOn: { omit: 'the key reads it from the real state' } }),
);

/** Keeps one of all equal values. */
class Pool<T> {
  private readonly encode: Encoder<T, KeyContext>;
  private readonly print = new Digest();
  private readonly seen = new VisitedSet();
  private readonly kept: T[] = [];

  constructor(encode: Encoder<T, KeyContext>) {
    this.encode = encode;
  }

  /** The kept value that equals this one. `known` is the kept one for `before`. */
  intern(value: T, before: T, known: T): T {
    if (value === before) return known;
    restart(this.print);
    this.encode(value, this.print);
    if (this.seen.add(this.print)) this.kept.push(value);
    return this.kept[this.seen.numberOf(this.print)] ?? value;
  }
}

/** A state, and an equal one for hashing. Steps need the real one, because the model tells by identity that nothing has changed. */
export interface Interned {
  readonly state: Model.State;
  readonly canonical: Model.State;
}

/**
 * Thousands of states are combinations of a few hundred different parts. With equal parts replaced by one object, the digests for
 * keys and views are computed once for each.
 */
export class Interner {
  private readonly backends = new Pool(backends);
  private readonly tables = new Pool(tables);
  private readonly tablets = new Pool(tablets);
  private readonly loads = new Pool(loads);
  private readonly tasks = new Pool(tasks);
  private readonly slots = new Pool<Model.State['slots']>(exact);
  private readonly scheduled = new Pool<Model.State['scheduled']>(exact);

  /** The canonical form of a state that a step has made from another. Only the parts that it has changed are read. */
  canonical(state: Model.State, { state: before, canonical: known }: Interned): Model.State {
    const own = openState(state);
    own.backends = this.backends.intern(state.backends, before.backends, known.backends);
    own.tables = this.tables.intern(state.tables, before.tables, known.tables);
    own.tablets = this.tablets.intern(state.tablets, before.tablets, known.tablets);
    own.loads = this.loads.intern(state.loads, before.loads, known.loads);
    own.pending = this.tasks.intern(state.pending, before.pending, known.pending);
    own.running = this.tasks.intern(state.running, before.running, known.running);
    own.slots = this.slots.intern(state.slots, before.slots, known.slots);
    own.balanceSlots = this.slots.intern(state.balanceSlots, before.balanceSlots, known.balanceSlots);
    own.scheduled = this.scheduled.intern(state.scheduled, before.scheduled, known.scheduled);
    return own;
  }
}
