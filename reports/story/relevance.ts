import { type Comparison, differs } from './comparison.ts';
import { mentions } from './names.ts';
import { type Proving, provingRowsOf } from './provingRows.ts';

/** What a finding is about. */
export interface Topic {
  /** What it says, with names in the place of ids. */
  readonly text: string;
  /** The kinds of rows that prove it, the chief one first. */
  readonly proving: readonly Proving[];
  /** The tablets that it names. */
  readonly tablets: readonly string[];
}

type Named = Pick<Comparison, 'subject' | 'name' | 'owners'>;

/** For a property of the user's own, which does not say. */
const usual: readonly Proving[] = [['answer'], ['replica'], ['task'], ['job']];

/** The topic of a finding of a property. */
export function topicFor(property: string, text: string): Topic {
  return { text, proving: provingRowsOf(property) ?? usual, tablets: text.match(/[^\s(]+\[\d+\]/g) ?? [] };
}

/** Whether a row bears on a finding: it is of a kind that proves it, and not of another tablet than those that it names. */
export function bearsOn({ subject, owners }: Named, { proving, tablets }: Topic): boolean {
  const tablet = owners.find((owner) => owner.endsWith(']'));
  return (
    proving.some(([kind]) => kind === subject) &&
    (tablet === undefined || tablets.length === 0 || tablets.includes(tablet))
  );
}

/** How many of the names of a row a finding has. */
export function timesNamed({ name, owners }: Named, { text }: Topic): number {
  return [name, ...owners].filter((each) => mentions(text, each)).length;
}

/** How much a row has to do with a finding; 0 for nothing. */
export function relevance(row: Comparison, topic: Topic): number {
  if (!bearsOn(row, topic)) return 0;
  const place = topic.proving.findIndex(([kind]) => kind === row.subject);
  return 1 + (place === 0 ? 3 : 0) + 2 * timesNamed(row, topic) + Number(differs(row));
}

/** The rows that have most to do with a finding. */
export function mostRelevant(rows: readonly Comparison[], topic: Topic, most: number): Comparison[] {
  return rows
    .map((row) => ({ row, rank: relevance(row, topic) }))
    .filter(({ rank }) => rank > 0)
    .sort((left, right) => right.rank - left.rank)
    .slice(0, most)
    .map(({ row }) => row);
}
