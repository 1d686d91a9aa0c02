import { Cursor } from './cursor.ts';
import { byNumber, expectWhole, Malformed, type Message, present, type Table } from './fields.ts';

/** A type of protobuf. Of a field that comes more than once the last value counts, unless its type is {@link repeated}. */
export interface ProtoType<T> {
  readonly wire: number;
  read(cursor: Cursor): T;
  write(value: T): Buffer;
  /** Present for a repeated field: the bytes of each of its values. */
  writeEach?(value: T): readonly Buffer[];
}

/** A message, which can also stand by itself, without its length. */
export interface ProtoMessage<T> extends ProtoType<T> {
  decode(bytes: Buffer): T;
  encode(value: T): Buffer;
}

/** The ways in which a value is written. */
export const wires = { varint: 0, fixed64: 1, sized: 2, fixed32: 5 } as const;

/** A number that needs all of its 64 bits. */
export const int64: ProtoType<bigint> = {
  wire: wires.varint,
  read: (cursor) => {
    let sum = 0n;
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const byte = cursor.byte();
      sum |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return BigInt.asIntN(64, sum);
    }
    throw new Malformed('a number has more than ten bytes');
  },
  write: (value) => {
    const bytes: number[] = [];
    let rest = BigInt.asUintN(64, value);
    for (; rest > 0x7fn; rest >>= 7n) bytes.push(Number(rest & 0x7fn) | 0x80);
    return Buffer.of(...bytes, Number(rest));
  },
};

/** A number of up to 53 bits. */
export const int32: ProtoType<number> = {
  wire: wires.varint,
  read: (cursor) => Number(int64.read(cursor)),
  write: (value) => int64.write(BigInt(value)),
};

/** A truth value. */
export const bool: ProtoType<boolean> = {
  wire: wires.varint,
  read: (cursor) => int64.read(cursor) !== 0n,
  write: (value) => int64.write(BigInt(value)),
};

/** Text in UTF-8. */
export const string: ProtoType<string> = sized(String, (value) => Buffer.from(value));

/** Any bytes. */
export const bytes: ProtoType<Buffer> = sized(
  (value) => value,
  (value) => value,
);

/** A field that comes once for each value. Numbers may also come packed into one. */
export function repeated<T>({ wire, read, write }: ProtoType<T>): ProtoType<readonly T[]> {
  const writeEach = (values: readonly T[]): readonly Buffer[] => values.map((value) => write(value));
  return { wire, read: (cursor) => [read(cursor)], write: (values) => Buffer.concat(writeEach(values)), writeEach };
}

/** A message, of which only these fields are read. */
export function message<Fields extends Table<ProtoType<unknown>>>(fields: Fields): ProtoMessage<Message<Fields>> {
  const numbered = byNumber<ProtoType<unknown>>(fields);
  const decode = (bytes: Buffer): Message<Fields> => {
    const values: Record<string, unknown> = {};
    for (const cursor = new Cursor(bytes); !cursor.isAtEnd;) {
      const tag = int32.read(cursor);
      const field = numbered.get(Math.floor(tag / 8));
      if (field === undefined) skip(cursor, tag % 8);
      else if (field.type.wire === tag % 8) values[field.name] = joined(values[field.name], field.type.read(cursor));
      else if (field.type.writeEach !== undefined && tag % 8 === wires.sized)
        for (const packed = new Cursor(cursor.take(int32.read(cursor))); !packed.isAtEnd;)
          values[field.name] = joined(values[field.name], field.type.read(packed));
      else throw new Malformed(`the field ${field.name} has the wire type ${tag % 8}, expected ${field.type.wire}`);
    }
    expectWhole(fields, values);
    return values;
  };
  const encode = (values: Message<Fields>): Buffer =>
    Buffer.concat(
      present<ProtoType<unknown>>(fields, values).flatMap(([{ number, type }, value]) =>
        (type.writeEach?.(value) ?? [type.write(value)]).flatMap((bytes) => [
          int32.write(8 * number + type.wire),
          bytes,
        ]),
      ),
    );
  return { ...sized(decode, encode), decode, encode };
}

function joined(earlier: unknown, value: unknown): unknown {
  if (!Array.isArray(earlier) || !Array.isArray(value)) return value;
  earlier.push(...value);
  return earlier;
}

function sized<T>(decode: (bytes: Buffer) => T, encode: (value: T) => Buffer): ProtoType<T> {
  return {
    wire: wires.sized,
    read: (cursor) => decode(cursor.take(int32.read(cursor))),
    write: (value) => {
      const bytes = encode(value);
      return Buffer.concat([int32.write(bytes.length), bytes]);
    },
  };
}

/** Passes over a value. */
export function skip(cursor: Cursor, wire: number): void {
  if (wire === wires.varint) int64.read(cursor);
  else if (wire === wires.sized) cursor.take(int32.read(cursor));
  else if (wire === wires.fixed64) cursor.take(8);
  else if (wire === wires.fixed32) cursor.take(4);
  else throw new Malformed(`${wire} is no wire type of protobuf`);
}
