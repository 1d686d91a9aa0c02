import { applyEdits, modify, visit } from 'jsonc-parser';
import { type Parse, type TextFlaw, textFlaws } from './document.ts';
import { parseJson } from './json.ts';

/* JSON files that both people and the kit change. */

/** Parses JSON, and refuses a key that stands twice, as after a merge that has kept both sides. JSON.parse would drop the first. */
export const parseEditedJson: Parse = (text) => {
  const parsed = parseJson(text);
  if ('flaws' in parsed) return parsed;
  const open: Set<string>[] = [];
  const flaws: TextFlaw[] = [];
  visit(text, {
    onObjectBegin: () => void open.push(new Set()),
    onObjectEnd: () => void open.pop(),
    onObjectProperty: (name, offset) => {
      if (open.at(-1)?.has(name)) flaws.push({ offset, found: 'this key stands twice', expected: 'each key once' });
      open.at(-1)?.add(name);
    },
  });
  return flaws.length === 0 ? parsed : textFlaws(text, flaws);
};

/** The text with another value at a path, or without that member if the value is undefined. All other members stay as they are written. */
export function withMember(text: string, path: readonly string[], value: unknown): string {
  const [, indent = '  '] = /^([ \t]+)"/m.exec(text) ?? [];
  const formattingOptions = { insertSpaces: indent.startsWith(' '), tabSize: indent.length };
  return applyEdits(text, modify(text, [...path], value, { formattingOptions }));
}
