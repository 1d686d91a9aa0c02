import { Cursor } from './cursor.ts';
import { byNumber, expectWhole, Malformed, type Message, type Table } from './fields.ts';
import { Output } from './output.ts';

/** A type in Thrift's binary protocol. */
export interface ThriftType<T> {
  readonly code: number;
  read(cursor: Cursor): T;
  write(out: Output, value: T): void;
}

/** The numbers by which types are known on the wire. */
export const codes = {
  stop: 0,
  bool: 2,
  i16: 6,
  i32: 8,
  i64: 10,
  binary: 11,
  struct: 12,
  map: 13,
  set: 14,
  list: 15,
} as const;

/** How many bytes a value has, by the code of its type. */
export const widths: ReadonlyMap<number, number> = new Map([
  [codes.bool, 1],
  [3, 1],
  [4, 8],
  [codes.i16, 2],
  [codes.i32, 4],
  [codes.i64, 8],
]);

/** True or false. */
export const bool: ThriftType<boolean> = {
  code: codes.bool,
  read: (cursor) => cursor.byte() !== 0,
  write: (out, value) => out.integer(Number(value), 1),
};

/** A number of 16 bits. */
export const i16: ThriftType<number> = {
  code: codes.i16,
  read: (cursor) => cursor.integer(2),
  write: (out, value) => out.integer(value, 2),
};

/** A number of 32 bits, or a member of an enum. */
export const i32: ThriftType<number> = {
  code: codes.i32,
  read: (cursor) => cursor.integer(4),
  write: (out, value) => out.integer(value, 4),
};

/** A number that needs all of its 64 bits, such as half of the id of a query. */
export const big: ThriftType<bigint> = {
  code: codes.i64,
  read: (cursor) => cursor.take(8).readBigInt64BE(),
  write: (out, value) => {
    const bytes = Buffer.alloc(8);
    bytes.writeBigInt64BE(BigInt.asIntN(64, value));
    out.push(bytes);
  },
};

/** A number of 64 bits that is small enough for JavaScript, such as the id of a tablet. */
export const i64: ThriftType<number> = {
  code: codes.i64,
  read: (cursor) => cursor.integer(4) * 2 ** 32 + (cursor.integer(4) >>> 0),
  write: (out, value) => {
    out.integer(Math.floor(value / 2 ** 32), 4);
    out.integer(value, 4);
  },
};

/** Any bytes. */
export const binary: ThriftType<Buffer> = {
  code: codes.binary,
  read: (cursor) => cursor.take(cursor.integer(4)),
  write: (out, value) => {
    i32.write(out, value.length);
    out.push(value);
  },
};

/** Text in UTF-8. */
export const text: ThriftType<string> = {
  code: codes.binary,
  read: (cursor) => cursor.text(cursor.integer(4)),
  write: (out, value) => out.text(value),
};

/** A struct that is passed on unread. */
export const opaque: ThriftType<Buffer> = {
  code: codes.struct,
  read: (cursor) => {
    const { rest } = cursor;
    skip(cursor, codes.struct);
    return rest.subarray(0, rest.length - cursor.rest.length);
  },
  write: (out, value) => out.push(value),
};

/** Values in an order. */
export function list<T>(item: ThriftType<T>): ThriftType<readonly T[]> {
  return {
    code: codes.list,
    read: (cursor) => {
      const values: T[] = [];
      for (let left = countOf(cursor, [item]); left > 0; left -= 1) values.push(item.read(cursor));
      return values;
    },
    write: (out, values) => {
      out.integer(item.code, 1);
      i32.write(out, values.length);
      for (const value of values) item.write(out, value);
    },
  };
}

/** Values that differ. */
export function set<T>(item: ThriftType<T>): ThriftType<readonly T[]> {
  return { ...list(item), code: codes.set };
}

/** Values by their keys. */
export function map<K, V>(key: ThriftType<K>, item: ThriftType<V>): ThriftType<ReadonlyMap<K, V>> {
  return {
    code: codes.map,
    read: (cursor) =>
      new Map(Array.from({ length: countOf(cursor, [key, item]) }, () => [key.read(cursor), item.read(cursor)])),
    write: (out, values) => {
      out.integer(key.code, 1);
      out.integer(item.code, 1);
      i32.write(out, values.size);
      for (const [name, value] of values) {
        key.write(out, name);
        item.write(out, value);
      }
    },
  };
}

/** A struct, of which only these fields are read. */
export function struct<Fields extends Table<ThriftType<unknown>>>(fields: Fields): ThriftType<Message<Fields>> {
  const numbered = byNumber<ThriftType<unknown>>(fields);
  return {
    code: codes.struct,
    read: (cursor) => {
      const values: Record<string, unknown> = {};
      for (let code = cursor.byte(); code !== codes.stop; code = cursor.byte()) {
        const field = numbered.get(cursor.integer(2));
        if (field === undefined) skip(cursor, code);
        else if (field.type.code === code) values[field.name] = field.type.read(cursor);
        else throw new Malformed(`the field ${field.name} has the type ${code}, expected ${field.type.code}`);
      }
      expectWhole(fields, values);
      return values;
    },
    write: (out, message: Readonly<Record<string, unknown>>) => {
      for (const { name, number, type } of numbered.values()) {
        const value = message[name];
        if (value === undefined) continue;
        out.integer(type.code, 1);
        out.integer(number, 2);
        type.write(out, value);
      }
      out.integer(codes.stop, 1);
    },
  };
}

/** The bytes of a value. */
export function encode<T>(type: ThriftType<T>, value: T): Buffer {
  const out = new Output();
  type.write(out, value);
  return out.bytes;
}

/**
 * The value with which these bytes begin.
 * @throws Malformed when they do not
 */
export function decode<T>(type: ThriftType<T>, bytes: Buffer): T {
  return type.read(new Cursor(bytes));
}

/** Reads the head of a container. Each of its entries takes a byte at least. */
function countOf(cursor: Cursor, parts: readonly ThriftType<unknown>[]): number {
  const found = cursor.take(parts.length);
  const count = cursor.expect(cursor.integer(4));
  if (count === 0 || parts.every(({ code }, nth) => code === found[nth])) return count;
  throw new Malformed(`a container holds values of the types ${found.join(', ')}, which were not expected`);
}

function skip(cursor: Cursor, code: number): void {
  const width = widths.get(code);
  if (width !== undefined) cursor.skip(width);
  else if (code === codes.binary) cursor.skip(cursor.integer(4));
  else if (code === codes.struct) cursor.nested(() => skipFields(cursor));
  else if (code === codes.map) cursor.nested(() => skipEntries(cursor, 2));
  else if (code === codes.list || code === codes.set) cursor.nested(() => skipEntries(cursor, 1));
  else throw new Malformed(`${code} is no type of Thrift`);
}

function skipFields(cursor: Cursor): void {
  for (let code = cursor.byte(); code !== codes.stop; code = cursor.byte()) {
    cursor.skip(2);
    skip(cursor, code);
  }
}

function skipEntries(cursor: Cursor, parts: number): void {
  const found = cursor.take(parts);
  for (let left = cursor.expect(cursor.integer(4)); left > 0; left -= 1) for (const code of found) skip(cursor, code);
}
