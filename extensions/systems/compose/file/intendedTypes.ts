/**
 * Gives the values of a block the types that its schema asks for. The value of a variable is always a text, and YAML
 * takes a password or an argument of digits for a number.
 */

import { isObject } from '../../../../model/util/json.ts';
import { mapValues } from './project.ts';

type JsonSchema = Readonly<Record<string, unknown>>;

/** The alternatives of a schema, or the schema itself. */
function casesOf(schema: unknown): readonly JsonSchema[] {
  if (!isObject(schema)) return [];
  return Array.isArray(schema.anyOf) ? schema.anyOf.flatMap(casesOf) : [schema];
}

function memberSchema({ properties, additionalProperties }: JsonSchema, key: string): unknown {
  return isObject(properties) && Object.hasOwn(properties, key) ? properties[key] : additionalProperties;
}

/** A value that fits no type of its JSON schema in any spelling stays as it is. */
export function withIntendedTypes(value: unknown, schema: unknown): unknown {
  const cases = casesOf(schema);
  const caseOf = (type: string) => cases.find((each) => each.type === type);
  // No list of a block has flags, so `true` in one is a word of a command.
  if (Array.isArray(value))
    return value.map((item) => withIntendedTypes(typeof item === 'boolean' ? `${item}` : item, caseOf('array')?.items));
  if (isObject(value))
    return mapValues(value, (member, key) => withIntendedTypes(member, memberSchema(caseOf('object') ?? {}, key)));
  if (typeof value === 'string') {
    if (caseOf('integer') && /^\d+$/.test(value)) return Number(value);
    return caseOf('boolean') && /^(true|false)$/.test(value) ? value === 'true' : value;
  }
  return typeof value === 'number' && !caseOf('integer') && caseOf('string') ? String(value) : value;
}
