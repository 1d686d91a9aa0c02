import type { SessionAnswer } from '../../../fixtures/runs/session.ts';
import { IS_OFF, IS_ON } from '../../../model/snapshot/switchRules.ts';
import { has, type Sheet, sheetsIn } from './sheets.ts';

/** At which stage a statement has failed. The message does not tell why. */
export type Complaint = 'unreadable' | 'unwritable' | 'invisible' | 'full';

/** An error message of the cluster. */
export interface Message {
  readonly line: number;
  readonly text: string;
  /** Undefined when it is about something that the two pages do not cover. */
  readonly complaint: Complaint | undefined;
  /** The tablet that it names. */
  readonly tabletId: number | undefined;
  /** The backends that it blames: for a full disk, or for rows that they have not stored. */
  readonly blamed: readonly number[];
}

/** A line of a paste that is neither a statement nor an answer, such as one of a log. */
export interface LooseLine {
  readonly line: number;
  readonly text: string;
}

const namedTablet = /\btablet(?:[_ ]?id)?(?: ?[:=] ?| \[?)(\d{1,15})\b/i;

/** `backend:version/lastFailed/lastSuccess/minReadable:STATE:BACKEND` (loads.md#planning). */
const listedReplica = /\b(\d{1,15}):(-?\d{1,15})\/(-?\d{1,15})\/(-?\d{1,15})(?:\/-?\d+)?:([A-Z_]+):([A-Z]+)/g;

/** A refusal of a statement that only shows something says that the user may not see it, not that the cluster is unwell. */
const onlyShows = /^\s*(?:ADMIN\s+)?SHOW\b|\binformation_schema\./i;

/** These say that a statement was mistyped or forbidden. */
const ofTheUser =
  /syntax error|analyzing error|^(?:Unknown (?:table|database|column)|No database selected|Access denied)/i;

/** How a frontend refuses a query, or a load at each of its stages (loads.md#planning, loads.md#commit, loads.md#publication). */
const complaints: readonly (readonly [Complaint, RegExp])[] = [
  ['unreadable', /no queryable replica/i],
  ['full', /exceed limit usage|reach(?:e[ds])? (?:its )?capacity limit/i],
  ['invisible', /publish timeout|will be visible (?:later|after)|publish on tablet \d+ failed/i],
  ['unwritable', /lost replicas|Commit failed\. txn|less th[ae]n quorum|write failed on backend/i],
];
const anyComplaint = new RegExp(complaints.map(([, { source }]) => source).join('|'), 'i');

/** Where lists of loads, and statements that answer with a table, have their errors. */
const errorColumns = ['ErrorMsg', 'ERROR_MSG', 'ReasonOfStateChanged', 'Reason', 'Message', 'Msg_text'];

/** The errors in a session. Of cells and of other lines, such as those of a log or a stream load, those count that are about replicas or disks. */
export function messagesIn(
  answers: readonly SessionAnswer[],
  sheets: readonly Sheet[],
  loose: readonly LooseLine[],
): readonly Message[] {
  const errors = answers.flatMap(({ line, sql = '', error }) =>
    error === undefined || onlyShows.test(sql) || isOfTheUser(error.message) ? [] : [{ line, text: error.message }],
  );
  const cells = sheets
    .filter((sheet) => has(sheet, errorColumns.join('|')))
    .flatMap(({ line, rows }) => rows.map((row) => ({ line, text: row.text(...errorColumns) ?? '' })));
  const others = [...cells, ...loose].filter(({ text }) => anyComplaint.test(text) || isAboutReplicas(text));
  return [...errors, ...others.map(({ line, text }) => ({ line, text: unwrapped(text) }))].map(messageOf);
}

function isOfTheUser(text: string): boolean {
  return (ofTheUser.test(text) && !anyComplaint.test(text)) || text.includes(IS_ON) || text.includes(IS_OFF);
}

function isAboutReplicas(text: string): boolean {
  return /replica/i.test(text) && /fail|error|lost/i.test(text) && namedTablet.test(text);
}

/** Without what a log or the answer to a stream load has around it. */
function unwrapped(text: string): string {
  const [, inJson] = /"Message" ?: ?"((?:[^"\\]|\\.){1,5000})"/.exec(text) ?? [];
  return inJson ?? text.replace(/^.{0,200}?\(\):\d+\] /, '').trim();
}

function messageOf({ line, text }: LooseLine): Message {
  const [complaint] = complaints.find(([, words]) => words.test(text)) ?? [];
  return { line, text, complaint, tabletId: tabletNamedIn(text), blamed: blamedIn(text) };
}

/** A replica that the message itself shows as unfit is not expected to store anything, however it looks later. */
function blamedIn(text: string): readonly number[] {
  const lagging = idsIn(text, /\bbe:(\d{1,15}) [^{}]{0,300}?LFV:\d/g);
  const named = idsIn(text, /\b(?:be:|on backend (?:\[id=)?)(\d{1,15})(?![.\d])/g);
  const [, stored] = /commitBackends: \[([\d, ]*)\]/.exec(text) ?? [];
  if (named.length > 0 || stored === undefined) return named.filter((id) => !lagging.includes(id));
  const fit = [...text.matchAll(listedReplica)].filter(
    ([, , , failed, , state, backend]) => Number(failed) < 0 && state === 'NORMAL' && backend !== 'DEAD',
  );
  return fit.map(([, id]) => Number(id)).filter((id) => !idsIn(stored, /(\d+)/g).includes(id));
}

function idsIn(text: string, pattern: RegExp): readonly number[] {
  return [...text.matchAll(pattern)].map(([, id]) => Number(id));
}

export function tabletNamedIn(text: string): number | undefined {
  const [, id] = namedTablet.exec(text) ?? [];
  return id === undefined ? undefined : Number(id);
}

const columns = ['TabletId', 'BackendId', 'Version', 'LastFailedVersion', 'LastSuccessVersion', 'IsBad', 'State'];

/** The replicas that messages list, as if a view had shown them. */
export function replicasInMessages(messages: readonly Message[]): readonly Sheet[] {
  const answers = messages.map(({ line, text, tabletId = 0 }) => {
    const [, visible = null] = /\b(?:visible version |version=)(\d{1,15})/.exec(text) ?? [];
    const rows = [...text.matchAll(listedReplica)].map(([, backend = '', ...cells]) => {
      const [state = '', liveness = ''] = cells.slice(3);
      const isBad = state === 'BAD';
      return [`${tabletId}`, backend, ...cells.slice(0, 3), `${isBad}`, isBad ? 'NORMAL' : state, liveness, visible];
    });
    return { line, columns: [...columns, 'Backend', 'CommittedVersion'], rows };
  });
  return sheetsIn(answers.filter(({ rows }) => rows.length > 0));
}
