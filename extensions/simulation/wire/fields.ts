/**
 * Thrift and protobuf both know a message by the numbers of its fields. A table names those that the backends use, and all others are
 * skipped. The libraries for these formats need the whole interface definition, which is a hundred times as large.
 */

/** How values of one type are read and written in some format. */
export interface Typed<T> {
  read(...from: never[]): T;
}

/** One field of a message. */
export interface Field<Type, IsNeeded extends boolean = boolean> {
  readonly number: number;
  readonly type: Type;
  readonly isNeeded: IsNeeded;
}

/** The fields of a message, by their names. */
export type Table<Type = Typed<unknown>> = Readonly<Record<string, Field<Type>>>;

/** The values of a type. */
export type ValueOf<Type> = Type extends Typed<infer T> ? T : never;

/** A message with these fields. */
export type Message<Fields extends Table> = {
  readonly [Name in keyof Fields as Fields[Name]['isNeeded'] extends true ? Name : never]: ValueOf<
    Fields[Name]['type']
  >;
} & {
  readonly [Name in keyof Fields as Fields[Name]['isNeeded'] extends true ? never : Name]?:
    | ValueOf<Fields[Name]['type']>
    | undefined;
};

/** No message of a frontend comes near this size. */
export const MOST_BYTES = 8 * 1024 * 1024;

/** Bytes that are no message of the expected kind. */
export class Malformed extends Error {}

/** A field without which a message is malformed. */
export function needed<Type>(number: number, type: Type): Field<Type, true> {
  return { number, type, isNeeded: true };
}

/** A field that may be absent. */
export function optional<Type>(number: number, type: Type): Field<Type, false> {
  return { number, type, isNeeded: false };
}

/** The fields of a table with their names, by their numbers. */
export function byNumber<Type>(fields: Table<Type>): ReadonlyMap<number, Field<Type> & { readonly name: string }> {
  return new Map(Object.entries(fields).map(([name, field]) => [field.number, { name, ...field }]));
}

/**
 * Makes sure that values which were each read by the type of their field make a whole message.
 * @throws Malformed when a needed one is absent
 */
export function expectWhole<Fields extends Table>(fields: Fields, values: object): asserts values is Message<Fields> {
  for (const name in fields) {
    if (fields[name]?.isNeeded === true && !(name in values)) throw new Malformed(`the field ${name} is missing`);
  }
}

/** The fields that a message has, each with its value. */
export function present<Type>(fields: Table<Type>, message: object): readonly (readonly [Field<Type>, unknown])[] {
  const found: (readonly [Field<Type>, unknown])[] = [];
  for (const name in fields) {
    const field = fields[name];
    const value: unknown = Reflect.get(message, name);
    if (field !== undefined && value !== undefined) found.push([field, value]);
  }
  return found;
}
