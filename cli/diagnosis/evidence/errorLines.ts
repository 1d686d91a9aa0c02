import type { SessionAnswer } from '../../../fixtures/runs/session.ts';
import { IS_OFF, IS_ON } from '../../../model/snapshot/switchRules.ts';
import { complaintIn } from './catalogue.ts';
import { has, type Sheet } from './sheets.ts';

/* Finds errors wherever a client, a log or a view has put them. */

/** A line of a paste that is no part of an answer, such as one of a log. */
export interface LooseLine {
  readonly line: number;
  readonly text: string;
}

/** How drivers, tools and logs mark an error. */
const errorMark =
  /(?:error|exception)s?["']? ?[:=([#]|\berror (?:code|\d{4})|\b(?:sqlstate|errno)\b|\b(?:HY000|42000|08S01)\b|^\W*\d{4} - |"level" ?: ?"(?:error|warn)|\bmsg:|\bfail(?:ed)? to\b|错误|异常|失败/i;
const logMark = /\b(?:WARN|WARNING|ERROR|FATAL|SEVERE)\b|\b[WEF]\d{4,8} \d\d:\d\d|^"?(?:Message|msg)"? ?: ?"(?!OK")/;

/** What a client says of itself. */
export const chatter =
  /^\W*(?:(?:mysql|mariadb): (?:\[Warning\] Using|Deprecated)|Warning: Using a password|ERROR: *$|No query specified|No connection\. Trying|You can turn off)/i;

/** A statement or a command may have any word in it, and a password too. */
const typed = /^\W*(?:[\w ()[\]@:.~/-]{0,80}[>$#] *)?(?:(?:ADMIN|SHOW|SELECT|ALTER|USE|WHERE|grep) |mysql -)/i;

/** Whether an error says nothing of the cluster. The kit's own questions are refused by releases that do not have the view. */
export function isIdleError({ sql = '', error }: SessionAnswer, isCopied: boolean): boolean {
  return isCopied
    ? /^(?:Getting syntax error|\w+ server has gone away)/.test(error?.message ?? '')
    : /^\s*(?:ADMIN\s+)?SHOW\b|\binformation_schema\./i.test(sql);
}

/** The other errors that statements were answered with. Those of the switch of snapshots only tell how it stands. */
export function refusalsIn(answers: readonly SessionAnswer[], isCopied: boolean): readonly LooseLine[] {
  return answers.flatMap((answer) => {
    const text = answer.error?.message;
    if (text === undefined || isIdleError(answer, isCopied) || text.includes(IS_ON) || text.includes(IS_OFF)) return [];
    return { line: answer.line, text };
  });
}

/** Where lists of loads and jobs, and statements that answer with a table, have their errors. */
const errorColumns = ['ErrorMsg', 'ERROR_MSG', 'ReasonOfStateChanged', 'Reason', 'Message', 'Msg_text'];

/** Every view whose rows are judged has one of these columns. */
const ofViews =
  'BackendId|BeId|TabletId|Alive|DbId|RootPath|Key|Item|Create Table|SNAPSHOT_NAME|DETAIL_INFO|TransactionStatus|PartitionName|PARTITION_NAME|UnhealthyTablets|GroupId|TableId';

/** The cells that no rule reads. What only looks like a table, as the lines of a log may, is here as a whole. */
export function unreadCellsIn(sheets: readonly Sheet[]): readonly LooseLine[] {
  return sheets.flatMap((sheet) => {
    const [names, isView] = [[...sheet.places.keys()], has(sheet, ofViews)];
    if (isView && !has(sheet, errorColumns.join('|'))) return [];
    const cells = sheet.rows.flatMap((row) => (isView ? errorColumns : names).flatMap((name) => row.text(name) ?? []));
    return cells.map((text) => ({ line: sheet.line, text }));
  });
}

/** The lines that are errors. What stands next to a known one is its wrapping: a stack trace, or the rest of a JSON document. */
export function errorsAmong(lines: readonly LooseLine[]): readonly LooseLine[] {
  return paragraphsOf(lines.filter(isSaid)).flatMap((paragraph) => {
    const known = paragraph.filter(({ text }) => complaintIn(text) !== undefined);
    if (known.length > 0) return known;
    // A terminal or a mail may have broken the line within the words that tell.
    const joined = paragraph.slice(0, 20).map(({ text }) => text.trim());
    const whole = [joined.join(' '), joined.join('')].find((text) => complaintIn(text) !== undefined);
    if (whole !== undefined) return [{ line: paragraph[0]?.line ?? 0, text: whole }];
    return paragraph.filter(({ text }) => errorMark.test(text) || logMark.test(text.trim()));
  });
}

/** Whether a line is an error, even if a statement stands in it. */
export function isError(line: LooseLine): boolean {
  return isSaid(line) && (errorMark.test(line.text) || complaintIn(line.text) !== undefined);
}

function isSaid({ text }: LooseLine): boolean {
  const start = text.slice(0, 200);
  return start.trim() !== '' && !chatter.test(start) && (!typed.test(start) || /\bERROR \d{4}|\bfailed[:,]/.test(text));
}

function paragraphsOf(lines: readonly LooseLine[]): readonly (readonly LooseLine[])[] {
  const paragraphs: LooseLine[][] = [];
  lines.forEach((each, nth) => {
    if (each.line - 1 === lines[nth - 1]?.line) paragraphs.at(-1)?.push(each);
    else paragraphs.push([each]);
  });
  return paragraphs;
}
