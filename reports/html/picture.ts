import { scaleLinear } from 'd3-scale';
import { narrate } from '../narrate.ts';
import type { Course } from '../story/course.ts';
import { timeText } from '../story/events.ts';
import { type Chart, chartOf, type Lane } from './lanes.ts';
import { html, type Markup, scrolling } from './markup.ts';

const WIDTH = 1120;
const GUTTER = 230;
const HEAD = 70;
const LANE = 21;
const FOOT = 24;
/** About the width of a letter. */
const LETTER = 6.4;

/** From the number of a column to its left edge. */
type Scale = (column: number) => number;

/**
 * A scenario as swimlanes. Time runs to the right, with a column for each moment at which something changes: on a linear scale
 * most commands would fall on one point.
 *
 * @param id what the anchors of the steps begin with.
 */
export function picture(course: Course, topic: string, id: string): Markup {
  const chart = chartOf(course, topic);
  const x = scaleLinear([0, chart.columns.length], [GUTTER, WIDTH - 4]);
  let bottom = HEAD;
  const lanes = chart.lanes.map((lane, nth) => {
    const startsGroup = chart.lanes[nth - 1]?.group !== lane.group;
    const top = bottom + (startsGroup ? 6 : 0);
    bottom = top + (lane.expected === undefined ? LANE : 2 * LANE);
    return html`<g transform="translate(0 ${top})">${startsGroup && groupLabel(lane)}${laneMarks(lane, x)}</g>`;
  });
  const svg = html`<svg class="wide" viewBox="0 0 ${WIDTH} ${bottom + FOOT}" role="group" aria-label="Timeline. The list of steps says the same in words.">
    ${stepHeads(chart, course, x, id)}<g aria-hidden="true">${axis(chart, x, bottom)}${lanes}${flags(chart, course, x, bottom)}</g></svg>`;
  return html`<figure>${scrolling('Timeline', svg)}<figcaption>One column for each moment at which something was seen to change.
    Dashed lanes show the reference where it differs. ${chart.isCut && 'Less relevant lanes are left out.'} ${chart.afterGaps.includes(true) && '… marks skipped moments.'} Choose a step to see its rows.</figcaption></figure>`;
}

function stepHeads({ columns }: Chart, { seen }: Course, x: Scale, id: string): Markup[] {
  return stretches(columns, ({ step }) => step).map(({ value: { step }, from, to }) => {
    const command = seen.scenario.commands[step - 1];
    const words = command === undefined ? 'start' : `${step}. ${narrate(command)}`;
    const width = x(to) - x(from) - 2;
    const lines = inLines(words, width, 3).map(
      (line, nth) => html`<text x="${x(from) + 5}" y="${15 + 14 * nth}">${line} </text>`,
    );
    return html`<a href="#${id}-step-${step}"><title>${words}</title><rect class="head" x="${x(from) + 1}" y="1" width="${width}" height="49" rx="4"/>${lines}</a>`;
  });
}

function axis({ columns, afterGaps }: Chart, x: Scale, bottom: number): Markup[] {
  return columns.map(
    ({ atMs }, nth) =>
      html`<path class="rule" d="M${x(nth)} 54V${bottom}"/><text class="soft" x="${x(nth) + 5}" y="66">${afterGaps[nth] && '… '}${timeText(atMs)}</text>`,
  );
}

function groupLabel({ group }: Lane): Markup {
  return html`<path class="rule" d="M0 -4H${WIDTH}"/><text class="strong" y="13">${fitted(group, 58)}</text>`;
}

function laneMarks({ label, bars, expected }: Lane, x: Scale): Markup {
  const name = (text: string): Markup =>
    html`<text x="${GUTTER - 8}" y="13" text-anchor="end">${fitted(text, GUTTER - 50)}</text>`;
  const reference =
    expected &&
    html`<g class="reference" transform="translate(0 ${LANE})">${name('on the reference')}${barMarks(expected, bars, x)}</g>`;
  return html`${name(label)}${barMarks(bars, expected, x)}${reference}`;
}

/** Where only the other side has something, the gap is named. */
function barMarks(bars: Lane['bars'], other: Lane['expected'], x: Scale): (Markup | undefined)[] {
  const filled = bars.map((bar, nth) => bar ?? (other?.[nth] && { text: '(none)', tone: 'none' }));
  return stretches(filled, (bar) => bar?.text).map(({ value, from, to }) => {
    const width = x(to) - x(from) - 2;
    return (
      value &&
      html`<g><title>${value.text}</title><rect class="${value.tone}" x="${x(from) + 1}" width="${width}" height="18" rx="3"/>
      <text x="${x(from) + 5}" y="13">${fitted(value.text, width)}</text></g>`
    );
  });
}

function flags({ columns }: Chart, { parting }: Course, x: Scale, bottom: number): Markup {
  const last = columns.length - 1;
  const parts = parting === undefined ? undefined : x(columns.indexOf(parting));
  const difference =
    parts !== undefined &&
    html`<path class="parts" d="M${parts} 54V${bottom + FOOT}"/>
    <text class="parts-text" x="${Math.min(parts - 5, WIDTH - 125)}" y="${bottom + 17}" text-anchor="end">first difference</text>`;
  return html`${difference}<rect class="breaks" x="${x(last)}" y="53" width="${x(1) - x(0)}" height="${bottom - 51}" rx="4"/>
    <text class="breaks-text" x="${WIDTH - 4}" y="${bottom + 17}" text-anchor="end">✕ violation</text>`;
}

/** Runs of neighbours with the same key. */
function stretches<T>(values: readonly T[], keyOf: (value: T) => unknown): { value: T; from: number; to: number }[] {
  const found: { value: T; from: number; to: number }[] = [];
  for (const [nth, value] of values.entries()) {
    const last = found.at(-1);
    if (last !== undefined && keyOf(last.value) === keyOf(value)) last.to += 1;
    else found.push({ value, from: nth, to: nth + 1 });
  }
  return found;
}

function fitted(text: string, width: number): string {
  const letters = Math.floor((width - 6) / LETTER);
  if (text.length <= letters) return text;
  return `${text.slice(0, letters - 1)}…`;
}

function inLines(text: string, width: number, most: number): string[] {
  const first = fitted(text, width);
  const blank = text.lastIndexOf(' ', first.length);
  return first === text || blank < 0 || most === 1
    ? [first]
    : [text.slice(0, blank), ...inLines(text.slice(blank + 1), width, most - 1)];
}
