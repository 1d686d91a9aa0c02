/** The requests of a job against the faults that were tried at them. */
import { addCell, type GridCell, type RunSummary } from '../../engine/search/index.ts';
import { grouped } from '../../model/util/lists.ts';
import { type Content, html, table } from '../html/markup.ts';

const marks = { untried: ['idle', 'not tried'], passes: ['good', 'pass'], fails: ['bad', 'fail'] } as const;

function cellsOf(summaries: readonly RunSummary[]): readonly GridCell[] {
  const cells = new Map<string, GridCell>();
  for (const cell of summaries.flatMap((each) => each.cells ?? [])) addCell(cells, cell);
  return [...cells.values()];
}

/** How many points there were, and how many were tried; nothing if the target has none. */
export function gridFacts(summaries: readonly RunSummary[] = []): readonly string[] {
  const cells = cellsOf(summaries);
  const share = (all: readonly GridCell[]) =>
    `${all.filter(({ outcome }) => outcome !== 'untried').length} of ${all.length}`;
  const byFault = [...grouped(cells, ({ fault }) => fault)].map(([fault, own]) => `${fault} ${share(own)}`);
  const formsIn = (all: readonly GridCell[]): number => new Set(all.map(({ request }) => request)).size;
  const forms = `${formsIn(cells.filter(({ outcome }) => outcome !== 'untried'))} of ${formsIn(cells)} forms of point met a fault`;
  return cells.length === 0 ? [] : [`${share(cells)} fault points were tried: ${byFault.join(', ')}. ${forms}.`];
}

/** A row for each request, and a column for each fault. */
export function gridSection(summaries: readonly RunSummary[]): Content {
  const cells = cellsOf(summaries);
  const faults = [...new Set(cells.map(({ fault }) => fault))];
  const ordered = cells.toSorted((one, other) => one.row - other.row);
  const rows = [...grouped(ordered, ({ row, request }) => `${row}. ${request}`)].map(([, own]) => [
    `${own[0]?.row}`,
    html`<code>${own[0]?.example.replace(/([\da-f]{8})[\da-f]{24,}/g, '$1…')}</code>`,
    ...faults.map((fault) => mark(own.find((each) => each.fault === fault))),
  ]);
  return (
    rows.length > 0 &&
    html`<section><h2>Requests and faults</h2><p class="soft">The requests of a clean run.
    A fault is tried until it causes a violation, or its time is over.</p>${table('Requests and faults', ['no.', 'request', ...faults], rows)}</section>`
  );
}

function mark(cell: GridCell | undefined): Content {
  if (cell === undefined) return '';
  const [tone, word] = marks[cell.outcome];
  return html`<span class="tag ${tone}" title="${cell.detail ?? word}">${word}</span>`;
}
