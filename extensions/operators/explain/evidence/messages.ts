import type { SessionAnswer } from '../../../../fixtures/runs/session.ts';
import { IS_OFF, IS_ON } from '../../../../model/snapshot/switchRules.ts';
import { type Complaint, complaintsIn, provesCommit } from './catalogue.ts';
import { has, idIn, momentIn, type Sheet, sheetsIn } from './sheets.ts';

/** An error message of the cluster. A line with the signs of several errors is one message for each. */
export interface Message {
  readonly line: number;
  readonly text: string;
  /** The statement that it answers, if the text shows that. */
  readonly sql: string | undefined;
  /** When a log has written it. */
  readonly atMs: number | undefined;
  readonly complaint: Complaint | undefined;
  /** Its line has the sign of no other error. */
  readonly isOnlySign: boolean;
  readonly tabletId: number | undefined;
  /** The backends that it blames: for a full disk, or for rows that they have not stored. */
  readonly blamed: readonly number[];
}

const namedTablet = /\btablet(?:[_ ]?id)?(?: ?[:=] ?| \[?)(\d{1,15})\b/i;
const clonedTablet = /\bclone\b.{0,200}?\bsignature ?[:=] ?(\d{1,15})\b/i;

/** `backend:version/lastFailed/lastSuccess/minReadable:STATE:BACKEND` (loads.md#planning). */
const listedReplica = /\b(\d{1,15}):(-?\d{1,15})\/(-?\d{1,15})\/(-?\d{1,15})(?:\/(-?\d{1,15}))?:([A-Z_]+):([A-Z]+)/g;

/** The errors in a session: answers, cells, and other lines such as those of a log or of a driver. */
export function messagesIn(refusals: readonly Refusal[], sheets: readonly Sheet[], loose: Lines): readonly Message[] {
  const all = [...refusals, ...errorsAmong(unreadCellsIn(sheets)), ...errorsAmong(loose)].flatMap(messagesOf);
  const members = new Set(loose.filter(({ text }) => /^\s*["']\w+["'] ?:/.test(text)).map(({ line }) => line));
  return all.filter((message, nth) => !isSettledBy(message, all.slice(Math.max(0, nth - 2), nth + 3), members));
}

/**
 * The answer to a stream load says in one member that the label is in use, and in another how its load has ended.
 *
 * @param members the lines that hold one member of a JSON object each.
 */
function isSettledBy(
  { complaint, text, line }: Message,
  neighbours: readonly Message[],
  members: ReadonlySet<number>,
): boolean {
  const isInSameAnswer = (other: number) => {
    for (let at = Math.min(line, other); at <= Math.max(line, other); at += 1) if (!members.has(at)) return false;
    return true;
  };
  const settles = (other: Message) => other.complaint === 'label committed' && isInSameAnswer(other.line);
  return complaint === 'label used' && !text.includes('RUNNING') && neighbours.some(settles);
}

function unwrapped(text: string, complaint: Complaint | undefined): string {
  const [, inJson] = /"Message" ?: ?"((?:[^"\\]|\\.){1,5000})"/.exec(text) ?? [];
  const inner = inJson ?? text.replace(/^.{0,200}?\(\):\d+\] /, '');
  return (complaint === undefined || complaintsIn(inner).includes(complaint) ? inner : text).trim();
}

/** Whether a text has the statement that switches snapshots off. */
export function switchesOff(text = ''): boolean {
  return /\bCLUSTER\s+SNAPSHOT\s+OFF\b/i.test(text);
}

function messagesOf({ line, text: whole, sql }: Refusal): readonly Message[] {
  const atMs = momentIn(/\d{4}-\d\d-\d\d[ T][\d:]{8}/.exec(whole.slice(0, 200))?.[0]);
  // OFF passes on the words of the object store, which no catalogue can list.
  const ofStatement = switchesOff(sql ?? whole) ? 'snapshot removal' : undefined;
  const [first = ofStatement, ...others] = complaintsIn(whole);
  const isOnlySign = others.length === 0;
  return [first, ...others].map((complaint) => {
    const text = unwrapped(whole, complaint);
    return { line, text, sql, atMs, complaint, isOnlySign, tabletId: tabletNamedIn(text), blamed: blamedIn(text) };
  });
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
  return idIn((namedTablet.exec(text) ?? clonedTablet.exec(text))?.[1]);
}

/** Clients and logs shorten long messages. A list is whole if neither a part of another replica nor dots follow it. */
const endOfList = /:(?:ALIVE|DEAD|DECOMM|NIL),(?! ?(?:\d|\.\.|…|[[(<](?:\.\.|trunc|snip)))/;

const ofStatus = ['TabletId', 'BackendId', 'Version', 'LastFailedVersion', 'LastSuccessVersion', 'IsBad', 'State'];
const columns = [...ofStatus, 'Backend', 'CommittedVersion', 'MinReadableVersion'];

/** The replicas that messages list, as if a view had shown them. */
export function replicasInMessages(messages: readonly Message[]): readonly Sheet[] {
  const once = new Map(messages.map((message) => [`${message.line} ${message.text}`, message]));
  const answers = [...once.values()].map(({ line, text, tabletId = 0 }) => {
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
type Refusal = LooseLine & { readonly sql?: string | undefined };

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
export function refusalsIn(answers: readonly SessionAnswer[], isCopied: boolean): readonly Refusal[] {
  return answers.flatMap((answer) => {
    const text = answer.error?.message;
    if (text === undefined || isIdleError(answer, isCopied) || text.includes(IS_ON) || text.includes(IS_OFF)) return [];
    return { line: answer.line, text, sql: answer.sql };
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
    const known = paragraph.filter(({ text }) => isKnown(text));
    if (known.length > 0) return [...known, ...brokenCommitsIn(paragraph)];
    // A terminal or a mail may have broken the line within the words that tell.
    const joined = paragraph.slice(0, 20).map(({ text }) => text.trim());
    const whole = [joined.join(' '), joined.join('')].find(isKnown);
    if (whole !== undefined) return [{ line: paragraph[0]?.line ?? 0, text: whole }];
    return paragraph.filter(({ text }) => errorMark.test(text) || logMark.test(text.trim()));
  });
}

function isKnown(text: string): boolean {
  return complaintsIn(text).length > 0;
}

/** No sign of a commit is longer. */
const SIGN_LENGTH = 40;

/** The signs of a commit that the end of a line has cut in two. Another error beside them must not hide them. */
function brokenCommitsIn(paragraph: Lines): Lines {
  const hasSign = (text: string) => complaintsIn(text).some(provesCommit);
  return paragraph.flatMap(({ line, text }, nth) => {
    const ends = [text.trim().slice(-SIGN_LENGTH), paragraph[nth + 1]?.text.trim().slice(0, SIGN_LENGTH) ?? ''];
    const joined = [ends.join(' '), ends.join('')].find(hasSign);
    return joined === undefined || ends.some(hasSign) ? [] : { line, text: joined };
  });
}

/** Whether a line is an error, even if a statement stands in it. */
export function isError(line: LooseLine): boolean {
  return isSaid(line) && (errorMark.test(line.text) || isKnown(line.text));
}

function isSaid({ text }: LooseLine): boolean {
  const start = text.slice(0, 200);
  return start.trim() !== '' && !chatter.test(start) && (!typed.test(start) || /\bERROR \d{4}|\bfailed[:,]/.test(text));
}

function paragraphsOf(lines: Lines): readonly Lines[] {
  const starts = lines.flatMap(({ line }, nth) => (line - 1 === lines[nth - 1]?.line ? [] : nth));
  return starts.map((start, nth) => lines.slice(start, starts[nth + 1]));
}
