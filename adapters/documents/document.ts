import type { Checked, Flaw } from '../../model/util/flaw.ts';

/** A flaw with its place in the text of a file. */
export interface PlacedFlaw extends Flaw {
  /** From 1. */
  readonly line: number;
  /** From 1, in UTF-16 units. */
  readonly column: number;
}

/** A text as plain data, which knows where in the text everything stands. */
export interface ParsedText {
  readonly value: unknown;
  /** Gives flaws of the data their places, and sorts them by these. */
  placed(flaws: readonly Flaw[]): readonly PlacedFlaw[];
}

/** Reads a text, or says all that is wrong with it. Never throws. */
export type Parse = (text: string) => ParsedText | { readonly flaws: readonly PlacedFlaw[] };

/** So many flaws are told at once. */
const MOST_FLAWS = 50;

/** A flaw of the text itself. */
export interface TextFlaw {
  readonly offset: number;
  readonly found: string;
  readonly expected: string;
}

/** Parsed data of a text. `offsetOf` finds what stands at some steps from the top, or the key there that is meant itself. */
export function parsedText(
  text: string,
  value: unknown,
  offsetOf: (steps: readonly string[], key: string | undefined) => number,
): ParsedText {
  return {
    value,
    // The key itself has served its purpose; it may be a secret.
    placed: (flaws) =>
      inOrder(
        text,
        flaws.map(({ key, ...flaw }) => ({ ...flaw, offset: offsetOf(stepsOf(flaw.pointer), key) })),
      ),
  };
}

/** Flaws of the text with their places. */
export function textFlaws(text: string, flaws: readonly TextFlaw[]): { readonly flaws: readonly PlacedFlaw[] } {
  return {
    flaws: inOrder(
      text,
      flaws.map((flaw) => ({ pointer: '', ...flaw })),
    ),
  };
}

function inOrder(text: string, flaws: readonly (Flaw & TextFlaw)[]): readonly PlacedFlaw[] {
  const sorted = [...flaws].sort((left, right) => left.offset - right.offset);
  return sorted.slice(0, MOST_FLAWS).map(({ offset, ...flaw }) => ({ ...flaw, ...placeIn(text, offset) }));
}

function placeIn(text: string, offset: number): { readonly line: number; readonly column: number } {
  let line = 1;
  let start = 0;
  for (let end = text.indexOf('\n'); end >= 0 && end < offset; end = text.indexOf('\n', start)) {
    line += 1;
    start = end + 1;
  }
  return { line, column: offset - start + 1 };
}

function stepsOf(pointer: string): readonly string[] {
  const [, ...steps] = pointer.split('/');
  return steps.map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~'));
}

/** Checks the text of a file; flaws of the data get their places. */
export function checkText<T>(
  text: string,
  parse: Parse,
  check: (value: unknown) => Checked<T>,
): Checked<T, PlacedFlaw> {
  const parsed = parse(text);
  if ('flaws' in parsed) return parsed;
  const checked = check(parsed.value);
  return 'flaws' in checked ? { flaws: parsed.placed(checked.flaws) } : checked;
}

/** A checked value that is looked at once more for what a schema cannot say, and then given its meaning. */
export function refined<T, R>(
  checked: Checked<T>,
  flawsIn: (value: T) => readonly Flaw[],
  meaningOf: (value: T) => R,
): Checked<R> {
  if ('flaws' in checked) return checked;
  const flaws = flawsIn(checked.value);
  return flaws.length > 0 ? { flaws } : { value: meaningOf(checked.value) };
}

/** Whether the place of a flaw is known. */
export function isPlaced(flaw: Flaw | PlacedFlaw): flaw is PlacedFlaw {
  return 'line' in flaw && 'column' in flaw;
}

/** A flaw as one line that editors and terminals can jump from. */
export function lineOf(path: string, flaw: Flaw | PlacedFlaw, level = ''): string {
  const { pointer, found, expected } = flaw;
  const place = isPlaced(flaw) ? `:${flaw.line}:${flaw.column}` : pointer === '' ? '' : `: at ${pointer}`;
  return `${path}${place}: ${level}${found}; expected ${expected}`;
}
