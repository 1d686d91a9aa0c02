import type { AnswerLine, RecordingLine } from '../../fixtures/runs/format.ts';
import { parsedLine } from '../../fixtures/runs/parse.ts';
import type { RecordedCampaign } from '../../fixtures/runs/read.ts';
import { linesOf } from '../../fixtures/runs/text.ts';

/** What went over the wire for one command. */
export interface Exchange {
  /** The target's clock before it, from the start of the scenario. */
  readonly atMs: number;
  readonly sent: readonly AnswerLine[];
  /** What the kit read afterwards, until the next command. */
  readonly looks: AnswerLine[];
}

/** What a real cluster was asked and answered during one scenario. */
export interface Session {
  /** When the whole run began, as ISO 8601. */
  readonly startedAt: string;
  /** The latest answer to each statement at the start of the scenario. */
  readonly before: ReadonlyMap<string, AnswerLine>;
  /** The first is the preparation, then one for each command. */
  readonly exchanges: Exchange[];
}

interface Reading {
  readonly session: Session;
  readonly nth: number;
  /** How many statements had been recorded at its latest event. */
  read: number;
  nowMs: number;
}

/** The statements of some runs of a recording, by their place in it. */
export function sessionsIn(
  { path, head }: RecordedCampaign,
  wanted: ReadonlySet<number>,
): ReadonlyMap<number, Session> {
  const answers: AnswerLine[] = [];
  const latest = new Map<string, AnswerLine>();
  const readings = new Map<number, Reading>();
  let nth = -1;
  for (const text of linesOf(path)) {
    const line = parsedLine(path, text);
    if ('sql' in line) {
      const answer = line.again ? { ...latest.get(line.sql), ...line } : line;
      const { sentBy: _, ...repeatable } = answer;
      latest.set(line.sql, repeatable);
      answers.push(answer);
    } else if ('topology' in line) {
      nth += 1;
      // The statements in a recording are those of the first cluster.
      if (!wanted.has(nth) || line.spare !== undefined) continue;
      const session = { startedAt: head.startedAt, before: new Map(latest), exchanges: [] };
      readings.set(line.run, { session, nth, read: answers.length, nowMs: 0 });
    } else if ('run' in line) enter(readings.get(line.run), line, answers);
  }
  return new Map([...readings.values()].map((reading) => [reading.nth, reading.session]));
}

function enter(
  reading: Reading | undefined,
  event: Extract<RecordingLine, { run: number }>,
  answers: readonly AnswerLine[],
): void {
  if (reading === undefined) return;
  const { exchanges } = reading.session;
  const since = answers.slice(reading.read).filter(({ sql }) => belongsTo(event.run, sql));
  reading.read = answers.length;
  // Views of the whole cluster are evidence whoever has read them, but the steps are the scenario's own.
  const sent = since.filter(({ sentBy = event.run }) => sentBy === event.run);
  if ('command' in event || exchanges.length === 0) exchanges.push({ atMs: reading.nowMs, sent, looks: [] });
  else exchanges.at(-1)?.looks.push(...since);
  if ('seen' in event) reading.nowMs = event.seen.nowMs ?? reading.nowMs;
}

/** Scenarios may run side by side, each in a database whose name ends with its number. */
function belongsTo(run: number, sql: string): boolean {
  const database = /\btabletproof_[a-z0-9]+_(alive|\d+)/.exec(sql)?.[1];
  return !/^CALL chaos\./i.test(sql) && (database === undefined || database === String(run));
}

/** The names of the columns of an answer. */
export function columnsOf({ columns = [] }: AnswerLine): string[] {
  return columns.map((column) => (typeof column === 'string' ? column : column.name));
}
