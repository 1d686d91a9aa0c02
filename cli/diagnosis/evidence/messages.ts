import type { SessionAnswer } from '../../../fixtures/runs/session.ts';
import { type Complaint, complaintIn } from './catalogue.ts';
import { errorsAmong, type LooseLine, refusalsIn, unreadCellsIn } from './errorLines.ts';
import { momentIn, type Sheet, sheetsIn } from './sheets.ts';

/** An error message of the cluster. */
export interface Message {
  readonly line: number;
  readonly text: string;
  /** When a log has written it. */
  readonly atMs: number | undefined;
  /** Undefined when the catalogue does not have it. */
  readonly complaint: Complaint | undefined;
  /** The tablet that it names. */
  readonly tabletId: number | undefined;
  /** The backends that it blames: for a full disk, or for rows that they have not stored. */
  readonly blamed: readonly number[];
}

const namedTablet = /\btablet(?:[_ ]?id)?(?: ?[:=] ?| \[?)(\d{1,15})\b/i;

/** `backend:version/lastFailed/lastSuccess/minReadable:STATE:BACKEND` (loads.md#planning). */
const listedReplica = /\b(\d{1,15}):(-?\d{1,15})\/(-?\d{1,15})\/(-?\d{1,15})(?:\/(-?\d{1,15}))?:([A-Z_]+):([A-Z]+)/g;

/** The errors in a session: answers, cells, and other lines such as those of a log or of a driver. */
export function messagesIn(
  answers: readonly SessionAnswer[],
  sheets: readonly Sheet[],
  loose: readonly LooseLine[],
  isCopied: boolean,
): readonly Message[] {
  const others = [...errorsAmong(unreadCellsIn(sheets)), ...errorsAmong(loose)];
  return [...refusalsIn(answers, isCopied), ...others].map(messageOf);
}

/** Without what a log or the answer to a stream load has around it. */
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
  const [, id] = namedTablet.exec(text) ?? [];
  return id === undefined ? undefined : Number(id);
}

/** Clients and logs shorten long messages. A list is whole if neither a part of another replica nor dots follow it. */
const endOfList = /:(?:ALIVE|DEAD|DECOMM|NIL),(?! ?(?:\d|\.\.|…|[[(<](?:\.\.|trunc|snip)))/;

const columns = ['TabletId', 'BackendId', 'Version', 'LastFailedVersion', 'LastSuccessVersion', 'IsBad', 'State'];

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
    return {
      line,
      columns: [...columns, 'Backend', 'CommittedVersion', 'MinReadableVersion'],
      rows,
      ...(endOfList.test(text) ? {} : { gap: 'the message was cut' }),
    };
  });
  return sheetsIn(answers.filter(({ rows }) => rows.length > 0));
}
