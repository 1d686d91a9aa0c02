import type { SessionAnswer } from '../../../fixtures/runs/session.ts';
import { type Sheet, sheetsIn } from './sheets.ts';

/** An error message of the cluster. */
export interface Message {
  readonly line: number;
  readonly text: string;
  /** The tablet that it names. */
  readonly tabletId: number | undefined;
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

/** The errors in a session. Of other lines, such as those of a log, those count that complain of the replicas of a tablet. */
export function messagesIn(answers: readonly SessionAnswer[], loose: readonly LooseLine[]): readonly Message[] {
  const errors = answers.flatMap(({ line, sql = '', error }) =>
    error === undefined || onlyShows.test(sql) ? [] : [{ line, text: error.message }],
  );
  const lists = loose
    .filter(({ text }) => namedTablet.test(text) && /replica/i.test(text) && /fail|error|lost|no queryable/i.test(text))
    .map(({ line, text }) => ({ line, text: text.replace(/^.{0,200}?\(\):\d+\] /, '').trim() }));
  return [...errors, ...lists].map(({ line, text }) => ({ line, text, tabletId: tabletNamedIn(text) }));
}

export function tabletNamedIn(text: string): number | undefined {
  const [, id] = namedTablet.exec(text) ?? [];
  return id === undefined ? undefined : Number(id);
}

const columns = ['TabletId', 'BackendId', 'Version', 'LastFailedVersion', 'LastSuccessVersion', 'IsBad', 'State'];

/** The replicas that messages list, as if a view had shown them. */
export function replicasInMessages(messages: readonly Message[]): readonly Sheet[] {
  const answers = messages.map(({ line, text, tabletId }) => {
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
