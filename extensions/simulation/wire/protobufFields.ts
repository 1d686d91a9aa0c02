import { Cursor } from './cursor.ts';
import { bytes, int32, int64, skip, wires } from './protobuf.ts';
import { type Definition, SET, UNSET } from './thriftFields.ts';

/** All fields of a message of protobuf, whether the backends read them or not: the values of each, by its path of names. */
export function protobufFieldsIn(
  message: Buffer,
  type: string,
  definitionOf: (type: string) => Definition,
): ReadonlyMap<string, ReadonlySet<string>> {
  const fields = new Map<string, Set<string>>();
  const add = (path: string, value: string): void =>
    void fields.set(path, (fields.get(path) ?? new Set<string>()).add(value));
  const whole = new Cursor(message);
  const walk = (cursor: Cursor, path: string, definition: Definition): void => {
    const absent = new Set(Object.values(definition));
    while (!cursor.isAtEnd) {
      const tag = int32.read(cursor);
      const field = definition[tag >>> 3] ?? { name: String(tag >>> 3), type: '' };
      const isMessage = field.type !== '' && tag % 8 === wires.sized;
      absent.delete(field);
      add(`${path}.${field.name}`, isMessage ? SET : scalarAt(cursor, tag % 8));
      if (isMessage)
        whole.nested(() => walk(new Cursor(bytes.read(cursor)), `${path}.${field.name}`, definitionOf(field.type)));
    }
    for (const { name } of absent) add(`${path}.${name}`, UNSET);
  };
  walk(whole, '', definitionOf(type));
  return fields;
}

function scalarAt(cursor: Cursor, wire: number): string {
  if (wire === wires.varint) return String(int64.read(cursor));
  if (wire === wires.sized) return bytes.read(cursor).toString('latin1');
  const { rest } = cursor;
  skip(cursor, wire);
  return rest.toString('hex', 0, rest.length - cursor.rest.length);
}
