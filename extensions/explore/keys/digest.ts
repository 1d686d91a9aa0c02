import { addPrint, type Fingerprint, mixPrint, mixWord, nextLeft, nextRight, restart, wordOf } from './fingerprint.ts';

/** The id or name of something interchangeable, such as a backend. */
export type Owner = number | string;

/** What a number means in the whole state: the age of a time, for example. */
export type Resolve<Context> = (value: number, context: Context) => number;

/** What a part of a state can ask about the rest. */
export type KeyContext = object & {
  /** Adds the halves of a fingerprint to the sum of everything that belongs to an owner. */
  credit?(owner: Owner, left: number, right: number): void;
};

/** A number that cannot be hashed without the whole state. The fingerprint says where it stands. */
interface Deferred<Context> extends Fingerprint {
  readonly owner: Owner | undefined;
  readonly resolve: Resolve<Context> | undefined;
  readonly value: number;
}

const DEFERRED = wordOf(Symbol('deferred'));

/**
 * The hash of a value. Without a context, whatever depends on the rest of the state is set aside, so that the digest holds
 * for every state that shares the value. With a context, it is resolved at once.
 */
export class Digest<Context extends KeyContext> implements Fingerprint {
  left = 0;
  right = 0;
  /** Whose part is being hashed. */
  owner: Owner | undefined = undefined;
  readonly deferred: Deferred<Context>[] = [];
  private readonly context: Context | undefined;

  constructor(context?: Context) {
    this.context = context;
    restart(this);
  }

  /** Adds a number whose meaning depends on the whole state. */
  defer(resolve: Resolve<Context>, value: number): void {
    this.put(this.owner, this.left, this.right, resolve, value);
    mixWord(this, DEFERRED);
  }

  /** Hashes a value into the sum of its owner, together with the place where it stands. This digest stays as it is. */
  addTo<T>(owner: Owner, encode: (value: T, out: Digest<Context>) => void, value: T): void {
    const { left, right, owner: outer } = this;
    this.owner = owner;
    encode(value, this);
    this.put(owner, this.left, this.right, undefined, 0);
    this.left = left;
    this.right = right;
    this.owner = outer;
  }

  /** Adds the digest of a part. */
  append(part: Digest<Context>): void {
    mixPrint(this, part);
    const { left, right } = this;
    for (const each of part.deferred) {
      const owner = each.owner ?? this.owner;
      if (owner === undefined && this.context === undefined) this.deferred.push(each);
      else this.put(owner, (left + each.left) | 0, (right + each.right) | 0, each.resolve, each.value);
    }
  }

  private put(
    owner: Owner | undefined,
    left: number,
    right: number,
    resolve: Resolve<Context> | undefined,
    value: number,
  ): void {
    const { context } = this;
    if (context === undefined) {
      addPrint(this.entryFor(owner, resolve, value), left, right);
      return;
    }
    const word = resolve === undefined ? 0 : wordOf(resolve(value, context));
    if (owner === undefined) mixWord(this, word);
    else context.credit?.(owner, nextLeft(left, word), nextRight(right, word));
  }

  /** What an owner has and needs no resolving is summed up in one entry. */
  private entryFor(owner: Owner | undefined, resolve: Resolve<Context> | undefined, value: number): Fingerprint {
    if (resolve === undefined)
      for (const entry of this.deferred) if (entry.resolve === undefined && entry.owner === owner) return entry;
    const entry = { left: 0, right: 0, owner, resolve, value };
    this.deferred.push(entry);
    return entry;
  }
}
