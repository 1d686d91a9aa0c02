import type { State } from '../../../../model/replication/state.ts';
import { toArray } from '../../../../model/util/vector.ts';
import { Digest, type KeyContext, type Owner } from '../../keys/digest.ts';
import { exact } from '../../keys/encoders.ts';
import { mixWord, nextLeft, nextRight, restart } from '../../keys/fingerprint.ts';
import { Numbering } from '../../keys/numbering.ts';
import { Facts } from '../../keys/recall.ts';
import { type Column, Derived, type Row, type Rows } from '../../keys/rows.ts';
import type { Horizon } from './horizon.ts';
import { COMMON, type Summands, Sums } from './sums.ts';

/** A replica as an owner. Backends are owners by their id or name. */
export function replicaOwner(id: number | string): Owner {
  return -Number(id);
}

/** What stands for each load, by the word of its label. */
export type LoadNumbers = ReadonlyMap<number, number>;

/** What the meaning of a part may depend on. */
const facts = { nowMs: 0, tables: 1, loads: 2, pending: 3, running: 4, names: 5, homes: 6, loadNumbers: 7 } as const;
type Fields = Extract<keyof typeof facts, keyof State>;

/**
 * The rest of a state, as one of its parts sees it: what time it is, which backend an id belongs to. It notes what is asked, so
 * that the share of a part in a key can be used again wherever the answers are the same.
 */
export class Frame implements KeyContext {
  readonly horizon: Horizon;
  readonly facts = new Facts(Object.keys(facts).length);
  readonly sums = new Sums();
  private readonly columns: { readonly [Field in Fields]: Column<State[Field]> };
  private readonly names: Meanings<State['backends'], string>;
  private readonly homes: Meanings<State['tablets'], Home>;
  private readonly out = new Digest<Frame>(this);
  private row: Row = [];
  private loadOrder: LoadNumbers = new Map();
  private summands: number[] = [];

  constructor(rows: Rows<State>, horizon: Horizon) {
    this.horizon = horizon;
    this.columns = {
      nowMs: rows.column('nowMs'),
      tables: rows.column('tables'),
      loads: rows.column('loads'),
      pending: rows.column('pending'),
      running: rows.column('running'),
    };
    this.names = meaningsIn(rows.column('backends'), (backends) => backends.map(({ id, name }) => [id, name]));
    this.homes = meaningsIn(rows.column('tablets'), homesOf);
  }

  /**
   * Turns to another state, and returns the facts that have changed, as bits.
   *
   * @param number stands for `loadNumbers`.
   */
  turnTo(row: Row, loadNumbers: LoadNumbers, number: number): number {
    const { nowMs, tables, loads, pending, running } = this.columns;
    this.row = row;
    this.loadOrder = loadNumbers;
    return (
      this.answer(facts.nowMs, nowMs.numberIn(row)) |
      this.answer(facts.tables, tables.numberIn(row)) |
      this.answer(facts.loads, loads.numberIn(row)) |
      this.answer(facts.pending, pending.numberIn(row)) |
      this.answer(facts.running, running.numberIn(row)) |
      this.answer(facts.names, this.names.of(row).number) |
      this.answer(facts.homes, this.homes.of(row).number) |
      this.answer(facts.loadNumbers, number)
    );
  }

  /** What a part with this digest adds to the sums of the present state. `word` tells it from the same in another place. */
  summandsOf(word: number, digest: Digest<Frame>): Summands {
    const { out } = this;
    this.summands = [];
    restart(out);
    mixWord(out, word);
    out.append(digest);
    this.sums.credit(this.summands, COMMON, out.left, out.right);
    return this.summands;
  }

  /** A field of the present state. */
  read<Field extends Fields>(field: Field): State[Field] {
    this.facts.ask(facts[field]);
    return this.columns[field].valueIn(this.row);
  }

  get loadNumbers(): LoadNumbers {
    this.facts.ask(facts.loadNumbers);
    return this.loadOrder;
  }

  credit(owner: Owner, left: number, right: number): void {
    if (typeof owner === 'number' && owner < 0) this.creditReplica(-owner, left, right);
    else this.sums.credit(this.summands, this.sums.numberOf(this.nameOf(owner)), left, right);
  }

  /** A replica is identified by its backend and its tablet. Ids are never used again, so one that is gone means nothing. */
  private creditReplica(id: number, left: number, right: number): void {
    this.facts.ask(facts.homes);
    const home = this.homes.of(this.row).byId.get(id);
    if (home !== undefined) this.credit(home.backendId, nextLeft(left, home.ordinal), nextRight(right, home.ordinal));
  }

  private nameOf(backend: Owner): Owner {
    if (typeof backend === 'string') return backend;
    this.facts.ask(facts.names);
    return this.names.of(this.row).byId.get(backend) ?? backend;
  }

  private answer(fact: number, number: number): number {
    const { answers } = this.facts;
    const bit = answers[fact] === number ? 0 : 1 << fact;
    answers[fact] = number;
    return bit;
  }
}

interface Home {
  readonly backendId: number;
  readonly ordinal: number;
}

function homesOf(tablets: State['tablets']): [number, Home][] {
  return toArray(tablets).flatMap((tablet, ordinal) =>
    (tablet?.replicas ?? []).map(({ id, backendId }): [number, Home] => [id, { backendId, ordinal }]),
  );
}

/** What the ids in a part stand for, with a number of its own: far fewer of these differ than parts do. */
type Meanings<Part, Value> = Derived<Part, { readonly number: number; readonly byId: ReadonlyMap<number, Value> }>;

function meaningsIn<Part, Value>(
  column: Column<Part>,
  entriesOf: (part: Part) => [number, Value][],
): Meanings<Part, Value> {
  const numbering = new Numbering(exact);
  return new Derived(column, (part) => {
    const entries = entriesOf(part);
    return { number: numbering.numberOf(entries), byId: new Map(entries) };
  });
}
