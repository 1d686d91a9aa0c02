import type { State } from '../../../../model/replication/state.ts';
import type { Scope } from '../../breadthFirst/scope.ts';
import type { Digest } from '../../keys/digest.ts';
import { digestOf, type Encoder, exact, type Omitted } from '../../keys/encoders.ts';
import {
  addPrint,
  type Fingerprint,
  isSamePrint,
  mixWord,
  newFingerprint,
  nextLeft,
  nextRight,
  wordOf,
} from '../../keys/fingerprint.ts';
import { type Column, Derived, type Row, type Rows } from '../../keys/rows.ts';
import { Frame } from './frame.ts';
import type { History } from './history.ts';
import { horizonOf } from './horizon.ts';
import type { Interned } from './interning.ts';
import { orderOfAll, stateExceptions } from './key.ts';
import { COMMON } from './sums.ts';
import { backendClasses, breaksTiesByOrder, placesByOrder } from './symmetry.ts';
import { Term } from './term.ts';

/** What is hashed of a field, and where the number of the field stands in a row. */
interface Part {
  readonly place: number;
  readonly digests: { of(row: Row): Digest<Frame> };
}

interface Field extends Part {
  readonly term: Term;
}

/** A backend of the cluster. */
interface Member {
  readonly sum: Fingerprint;
  /** Stands for its class, and for its position where that matters. */
  readonly word: number;
}

type Members = Derived<State['backends'], readonly Member[]>;

const DEPARTED = -1;

/**
 * Makes the keys of a scope. Whatever belongs to a backend goes into a sum of its own, and the key adds those sums up.
 * Backends are related only through tablets, tasks and loads, whose positions do not depend on backends. So two states get the
 * same key if backends of one class have changed places.
 */
export class KeyMaker {
  private readonly frame: Frame;
  private readonly fields: readonly Field[];
  private readonly ledger: Term;
  private readonly tablets: Column<State['tablets']>;
  private readonly byClass: Members;
  /** A scope creates one table. Until then, the order of the backends may matter. */
  private readonly beforeTable: Members;
  private readonly key = newFingerprint();
  private members: readonly Member[] = [];

  /** @param mostRemembered how many shares of each field are cached at most. */
  constructor(scope: Scope, first: State, rows: Rows<State>, mostRemembered: number) {
    const frame = new Frame(rows, horizonOf(scope, first));
    const classes = backendClasses(scope, first.config);
    // A backend that joins later is in a class of its own.
    const classOf = (name: string): number => classes.get(name) ?? wordOf(name);
    const isOrdered = placesByOrder(scope) || breaksTiesByOrder(first.config);
    this.frame = frame;
    this.fields = partsOf(rows, first).map(({ place, digests }, nth) => ({
      place,
      digests,
      term: new Term(frame, nth, mostRemembered),
    }));
    this.ledger = new Term(frame, this.fields.length, mostRemembered);
    this.tablets = rows.column('tablets');
    this.byClass = membersOf(rows, frame, classOf);
    this.beforeTable = isOrdered
      ? membersOf(rows, frame, (name, nth) => wordOf(`${classOf(name)} at ${nth}`))
      : this.byClass;
  }

  /** The key of a state and its ledger. The next call overwrites it. */
  keyOf({ row, hasLoadNews, stuck }: Interned, history: History): Fingerprint {
    const changed = this.frame.turnTo(row, history.key.loadNumbers, history.loadOrder);
    for (const { term, place, digests } of this.fields) {
      const number = row[place] ?? -1;
      if (!term.isIn(number, changed)) term.put(number, digests.of(row));
    }
    if (!this.ledger.isIn(history.number, changed)) this.ledger.put(history.number, history.key.digest);
    this.members = (this.tablets.valueIn(row).size === 0 ? this.beforeTable : this.byClass).of(row);
    const key = this.total();
    for (const nth of stuck) mixWord(key, nth);
    mixWord(key, hasLoadNews ? -1 : -2);
    return key;
  }

  /** The backends of the latest key that are like an earlier one in everything, as bits of their positions. */
  twins(): number {
    const { members } = this;
    let twins = 0;
    for (let nth = 1; nth < members.length; nth += 1) {
      for (let other = 0; other < nth; other += 1) if (areTwins(members[nth], members[other])) twins |= 1 << nth;
    }
    return twins;
  }

  private total(): Fingerprint {
    const { key, members } = this;
    const { sums } = this.frame;
    const common = sums.at(COMMON);
    key.left = common.left;
    key.right = common.right;
    for (const { sum, word } of members) addSum(key, sum, word);
    if (sums.all.length > members.length + 1) this.addDeparted();
    return key;
  }

  /** Backends that are not in the cluster may still be referred to. */
  private addDeparted(): void {
    for (const sum of this.frame.sums.all.slice(COMMON + 1)) {
      const isMentioned = sum.left !== 0 || sum.right !== 0;
      if (isMentioned && !this.members.some((member) => member.sum === sum)) addSum(this.key, sum, DEPARTED);
    }
  }
}

/** Every field that is not declared to be left out. */
function partsOf(rows: Rows<State>, { config }: State): readonly Part[] {
  const partOf = <T>(column: Column<T>, encode: Encoder<T, Frame>): Part => ({
    place: column.place,
    digests: new Derived(column, (value) => digestOf(encode, value)),
  });
  const parts = rows.fields.flatMap(<Name extends keyof State>(name: Name): Part[] => {
    const encode: Encoder<State[Name], Frame> | Omitted | undefined = stateExceptions[name];
    return typeof encode === 'object' ? [] : [partOf(rows.column(name), encode ?? exact)];
  });
  return breaksTiesByOrder(config) ? [...parts, partOf(rows.column('tablets'), orderOfAll)] : parts;
}

function membersOf(rows: Rows<State>, { sums }: Frame, wordFor: (name: string, nth: number) => number): Members {
  return new Derived(rows.column('backends'), (backends) =>
    backends.map(({ name }, nth) => ({ sum: sums.at(sums.numberOf(name)), word: wordFor(name, nth) })),
  );
}

function addSum(key: Fingerprint, sum: Fingerprint, word: number): void {
  addPrint(key, nextLeft(sum.left, word), nextRight(sum.right, word));
}

function areTwins(one: Member | undefined, other: Member | undefined): boolean {
  return one !== undefined && one.word === other?.word && isSamePrint(one.sum, other.sum);
}
