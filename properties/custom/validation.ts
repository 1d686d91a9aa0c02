import { inspect } from 'node:util';
import { allCapabilities } from '../../adapters/adapter.ts';
import { didYouMean } from '../../model/util/closest.ts';
import { suiteNames } from '../questions/index.ts';
import { type CustomProperty, CustomPropertyError, isCustomId } from './definition.ts';

/** What is wrong with the value of a field; undefined when nothing is. */
type Rule = (value: unknown) => string | undefined;

/** Of a title or a kind, both of which become headings. */
export const MOST_CHARACTERS = 200;

const aFunction = expecting('a function', (value) => typeof value === 'function');
const aList = expecting('an array', Array.isArray);

const rules: Readonly<Record<keyof CustomProperty, Rule>> = {
  id: expecting(
    'X- and up to 30 letters, digits or dashes, such as X-1',
    (id) => typeof id === 'string' && isCustomId(id),
  ),
  title: expecting(`a text of 1 to ${MOST_CHARACTERS} characters`, isHeading),
  suite: optional(oneOf(suiteNames)),
  level: optional(oneOf(['must', 'should'])),
  needs: optional((needs) => aList(needs) ?? [needs].flat().map(oneOf(allCapabilities, 'a capability')).find(Boolean)),
  conclusive: optional(expecting('true or false', (value) => typeof value === 'boolean')),
  losesRows: optional(expecting('an array of kinds', (kinds) => Array.isArray(kinds) && kinds.every(isHeading))),
  check: optional(aFunction),
  start: optional(aFunction),
};

/**
 * Makes sure that values are definitions, since no compiler may have seen them.
 * @param source names them in the message.
 * @throws CustomPropertyError with the place and all flaws of the first that is none.
 */
export function expectDefinitions(
  values: readonly unknown[],
  source: string,
): asserts values is readonly CustomProperty[] {
  const ids = new Set<string>();
  for (const [nth, value] of values.entries()) {
    const id = String(Reflect.get(Object(value), 'id'));
    // Ids name folders, and some file systems ignore case.
    const flaws = [...flawsOf(value), ...(ids.has(id.toUpperCase()) ? ['an earlier property has the same id'] : [])];
    if (flaws.length > 0)
      throw new CustomPropertyError(`${source}, property ${isCustomId(id) ? id : nth + 1}: ${flaws.join('; ')}`);
    ids.add(id.toUpperCase());
  }
}

/** Whether a value can be a title or a kind. */
export function isHeading(value: unknown): boolean {
  return typeof value === 'string' && value.trim() !== '' && value.length <= MOST_CHARACTERS;
}

function flawsOf(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null)
    return [`it is ${shown(value)}, expected an object with id, title and check`];
  const names = Object.keys(rules);
  const unknown = Object.keys(value).filter((name) => !names.includes(name));
  const functions = ['check', 'start'].filter((name) => Reflect.get(value, name) !== undefined);
  return [
    ...unknown.map((name) => `unknown field ${name}${didYouMean(name, names)}`),
    ...Object.entries(rules).flatMap(([name, rule]) => {
      const flaw = rule(Reflect.get(value, name));
      return flaw === undefined ? [] : [`${name} is ${flaw}`];
    }),
    ...(functions.length === 1 ? [] : ['it needs exactly one of check and start']),
  ];
}

function expecting(what: string, holds: (value: unknown) => boolean): Rule {
  return (value) => (holds(value) ? undefined : `${shown(value)}, expected ${what}`);
}

function optional(rule: Rule): Rule {
  return (value) => (value === undefined ? undefined : rule(value));
}

function oneOf(names: readonly string[], what = `one of ${names.join(', ')}`): Rule {
  return (value) =>
    names.some((name) => name === value)
      ? undefined
      : `${shown(value)}, expected ${what}${didYouMean(String(value), names)}`;
}

function shown(value: unknown): string {
  return value === undefined ? 'missing' : inspect(value, { depth: -1, maxStringLength: 40 });
}
