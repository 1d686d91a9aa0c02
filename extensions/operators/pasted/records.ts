import { LEFT_OUT } from '../../../properties/operations/index.ts';
import { isKnownHead } from '../sessions/views.ts';
import { type Line, textAt } from './lines.ts';
import { cellOf, countIn, isBorder, isEllipsis, recordNumberIn, type Shape, withFooter } from './printed.ts';
import { isPrompted } from './typed.ts';

/** No view has more columns, and no value is looked for in more lines. */
const MOST_LINES = 60;

/** What `\G` prints: one value a line, under a mark for each record. The marks may be missing. */
export const records: Shape = (lines, at) => {
  if (recordNumberIn(textAt(lines, at)) === undefined && !isKnownHead(namesFrom(lines, at))) return undefined;
  const found: Map<string, string>[] = [];
  const columns = new Set<string>();
  let gap: string | undefined;
  let last = 0;
  let end = at;
  for (; end < lines.length; end += 1) {
    const text = textAt(lines, end);
    const number = recordNumberIn(text);
    const field = fieldIn(text);
    if (number !== undefined) {
      if (number <= last) break;
      if (number > found.length + 1) gap = 'rows were left out';
      last = number;
      found.push(new Map());
    } else if (field !== undefined && (columns.size < MOST_LINES || columns.has(field.name))) {
      if (found.at(-1)?.has(field.name) !== false) found.push(new Map());
      const more = furtherLines(lines, end + 1, field.value);
      found.at(-1)?.set(field.name, [field.value, ...more].join('\n'));
      columns.add(field.name);
      end += more.length;
    } else if (isEllipsis(text)) gap = 'rows were left out';
    else break;
  }
  const rows = found.map((record) => [...columns].map((name) => cellOf(record.get(name) ?? LEFT_OUT)));
  return withFooter(lines, { columns: [...columns], rows, end, unread: [], gap });
};

function fieldIn(text: string): { readonly name: string; readonly value: string } | undefined {
  const [, name, value = ''] =
    /^(Create Table|Storage Volume|[A-Za-z_@][\w()*@.]{0,63})(?: ?:| {1,64}\|)(?:\s(.*))?$/.exec(text) ?? [];
  if (name === undefined || /^error$|^[a-z]+\..*(?:Error|Exception)$/i.test(name) || isPrompted(text)) return undefined;
  // People point at what they mean.
  return { name, value: value.replace(/(?:^|\s)(?:<[-=]|←).*$/, '') };
}

function namesFrom(lines: readonly Line[], at: number): readonly string[] {
  const names = new Set<string>();
  for (let field = fieldIn(textAt(lines, at)); field !== undefined && names.size < MOST_LINES;) {
    if (names.has(field.name)) break;
    names.add(field.name);
    field = fieldIn(textAt(lines, at + names.size));
  }
  return [...names];
}

/** The lines in which a value goes on: only what stands before more of the same answer is surely a part of it. */
function furtherLines(lines: readonly Line[], at: number, value: string): readonly string[] {
  const texts: string[] = [];
  while (texts.length < MOST_LINES && at + texts.length < lines.length) {
    const text = textAt(lines, at + texts.length);
    if (fieldIn(text) !== undefined || countIn(text) !== undefined || (recordNumberIn(text) ?? 0) > 1)
      return value.trim() === '' ? [] : texts;
    if (recordNumberIn(text) === 1 || isEllipsis(text) || isBorder(text) || isPrompted(text)) break;
    if (/^(?:ERROR|Empty set|Query OK|-{14}$)|^(?:ADMIN|SHOW|SELECT) /i.test(text)) break;
    texts.push(text);
  }
  return [];
}
