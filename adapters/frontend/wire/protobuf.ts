import { Cursor } from './cursor.ts';
import { byNumber, expectWhole, Malformed, type Message, present, type Table } from './fields.ts';

/** A type of protobuf. Of a repeated field the last value is read, and one is written. */
export interface ProtoType<T> {
  readonly wire: number;
  read(cursor: Cursor): T;
  write(value: T): Buffer;
}

/** A message, which can also stand by itself, without its length. */
export interface ProtoMessage<T> extends ProtoType<T> {
  decode(bytes: Buffer): T;
  encode(value: T): Buffer;
}

const wires = { varint: 0, fixed64: 1, sized: 2, fixed32: 5 } as const;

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

/** A small number, or a truth value as 0 or 1. */
export const int32: ProtoType<number> = {
  wire: wires.varint,
  read: (cursor) => Number(int64.read(cursor)),
  write: (value) => int64.write(BigInt(value)),
};

/** Text in UTF-8. */
export const string: ProtoType<string> = sized(String, (value) => Buffer.from(value));

/** A message, of which only these fields are read. */
export function message<Fields extends Table<ProtoType<unknown>>>(fields: Fields): ProtoMessage<Message<Fields>> {
  const numbered = byNumber<ProtoType<unknown>>(fields);
  const decode = (bytes: Buffer): Message<Fields> => {
    const values: Record<string, unknown> = {};
    for (const cursor = new Cursor(bytes); !cursor.isAtEnd; ) {
      const tag = int32.read(cursor);
      const field = numbered.get(Math.floor(tag / 8));
      if (field === undefined) skip(cursor, tag % 8);
      else if (field.type.wire === tag % 8) values[field.name] = field.type.read(cursor);
      else throw new Malformed(`the field ${field.name} has the wire type ${tag % 8}, expected ${field.type.wire}`);
    }
    expectWhole(fields, values);
    return values;
  };
  const encode = (values: Message<Fields>): Buffer =>
    Buffer.concat(
      present<ProtoType<unknown>>(fields, values).flatMap(([{ number, type }, value]) => [
        int32.write(8 * number + type.wire),
        type.write(value),
      ]),
    );
  return { ...sized(decode, encode), decode, encode };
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

function skip(cursor: Cursor, wire: number): void {
  if (wire === wires.varint) int64.read(cursor);
  else if (wire === wires.sized) cursor.take(int32.read(cursor));
  else if (wire === wires.fixed64) cursor.take(8);
  else if (wire === wires.fixed32) cursor.take(4);
  else throw new Malformed(`${wire} is no wire type of protobuf`);
}
