import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Malformed, needed, optional } from './fields.ts';
import * as Proto from './protobuf.ts';
import * as Thrift from './thrift.ts';

const inner = Thrift.struct({ name: needed(1, Thrift.text), isOn: optional(2, Thrift.bool) });
const outer = Thrift.struct({
  id: needed(1, Thrift.big),
  items: needed(300, Thrift.list(inner)),
  sizes: needed(3, Thrift.map(Thrift.i32, Thrift.set(Thrift.i64))),
});
const int64 = fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n });
const name = fc.string({ unit: 'grapheme' });
const outers = fc.record({
  id: int64,
  items: fc.array(fc.record({ name, isOn: fc.boolean() }, { requiredKeys: ['name'] })),
  sizes: fc.array(fc.tuple(fc.integer(), fc.array(fc.maxSafeInteger()))).map((entries) => new Map(entries)),
});

const proto = Proto.message({
  id: needed(1, Proto.int64),
  inner: needed(20, Proto.message({ name: needed(2, Proto.string) })),
});
const protos = fc.record({ id: int64, inner: fc.record({ name }) });

test('what is written is read again, also by a table that knows fewer fields', { tags: 'long' }, async () => {
  const fewer = Thrift.struct({ id: needed(1, Thrift.big) });
  const fewerInProto = Proto.message({ id: needed(1, Proto.int64) });
  await fc.assert(
    fc.property(outers, protos, (value, message) => {
      expect(Thrift.decode(outer, Thrift.encode(outer, value))).toEqual(value);
      expect(Thrift.decode(fewer, Thrift.encode(outer, value))).toEqual({ id: value.id });
      expect(Thrift.decode(Thrift.opaque, Thrift.encode(outer, value))).toEqual(Thrift.encode(outer, value));
      expect(proto.decode(proto.encode(message))).toEqual(message);
      expect(fewerInProto.decode(proto.encode(message))).toEqual({ id: message.id });
    }),
  );
});

test('what is cut short is malformed', async () => {
  const cut = (bytes: Buffer, place: number): Buffer => bytes.subarray(0, place % bytes.length);
  await fc.assert(
    fc.property(outers, protos, fc.nat(), (value, message, place) => {
      expect(() => Thrift.decode(outer, cut(Thrift.encode(outer, value), place))).toThrow(Malformed);
      expect(() => proto.decode(cut(proto.encode(message), place))).toThrow(Malformed);
    }),
  );
});

test('random bytes are read or malformed, and nothing else is thrown', { tags: 'long' }, async () => {
  // Small bytes are the codes of types, and lead further than others.
  const bytes = fc.array(fc.oneof(fc.nat(16), fc.nat(255)), { size: 'medium' }).map((all) => Buffer.from(all));
  await fc.assert(
    fc.property(
      bytes,
      fc.constantFrom((each: Buffer): unknown => Thrift.decode(outer, each), proto.decode),
      (each, read) => {
        try {
          read(each);
        } catch (error) {
          expect(error).toBeInstanceOf(Malformed);
        }
      },
    ),
    { numRuns: 3_000 },
  );
});
