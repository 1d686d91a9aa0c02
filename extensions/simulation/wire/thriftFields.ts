import { Cursor } from './cursor.ts';
import { Malformed } from './fields.ts';
import { big, codes, type ThriftType, text, widths } from './thrift.ts';

/** The fields of a struct by their numbers, as the sender defines them. `type` names the struct that a field holds, if it holds one. */
export type Definition = Readonly<Record<string, { readonly name: string; readonly type: string }>>;

/** What a field that the sender knows has in place of a value when it is left out, and what a struct has when it is there. */
export const [UNSET, SET] = ['unset', 'set'];

const sources = new WeakMap<object, Buffer>();

/** The same type, whose values remember the bytes with which they began. */
export function remembering<T extends object>(type: ThriftType<T>): ThriftType<T> {
  const read = (cursor: Cursor): T => {
    const { rest } = cursor;
    const value = type.read(cursor);
    sources.set(value, rest);
    return value;
  };
  return { ...type, read };
}

/** The bytes with which a value of such a type began. */
export function sourceOf(value: object): Buffer | undefined {
  return sources.get(value);
}

/** All fields of a struct, whether the backends read them or not: the values of each, by its path of names. */
export function thriftFieldsIn(
  bytes: Buffer,
  struct: string,
  definitionOf: (struct: string) => Definition,
): ReadonlyMap<string, ReadonlySet<string>> {
  return new Walk(bytes, definitionOf).fieldsOf(struct);
}

const paths = new WeakMap<object, Map<string, string>>();

/** A plan has thousands of fields, and a path that is joined anew must also be hashed anew. */
function pathOf(parent: string, field: Definition[string]): string {
  const known = paths.get(field)?.get(parent);
  if (known !== undefined) return known;
  const path = `${parent}.${field.name}`;
  paths.set(field, (paths.get(field) ?? new Map<string, string>()).set(parent, path));
  return path;
}

class Walk {
  readonly #cursor: Cursor;
  readonly #definitionOf: (struct: string) => Definition;
  readonly #fields = new Map<string, Set<string>>();

  constructor(bytes: Buffer, definitionOf: (struct: string) => Definition) {
    this.#cursor = new Cursor(bytes);
    this.#definitionOf = definitionOf;
  }

  fieldsOf(struct: string): ReadonlyMap<string, ReadonlySet<string>> {
    this.#struct('', struct);
    return this.#fields;
  }

  #struct(path: string, struct: string): void {
    const [cursor, definition] = [this.#cursor, this.#definitionOf(struct)];
    const absent = new Set(Object.values(definition));
    for (let code = cursor.byte(); code !== codes.stop; code = cursor.byte()) {
      const number = cursor.integer(2);
      const field = definition[number] ?? { name: String(number), type: '' };
      absent.delete(field);
      this.#value(pathOf(path, field), code, field.type);
    }
    for (const field of absent) this.#add(pathOf(path, field), UNSET);
  }

  #value(path: string, code: number, struct: string): void {
    if (code === codes.struct) {
      this.#add(path, SET);
      this.#cursor.nested(() => this.#struct(path, struct));
    } else if (code === codes.map || code === codes.list || code === codes.set)
      this.#cursor.nested(() => this.#members(path, code === codes.map ? 2 : 1, struct));
    else this.#add(path, this.#scalar(code));
  }

  #members(path: string, parts: number, struct: string): void {
    const [found, count] = [this.#cursor.take(parts), this.#cursor.expect(this.#cursor.integer(4))];
    if (count === 0) this.#add(path, 'empty');
    for (let left = count; left > 0; left -= 1) for (const code of found) this.#value(path, code, struct);
  }

  #scalar(code: number): string {
    const [cursor, width] = [this.#cursor, widths.get(code)];
    if (code === codes.binary) return text.read(cursor);
    if (code === codes.bool) return String(cursor.byte() !== 0);
    if (code === codes.i64) return String(big.read(cursor));
    if (width === undefined) throw new Malformed(`${code} is no type of Thrift`);
    return String(width === 8 ? cursor.take(8).readDoubleBE() : cursor.take(width).readIntBE(0, width));
  }

  #add(path: string, value: string): void {
    if (this.#fields.get(path)?.add(value) === undefined) this.#fields.set(path, new Set<string>().add(value));
  }
}
