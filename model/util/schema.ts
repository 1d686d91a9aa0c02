/**
 * JSON Schemas that the compiler holds against their types. A member that a type gains, loses or makes optional, and a word that
 * one of its unions gains, is an error until the schema follows. Bounds, patterns and descriptions are what a schema adds.
 */

/** A schema for values of type `T`. */
export interface SchemaOf<T> {
  readonly json: object;
  /** What it refers to under `$defs`. */
  readonly defs?: Readonly<Record<string, object>>;
  /** Never set. It tells the compiler which values fit. */
  readonly fits?: (value: T) => void;
}

/** What fits a schema, where no type is written for it. */
export type Fitting<Schema> = Schema extends SchemaOf<infer T> ? T : never;

export type Described<T> = [schema: SchemaOf<T>] | [description: string, schema: SchemaOf<T>];

/** A member that may be absent. */
export interface Optional<T> {
  readonly ifPresent: SchemaOf<T>;
}

/** A schema for each member of `T`. Their order is the order in which messages name them. */
export type Members<T> = {
  readonly [Key in keyof T]-?: T extends Required<Pick<T, Key>>
    ? SchemaOf<T[Key]>
    : Optional<Exclude<T[Key], undefined>>;
};

export type AnyMembers = Readonly<Record<string, SchemaOf<never> | Optional<never>>>;

export type Fields<All> = { readonly [Key in keyof All]: Fitting<All[Key]> };

/** For each value of the tag of a union: what it means, and its other members. */
export type Cases<Union, Tag extends keyof Union> = {
  readonly [Case in Union as Case[Tag] & string]: readonly [description: string, members: Members<Omit<Case, Tag>>];
};

export const flag: SchemaOf<boolean> = { json: { type: 'boolean' } };

export const nothing: SchemaOf<null> = { json: { type: 'null' } };

export const anything: SchemaOf<unknown> = { json: {} };

export function decimal(minimum?: number): SchemaOf<number> {
  return { json: { type: 'number', minimum } };
}

export function integer(bounds: { readonly minimum?: number; readonly maximum?: number } = {}): SchemaOf<number> {
  return { json: { type: 'integer', ...bounds } };
}

export function between(minimum: number, maximum: number): SchemaOf<number> {
  return integer({ minimum, maximum });
}

/** A whole number from 0 that JavaScript holds exactly. */
export const count = between(0, Number.MAX_SAFE_INTEGER);

export function text(maxLength?: number, minLength?: number): SchemaOf<string> {
  return { json: { type: 'string', minLength, maxLength } };
}

export const words = text();

export const texts = listOf(words);

export const number = decimal();

/** A whole number from 0, however large. */
export const natural = integer({ minimum: 0 });

export function matching(pattern: string, maxLength?: number): SchemaOf<string> {
  return { json: { type: 'string', pattern, maxLength } };
}

export function exactly<const Value>(value: Value): SchemaOf<Value> {
  return { json: { const: value } };
}

export function oneOf<const Words extends readonly (string | number)[]>(values: Words): SchemaOf<Words[number]> {
  return { json: { enum: values } };
}

/** Fewer words than the type has, where the type serves other targets too. */
export function someOf<T>(values: readonly NoInfer<T>[]): SchemaOf<T> {
  return { json: { enum: values } };
}

/** What fits at least one of these schemas. */
export function either<All extends unknown[]>(
  ...all: { [Nth in keyof All]: SchemaOf<All[Nth]> }
): SchemaOf<All[number]> {
  return { json: { anyOf: all.map(({ json }) => json) }, defs: defsOf(all) };
}

/** What fits both schemas. */
export function both<One, Other>(one: SchemaOf<One>, other: SchemaOf<Other>): SchemaOf<One & Other> {
  return { json: { allOf: [one.json, other.json] }, defs: defsOf([one, other]) };
}

/** A schema that is defined elsewhere, or that contains itself. The compiler takes its type on trust. */
export function ref<T>($ref: string): SchemaOf<T> {
  return { json: { $ref } };
}

/** The same schema with further keywords that say nothing about its type. */
export function refined<T>(schema: SchemaOf<T>, keywords: object): SchemaOf<T> {
  return { ...schema, json: { ...schema.json, ...keywords } };
}

/** An object that fits at least one of these schemas. */
export function anyObjectOf(schemas: readonly SchemaOf<never>[]): SchemaOf<never> {
  return { json: { type: 'object', anyOf: schemas.map(({ json }) => json) }, defs: defsOf(schemas) };
}

export function orNull<T>(schema: SchemaOf<T>): SchemaOf<T | null> {
  const { json } = schema;
  return 'type' in json
    ? { json: { ...json, type: [json.type, 'null'] }, defs: defsOf([schema]) }
    : either(schema, nothing);
}

export function listOf<T>(item: SchemaOf<T>, maxItems?: number, minItems?: number): SchemaOf<readonly T[]> {
  return { json: { type: 'array', items: item.json, minItems, maxItems }, defs: defsOf([item]) };
}

export function mapOf<T>(value: SchemaOf<T>, maxProperties?: number): SchemaOf<Readonly<Record<string, T>>> {
  return { json: { type: 'object', additionalProperties: value.json, maxProperties }, defs: defsOf([value]) };
}

export function optional<T>(...schema: Described<T>): Optional<T> {
  return { ifPresent: described(...schema) };
}

/** An object with these members and no others. */
export function closed<T>(members: NoInfer<Members<T>> & AnyMembers): SchemaOf<T> {
  return objectOf(members, false);
}

/** An object with these members, and any others. Whatever `T` omits of a type passes unchecked. */
export function open<T>(members: NoInfer<Members<T>> & AnyMembers): SchemaOf<T> {
  return objectOf(members);
}

/** The same where no type is written: it follows from the members. */
export function record<All extends Readonly<Record<string, SchemaOf<never>>>>(members: All): SchemaOf<Fields<All>> {
  return objectOf(members);
}

/** The same object, whose members `needed` may be absent only where it has one of the members `instead`. */
export function requiredWithout<T>(
  instead: readonly (keyof T & string)[],
  needed: readonly (keyof T & string)[],
  schema: SchemaOf<T>,
): SchemaOf<T> {
  const having = (keys: readonly string[]) => ({
    properties: Object.fromEntries(keys.map((key) => [key, true])),
    required: keys,
  });
  return {
    ...schema,
    json: { ...schema.json, if: { anyOf: instead.map((key) => having([key])) }, else: having(needed) },
  };
}

export function described<T>(...given: Described<T>): SchemaOf<T> {
  if (given.length === 1) return given[0];
  const [description, schema] = given;
  return { ...schema, json: { description, ...schema.json } };
}

/** The same schema, kept once under `$defs`. Other schemas may refer to it there, so a name stays. */
export function named<T>(name: string, ...schema: Described<T>): SchemaOf<T> {
  const { json, defs } = described(...schema);
  return { json: { $ref: `#/$defs/${name}` }, defs: { ...defs, [name]: json } };
}

/** A closed object under `$defs`. */
export function definition<T>(name: string, description: string, members: NoInfer<Members<T>> & AnyMembers) {
  return named<T>(name, description, objectOf(members, false));
}

/**
 * A union whose cases are told apart by one member. Each case is named after its tag, which is how messages list them.
 *
 * @param otherNames for tags whose name another schema has.
 */
export function tagged<Union, Tag extends keyof Union & string>(
  tag: Tag,
  cases: Cases<Union, Tag>,
  otherNames: Readonly<Record<string, string>> = {},
): SchemaOf<Union> {
  return unionOf(tag, Object.entries<readonly [string, AnyMembers]>(cases), otherNames);
}

/** The same where the cases are computed, and so have no type. */
export function unionOf(
  tag: string,
  cases: readonly (readonly [name: string, readonly [description: string, members: AnyMembers]])[],
  otherNames: Readonly<Record<string, string>> = {},
): SchemaOf<unknown> {
  const all = cases.map(([name, [description, members]]) =>
    named(otherNames[name] ?? name, description, objectOf({ [tag]: exactly(name), ...members }, false)),
  );
  const json = { type: 'object', discriminator: { propertyName: tag }, oneOf: all.map((each) => each.json) };
  return { json, defs: defsOf(all) };
}

/** An object whose members are computed, and so have no type. */
export function objectOf(members: AnyMembers, additionalProperties?: false): SchemaOf<unknown> {
  const all = Object.entries(members).map(([key, member]) =>
    'ifPresent' in member ? { key, ...member.ifPresent, isRequired: false } : { key, ...member, isRequired: true },
  );
  const properties = Object.fromEntries(all.map(({ key, json }) => [key, json]));
  const required = all.filter(({ isRequired }) => isRequired).map(({ key }) => key);
  return {
    json: { type: 'object', properties, ...(required.length > 0 && { required }), additionalProperties },
    defs: defsOf(all),
  };
}

/** @throws RangeError when one name stands for two schemas. */
function defsOf(schemas: readonly SchemaOf<never>[]): Readonly<Record<string, object>> {
  const all = schemas.flatMap(({ defs = {} }) => Object.entries(defs));
  const defs = Object.fromEntries(all);
  const twice = all.find(([name, json]) => defs[name] !== json && JSON.stringify(defs[name]) !== JSON.stringify(json));
  if (twice !== undefined) throw new RangeError(`two schemas are named ${twice[0]}`);
  return defs;
}
