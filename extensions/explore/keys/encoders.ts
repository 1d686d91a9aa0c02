import { at, type Vector } from '../../../model/util/vector.ts';
import { Digest, type KeyContext, type Owner, type Resolve } from './digest.ts';
import { mix, mixWord, wordOf } from './fingerprint.ts';
import { compileEncoder, type FieldPlan } from './shapes.ts';

/** Hashes a value. */
export type Encoder<T, C extends KeyContext> = (value: T, out: Digest<C>) => void;

/** Hashes a field, and may look at the record that has it. */
export type FieldEncoder<T, Parent, C extends KeyContext> = (value: T, out: Digest<C>, parent: Parent) => void;

/** A field that is left out, and why that is safe. */
export interface Omitted {
  readonly omit: string;
}

type OptionalField<T> = { [Field in keyof T]-?: object extends Pick<T, Field> ? Field : never }[keyof T];

/** The fields of a record that are not hashed as they are. Optional fields must be named too, because a sample may lack them. */
export type Exceptions<T, C extends KeyContext> = {
  readonly [Field in keyof T]?: FieldEncoder<T[Field], T, C> | Omitted;
} & Readonly<Record<OptionalField<T>, unknown>>;

const START = wordOf(Symbol('start'));
const END = wordOf(Symbol('end'));

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

/** Hashes everything that a value holds, exactly as it is. */
export function exact<C extends KeyContext>(value: unknown, out: Digest<C>): void {
  if (isObject(value)) exactObject(value, out);
  else mix(out, value);
}

function exactObject<C extends KeyContext>(value: object, out: Digest<C>): void {
  mixWord(out, START);
  if (Array.isArray(value)) for (const element of value) exact(element, out);
  else if (value instanceof Set || value instanceof Map) for (const member of value) exact(member, out);
  else {
    for (const field in value) {
      mix(out, field);
      exact(Reflect.get(value, field), out);
    }
  }
  mixWord(out, END);
}

function wordFor(value: unknown): number {
  if (!isObject(value)) return wordOf(value);
  const { left, right } = digestOf(exact, value);
  return wordOf(`\0${left}/${right}`);
}

/**
 * Hashes every field of a record, including those that are added to its type later. Only exceptions are declared.
 * The first record tells which fields there are, so `T` must not be a union.
 */
export function record<T extends object, C extends KeyContext>(
  exceptions: Exceptions<T, C>,
  otherwise: Encoder<unknown, C> = exact,
): Encoder<T, C> {
  let compiled: Encoder<T, C> | undefined;
  return (value, out) => {
    compiled ??= compileEncoder(planOf(value, exceptions, otherwise), wordFor);
    compiled(value, out);
  };
}

function planOf(first: object, exceptions: object, otherwise: unknown): readonly FieldPlan[] {
  return Object.keys({ ...first, ...exceptions }).flatMap((name) => {
    const sample: unknown = Reflect.get(first, name);
    const encode: unknown = Reflect.get(exceptions, name) ?? otherwise;
    if (typeof encode !== 'function') return [];
    return { name, sample, encode: encode === exact && !isObject(sample) ? undefined : encode };
  });
}

/** Hashes the elements of a list in their order. */
export function list<T, C extends KeyContext>(encode: Encoder<T, C>): Encoder<readonly T[], C> {
  return (values, out) => {
    mixWord(out, values.length);
    for (const value of values) encode(value, out);
  };
}

/** The same for the keys and values of a map. */
export function map<T, C extends KeyContext>(encode: Encoder<T, C>): Encoder<ReadonlyMap<string | number, T>, C> {
  return (entries, out) => {
    mixWord(out, entries.size);
    for (const key of entries.keys()) mix(out, key);
    for (const value of entries.values()) encode(value, out);
  };
}

/** The same for a vector, whose elements may be gone. */
export function vector<T, C extends KeyContext>(encode: Encoder<T, C>): Encoder<Vector<T | undefined>, C> {
  const element = optional(encode);
  return (values, out) => {
    mixWord(out, values.size);
    for (let nth = 0; nth < values.size; nth += 1) element(at(values, nth), out);
  };
}

/** Hashes a value that may be absent. */
export function optional<T, C extends KeyContext>(encode: Encoder<T, C>): Encoder<T | undefined, C> {
  return (value, out) => {
    mixWord(out, value === undefined ? 0 : 1);
    if (value !== undefined) encode(value, out);
  };
}

/** Hashes a field's normal form in its place. */
export function normalized<T, Parent, C extends KeyContext>(
  normalize: (value: T, parent: Parent) => unknown,
): FieldEncoder<T, Parent, C> {
  return (value, out, parent) => exact(normalize(value, parent), out);
}

/** Hashes what a number means in the whole state. Negative numbers stand for "none" and stay as they are. */
export function relative<C extends KeyContext>(resolve: Resolve<C>): Encoder<number, C> {
  return (value, out) => (value < 0 ? mix(out, value) : out.defer(resolve, value));
}

/** Hashes each member into the sum of its owner, so that neither their order nor the identity of the owners matters. */
export function byOwner<T, C extends KeyContext>(
  ownerOf: (member: T) => Owner,
  encode: Encoder<T, C> = () => undefined,
): Encoder<readonly T[], C> {
  return (members, out) => {
    for (const member of members) out.addTo(ownerOf(member), encode, member);
    mixWord(out, END);
  };
}

/** Hashes a set or a map as the list of its members. */
export function listed<T, C extends KeyContext>(encode: Encoder<readonly T[], C>): Encoder<Iterable<T>, C> {
  return (members, out) => encode([...members], out);
}

/** The digest of a value by itself. */
export function digestOf<T, C extends KeyContext>(encode: Encoder<T, C>, value: T): Digest<C> {
  const digest = new Digest<C>();
  encode(value, digest);
  return digest;
}
