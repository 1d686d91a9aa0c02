/** Chooses the few rows of the target's state that prove a finding, and the columns to mark in them. */
import { isDeepStrictEqual } from 'node:util';
import { type Cells, type Comparison, differs } from './comparison.ts';
import type { ComparedFrame, Course } from './course.ts';
import { timeText } from './events.ts';
import { mentions } from './names.ts';
import type { Proving } from './provingRows.ts';
import { bearsOn, type Topic, timesNamed } from './relevance.ts';

/** So many rows of the chief kind are shown, and of each other one. */
const MOST = { chief: 5, other: 3 };

/** More mentions than a finding has of any row, so that the answer as a whole comes first. */
const ABOVE_ALL_MENTIONS = 100;

/** A row that proves a finding. */
export interface Proof extends Comparison {
  /** The row at the look before, where that was otherwise. Its cells are undefined if it was not there. */
  readonly before?: { readonly cells: Cells | undefined };
  /** The columns to look at. */
  readonly marked: readonly string[];
}

/** The rows that the property points to, as they were at the violation and just before. */
export function proofOf({ frames }: Course, topic: Topic): readonly Proof[] {
  const [last, earlier] = [frames.at(-1), frames.at(-2)];
  if (last === undefined) return [];
  const rows = [...last.comparisons, ...goneSince(earlier, last)]
    .filter((row) => bearsOn(row, topic) && !isSilent(row))
    .map((row) => withBefore(row, earlier, last));
  return topic.proving.flatMap((proving, nth) =>
    chosen(
      rows.filter(({ subject }) => subject === proving[0]),
      topic,
      nth === 0,
    ).map((row) => marking(row, proving, nth === 0)),
  );
}

/** That a command was accepted, as on the reference, proves nothing. */
function isSilent(row: Comparison): boolean {
  return row.subject === 'answer' && row.seen?.Outcome === 'accepted' && !differs(row);
}

function goneSince(earlier: ComparedFrame | undefined, { comparisons }: ComparedFrame): readonly Comparison[] {
  const left = new Set(comparisons.map(({ name }) => name));
  return [...(earlier?.rows.values() ?? [])]
    .filter(({ name }) => !left.has(name))
    .map(({ subject, name, owners }) => ({
      subject,
      name,
      owners,
      seen: undefined,
      expected: undefined,
      differing: [],
    }));
}

function withBefore(row: Comparison, earlier: ComparedFrame | undefined, last: ComparedFrame): Proof {
  const [seen, expected] = [row.seen, row.expected].map((cells) => timed(cells, last));
  const now = { ...row, seen, expected, marked: [] };
  if (row.subject === 'answer' || earlier === undefined) return now;
  const cells = earlier.rows.get(row.name)?.cells;
  return isDeepStrictEqual(cells, last.rows.get(row.name)?.cells)
    ? now
    : { ...now, before: { cells: timed(cells, earlier) } };
}

/** A timeline keeps when a hint ends, which stays the same. Its view shows how much is left. */
function timed(cells: Cells | undefined, { atMs }: ComparedFrame): Cells | undefined {
  if (cells?.Until === undefined) return cells;
  return { Remaining: timeText(Number.parseFloat(cells.Until) * 1000 - atMs), ...cells };
}

/** The rows that the finding names; where it names none, those that have just changed or are not as on the reference. */
function chosen(rows: readonly Proof[], topic: Topic, isChief: boolean): readonly Proof[] {
  const isNews = (row: Proof): boolean => row.before !== undefined || differs(row);
  const isUnderWay = ({ seen }: Proof): boolean => seen?.State === 'RUNNING' || seen?.State === 'PENDING';
  const named = rows.filter((row) => row.subject === 'answer' || timesNamed(row, topic) > 0);
  const news = rows.filter((row) => isNews(row) || isUnderWay(row));
  const pool = [named, news, isChief || rows.length <= MOST.other ? rows : []].find(({ length }) => length > 0) ?? [];
  // Tasks that ended long ago would push out the one that matters.
  const current = pool.filter((row) => row.subject !== 'task' || news.includes(row));
  const likely = current.length > 0 ? current : isChief ? pool.slice(-MOST.chief) : [];
  const quoted = likely.filter((row) => row.subject === 'task' && quotedIn(row, topic) > 0);
  const mentionsOf = (row: Proof): number => timesNamed(row, topic) + quotedIn(row, topic);
  const isConspicuous = (row: Proof): boolean => row.seen?.State === 'RUNNING' || isAiling(row);
  // What the finding mentions most comes first, then running tasks and unhealthy replicas, and then what has just changed.
  const byRelevance = (left: Proof, right: Proof): number =>
    mentionsOf(right) - mentionsOf(left) ||
    Number(isConspicuous(right)) - Number(isConspicuous(left)) ||
    Number(isNews(right)) - Number(isNews(left));
  return (quoted.length > 0 ? quoted : likely).toSorted(byRelevance).slice(0, isChief ? MOST.chief : MOST.other);
}

function isAiling({ subject, seen }: Proof): boolean {
  return subject === 'replica' && (seen?.Status !== 'OK' || seen.IsBad !== undefined);
}

/** Tasks and the rows of an answer have no ids, so that they go by the values that the finding quotes. */
function quotedIn({ subject, name, seen = {} }: Proof, { text }: Topic): number {
  if (name === 'the answer') return ABOVE_ALL_MENTIONS;
  const values =
    subject === 'answer' ? Object.values(seen) : subject === 'task' ? [seen.State, seen.Status, seen.Priority] : [];
  return values.filter((value = '') => value.length > 1 && mentions(text, value)).length;
}

/** In a chief row the columns that the property names are marked, unless it is a sound replica. Elsewhere only what is news in them. */
function marking(row: Proof, [, ...columns]: Proving, isChief: boolean): Proof {
  const { subject, differing, before, seen } = row;
  if (subject === 'answer') return { ...row, marked: differing.length > 0 ? differing : ['Cells', 'Rows', 'Error'] };
  const changed = Object.keys({ ...seen, ...before?.cells }).filter(
    (column) => before !== undefined && before.cells?.[column] !== seen?.[column],
  );
  const news = [...new Set([...differing, ...changed])].filter(
    (column) => columns.length === 0 || columns.includes(column),
  );
  const marksAllColumns =
    isChief && columns.length > 0 && (subject !== 'replica' || (isAiling(row) && news.length === 0));
  return { ...row, marked: marksAllColumns ? columns : news };
}
