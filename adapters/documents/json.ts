import { type JSONPath, type JSONVisitor, visit } from 'jsonc-parser';
import { type Parse, parsedText, type TextFlaw, textFlaws } from './document.ts';
import { syntaxFlawIn } from './jsonSyntax.ts';

/** Lists and mappings in each other: what walks through the data later does it by recursion. */
const DEEPEST = 1000;

/** Parses JSON: fast as long as nothing is wrong, and only then by looking for the place. */
export const parseJson: Parse = (text) => {
  const deep = tooDeep(text);
  if (deep !== undefined) return textFlaws(text, [deep]);
  try {
    return parsedText(text, JSON.parse(text), (steps, key) => offsetOf(text, steps, key));
  } catch {
    const unexplained = { offset: 0, found: 'this is not JSON', expected: 'one JSON document' };
    return textFlaws(text, [syntaxFlawIn(text) ?? unexplained]);
  }
};

/** Counts the brackets outside of texts. */
function tooDeep(text: string): TextFlaw | undefined {
  let depth = 0;
  let isInText = false;
  for (let offset = 0; offset < text.length; offset += 1) {
    const unit = text.charCodeAt(offset);
    if (unit === 0x22) isInText = !isInText;
    else if (isInText) offset += unit === 0x5c ? 1 : 0;
    else if (unit === 0x5b || unit === 0x7b) {
      depth += 1;
      if (depth > DEEPEST) {
        return { offset, found: `lists and mappings are nested more than ${DEEPEST} deep`, expected: 'fewer levels' };
      }
    } else if (unit === 0x5d || unit === 0x7d) depth -= 1;
  }
  return undefined;
}

/** Where a value begins, or the key there that is meant itself; what surrounds it when there is none. */
function offsetOf(text: string, steps: readonly string[], key: string | undefined): number {
  let found = { depth: -1, offset: 0 };
  const note = (offset: number, path: JSONPath, wanted: readonly (string | undefined)[] = steps): void => {
    if (path.length >= found.depth && path.every((step, nth) => String(step) === wanted[nth]))
      found = { depth: path.length, offset };
  };
  const onValue: JSONVisitor['onArrayBegin'] = (offset, _length, _line, _column, path) => note(offset, path());
  visit(text, {
    onArrayBegin: onValue,
    onObjectBegin: onValue,
    onLiteralValue: (_value, ...place) => onValue(...place),
    onObjectProperty: (name, offset, _length, _line, _column, path) => note(offset, [...path(), name], [...steps, key]),
  });
  return found.offset;
}
