import type { Subject } from '../../properties/campaign/index.ts';
import { type Comparison, differs } from './comparison.ts';
import { mentions } from './names.ts';

/** By these words a finding speaks of a kind of rows. */
const words: Readonly<Record<Subject, RegExp>> = {
  backend: /decommission|\bdead\b|\bleft\b/,
  disk: /\broom\b|medium|\bdisk \d+ of \w+ is gone/,
  slots: /\bslots?\b/,
  score: /\bscores?\b|statistics|uneven|loaded backend|higher load/,
  table: /write_quorum|schema|\brows\b|restore/,
  tablet: /version|scheduled/,
  replica: /replica|healthy|\bcopy\b|quorum|\brows of\b/,
  task: /\btasks?\b|clone|\bmove|repair/,
  hint: /\bhint/,
  cluster: /\bFE\b|interval|probe/,
  job: /\bjobs?\b|snapshot/,
  snapshot: /listed|cluster_snapshots|journal|\bpath\b/,
  folder: /folder|files|still there/,
  data: /objects/,
  catalog: /volume/,
};

/** Whether a text speaks of this kind of rows. */
export function speaksOf(text: string, subject: Subject): boolean {
  return words[subject].test(text);
}

/** How much a row has to do with what a finding says; 0 for nothing. */
export function relevance(row: Comparison, text: string): number {
  const difference = differs(row) ? 2 : 0;
  if (row.subject === 'answer') return difference > 0 ? 9 : Number(row.seen?.Outcome !== 'accepted');
  if (!speaksOf(text, row.subject)) return difference;
  const named = [row.name, ...row.owners].filter((name) => mentions(text, name)).length;
  return difference + (named > 0 ? 3 + named : 0.5);
}

/** The rows that have most to do with a text. */
export function mostRelevant(rows: readonly Comparison[], text: string, most: number): Comparison[] {
  const ranked = rows.map((row) => ({ row, rank: relevance(row, text) })).sort((left, right) => right.rank - left.rank);
  // Rows of the right kind that are neither named nor different only fill up what would be too little.
  return ranked
    .filter(({ rank }, nth) => rank >= 1 || (rank > 0 && nth < most / 2))
    .slice(0, most)
    .map(({ row }) => row);
}
