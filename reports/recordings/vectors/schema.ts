/** The values and forms that only recordings of StarRocks have. */

import { tabletStatuses } from '../../../model/replication/decisions/healthFacts.ts';
import { priorities } from '../../../model/replication/decisions/priority.ts';
import {
  between,
  either,
  exactly,
  type Fields,
  number,
  objectOf,
  oneOf,
  optional,
  type SchemaOf,
} from '../../../model/util/schema.ts';

type Members = Readonly<Record<string, SchemaOf<never>>>;

/** A whole number that JavaScript represents exactly. */
export const integer = between(Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);

/** A number, or one that JSON does not have, as a text that `Number` reads. */
export const double = either(number, exactly('NaN'));

export const priority = oneOf(priorities);

export const tabletStatus = oneOf(tabletStatuses);

/** An object in which each of these members may be missing. */
export function partialRecord<All extends Members>(members: All): SchemaOf<Partial<Fields<All>>> {
  return objectOf(Object.fromEntries(Object.entries(members).map(([key, member]) => [key, optional(member)])));
}

/** One of several objects, told apart by their member `op`. */
export function operations<Cases extends Readonly<Record<string, Members>>>(
  cases: Cases,
): SchemaOf<{ [Op in keyof Cases]: { readonly op: Op } & Fields<Cases[Op]> }[keyof Cases]> {
  const all = Object.entries(cases).map(([op, members]) => objectOf({ op: exactly(op), ...members }).json);
  return { json: { type: 'object', discriminator: { propertyName: 'op' }, oneOf: all } };
}
