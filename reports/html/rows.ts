import type { Outcome } from '../../model/scenario.ts';
import type { Cells, Comparison } from '../story/comparison.ts';
import { clip } from '../text.ts';
import { type Content, html, type Markup, table } from './markup.ts';

const LISTED_ROWS = 30;

/** Rows of reference and target side by side, with their differences marked. */
export function comparisonTable(rows: readonly Comparison[]): Markup | false {
  const body = rows.map((row) => [row.name, side(row.expected, row), side(row.seen, row)]);
  return (
    rows.length > 0 &&
    html`<div class="compared">${table('Rows', ['What', 'On the reference', 'On the target'], body)}</div>`
  );
}

function side(cells: Cells | undefined, { differing, expected, seen }: Comparison): Content {
  if (cells === undefined) return html`<mark>not there</mark>`;
  return Object.keys({ ...seen, ...expected }).map((column) => {
    const isMarked = expected !== undefined && seen !== undefined && differing.includes(column);
    const value = Object.hasOwn(cells, column)
      ? clip(cells[column] ?? '', isMarked || column === 'Error' ? 300 : 80)
      : undefined;
    if (value === undefined && !isMarked) return false;
    return html`<span class="cell"><small>${column}</small> ${isMarked ? html`<mark>${value || '(none)'}</mark>` : value}</span> `;
  });
}

/** What a statement has listed, as the target sent it. */
export function listingTables(outcome: Outcome | undefined): Content {
  if (outcome?.kind !== 'listed') return false;
  return outcome.results.map(({ columns, rows }) => {
    const body = rows
      .slice(0, LISTED_ROWS)
      .map((row, nth) => [`${nth + 1} of ${rows.length}`, ...row.map((cell) => clip(cell ?? 'NULL', 120))]);
    return html`<div class="listing">${table('Answer', ['Row', ...columns], body)}</div>`;
  });
}
