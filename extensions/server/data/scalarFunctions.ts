import { textOfValue, truth, type Value } from './value.ts';

type ScalarFunction = (args: readonly Value[]) => Value;

/** A function of texts, which is NULL when one of them is. */
const ofTexts =
  (compute: (...texts: readonly string[]) => Value): ScalarFunction =>
  (args) => {
    const texts = args.map(textOfValue).filter((text) => text !== null);
    return texts.length === args.length ? compute(...texts) : null;
  };

const upper = ofTexts((text = '') => text.toUpperCase());
const lower = ofTexts((text = '') => text.toLowerCase());
const firstKnown: ScalarFunction = (args) => args.find((value) => value !== null) ?? null;

/** The functions with arguments that clients use when they ask for tables and columns, by name. */
export const scalarFunctions: Readonly<Record<string, ScalarFunction | undefined>> = {
  char_length: ofTexts((text = '') => BigInt([...text].length)),
  coalesce: firstKnown,
  concat: ofTexts((...texts) => texts.join('')),
  if: ([condition = null, then = null, otherwise = null]) => (truth(condition) === true ? then : otherwise),
  ifnull: firstKnown,
  lcase: lower,
  length: ofTexts((text = '') => BigInt(Buffer.byteLength(text))),
  // Positions count from 1, and 0 means that the text is not there.
  locate: ofTexts((part = '', text = '') => BigInt(text.toLowerCase().indexOf(part.toLowerCase()) + 1)),
  lower,
  nullif: ([value = null, other = null]) => (textOfValue(value) === textOfValue(other) ? null : value),
  ucase: upper,
  upper,
};
