import type { Session, SessionAnswer } from '../../../fixtures/runs/session.ts';
import { isObject } from '../../../model/util/json.ts';
import { isKnownHead } from '../sessions/views.ts';
import type { Line } from './lines.ts';
import type { Cell, Printed, Shape } from './printed.ts';

/** An answer in JSON, before anybody knows where it stands. */
type Exported = Pick<SessionAnswer, 'sql' | 'rows' | 'count'> & { readonly columns?: readonly string[] };

/** What wraps rows is not looked for deeper than this. */
const DEEPEST = 5;

const statement = /^\s*(?:ADMIN|SHOW|SELECT)\s/i;

/**
 * The answers in a JSON document, however a client or the HTTP interface of a frontend has wrapped them: objects by column name, or lists of
 * cells beside a list of columns, under any key. A key that is a statement, or a member that holds one, says what was asked.
 */
function answersIn(value: unknown, sql?: string, depth = 0): readonly Exported[] {
  if (typeof value !== 'object' || value === null || depth > DEEPEST) return [];
  const members = Object.entries(value);
  const own = Array.isArray(value) ? inList(value) : inMembers(new Map(members));
  const asked =
    members.map(([, member]) => member).find((member) => typeof member === 'string' && statement.test(member)) ?? sql;
  if (own !== undefined) return [{ ...own, ...(asked === undefined ? {} : { sql: asked }) }];
  if (members.length === 0 && sql !== undefined && Array.isArray(value)) return [{ sql, rows: [], count: 0 }];
  return members.flatMap(([key, member]) =>
    answersIn(member, statement.test(key) ? key.replace(/[;\s]+$/, '') : asked, depth + 1),
  );
}

function answerOf(columns: readonly string[], rows: readonly (readonly unknown[])[]): Exported {
  // Nobody leaves rows out of an export, so that their number is known.
  return { columns, rows: rows.map((row) => row.map(cellIn)), count: rows.length };
}

function cellIn(value: unknown): Cell {
  if (value === null || value === undefined || value === '\\N') return null;
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}

/** Objects by column name; lists of cells under a list of names; or the objects of a stream, one with the columns and one for each row. */
function inList(list: readonly unknown[]): Exported | undefined {
  const [first] = list;
  if (list.every(Array.isArray))
    return isKnownHead(namesIn(first)) ? answerOf(namesIn(first), list.slice(1)) : undefined;
  if (!list.every(isObject) || !isObject(first)) return undefined;
  const columns = Object.keys(first);
  if (isKnownHead(columns))
    return answerOf(
      columns,
      list.map((row) => columns.map((name) => row[name])),
    );
  const [head, ...others] = list.filter((each) => 'meta' in each);
  const rows = list.map(({ data }) => data).filter(Array.isArray);
  return head === undefined || 'data' in head || others.length > 0 ? undefined : answerOf(namesIn(head.meta), rows);
}

/** One row, or a list of columns beside a list of rows. */
function inMembers(members: ReadonlyMap<string, unknown>): Exported | undefined {
  const values = [...members.values()];
  if (isKnownHead([...members.keys()]) && !values.some(Array.isArray))
    return { columns: [...members.keys()], rows: [values.map(cellIn)] };
  const head = [...members].find(([key]) => /^(?:meta|fields|header|column_?(?:s|names))$/i.test(key))?.[1];
  const columns = namesIn(head);
  const rows = values.find(
    (value): value is unknown[] =>
      value !== head && Array.isArray(value) && value.every((row) => typeof row === 'object'),
  );
  if (columns.length === 0 || rows === undefined) return undefined;
  return answerOf(
    columns,
    rows.map((row) => (isObject(row) ? cellsIn(row, columns) : [row].flat())),
  );
}

function cellsIn(row: Readonly<Record<string, unknown>>, columns: readonly string[]): readonly unknown[] {
  const wrapped = row.row ?? row.data;
  return Array.isArray(wrapped) ? wrapped : columns.map((name) => row[name]);
}

function namesIn(head: unknown): readonly string[] {
  const names = Array.isArray(head) ? head.map((column: unknown) => (isObject(column) ? column.name : column)) : [];
  return names.every((name) => typeof name === 'string') ? names : [];
}

/** Path hashes have 64 bits, which a number of JSON does not keep. */
function parsed(text: string): unknown {
  const exact = /\d{16}/.test(text)
    ? text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|(?<![\d.])(-?\d{16,})(?![\d.])/g, (all, digits) =>
        digits === undefined ? all : `"${digits}"`,
      )
    : text;
  try {
    return JSON.parse(exact);
  } catch {
    return undefined;
  }
}

/** The session in a file that is JSON as a whole, or in each of its lines; undefined when it is not, or has no rows. */
export function exportedSession(texts: readonly string[]): Session | undefined {
  const whole = parsed(texts.join('\n')) ?? texts.filter((text) => text.trim() !== '').map(parsed);
  const answers = answersIn(whole).map((answer) => ({ ...answer, line: 1 }));
  return answers.length === 0 ? undefined : { answers, remarks: [], lines: texts.length, isCopied: true };
}

/** JSON among other text, such as what `curl` has printed. `jq` prints the rows of one answer as one object after the other. */
export const exportedRows: Shape = (lines, at) => {
  const first = documentAt(lines, at);
  if (first === undefined || !isLoneRow(first.answer)) return first;
  const rows = [...(first.answer.rows ?? [])];
  let { end } = first;
  for (let next = documentAt(lines, end); next !== undefined; next = documentAt(lines, end)) {
    if (!isLoneRow(next.answer) || `${next.answer.columns}` !== `${first.answer.columns}`) break;
    rows.push(...(next.answer.rows ?? []));
    end = next.end;
  }
  return { answer: { ...first.answer, rows }, end };
};

function isLoneRow({ rows, count }: Printed['answer']): boolean {
  return rows?.length === 1 && count === undefined;
}

const documentAt: Shape = (lines, at) => {
  if (
    !/^(?:\[\s*(?:[{[]|$)|\{\s*(?:"|$))/.test(lines[at]?.text ?? '') ||
    (/[,:[{]$/.test(lines[at - 1]?.text ?? '') && /^["[\]{}]/.test(lines[at - 1]?.text ?? ''))
  )
    return undefined;
  const end = endOfJson(lines, at);
  const [answer] = answersIn(
    parsed(
      lines
        .slice(at, end)
        .map(({ text }) => text)
        .join('\n'),
    ),
  );
  return answer === undefined ? undefined : { answer, end };
};

/** Behind the line in which the brackets close, or at the first one that is no JSON. */
function endOfJson(lines: readonly Line[], at: number): number {
  let end = at;
  for (
    let depth = 0;
    end === at || (depth > 0 && /^["[\]{}\d-]|^(?:null|true|false)/.test(lines[end]?.text ?? ''));
    end += 1
  ) {
    const bare = (lines[end]?.text ?? '').replace(/"[^"\\]*(?:\\.[^"\\]*)*"/g, '');
    depth += bare.replace(/[^[{]/g, '').length - bare.replace(/[^\]}]/g, '').length;
  }
  return end;
}
