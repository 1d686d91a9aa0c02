/** Shows the messages and file operations that have led to a failure in a simulation, as a sequence diagram and as lines of text. */

import { basename } from 'node:path';
import { distinctBy } from '../../model/util/lists.ts';
import { count, flag, listOf, number, oneOf, open, optional, texts, words } from '../../model/util/schema.ts';
import { type Blocks, onPage, paragraphs, section, tableBlock } from '../document/blocks.ts';
import { blocksMarkup } from '../document/page.ts';
import { type Content, folded, html, type Markup, scrolling } from '../html/markup.ts';
import { counted, plain } from '../text.ts';

const rowKinds = ['message', 'lost message', 'late message', 'file', 'process', 'fault', 'evidence'] as const;

export interface DiagramRow {
  /** On the clock of the evidence. A late message has the time of its arrival, and any other that of its sending. */
  readonly atMs: number;
  readonly kind: (typeof rowKinds)[number];
  readonly lane: string;
  /** Where a message goes, or the last of the lanes that a fault hits. */
  readonly to?: string | undefined;
  readonly text: string;
  /** Lines of the user's code, innermost first, such as `log.ts:12`. */
  readonly places?: readonly string[] | undefined;
  /** Whether it is among the few rows that a first screen has room for. */
  readonly isKey?: boolean | undefined;
}

export interface Diagram {
  readonly lanes: readonly string[];
  readonly rows: readonly DiagramRow[];
  /** How many messages and file operations the run had up to the failure, shown or not. */
  readonly total: number;
}

export const diagramSchema = open<Diagram>({
  lanes: texts,
  rows: listOf(
    open<DiagramRow>({
      atMs: number,
      kind: oneOf(rowKinds),
      lane: words,
      to: optional(words),
      text: words,
      places: optional(texts),
      isKey: optional(flag),
    }),
  ),
  total: count,
});

const TITLE = 'Messages and file operations';
const BEYOND_A_LINE = /(?<=^.{69}).{4,}/u;
const LONGEST_PLACE = 26;

const shortPlace = (place: string): string => (place.length > LONGEST_PLACE ? basename(place) : place);

const timeText = (ms: number): string => `${(ms / 1000).toFixed(3)} s`;
const isMessage = ({ kind }: DiagramRow): boolean => kind.endsWith('message');

function whereText(row: DiagramRow): string {
  if (!isMessage(row)) return row.to === undefined ? row.lane : '';
  return `${row.lane} ${row.kind === 'lost message' ? '-x' : '->'} ${row.to}`;
}

/** The key rows in columns, for a terminal. */
export function diagramLines(diagram: Diagram | undefined): readonly string[] {
  const rows = (diagram?.rows ?? []).filter(({ isKey }) => isKey);
  const cells = rows.map((row) => ({
    time: timeText(row.atMs),
    where: plain(whereText(row)),
    text: plain(row.text).replace(BEYOND_A_LINE, '...'),
    place: plain(
      distinctBy(row.places ?? [], (place) => place.replace(/:\d+$/, ''))
        .map(shortPlace)
        .join(', '),
    ),
  }));
  const widthOf = (column: 'time' | 'where' | 'text', some = cells): number =>
    Math.max(0, ...some.map((each) => each[column].length));
  const textWidth = widthOf(
    'text',
    cells.filter(({ place }) => place !== ''),
  );
  return cells.map(({ time, where, text, place }) =>
    [time.padStart(widthOf('time')), where.padEnd(widthOf('where')), text.padEnd(textWidth), place]
      .join('  ')
      .trimEnd(),
  );
}

export function diagramSection(diagram: Diagram | undefined): Blocks {
  if (diagram === undefined) return false;
  const shown = diagram.rows.filter((row) => isMessage(row) || row.kind === 'file').length;
  const legend =
    `${shown} of ${counted(diagram.total, 'event')} of the network and the disks are shown. They were chosen because they ` +
    'name what the finding names, come just before a crash, failed, are late or lost, or are rare.';
  const note = paragraphs([legend], 'aside');
  const key = diagram.rows.filter(({ isKey }) => isKey);
  const onThePage = (): Content => [
    diagramMarkup({ ...diagram, rows: key }),
    key.length < diagram.rows.length &&
      folded('The same with more events', [diagramMarkup(diagram), blocksMarkup(note)]),
  ];
  return section(TITLE, onPage(onThePage, tableBlock(TITLE, ...diagramTable(diagram)), note));
}

export function diagramTable(diagram: Diagram | undefined): readonly [heads: string[], rows: string[][]] {
  const cellsOf = (row: DiagramRow) => [timeText(row.atMs), whereText(row), row.text, row.places?.join(', ') ?? ''];
  return [['time', 'where', 'event', 'code'], diagram?.rows.map(cellsOf) ?? []];
}

const tones = { file: 'idle', process: 'busy', fault: 'warn', evidence: 'bad' };

/** A grid in which each lane has two columns, so that an arrow can begin and end in the middle of one. */
function diagramMarkup({ lanes, rows }: Diagram): Markup {
  const columnOf = (lane: string): number => 2 * lanes.indexOf(lane) + 1;
  const drawn = (row: DiagramRow): Markup => {
    const [from, to] = [columnOf(row.lane), columnOf(row.to ?? row.lane)];
    const [left, right] = [Math.min(from, to), Math.max(from, to)];
    if (row.kind === 'file' || row.kind === 'process' || row.kind === 'fault' || row.kind === 'evidence')
      return html`<p class="note ${tones[row.kind]}" style="grid-column: ${left} / ${right + 2}"><span class="unseen">${whereText(row)} </span>${row.text}</p>`;
    // A message that a node sends to itself has no width.
    const columns = `${left + 1} / ${Math.max(right + 1, left + 2)}`;
    return html`<p class="arrow ${row.kind} ${from < to ? 'right' : 'left'}" style="grid-column: ${columns}"><span class="unseen">${whereText(row)} </span><span>${row.text}</span></p>`;
  };
  const heads = lanes.map((lane) => html`<b style="grid-column: span 2">${lane}</b>`);
  const items = rows.map(
    (row) =>
      html`<li class="${row.isKey && 'key'}"><span class="soft">${timeText(row.atMs)}</span><div class="lanes">${drawn(row)}</div><code>${row.places?.map((place) => html`<span title="${place}">${shortPlace(place)}</span> `)}</code></li>`,
  );
  return scrolling(
    TITLE,
    html`<ol class="sequence" style="--lanes: ${lanes.length}"><li aria-hidden="true"><span></span><div class="heads">${heads}</div></li>${items}</ol>`,
  );
}
