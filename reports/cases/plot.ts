/** The latency and the outcome of each call, under the faults of each node. */

import { type CallSeries, callOutcomes, type RunPlot } from '../../engine/search/index.ts';
import { type Content, html, type Markup, scrolling } from '../html/markup.ts';
import { scaleLinear, scaleLog } from '../libraries/bundled.ts';
import { clip } from '../text.ts';
import { durationText } from './figures.ts';

/** A run in a plot. */
export interface PlottedRun {
  readonly plot: RunPlot;
  /** Stands above it, if there is room. */
  readonly label?: string;
  readonly title?: string;
}

/** A moment that a plot points out. */
export interface PlotMark {
  readonly atMs: number;
  readonly text: string;
}

const [WIDTH, LEFT, RIGHT, TOP, ROW, HEIGHT, LETTER] = [1100, 64, 1088, 20, 16, 170, 6.5];

const FEWEST_POINTS = 20;

/** Shapes differ as well as colours. Each is a path from its point. */
const symbols: Record<CallSeries['outcome'], { legend: string; path: string; ink: string; width: number }> = {
  read: { legend: 'read', path: 'm-1.5 0h3', ink: 'busy-ink', width: 1.4 },
  ok: { legend: 'acknowledged', path: 'h0', ink: 'good-ink', width: 3 },
  failed: { legend: 'refused', path: 'm0 -2v4', ink: 'soft', width: 1.2 },
  unknown: { legend: 'error or no answer', path: 'm-2 0h4m-2 -2v4', ink: 'warn-ink', width: 1 },
  lost: { legend: 'acknowledged, then lost', path: 'm-2 -2l4 4m0 -4l-4 4', ink: 'bad-ink', width: 1.3 },
};

const faultHues: ReadonlyMap<string, number> = new Map(
  Object.entries({ crash: 25, freeze: 200, partition: 280, power: 340 }),
);

function faultFill(fault: string, opacity: number): string {
  const hash = [...fault].reduce((sum, letter) => (31 * sum + letter.charCodeAt(0)) % 240, 0);
  // Green would read as a success.
  const hue = faultHues.get(fault) ?? 180 + hash;
  return `fill:hsl(${hue} 75% 55%/${opacity});stroke:none`;
}

type Point = readonly [x: number, y: number];

function symbolsAt(outcome: CallSeries['outcome'], points: readonly Point[]): Markup {
  const { path, ink, width } = symbols[outcome];
  const distinct = new Set(points.map(([x, y]) => `M${2 * Math.round(x / 2)} ${2 * Math.round(y / 2)}${path}`));
  return html`<path d="${{ markup: [...distinct].join('') }}" style="fill:none;stroke:var(--${ink});stroke-width:${width};stroke-linecap:round"/>`;
}

/** Lays the runs end to end. */
function layoutOf(runs: readonly PlottedRun[]) {
  let endMs = 0;
  const placed = runs.map((run) => {
    endMs += run.plot.ms;
    return { ...run, fromMs: endMs - run.plot.ms };
  });
  const bands = placed.flatMap(({ plot, fromMs }) =>
    plot.bands.map((band) => ({ ...band, fromMs: fromMs + band.fromMs, toMs: fromMs + band.toMs })),
  );
  const series = placed.flatMap(({ plot, fromMs }) => plot.series.map((each) => ({ ...each, fromMs })));
  const latencies = series.flatMap(({ latencyMs }) => latencyMs);
  const least = Math.floor(Math.log10(latencies.reduce((one, other) => Math.min(one, other), 10)));
  const most = Math.ceil(Math.log10(latencies.reduce((one, other) => Math.max(one, other), 100)));
  const nodes = [...new Set(bands.map(({ node }) => node))].sort();
  const top = TOP + nodes.length * ROW + 8;
  return {
    ...{ placed, bands, series, nodes, top, bottom: top + HEIGHT },
    decades: Array.from({ length: most - least + 1 }, (_, nth) => 10 ** (least + nth)),
    x: scaleLinear([0, Math.max(1, endMs)], [LEFT, RIGHT]),
    y: scaleLog([10 ** least, 10 ** most], [top + HEIGHT - 6, top + 4]),
  };
}

type Layout = ReturnType<typeof layoutOf>;

/** The names of nodes tend to differ at their ends. */
function shortName(node: string): string {
  const characters = [...node];
  return characters.length <= 8 ? node : `…${characters.slice(-7).join('')}`;
}

function axes({ x, y, decades, nodes, bottom }: Layout): Content {
  const label = (at: number, text: string) =>
    html`<text class="soft" x="${LEFT - 8}" y="${at + 4}" text-anchor="end">${text}</text>`;
  return [
    decades.map((ms) => [
      html`<path class="rule" d="M${LEFT} ${y(ms)}H${RIGHT}"/>`,
      label(y(ms), ms < 1000 ? `${ms} ms` : `${ms / 1000} s`),
    ]),
    nodes.map((node, nth) => label(TOP + (nth + 0.4) * ROW, shortName(node))),
    x
      .ticks(10)
      .map(
        (ms) =>
          html`<text class="soft" x="${x(ms)}" y="${bottom + 14}" text-anchor="${x(ms) > RIGHT - 20 ? 'end' : 'middle'}">${Number((ms / 1000).toFixed(4))} s</text>`,
      ),
  ];
}

function faultBands({ bands, nodes, placed, x, top }: Layout): Content {
  return bands.map(({ node, fault, fromMs, toMs }) => {
    const [left, width, row] = [x(fromMs), Math.max(3, x(toMs) - x(fromMs)), TOP + nodes.indexOf(node) * ROW];
    const room = LETTER * (fault.length + 1);
    const nextMs = bands.find((each) => each.node === node && each.fromMs > fromMs)?.fromMs;
    const at = width > room ? left : left + width;
    const hasRoom = width > room || (placed.length === 1 && at + room < (nextMs === undefined ? WIDTH : x(nextMs)));
    return html`<g><title>${node}: ${fault} for ${durationText(toMs - fromMs)}</title>
      <rect x="${left}" y="${top}" width="${width}" height="${HEIGHT}" style="${faultFill(fault, 0.08)}"/>
      <rect x="${left}" y="${row}" width="${width}" height="${ROW - 3}" style="${faultFill(fault, 0.55)}"/>
      ${hasRoom && html`<text x="${at + 3}" y="${row + 10}">${fault}</text>`}</g>`;
  });
}

function runLabels({ placed, x, bottom }: Layout): Content {
  return placed.map(({ label, title, fromMs, plot }) => {
    if (label === undefined) return false;
    const hasRoom = x(plot.ms) - LEFT > LETTER * label.length + 3;
    return html`<g><title>${title}</title><path class="rule" d="M${x(fromMs)} 2V${bottom}"/>${hasRoom && html`<text x="${x(fromMs) + 2}" y="12">${label}</text>`}</g>`;
  });
}

/** Each has a line of its own below the axis, so that close ones stay readable. */
function markLabels({ x, top, bottom }: Layout, marks: readonly PlotMark[]): Content {
  return marks.map(({ atMs, text }, nth) => {
    const [at, row, isLeft] = [x(atMs), bottom + 32 + nth * ROW, x(atMs) < WIDTH / 2];
    return html`<path d="M${at} ${top}V${bottom}M${at} ${row - 11}v14" style="stroke:var(--ink);stroke-dasharray:4 2"/>
      <text class="strong" x="${at + (isLeft ? 5 : -5)}" y="${row}" text-anchor="${isLeft ? 'start' : 'end'}">${clip(text, 80)}</text>`;
  });
}

function legend({ series, bands }: Layout): Content {
  const entry = (sign: Markup, text: string) =>
    html`<span class="cell"><svg width="14" height="14" viewBox="0 0 8 8" aria-hidden="true" style="vertical-align:-2px">${sign}</svg> ${text}</span> `;
  const outcomes = callOutcomes.filter((each) => series.some(({ outcome }) => outcome === each));
  return [
    outcomes.map((each) => entry(symbolsAt(each, [[4, 4]]), symbols[each].legend)),
    [...new Set(bands.map(({ fault }) => fault))].map((each) =>
      entry(html`<rect width="8" height="8" style="${faultFill(each, 0.55)}"/>`, each),
    ),
  ];
}

/** One run, or several end to end. Nothing if they have too few calls to show anything. */
export function latencyPlot(caption: string, runs: readonly PlottedRun[], marks: readonly PlotMark[] = []): Content {
  const layout = layoutOf(runs);
  const { series, x, y, bottom } = layout;
  if (series.flatMap(({ atMs }) => atMs).length < FEWEST_POINTS) return false;
  const pointsOf = ({ fromMs, atMs, latencyMs }: Layout['series'][number]) =>
    atMs.map((ms, nth): Point => [x(fromMs + ms), y(latencyMs[nth] ?? 1)]);
  const calls = callOutcomes.map((each) =>
    symbolsAt(each, series.filter(({ outcome }) => outcome === each).flatMap(pointsOf)),
  );
  const picture = html`<svg class="wide" viewBox="0 0 ${WIDTH} ${bottom + 22 + marks.length * ROW}" role="img" aria-label="${caption}">
    ${axes(layout)}${runLabels(layout)}${faultBands(layout)}${calls}${markLabels(layout, marks)}</svg>`;
  return html`<figure>${scrolling(caption, picture)}<figcaption>${caption} &nbsp; ${legend(layout)}</figcaption></figure>`;
}
