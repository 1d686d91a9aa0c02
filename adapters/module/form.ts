import { didYouMean } from '../../model/util/closest.ts';
import { type Adapter, allCapabilities } from '../adapter.ts';

/** What an adapter must have, with the reason why a value is none. */
type Fields = Readonly<Record<string, (value: unknown) => string | undefined>>;

const aText = expecting('a text', (value) => typeof value === 'string');
const aFunction = expecting('a function', (value) => typeof value === 'function');

const fields: Fields = {
  mode: expecting("'sync' or 'async'", (value) => value === 'sync' || value === 'async'),
  target: aText,
  profile: aText,
  capabilities: wrongCapabilities,
  open: aFunction,
  law: aFunction,
};

/**
 * What keeps a value from being an adapter: the field and what was expected there.
 *
 * @returns undefined when it is one.
 */
export function flawOfAdapter(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null) return `it is ${nameOf(value)}, expected an object`;
  // An instance of a class has its functions in the prototype.
  const read = (name: string): unknown => Reflect.get(value, name);
  const wanted: Fields = read('mode') === 'async' ? { ...fields, close: aFunction } : fields;
  for (const [name, flaw] of Object.entries(wanted)) {
    const wrong = flaw(read(name));
    if (wrong !== undefined) return `its field ${name} is ${wrong}`;
  }
  return undefined;
}

/** Whether a value has all that the kit needs of an adapter. */
export function isAdapter(value: unknown): value is Adapter {
  return flawOfAdapter(value) === undefined;
}

function expecting(what: string, holds: (value: unknown) => boolean): (value: unknown) => string | undefined {
  return (value) => (holds(value) ? undefined : `${nameOf(value)}, expected ${what}`);
}

function wrongCapabilities(value: unknown): string | undefined {
  if (!(value instanceof Set)) return `${nameOf(value)}, expected a Set of names`;
  const known: readonly string[] = allCapabilities;
  const unknown = [...value].map(String).find((name) => !known.includes(name));
  return unknown === undefined ? undefined : `a Set with the unknown name '${unknown}'${didYouMean(unknown, known)}`;
}

function nameOf(value: unknown): string {
  if (value === undefined) return 'missing';
  if (value === null) return 'null';
  return typeof value === 'string' ? `'${value.slice(0, 40)}'` : `a value of type ${typeof value}`;
}
