import type { SessionAnswer } from '../../../fixtures/runs/session.ts';
import { IS_OFF, IS_ON } from '../../../model/snapshot/switchRules.ts';
import { type Complaint, complaintIn } from './catalogue.ts';
import { has, idIn, momentIn, type Sheet, sheetsIn } from './sheets.ts';

/** An error message of the cluster. */
export interface Message {
  readonly line: number;
  readonly text: string;
  /** When a log has written it. */
  readonly atMs: number | undefined;
  readonly complaint: Complaint | undefined;
  readonly tabletId: number | undefined;
  /** The backends that it blames: for a full disk, or for rows that they have not stored. */
  readonly blamed: readonly number[];
}

const namedTablet = /\btablet(?:[_ ]?id)?(?: ?[:=] ?| \[?)(\d{1,15})\b/i;

/** `backend:version/lastFailed/lastSuccess/minReadable:STATE:BACKEND` (loads.md#planning). */
const listedReplica = /\b(\d{1,15}):(-?\d{1,15})\/(-?\d{1,15})\/(-?\d{1,15})(?:\/(-?\d{1,15}))?:([A-Z_]+):([A-Z]+)/g;

/** The errors in a session: answers, cells, and other lines such as those of a log or of a driver. */
export function messagesIn(refusals: Lines, sheets: readonly Sheet[], loose: Lines): readonly Message[] {
  return [...refusals, ...errorsAmong(unreadCellsIn(sheets)), ...errorsAmong(loose)].map(messageOf);
}

function unwrapped(text: string): string {
  const [, inJson] = /"Message" ?: ?"((?:[^"\\]|\\.){1,5000})"/.exec(text) ?? [];
  const inner = inJson ?? text.replace(/^.{0,200}?\(\):\d+\] /, '');
  return (complaintIn(inner) === complaintIn(text) ? inner : text).trim();
}

function messageOf({ line, text: whole }: LooseLine): Message {
  const [text, atMs] = [unwrapped(whole), momentIn(/\d{4}-\d\d-\d\d[ T][\d:]{8}/.exec(whole.slice(0, 200))?.[0])];
  return { line, text, atMs, complaint: complaintIn(text), tabletId: tabletNamedIn(text), blamed: blamedIn(text) };
}

/** A replica that the message itself shows as unfit is not expected to store anything, however it looks later. */
function blamedIn(text: string): readonly number[] {
  const lagging = idsIn(text, /\bbe:(\d{1,15}) [^{}]{0,300}?LFV:\d/g);
  const named = idsIn(text, /\b(?:be:|on backend (?:\[id=)?)(\d{1,15})(?![.\d])/g);
  const [, stored] = /commitBackends: \[([\d, ]*)\]/.exec(text) ?? [];
  if (named.length > 0 || stored === undefined) return named.filter((id) => !lagging.includes(id));
  const fit = [...text.matchAll(listedReplica)].filter(
    ([, , , failed, , , state, backend]) => Number(failed) < 0 && state === 'NORMAL' && backend !== 'DEAD',
  );
  return fit.map(([, id]) => Number(id)).filter((id) => !idsIn(stored, /(\d+)/g).includes(id));
}

function idsIn(text: string, pattern: RegExp): readonly number[] {
  return [...text.matchAll(pattern)].map(([, id]) => Number(id));
}

export function tabletNamedIn(text: string): number | undefined {
  return idIn(namedTablet.exec(text)?.[1]);
}

/** Clients and logs shorten long messages. A list is whole if neither a part of another replica nor dots follow it. */
const endOfList = /:(?:ALIVE|DEAD|DECOMM|NIL),(?! ?(?:\d|\.\.|…|[[(<](?:\.\.|trunc|snip)))/;

const ofStatus = ['TabletId', 'BackendId', 'Version', 'LastFailedVersion', 'LastSuccessVersion', 'IsBad', 'State'];
const columns = [...ofStatus, 'Backend', 'CommittedVersion', 'MinReadableVersion'];

/** The replicas that messages list, as if a view had shown them. */
export function replicasInMessages(messages: readonly Message[]): readonly Sheet[] {
  const answers = messages.map(({ line, text, tabletId = 0 }) => {
    const [, visible = null] = /\b(?:visible version |version=)(\d{1,15})/.exec(text) ?? [];
    const rows = [...text.matchAll(listedReplica)].map(([, backend = '', ...cells]) => {
      const [oldest = null, state = '', liveness = ''] = cells.slice(3);
      const isBad = state === 'BAD';
      const own = [...cells.slice(0, 3), `${isBad}`, isBad ? 'NORMAL' : state];
      return [`${tabletId}`, backend, ...own, liveness, visible, oldest];
    });
    return { line, columns, rows, ...(endOfList.test(text) ? {} : { gap: 'the message was cut' }) };
  });
  return sheetsIn(answers.filter(({ rows }) => rows.length > 0));
}

/** A line of a paste that is no part of an answer, such as one of a log. */
export interface LooseLine {
  readonly line: number;
  readonly text: string;
}

type Lines = readonly LooseLine[];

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
  if (!isCopied) return /^\s*(?:ADMIN\s+)?SHOW\b|\binformation_schema\./i.test(sql);
  const said = error?.message ?? '';
  return said.startsWith('Getting syntax error') || (/^\w+ server has gone away/.test(said) && !/^INSERT/i.test(sql));
}

/** The other errors that statements were answered with. Those of the switch of snapshots only tell how it stands. */
export function refusalsIn(answers: readonly SessionAnswer[], isCopied: boolean): Lines {
  return answers.flatMap((answer) => {
    const text = answer.error?.message;
    if (text === undefined || isIdleError(answer, isCopied) || text.includes(IS_ON) || text.includes(IS_OFF)) return [];
    return { line: answer.line, text };
  });
}

const errorColumns = ['ErrorMsg', 'ERROR_MSG', 'ReasonOfStateChanged', 'Reason', 'Message', 'Msg_text'];

/** Every view whose rows are judged has one of these columns. */
const ofViews =
  'BackendId|BeId|TabletId|Alive|DbId|RootPath|Key|Item|Create Table|SNAPSHOT_NAME|DETAIL_INFO|TransactionStatus|PartitionName|PARTITION_NAME|UnhealthyTablets|GroupId|TableId';

/** The cells that no rule reads. What only looks like a table, as the lines of a log may, is here as a whole. */
function unreadCellsIn(sheets: readonly Sheet[]): Lines {
  return sheets.flatMap((sheet) => {
    const names = has(sheet, ofViews) ? errorColumns.filter((name) => has(sheet, name)) : [...sheet.places.keys()];
    const cells = sheet.rows.flatMap((row) => names.flatMap((name) => row.text(name) ?? []));
    return cells.map((text) => ({ line: sheet.line, text }));
  });
}

/** The lines that are errors. What stands next to a known one is its wrapping: a stack trace, or the rest of a JSON document. */
function errorsAmong(lines: Lines): Lines {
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

function paragraphsOf(lines: Lines): readonly Lines[] {
  const starts = lines.flatMap(({ line }, nth) => (line - 1 === lines[nth - 1]?.line ? [] : nth));
  return starts.map((start, nth) => lines.slice(start, starts[nth + 1]));
}
